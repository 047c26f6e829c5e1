/** Breakpoints for code coverage. */
#pragma once
#include "tracer.h"

/** Sent in place of a time, before the program is killed. Must match ../traced-program.ts. */
enum { REPORT_ENDINGS = -5 };

extern bool measures_coverage;
void plant_breakpoints(const struct thread *thread, uint64_t library_address);
void remove_breakpoint(const struct thread *thread, uint64_t address);
bool pass_breakpoint(struct thread *thread, int status);
void remove_reached_breakpoints(void);
void report_ending(const struct thread *thread);
void report_endings(void);
