/** The instruction that makes a system call; see call_instruction.c. */
#pragma once
#include "tracer.h"

void rewind_to_call(pid_t tid, struct registers call);
long plant_call_instruction(pid_t tid, uint64_t address);
const char *find_call_in_code(const char *code, size_t size);
bool may_be_call_instruction(pid_t tid, uint64_t address);
