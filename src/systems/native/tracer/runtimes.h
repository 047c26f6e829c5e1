#pragma once
#include "tracer.h"

void configure_runtime(struct thread *thread);
bool has_text_in_executable(const struct thread *thread, const char *text);
