/** Threads that lose the processor at a system call; see preemption.c. */
#pragma once
#include "tracer.h"

void plan_preemptions(const char *text, size_t size);
bool preempt_before_call(struct thread *thread);
enum action await_return(struct thread *thread, enum action action);
bool take_extra_stop(struct thread *thread);
enum action preempt_after_call(struct thread *thread, enum action action);
