/** Where the tracer's own state is; see heap.c. */
#pragma once
#include <stddef.h>

struct range {
  char *start;
  size_t size;
};

struct range get_initialized_variables(void);
struct range get_zeroed_variables(void);
struct range get_heap(void);
