/**
 * Keeps the tracer and the program on the simulator's CPU. The three never run at the same time, and waking a
 * process on another CPU would take longer than a typical step.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/** How often to check whether the simulator has moved to another CPU. */
enum { STEPS_PER_CHECK = 64 };

pid_t simulator_pid;

/** Returns the CPU that the simulator last ran on (field 39 of /proc/pid/stat), or -1. */
static int processor_of_simulator(void) {
  static int file;
  char path[64], text[512];
  snprintf(path, sizeof path, "/proc/%d/stat", simulator_pid);
  if (file == 0) file = open(path, O_RDONLY | O_CLOEXEC);
  ssize_t size = pread(file, text, sizeof text - 1, 0);
  text[size > 0 ? size : 0] = 0;
  // Field 2, the command name, may contain spaces, so start counting after it.
  char *field = strrchr(text, ')');
  const int name_field = 2, processor_field = 39;
  for (int i = name_field; i < processor_field && field != NULL; i++) field = strchr(field + 1, ' ');
  return field == NULL ? -1 : atoi(field);
}

void pin_to_simulator_cpu(void) {
  static int steps, last_processor = -1;
  // Skip the first step, so that programs can start in parallel.
  if (steps++ % STEPS_PER_CHECK != 1) return;
  int processor = processor_of_simulator();
  if (processor < 0 || processor == last_processor) return;
  last_processor = processor;
  cpu_set_t set;
  CPU_ZERO(&set);
  CPU_SET(processor, &set);
  sched_setaffinity(0, sizeof set, &set);
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0) sched_setaffinity(threads[i].tid, sizeof set, &set);
}
