/** Virtual time: handlers for the system calls that read a clock, sleep or yield. */
#include "go.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/times.h>
#include <sys/utsname.h>
#include <time.h>

struct clock *virtual_clock;

/** The initial value of the monotonic clocks. Not 0, which some programs take to mean "never". */
static const nanoseconds UPTIME = 1000 * SECOND;
/** Process times are reported in hundredths of a second. */
static const nanoseconds CLOCK_TICK = 10000000;

/** Returns the virtual time of a CLOCK_… clock. */
nanoseconds read_clock(int clock) {
  bool is_wall_clock = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return virtual_clock->now + (is_wall_clock ? virtual_clock->epoch : UPTIME);
}

/** Sets how far the wall clock is ahead of the one that the run began with. */
void shift_wall_clock(nanoseconds shift) {
  static nanoseconds current_shift;
  virtual_clock->epoch += shift - current_shift;
  current_shift = shift;
}

static struct timespec as_timespec(nanoseconds time) {
  return (struct timespec){ time / SECOND, time % SECOND };
}

/** Reads a `struct timespec` from the program's memory. */
nanoseconds read_timespec(struct thread *thread, uint64_t address) {
  struct timespec time = { 0 };
  read_memory(thread->tid, address, &time, sizeof time);
  // Clamp to 100 years: effectively forever, and it cannot overflow in nanoseconds.
  const int64_t max_seconds = 3153600000;
  return (time.tv_sec > max_seconds ? max_seconds : time.tv_sec) * SECOND + time.tv_nsec;
}

/** Copies `value` to `address` in the program, unless that is 0, and makes the call return `result`. */
static enum action finish_with_value(struct thread *thread, uint64_t address, const void *value, size_t size, int64_t result) {
  bool was_written = address == 0 || write_memory(thread->tid, address, value, size);
  return finish_call(thread, was_written ? result : -EFAULT);
}

/** clock_gettime(clock, time) */
enum action emulate_clock_gettime(struct thread *thread) {
  struct timespec time = as_timespec(read_clock((int)thread->call.arg1));
  return finish_with_value(thread, thread->call.arg2, &time, sizeof time, 0);
}

/** gettimeofday(time, zone) */
enum action emulate_gettimeofday(struct thread *thread) {
  nanoseconds now = read_clock(CLOCK_REALTIME);
  struct timeval time = { now / SECOND, now % SECOND / MICROSECOND };
  return finish_with_value(thread, thread->call.arg1, &time, sizeof time, 0);
}

/** time(seconds) */
enum action emulate_time(struct thread *thread) {
  int64_t seconds = read_clock(CLOCK_REALTIME) / SECOND;
  return finish_with_value(thread, thread->call.arg1, &seconds, sizeof seconds, seconds);
}

/** getrusage(who, usage): reports the virtual time as user CPU time. */
enum action emulate_getrusage(struct thread *thread) {
  nanoseconds now = virtual_clock->now;
  // The kernel's `struct rusage`: user time, system time, peak resident kilobytes, and 13 counters.
  const int64_t peak_kilobytes = 65536;
  int64_t usage[18] = { now / SECOND, now % SECOND / MICROSECOND, 0, 0, peak_kilobytes };
  return finish_with_value(thread, thread->call.arg2, usage, sizeof usage, 0);
}

/** times(buffer) */
enum action emulate_times(struct thread *thread) {
  int64_t ticks = virtual_clock->now / CLOCK_TICK;
  struct tms times = { .tms_utime = ticks };
  return finish_with_value(thread, thread->call.arg1, &times, sizeof times, read_clock(CLOCK_MONOTONIC) / CLOCK_TICK);
}

/** sysinfo(info): replaces load and memory with constants. */
enum action emulate_sysinfo(struct thread *thread) {
  // The size of the kernel's struct. C libraries may add padding to theirs.
  const size_t size = 112;
  const struct sysinfo info = { .uptime = read_clock(CLOCK_MONOTONIC) / SECOND, .totalram = MACHINE_MEMORY_BYTES,
                                .freeram = MACHINE_MEMORY_BYTES / 2, .procs = 1, .mem_unit = 1 };
  return finish_with_value(thread, thread->call.arg1, &info, size, 0);
}

/** uname(names): replaces the name of the machine with that of the simulated host. */
enum action emulate_uname(struct thread *thread) {
  struct utsname names;
  uname(&names);
  memset(names.nodename, 0, sizeof names.nodename);
  snprintf(names.nodename, sizeof names.nodename, "%s", host_name());
  strncpy(names.domainname, "(none)", sizeof names.domainname);
  return finish_with_value(thread, thread->call.arg1, &names, sizeof names, 0);
}

static enum action sleep_until(struct thread *thread, nanoseconds deadline) {
  const int64_t success = 0;
  return deadline <= virtual_clock->now ? finish_call(thread, success) : park_until(thread, deadline, success);
}

/** nanosleep(duration, remaining) */
enum action emulate_nanosleep(struct thread *thread) {
  const nanoseconds duration = read_timespec(thread, thread->call.arg1);
  recognize_monitor(thread, duration);
  return sleep_until(thread, virtual_clock->now + duration);
}

/** clock_nanosleep(clock, flags, time, remaining) */
enum action emulate_clock_nanosleep(struct thread *thread) {
  const int clock = (int)thread->call.arg1;
  const bool is_absolute = thread->call.arg2 & TIMER_ABSTIME;
  nanoseconds time = read_timespec(thread, thread->call.arg3);
  nanoseconds duration = is_absolute ? time - read_clock(clock) : time;
  return sleep_until(thread, virtual_clock->now + duration);
}

/** Called when a signal interrupts a sleep: writes the time left to the `remaining` argument of the call. */
void write_remaining_time(struct thread *thread) {
  struct registers *call = &thread->call;
  bool is_relative = call->number == SYS_clock_nanosleep && !(call->arg2 & TIMER_ABSTIME);
  // `remaining` is the last argument of both calls. A sleep until an absolute time does not report it.
  uint64_t address = 0;
  if (is_relative) address = call->arg4;
  else if (call->number == SYS_nanosleep) address = call->arg2;
  struct timespec remaining = as_timespec(thread->wait.deadline - virtual_clock->now);
  if (address != 0) write_memory(thread->tid, address, &remaining, sizeof remaining);
}

/** Briefly parks a busy-waiting thread, so that virtual time can advance. */
enum action park_briefly(struct thread *thread, int64_t timeout_result) {
  // Back off once the thread has polled in vain for a while.
  nanoseconds delay = thread->idle_poll_count++ < MAX_IDLE_POLLS ? MICROSECOND : MILLISECOND;
  return park_until(thread, virtual_clock->now + delay, timeout_result);
}

/** sched_yield() */
enum action emulate_sched_yield(struct thread *thread) {
  return park_briefly(thread, 0);
}
