#pragma once
#include "tracer.h"

uint64_t find_php_globals(pid_t tid);
void read_php_stack(pid_t tid, uint64_t globals, struct buffer *text);
