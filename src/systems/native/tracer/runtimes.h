#pragma once
#include "tracer.h"

void configure_runtime(struct thread *thread);
