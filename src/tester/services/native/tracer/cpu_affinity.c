/**
 * Keeps the tracer and the program on the simulator's CPU. The three never run at the same time, and waking a
 * process on another CPU would take longer than a typical step.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/** How many steps (requests of the simulator) pass between checks whether it has moved to another CPU. */
enum { STEPS_PER_CHECK = 64 };

const char *simulator_thread; // Set by `main`.

/** Returns the CPU that the simulator last ran on (field 39 of its file `stat`), or -1. */
static int read_simulator_cpu(void) {
  static int stat_fd = NO_FD;
  char path[64], text[512];
  snprintf(path, sizeof path, "/proc/%s/stat", simulator_thread);
  if (stat_fd == NO_FD) stat_fd = open(path, O_RDONLY | O_CLOEXEC);
  ssize_t size = pread(stat_fd, text, sizeof text - 1, 0);
  text[size > 0 ? size : 0] = 0;
  // Field 2, the command name, may contain spaces, so start counting after it.
  char *field = strrchr(text, ')');
  const int name_field = 2, cpu_field = 39;
  for (int i = name_field; i < cpu_field && field != NULL; i++) field = strchr(field + 1, ' ');
  return field == NULL ? -1 : atoi(field);
}

static int step_count, last_cpu = -1;

/** Makes the next `pin_to_simulator_cpu` look, and pin whatever it finds. */
void forget_pinned_cpu(void) {
  step_count = 0;
  last_cpu = -1;
}

/** Called in each step. Pins the tracer and all threads to the CPU that the simulator runs on. */
void pin_to_simulator_cpu(void) {
  // Programs without a network skip the first step, so that they can start in parallel.
  if (step_count++ % STEPS_PER_CHECK != (has_network() ? 0 : 1)) return;
  int cpu = read_simulator_cpu();
  if (cpu < 0 || cpu == last_cpu) return;
  last_cpu = cpu;
  cpu_set_t set;
  CPU_ZERO(&set);
  CPU_SET(cpu, &set);
  sched_setaffinity(0, sizeof set, &set);
  for_each_thread(thread) sched_setaffinity(thread->tid, sizeof set, &set);
}

int processor_count = 1; // Set by the start request.

/** sched_getaffinity(thread, size, mask): reports the simulated processors, although one thread runs at a time. */
enum action emulate_sched_getaffinity(struct thread *thread) {
  uint64_t mask = (1 << processor_count) - 1;
  if (thread->call.arg2 < sizeof mask) return finish_call(thread, -EINVAL);
  bool was_written = write_memory(thread->tid, thread->call.arg3, &mask, sizeof mask);
  return finish_call(thread, was_written ? (int64_t)sizeof mask : -EFAULT);
}

/** sched_setaffinity(thread, size, mask): has no effect, since one thread runs at a time. */
enum action emulate_sched_setaffinity(struct thread *thread) {
  return finish_call(thread, 0);
}

/** getcpu(cpu, node): both are 0. */
enum action emulate_getcpu(struct thread *thread) {
  const unsigned zero = 0;
  if (thread->call.arg1 != 0) write_memory(thread->tid, thread->call.arg1, &zero, sizeof zero);
  if (thread->call.arg2 != 0) write_memory(thread->tid, thread->call.arg2, &zero, sizeof zero);
  return finish_call(thread, 0);
}
