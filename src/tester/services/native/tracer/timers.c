/** The table of virtual-time timers. timer_files.c and timer_signals.c define what happens on expiry. */
#include "snapshot/snapshot.h"

#include <time.h>

static struct timer timers[MAX_TIMERS];
/** The number of slots that have ever been used. */
static int timer_slot_count;

static bool is_free(const struct timer *timer) {
  return timer->on_expiry == NULL;
}

void remove_timer(struct timer *timer) {
  timer->on_expiry = NULL;
}

void remove_timers(bool (*has_ended)(struct timer *timer, pid_t pid), pid_t pid) {
  for (int i = 0; i < timer_slot_count; i++)
    if (!is_free(&timers[i]) && has_ended(&timers[i], pid)) remove_timer(&timers[i]);
}

/** Returns a new timer that is not armed, or NULL if the table is full. */
struct timer *add_timer(void (*on_expiry)(struct timer *timer, uint64_t expirations)) {
  for (int i = 0; i < MAX_TIMERS; i++) {
    if (!is_free(&timers[i])) continue;
    if (i >= timer_slot_count) timer_slot_count = i + 1;
    timers[i] = (struct timer){ .number = i, .deadline = NEVER, .on_expiry = on_expiry };
    return &timers[i];
  }
  return NULL;
}

struct timer *find_timer(bool (*matches)(const struct timer *timer, uint64_t key), uint64_t key) {
  for (int i = 0; i < timer_slot_count; i++)
    if (!is_free(&timers[i]) && matches(&timers[i], key)) return &timers[i];
  return NULL;
}

/** Returns the earliest deadline of all timers, or NEVER. */
nanoseconds next_timer_deadline(void) {
  nanoseconds next = NEVER;
  for (int i = 0; i < timer_slot_count; i++)
    if (!is_free(&timers[i]) && timers[i].deadline < next) next = timers[i].deadline;
  return next;
}

/** Runs the callback of each timer that is due, and arms it again if it has an interval. */
void fire_timers(void) {
  for (int i = 0; i < timer_slot_count; i++) {
    struct timer *timer = &timers[i];
    if (is_free(timer) || timer->deadline > virtual_clock->now) continue;
    uint64_t expirations = timer->interval > 0 ? 1 + (virtual_clock->now - timer->deadline) / timer->interval : 1;
    timer->deadline = timer->interval > 0 ? timer->deadline + (nanoseconds)expirations * timer->interval : NEVER;
    recheck_parked_threads();
    timer->on_expiry(timer, expirations);
  }
}

/** Returns 0 for a timer that is not armed. */
nanoseconds time_left(const struct timer *timer) {
  return timer->deadline == NEVER ? 0 : timer->deadline - virtual_clock->now;
}

/** Starts a timer that expires after `delay`, and then at each interval. A `delay` of 0 stops it. */
void set_timer(struct timer *timer, nanoseconds delay, nanoseconds interval) {
  timer->interval = interval;
  timer->deadline = delay == 0 ? NEVER : virtual_clock->now + delay;
}

/** Writes the timer's `itimerspec` to the program, unless `address` is NULL. False for a bad address. */
bool write_itimerspec(struct thread *thread, uint64_t address, const struct timer *timer) {
  nanoseconds remaining = time_left(timer), interval = timer->interval;
  struct itimerspec setting = { { interval / SECOND, interval % SECOND }, { remaining / SECOND, remaining % SECOND } };
  return address == 0 || write_memory(thread->tid, address, &setting, sizeof setting);
}

/** Arms the timer from the `new` argument of timer_settime or timerfd_settime(timer, flags, new, old). */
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

void renumber_timers(void) {
  for (struct timer *timer = timers; timer < timers + timer_slot_count; timer++) {
    timer->inode = get_restored_inode(timer->inode);
    timer->pid = get_restored_id(timer->pid);
    timer->tid = get_restored_id(timer->tid);
  }
}
