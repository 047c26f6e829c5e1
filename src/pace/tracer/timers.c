/**
 * The table of virtual-time timers. timer_files.c and timer_signals.c define what happens when they expire.
 */
#include "tracer.h"

#include <sys/time.h>
#include <time.h>

static struct timer timers[MAX_TIMERS];
static int timer_slot_count;

struct timer *add_timer(void (*on_expiry)(struct timer *, uint64_t)) {
  for (int i = 0; i < MAX_TIMERS; i++) {
    if (timers[i].on_expiry != NULL) continue;
    if (i >= timer_slot_count) timer_slot_count = i + 1;
    timers[i] = (struct timer){ .number = i, .deadline = NEVER, .on_expiry = on_expiry };
    return &timers[i];
  }
  return NULL;
}

struct timer *find_timer(bool (*matches)(const struct timer *, uint64_t), uint64_t key) {
  for (int i = 0; i < timer_slot_count; i++)
    if (timers[i].on_expiry != NULL && matches(&timers[i], key)) return &timers[i];
  return NULL;
}

nanoseconds next_timer(void) {
  nanoseconds next = NEVER;
  for (int i = 0; i < timer_slot_count; i++)
    if (timers[i].on_expiry != NULL && timers[i].deadline < next) next = timers[i].deadline;
  return next;
}

void fire_timers(void) {
  for (int i = 0; i < timer_slot_count; i++) {
    struct timer *timer = &timers[i];
    if (timer->on_expiry == NULL || timer->deadline > virtual_clock->now) continue;
    uint64_t expirations = timer->interval > 0 ? 1 + (virtual_clock->now - timer->deadline) / timer->interval : 1;
    timer->deadline = timer->interval > 0 ? timer->deadline + (nanoseconds)expirations * timer->interval : NEVER;
    progress_count++;
    timer->on_expiry(timer, expirations);
  }
}

nanoseconds time_left(const struct timer *timer) {
  return timer->deadline == NEVER ? 0 : timer->deadline - virtual_clock->now;
}

void set_timer(struct timer *timer, nanoseconds delay, nanoseconds interval) {
  timer->interval = interval;
  timer->deadline = delay == 0 ? NEVER : virtual_clock->now + delay;
}

bool write_itimerspec(struct thread *thread, uint64_t address, const struct timer *timer) {
  nanoseconds remaining = time_left(timer), interval = timer->interval;
  struct itimerspec setting = { { interval / SECOND, interval % SECOND }, { remaining / SECOND, remaining % SECOND } };
  return address == 0 || write_memory(thread->tid, address, &setting, sizeof setting);
}

void arm_from_itimerspec(struct thread *thread, struct timer *timer, bool is_absolute) {
  const uint64_t setting = thread->call.arg3;
  nanoseconds delay = read_timespec(thread, setting + offsetof(struct itimerspec, it_value));
  if (is_absolute && delay > 0) {
    delay -= read_clock(timer->clock);
    // A time in the past expires immediately. A delay of 0 would disarm the timer.
    if (delay <= 0) delay = 1;
  }
  set_timer(timer, delay, read_timespec(thread, setting + offsetof(struct itimerspec, it_interval)));
}
