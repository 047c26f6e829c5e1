/** Which system calls a program may make; see call_policy.c. */
#pragma once
#include "tracer.h"

bool is_allowed_call(uint64_t number);
const char *format_call(uint64_t number);
before_handler refuse_call;
