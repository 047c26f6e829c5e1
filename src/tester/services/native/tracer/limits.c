/** Enforces the limits on real resources: memory, output, and the real time that a step may take. */
#include "tracer.h"

#include <signal.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#include "spins.h"

struct limits limits;
static nanoseconds step_start_time;
/** The CPU time of all processes at the latest check of this step, or -1, and how much it has grown in the step. */
static nanoseconds last_cpu_time, used_cpu_time;
/** The real time at which the program was last seen to use the CPU. */
static nanoseconds last_active_time;
static bool is_timer_armed;
/** Whether the file of standard error is within its limit, and has not grown since that was checked. */
static bool is_stderr_checked;
/** In bytes. Unlimited until standard error is the program's file. */
static uint64_t max_stderr_size = UINT64_MAX;
/** A program that gets no CPU time at all, as in a call that hangs, is ended after this many times the limit. */
enum { STALL_FACTOR = 3 };
enum { CHECK_INTERVAL_MICROSECONDS = 50000 };

static nanoseconds real_time(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * SECOND + now.tv_nsec;
}

/** Does nothing. The signal only has to interrupt the tracer's blocking call. */
static void on_alarm(int signal) {
  (void)signal;
}

static void set_limit_checks(bool is_enabled) {
  const struct timeval period = { 0, is_enabled ? CHECK_INTERVAL_MICROSECONDS : 0 };
  const struct itimerval interval = { period, period };
  is_timer_armed = is_enabled;
  setitimer(ITIMER_REAL, &interval, NULL);
}

/** Starts timing a step. From then on, SIGALRM periodically interrupts the tracer to check the limits. */
void begin_step(void) {
  const struct sigaction action = { .sa_handler = on_alarm };
  // Install the handler in the first step. Without SA_RESTART, the signal interrupts blocking calls.
  if (step_start_time == 0) sigaction(SIGALRM, &action, NULL);
  step_start_time = last_active_time = real_time();
  last_cpu_time = -1;
  used_cpu_time = 0;
  if (!is_timer_armed) set_limit_checks(true);
}

void stop_limit_checks(void) {
  set_limit_checks(false);
}

/**
 * Returns the private resident bytes of a process, and raises `*max_shared` to its shared bytes, so that
 * shared memory is counted only once. See /proc/pid/statm in proc(5).
 */
static uint64_t private_memory_of(pid_t pid, uint64_t *max_shared) {
  char path[64];
  unsigned long pages = 0, shared = 0;
  snprintf(path, sizeof path, "/proc/%d/statm", pid);
  FILE *file = fopen(path, "re");
  if (file == NULL) return 0;
  if (fscanf(file, "%*u %lu %lu", &pages, &shared) != 2) pages = shared = 0;
  fclose(file);
  const uint64_t page_size = sysconf(_SC_PAGESIZE);
  if (shared * page_size > *max_shared) *max_shared = shared * page_size;
  return (pages - shared) * page_size;
}

/** See clock_getcpuclockid(3). */
static nanoseconds cpu_time_of(pid_t pid) {
  clockid_t clock;
  struct timespec cpu_time;
  if (clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &cpu_time) != 0) return 0;
  return cpu_time.tv_sec * SECOND + cpu_time.tv_nsec;
}

static uint64_t stderr_size(void) {
  struct stat status;
  return fstat(STDERR_FILENO, &status) == 0 ? status.st_size : 0;
}

/** The file is kept across restarts. If it is too large already, the program may run until it adds to it. */
void set_stderr_limit(void) {
  const uint64_t size = stderr_size();
  max_stderr_size = size > limits.output ? size : limits.output;
}

void record_stderr_growth(void) {
  is_stderr_checked = false;
}

bool exceeds_stderr_limit(void) {
  if (is_stderr_checked) return false;
  const bool exceeds = stderr_size() > max_stderr_size;
  // Only the tracer writes to the file of a server.
  is_stderr_checked = !exceeds && has_network();
  return exceeds;
}

/**
 * Standard error is a file, which would otherwise grow without bound. Not every write to it is intercepted
 * (pwrite, sendfile, `>&2`), so this is also called during and after each step.
 */
void check_stderr_limit(void) {
  if (exceeds_stderr_limit()) end_program("output-limit", limits.output);
}

/** Waiting for a CPU on a busy machine does not count. */
static bool is_out_of_time(nanoseconds cpu_time) {
  const nanoseconds now = real_time();
  // The sum falls when a process ends.
  if (last_cpu_time >= 0 && cpu_time > last_cpu_time) used_cpu_time += cpu_time - last_cpu_time;
  if (cpu_time != last_cpu_time) last_active_time = now;
  last_cpu_time = cpu_time;
  const bool has_computed = used_cpu_time > limits.step_time / 2 && now - step_start_time > limits.step_time;
  return has_computed || now - last_active_time > STALL_FACTOR * limits.step_time;
}

/** Called on each SIGALRM during a step. Kills the program if it exceeds a limit or the simulator is gone. */
void check_limits(void) {
  if (is_simulator_gone()) _exit(0);
  check_stderr_limit();
  uint64_t memory = 0, shared = 0;
  nanoseconds cpu_time = 0;
  // Measure each process once, at its main thread.
  for_each_thread(thread)
    if (thread->tid == thread->pid) {
      memory += private_memory_of(thread->pid, &shared);
      cpu_time += cpu_time_of(thread->pid);
    }
  if (memory + shared > limits.memory) end_program("memory-limit", limits.memory);
  if (!is_out_of_time(cpu_time)) return;
  report_hang(current_thread);
  end_program("time-limit", limits.step_time);
}
