#pragma once
#include "tracer.h"

void start_tracking_origins(void);
bool is_hook_call(const struct thread *thread);
before_handler answer_hook;
bool ask_for_stack(struct thread *thread);
void ask_for_all_stacks(void);
void ask_for_thread_dump(int thread_id);
