/**
 * Emulates timerfd with a pipe. When the timer fires, the tracer writes what a real timerfd would return: the
 * number of expirations, as 8 bytes.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/timerfd.h>
#include <unistd.h>

static uint64_t take_expirations(struct timer *timer) {
  uint64_t expirations = 0;
  return read(timer->pipe[0], &expirations, sizeof expirations) > 0 ? expirations : 0;
}

static void add_expirations(struct timer *timer, uint64_t expirations) {
  // The pipe holds at most one count, so add to the one that the program has not read yet.
  expirations += take_expirations(timer);
  if (write(timer->pipe[1], &expirations, sizeof expirations) < 0) end_program("tracer-failed", errno);
}

static bool close_if_abandoned(struct timer *timer, pid_t pid) {
  (void)pid;
  return timer->on_expiry == add_expirations && close_abandoned_pipe(timer->pipe);
}

/** timerfd_create(clock, flags): gives the program the read end of a new pipe. */
enum action emulate_timerfd_create(struct thread *thread) {
  struct stat status;
  remove_timers(close_if_abandoned, 0);
  struct timer *timer = add_timer(add_expirations);
  if (timer == NULL) return finish_call(thread, -EMFILE);
  if (pipe2(timer->pipe, O_CLOEXEC | O_NONBLOCK) != 0 || fstat(timer->pipe[0], &status) != 0) {
    remove_timer(timer);
    return finish_call(thread, -EMFILE);
  }
  timer->inode = status.st_ino;
  timer->clock = (int)thread->call.arg1;
  return open_for_program(thread, timer->pipe[0], (int)thread->call.arg2);
}

static bool has_inode(const struct timer *timer, uint64_t inode) {
  // Only timer files have this callback.
  return timer->on_expiry == add_expirations && timer->inode == inode;
}

static struct timer *find_timer_file(struct thread *thread) {
  struct stat status;
  return stat_descriptor(thread, (int)thread->call.arg1, &status) ? find_timer(has_inode, status.st_ino) : NULL;
}

/** timerfd_settime(file, flags, new, old) */
enum action emulate_timerfd_settime(struct thread *thread) {
  const uint64_t flags = thread->call.arg2, old_address = thread->call.arg4;
  struct timer *timer = find_timer_file(thread);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  if (!write_itimerspec(thread, old_address, timer)) return finish_call(thread, -EFAULT);
  // Setting a timer discards its unread expirations; see timerfd_create(2).
  take_expirations(timer);
  arm_from_itimerspec(thread, timer, flags & TFD_TIMER_ABSTIME);
  return finish_call(thread, 0);
}

/** timerfd_gettime(file, value) */
enum action emulate_timerfd_gettime(struct thread *thread) {
  struct timer *timer = find_timer_file(thread);
  if (timer == NULL) return finish_call(thread, -EINVAL);
  return finish_call(thread, write_itimerspec(thread, thread->call.arg2, timer) ? 0 : -EFAULT);
}
