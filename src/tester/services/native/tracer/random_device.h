#pragma once
#include "tracer.h"

bool is_library_mapping(const struct thread *thread);
enum action seed_library(const struct thread *thread, int64_t address);
void seed_executable(const struct thread *thread, uint64_t entry_address);
