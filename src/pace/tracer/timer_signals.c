/** Timers that send a signal: `alarm`, `setitimer` and `timer_create`. */
#define _GNU_SOURCE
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
  info.si_overrun = (int)expirations - 1;
  info.si_value.sival_ptr = (void *)timer->value;
  if (timer->signal == 0) return;
  if (timer->tid == 0) {
    syscall(SYS_rt_sigqueueinfo, timer->process, timer->signal, &info);
    signal_process(timer->process, timer->signal);
  } else {
    syscall(SYS_rt_tgsigqueueinfo, timer->process, timer->tid, timer->signal, &info);
    signal_thread(timer->tid, timer->signal);
  }
}

/** A separate function, because the callback's address distinguishes alarms from POSIX timers. */
static void send_alarm(struct timer *timer, uint64_t expirations) {
  send_signal(timer, expirations);
}

static bool is_alarm_of(const struct timer *timer, uint64_t process) {
  return timer->expire == send_alarm && timer->process == (pid_t)process;
}

/** Returns the process's ITIMER_REAL timer, creating it on first use. */
static struct timer *alarm_of(struct thread *thread) {
  struct timer *timer = find_timer(is_alarm_of, thread->process);
  if (timer == NULL) timer = add_timer(send_alarm);
  if (timer == NULL) end_program("timers", MAX_TIMERS);
  timer->process = thread->process;
  timer->signal = SIGALRM;
  return timer;
}

/** alarm(seconds) */
enum action set_alarm(struct thread *thread) {
  struct timer *timer = alarm_of(thread);
  nanoseconds left = time_left(timer);
  set_timer(timer, (uint32_t)thread->call.rdi * SECOND, 0);
  return finish_call(thread, (left + SECOND - 1) / SECOND);
}

static struct timeval as_timeval(nanoseconds time) {
  return (struct timeval){ time / SECOND, time % SECOND / MICROSECOND };
}

static enum action reply_interval(struct thread *thread, uint64_t address, nanoseconds left, nanoseconds interval) {
  struct itimerval value = { as_timeval(interval), as_timeval(left) };
  bool written = address == 0 || write_memory(thread->tid, address, &value, sizeof value);
  return finish_call(thread, written ? 0 : -EFAULT);
}

/** setitimer(which, new, old). Timers that count CPU time never expire. */
enum action set_interval(struct thread *thread) {
  if (thread->call.rdi != ITIMER_REAL) return reply_interval(thread, thread->call.rdx, 0, 0);
  struct timer *timer = alarm_of(thread);
  nanoseconds left = time_left(timer), interval = timer->interval;
  struct itimerval value = { 0 };
  if (thread->call.rsi != 0) read_memory(thread->tid, thread->call.rsi, &value, sizeof value);
  set_timer(timer, value.it_value.tv_sec * SECOND + value.it_value.tv_usec * MICROSECOND,
            value.it_interval.tv_sec * SECOND + value.it_interval.tv_usec * MICROSECOND);
  return reply_interval(thread, thread->call.rdx, left, interval);
}

/** getitimer(which, value) */
enum action get_interval(struct thread *thread) {
  if (thread->call.rdi != ITIMER_REAL) return reply_interval(thread, thread->call.rsi, 0, 0);
  struct timer *timer = alarm_of(thread);
  return reply_interval(thread, thread->call.rsi, time_left(timer), timer->interval);
}

/** timer_create(clock, event, timer) */
enum action create_timer(struct thread *thread) {
  // The kernel's `struct sigevent`. C libraries do not expose the `tid` field.
  struct {
    uint64_t value;
    int signal, notify, tid, rest[11];
  } event = { .signal = SIGALRM, .notify = SIGEV_SIGNAL };
  if (thread->call.rsi != 0 && !read_memory(thread->tid, thread->call.rsi, &event, sizeof event))
    return finish_call(thread, -EFAULT);
  struct timer *timer = add_timer(send_signal);
  if (timer == NULL) return finish_call(thread, -EAGAIN);
  timer->clock = (int)thread->call.rdi;
  timer->process = thread->process;
  timer->signal = event.notify == SIGEV_NONE ? 0 : event.signal;
  timer->value = thread->call.rsi == 0 ? (uint64_t)timer->number : event.value;
  if (event.notify == SIGEV_THREAD_ID) timer->tid = tid_of(event.tid);
  bool written = write_memory(thread->tid, thread->call.rdx, &timer->number, sizeof timer->number);
  return finish_call(thread, written ? 0 : -EFAULT);
}

static bool has_number(const struct timer *timer, uint64_t number) {
  return timer->expire == send_signal && timer->number == (int)number;
}

/** timer_settime(timer, flags, new, old) */
enum action start_timer(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.rdi);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  if (!write_itimerspec(thread, thread->call.r10, timer)) return finish_call(thread, -EFAULT);
  arm_from_itimerspec(thread, timer, thread->call.rsi & TIMER_ABSTIME);
  return finish_call(thread, 0);
}

/** timer_gettime(timer, value) */
enum action get_timer(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.rdi);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  return finish_call(thread, write_itimerspec(thread, thread->call.rsi, timer) ? 0 : -EFAULT);
}

/** timer_delete(timer) */
enum action delete_timer(struct thread *thread) {
  struct timer *timer = find_timer(has_number, thread->call.rdi);
  if (timer != NULL) timer->expire = NULL;
  return finish_call(thread, timer == NULL ? -EINVAL : 0);
}
