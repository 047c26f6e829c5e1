#pragma once
#include "tracer.h"

bool apply_stepping_record(const char *kind);
void pause_at_stop(struct thread *thread, int status, int delivered_signal);
bool is_stepped_change(const struct thread *thread);
