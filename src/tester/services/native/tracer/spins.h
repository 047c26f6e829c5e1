/** Threads that run on without a system call; see spins.c. */
#pragma once
#include "tracer.h"

/** What `examine_loop` returns unless the thread has stopped for a reason of its own. No wait(2) status. */
enum { SPINS = -1, COMPUTES = -2 };

int examine_loop(struct thread *thread);
enum action park_spinning_thread(struct thread *thread);
void report_hang(struct thread *thread);
void leave_mutex(struct thread *thread);
