/** Virtual time: handlers for the system calls that read a clock, sleep or yield. */
#include "tracer.h"

#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <sys/time.h>
#include <sys/times.h>
#include <time.h>

struct clock *virtual_clock;

/** The initial value of the monotonic clocks. Not 0, which some programs take to mean "never". */
static const nanoseconds UPTIME = 1000000000000;
/** Process times are reported in hundredths of a second. */
static const nanoseconds CLOCK_TICK = 10000000;

nanoseconds read_clock(int clock) {
  bool is_wall_clock = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  return virtual_clock->now + (is_wall_clock ? virtual_clock->epoch : UPTIME);
}

static struct timespec as_timespec(nanoseconds time) {
  return (struct timespec){ time / SECOND, time % SECOND };
}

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
enum action get_clock(struct thread *thread) {
  struct timespec time = as_timespec(read_clock((int)thread->call.arg1));
  return finish_with_value(thread, thread->call.arg2, &time, sizeof time, 0);
}

/** gettimeofday(time, zone) */
enum action get_time_of_day(struct thread *thread) {
  nanoseconds now = read_clock(CLOCK_REALTIME);
  struct timeval time = { now / SECOND, now % SECOND / MICROSECOND };
  return finish_with_value(thread, thread->call.arg1, &time, sizeof time, 0);
}

/** time(seconds) */
enum action get_seconds(struct thread *thread) {
  int64_t seconds = read_clock(CLOCK_REALTIME) / SECOND;
  return finish_with_value(thread, thread->call.arg1, &seconds, sizeof seconds, seconds);
}

/** getrusage(who, usage): reports the virtual time as user CPU time. */
enum action get_resource_usage(struct thread *thread) {
  nanoseconds now = virtual_clock->now;
  // The kernel's `struct rusage`: user time, system time, peak resident kilobytes, and 13 counters.
  int64_t usage[18] = { now / SECOND, now % SECOND / MICROSECOND, 0, 0, 65536 };
  return finish_with_value(thread, thread->call.arg2, usage, sizeof usage, 0);
}

/** times(buffer) */
enum action get_times(struct thread *thread) {
  int64_t ticks = virtual_clock->now / CLOCK_TICK;
  struct tms times = { .tms_utime = ticks };
  return finish_with_value(thread, thread->call.arg1, &times, sizeof times, read_clock(CLOCK_MONOTONIC) / CLOCK_TICK);
}

/** sysinfo(info): replaces load and memory usage with constants. */
enum action get_sysinfo(struct thread *thread) {
  // The size of the kernel's struct. C libraries may add padding to theirs.
  const size_t size = 112;
  struct sysinfo info;
  sysinfo(&info);
  memset(info.loads, 0, sizeof info.loads);
  info.uptime = read_clock(CLOCK_MONOTONIC) / SECOND;
  info.freeram = info.totalram / 2;
  info.bufferram = info.sharedram = 0;
  info.freeswap = info.totalswap;
  info.procs = 1;
  return finish_with_value(thread, thread->call.arg1, &info, size, 0);
}

static enum action sleep_until(struct thread *thread, nanoseconds deadline) {
  return deadline <= virtual_clock->now ? finish_call(thread, 0) : park(thread, deadline, 0);
}

/** nanosleep(duration, remaining) */
enum action sleep_relative(struct thread *thread) {
  return sleep_until(thread, virtual_clock->now + read_timespec(thread, thread->call.arg1));
}

/** clock_nanosleep(clock, flags, time, remaining) */
enum action sleep_on_clock(struct thread *thread) {
  const int clock = (int)thread->call.arg1;
  const bool is_absolute = thread->call.arg2 & TIMER_ABSTIME;
  nanoseconds time = read_timespec(thread, thread->call.arg3);
  nanoseconds duration = is_absolute ? time - read_clock(clock) : time;
  return sleep_until(thread, virtual_clock->now + duration);
}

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

enum action park_briefly(struct thread *thread, int64_t timeout_result) {
  // Back off once the thread has polled in vain for a while.
  nanoseconds delay = thread->idle_poll_count++ < MAX_IDLE_POLLS ? MICROSECOND : MILLISECOND;
  return park(thread, virtual_clock->now + delay, timeout_result);
}

/** sched_yield() */
enum action yield(struct thread *thread) {
  return park_briefly(thread, 0);
}
