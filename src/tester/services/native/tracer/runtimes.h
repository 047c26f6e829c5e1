#pragma once
#include "tracer.h"

/** Whether PYTHONUNBUFFERED comes from Orrery, and not from the user. */
extern bool is_unbuffered_by_default;
void configure_runtime(struct thread *thread);
struct iovec map_program_file(const struct thread *thread, int program_fd);
bool is_nodejs(const struct thread *thread);
bool has_text_in_executable(const struct thread *thread, const char *text);
