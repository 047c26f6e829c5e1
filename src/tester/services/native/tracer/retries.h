/** Waiting threads that need not repeat their calls; see retries.c. */
#pragma once
#include "tracer.h"

/** Counts the events that may change the result of wait(2): a process has begun, ended, stopped or changed its group. */
extern uint64_t process_change_count;

bool skip_futile_retry(struct thread *thread);
