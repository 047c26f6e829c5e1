/** Timers that send a signal: `alarm`, `setitimer` and `timer_create`. */
#include "tracer.h"

#include <errno.h>
#include <signal.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/** Sends the timer's signal, with the `siginfo_t` that a kernel timer would set. */
static void send_signal(struct timer *timer, uint64_t expirations) {
  siginfo_t info = { .si_signo = timer->signal, .si_code = SI_TIMER };
  info.si_timerid = timer->number;
  info.si_overrun = timer->overrun = (int)expirations - 1;
  info.si_value.sival_ptr = (void *)timer->value;
  // The timer was created with SIGEV_NONE.
  if (timer->signal == 0) return;
  // The kernel queues the signal, but only the tracer can wake a parked receiver.
  if (timer->tid == 0) {
    syscall(SYS_rt_sigqueueinfo, timer->pid, timer->signal, &info);
    wake_process_for_signal(timer->pid, timer->signal);
  } else {
    syscall(SYS_rt_tgsigqueueinfo, timer->pid, timer->tid, timer->signal, &info);
    wake_thread_for_signal(timer->tid, timer->signal);
  }
}

/** A separate function, because the callback's address distinguishes alarms from POSIX timers. */
static void send_alarm(struct timer *timer, uint64_t expirations) {
  send_signal(timer, expirations);
}

static bool is_alarm_of(const struct timer *timer, uint64_t pid) {
  return timer->on_expiry == send_alarm && timer->pid == (pid_t)pid;
}

bool is_timer_of(struct timer *timer, pid_t pid) {
  return timer->pid == pid;
}

bool is_posix_timer_of(struct timer *timer, pid_t pid) {
  return timer->pid == pid && timer->on_expiry == send_signal;
}

/** Returns the process's ITIMER_REAL timer, creating it on first use. */
static struct timer *get_alarm_timer(struct thread *thread) {
  struct timer *timer = find_timer(is_alarm_of, thread->pid);
  if (timer == NULL) timer = add_timer(send_alarm);
  if (timer == NULL) end_program("timer-limit", MAX_TIMERS);
  timer->pid = thread->pid;
  timer->signal = SIGALRM;
  return timer;
}

/** alarm(seconds) */
enum action emulate_alarm(struct thread *thread) {
  struct timer *timer = get_alarm_timer(thread);
  nanoseconds remaining = time_left(timer);
  set_timer(timer, (uint32_t)thread->call.arg1 * SECOND, 0);
  // Returns the seconds that were left of the previous alarm, rounded up.
  return finish_call(thread, (remaining + SECOND - 1) / SECOND);
}

static struct timeval as_timeval(nanoseconds time) {
  return (struct timeval){ time / SECOND, time % SECOND / MICROSECOND };
}

/** Writes an `itimerval` to `address`, unless that is 0, and finishes the call. */
static enum action finish_with_interval(struct thread *thread, uint64_t address, nanoseconds remaining,
                                        nanoseconds interval) {
  struct itimerval value = { as_timeval(interval), as_timeval(remaining) };
  bool was_written = address == 0 || write_memory(thread->tid, address, &value, sizeof value);
  return finish_call(thread, was_written ? 0 : -EFAULT);
}

/** setitimer(which, new, old). Timers that count CPU time never expire. */
enum action emulate_setitimer(struct thread *thread) {
  const uint64_t which = thread->call.arg1, new_address = thread->call.arg2, old_address = thread->call.arg3;
  if (which != ITIMER_REAL) return finish_with_interval(thread, old_address, 0, 0);
  struct timer *timer = get_alarm_timer(thread);
  nanoseconds old_remaining = time_left(timer), old_interval = timer->interval;
  struct itimerval value = { 0 };
  if (new_address != 0) read_memory(thread->tid, new_address, &value, sizeof value);
  set_timer(timer, value.it_value.tv_sec * SECOND + value.it_value.tv_usec * MICROSECOND,
            value.it_interval.tv_sec * SECOND + value.it_interval.tv_usec * MICROSECOND);
  return finish_with_interval(thread, old_address, old_remaining, old_interval);
}

/** getitimer(which, value) */
enum action emulate_getitimer(struct thread *thread) {
  if (thread->call.arg1 != ITIMER_REAL) return finish_with_interval(thread, thread->call.arg2, 0, 0);
  struct timer *timer = get_alarm_timer(thread);
  return finish_with_interval(thread, thread->call.arg2, time_left(timer), timer->interval);
}

/** timer_create(clock, event, timer) */
enum action emulate_timer_create(struct thread *thread) {
  // The kernel's `struct sigevent`. C libraries do not expose the `tid` field.
  struct {
    uint64_t value;
    int signal, notify, tid, padding[11];
  } event = { .signal = SIGALRM, .notify = SIGEV_SIGNAL };
  if (thread->call.arg2 != 0 && !read_memory(thread->tid, thread->call.arg2, &event, sizeof event))
    return finish_call(thread, -EFAULT);
  struct timer *timer = add_timer(send_signal);
  if (timer == NULL) return finish_call(thread, -EAGAIN);
  timer->clock = (int)thread->call.arg1;
  timer->pid = thread->pid;
  timer->signal = event.notify == SIGEV_NONE ? 0 : event.signal;
  // Without an event, the signal carries the id of the timer; see timer_create(2).
  timer->value = thread->call.arg2 == 0 ? (uint64_t)timer->number : event.value;
  if (event.notify == SIGEV_THREAD_ID) timer->tid = to_real_id(event.tid);
  bool was_written = write_memory(thread->tid, thread->call.arg3, &timer->number, sizeof timer->number);
  return finish_call(thread, was_written ? 0 : -EFAULT);
}

static bool has_number(const struct timer *timer, uint64_t number) {
  return timer->on_expiry == send_signal && timer->number == (int)number;
}

/** timer_settime(timer, flags, new, old) */
enum action emulate_timer_settime(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.arg1);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  if (!write_itimerspec(thread, thread->call.arg4, timer)) return finish_call(thread, -EFAULT);
  arm_from_itimerspec(thread, timer, thread->call.arg2 & TIMER_ABSTIME);
  return finish_call(thread, 0);
}

/** timer_gettime(timer, value) */
enum action emulate_timer_gettime(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.arg1);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  return finish_call(thread, write_itimerspec(thread, thread->call.arg2, timer) ? 0 : -EFAULT);
}

/** timer_getoverrun(timer) */
enum action emulate_timer_getoverrun(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.arg1);
  return finish_call(thread, timer == NULL ? -EINVAL : timer->overrun);
}

/** timer_delete(timer) */
enum action emulate_timer_delete(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.arg1);
  if (timer != NULL) remove_timer(timer);
  return finish_call(thread, timer == NULL ? -EINVAL : 0);
}
