#pragma once
#include "../tracer.h"

void watch_files(bool holds, const char *patterns, size_t size);
bool is_range_lock(const struct thread *thread);
bool is_watched_call(struct thread *thread);
bool is_held_call(struct thread *thread);
enum action follow_call(struct thread *thread, enum action action);
bool end_watched_call(struct thread *thread, int64_t result);
void keep_holding(int thread_id);
void release_thread(int thread_id);
