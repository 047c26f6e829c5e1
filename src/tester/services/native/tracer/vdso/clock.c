/**
 * A replacement for the kernel's vDSO. It runs inside the program, and reads virtual time from a page shared
 * with the tracer. Each read advances the clock slightly, so that a loop that polls the clock terminates. At
 * `limit`, a real system call hands control to the tracer, so that the simulation can catch up.
 */
#include <stdint.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>

#include "../processor.h"

enum { NANOSECONDS_PER_READ = 100, NANOSECONDS_PER_SECOND = 1000000000 };

/** In nanoseconds: the virtual time, how far it may advance, and the wall-clock time at 0. As in tracer.h. */
struct clock {
  int64_t now, limit, epoch;
};
static volatile struct clock *const virtual_clock = (struct clock *)CLOCK_ADDRESS;
/** The initial value of the monotonic clocks. Must match UPTIME in tracer/clock.c. */
static const int64_t uptime = 1000L * NANOSECONDS_PER_SECOND;

/** Advances the clock and stores the new time in `*now`. Returns 0 instead if that would pass the limit. */
static int advance_clock(int64_t *now) {
  *now = virtual_clock->now + NANOSECONDS_PER_READ;
  if (*now > virtual_clock->limit) return 0;
  virtual_clock->now = *now;
  return 1;
}

int __vdso_clock_gettime(int clock, struct timespec *time) {
  int64_t now;
  int is_wall_clock = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  int is_monotonic = clock == CLOCK_MONOTONIC || clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_MONOTONIC_COARSE ||
                     clock == CLOCK_BOOTTIME;
  if ((!is_wall_clock && !is_monotonic) || !advance_clock(&now)) return call_kernel(SYS_clock_gettime, clock, (long)time, 0);
  now += is_wall_clock ? virtual_clock->epoch : uptime;
  time->tv_sec = now / NANOSECONDS_PER_SECOND;
  time->tv_nsec = now % NANOSECONDS_PER_SECOND;
  return 0;
}

int __vdso_gettimeofday(struct timeval *time, void *zone) {
  int64_t now;
  if (zone != 0 || time == 0 || !advance_clock(&now)) return call_kernel(SYS_gettimeofday, (long)time, (long)zone, 0);
  now += virtual_clock->epoch;
  time->tv_sec = now / NANOSECONDS_PER_SECOND;
  time->tv_usec = now % NANOSECONDS_PER_SECOND / 1000;
  return 0;
}

long __vdso_time(long *seconds) {
  int64_t now;
  if (!advance_clock(&now)) return call_kernel(SYS_time, (long)seconds, 0, 0);
  now = (now + virtual_clock->epoch) / NANOSECONDS_PER_SECOND;
  if (seconds != 0) *seconds = now;
  return now;
}

/** Always reports CPU 0, since one thread runs at a time. */
int __vdso_getcpu(unsigned *processor, unsigned *node) {
  if (processor) *processor = 0;
  if (node) *node = 0;
  return 0;
}
