/** What /proc says about processes and threads; see proc_processes.c. */
#pragma once
#include "tracer.h"

/** The resident and mapped memory reported for every process. */
enum { RESIDENT_BYTES = 64 << 20, MAPPED_BYTES = 1 << 30 };

void add_zombie(const struct thread *thread, int status);
void remove_zombie(int id);
bool is_listed_in_proc(int id);
int format_process_stat(int id, char *text, size_t capacity);
int format_process_status(int id, char *text, size_t capacity);
