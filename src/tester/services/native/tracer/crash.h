/** Reports a crash of the tracer itself to the simulator. */
#pragma once
#include <stdint.h>

/** Installs the signal handlers. A fork keeps them, and execve(2) drops them. Exits if it cannot. */
void report_crashes(void);

/** Records the system call that the tracer begins to handle. */
void record_handled_call(uint64_t number);
