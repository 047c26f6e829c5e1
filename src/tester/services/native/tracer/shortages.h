/**
 * Notices that the real machine lacks disk space, memory, descriptors or process IDs. The program would take that for a
 * fault of its host, so each check ends it with the reply `shortage ERRNO` instead.
 */
#pragma once
#include <stdint.h>

/** For an error that the kernel has returned, and not one that the simulation injects. */
void check_real_error(int error);

/** Call this before a file grows. That is cheaper than a second stop of the program after each write. */
void check_room(uint64_t size);

/** Returns how many processes of the machine the kernel has killed for lack of memory since the last call. */
uint64_t count_new_oom_kills(void);
