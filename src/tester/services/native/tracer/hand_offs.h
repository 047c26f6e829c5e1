/** Work that is handed to another thread or process; see hand_offs.c. */
#pragma once
#include "tracer.h"

void slow_hand_offs(void);
bool start_delay(struct thread *thread);
bool poll_delayed(struct thread *thread);
