/**
 * Handles `poll`, `select`, `epoll_wait` and other calls that wait for files. None may block in the kernel,
 * so if nothing is ready, the thread is parked: it stays stopped, and retries after another thread has run.
 */
#include "go.h"
#include "sockets.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/** What these calls return when no file became ready in time. */
enum { NOTHING_READY = 0 };

static uint64_t *timeout_register(struct registers *call) {
  switch (call->number) {
    case SYS_poll:
    case SYS_ppoll:
      return &call->arg3;
    case SYS_select:
    case SYS_pselect6:
      return &call->arg5;
    default: // The epoll calls.
      return &call->arg4;
  }
}

static bool is_select(const struct thread *thread) {
  return thread->call.number == SYS_select || thread->call.number == SYS_pselect6;
}

/** Returns the call's timeout, or NEVER if it has none. */
static nanoseconds read_timeout(struct thread *thread) {
  uint64_t timeout = *timeout_register(&thread->call);
  switch (thread->call.number) {
    case SYS_poll:
    case SYS_epoll_wait:
    case SYS_epoll_pwait:
      return (int)timeout < 0 ? NEVER : (int)timeout * MILLISECOND;
    case SYS_select: {
      struct timeval time = { 0 };
    if (timeout == 0) return NEVER;
    read_memory(thread->tid, timeout, &time, sizeof time);
    return time.tv_sec * SECOND + time.tv_usec * MICROSECOND;
    }
    default:
      return timeout == 0 ? NEVER : read_timespec(thread, timeout);
  }
}

enum direction { SAVE, RESTORE };

/** The kernel clears the fd sets of `select` when nothing is ready, so a retry needs the original ones. */
static void copy_fd_sets(struct thread *thread, enum direction direction) {
  // select(count, readable, writable, exceptional, timeout): each set has `count` bits, in 64-bit words.
  uint64_t addresses[3] = { thread->call.arg2, thread->call.arg3, thread->call.arg4 };
  size_t size = ((uint32_t)thread->call.arg1 + 63) / 64 * sizeof(uint64_t);
  if (size > sizeof thread->wait.fd_sets[0]) size = sizeof thread->wait.fd_sets[0];
  for (int i = 0; i < 3; i++) {
    if (addresses[i] == 0) continue;
    if (direction == RESTORE) write_memory(thread->tid, addresses[i], thread->wait.fd_sets[i], size);
    else read_memory(thread->tid, addresses[i], thread->wait.fd_sets[i], size);
  }
}

/** Runs the call with a zero timeout, so that it only reports what is ready now. */
enum action before_poll(struct thread *thread) {
  if (is_select(thread)) copy_fd_sets(thread, thread->is_retry ? RESTORE : SAVE);
  struct registers call = thread->call;
  uint64_t *timeout = timeout_register(&call);
  // The kernel may write to a timeout that is passed by pointer, so point it at scratch memory.
  bool is_pointer = call.number != SYS_poll && call.number != SYS_epoll_wait && call.number != SYS_epoll_pwait;
  if (is_pointer) {
    static const struct timespec zero;
    uint64_t scratch = scratch_address(thread);
    write_memory(thread->tid, scratch, &zero, sizeof zero);
    *timeout = scratch;
  } else {
    *timeout = 0;
  }
  return run_modified_call(thread, &call);
}

/** Called when nothing is ready: finishes a call with a zero timeout, and otherwise parks the thread. */
static enum action time_out_or_park(struct thread *thread) {
  nanoseconds timeout = read_timeout(thread);
  if (timeout <= 0 && ++thread->idle_poll_count <= MAX_IDLE_POLLS) return finish_call(thread, NOTHING_READY);
  // The thread is busy-waiting. Make it sleep, so that virtual time advances.
  if (timeout <= 0) timeout = MILLISECOND;
  return park_until(thread, timeout == NEVER ? NEVER : virtual_clock->now + round_up_go_timeout(thread, timeout), NOTHING_READY);
}

/** Returns the result if a file was ready or the call failed. Otherwise parks the thread until it retries. */
enum action after_poll(struct thread *thread, int64_t result) {
  if (result != NOTHING_READY) {
    thread->idle_poll_count = 0;
    // Other threads are not checked again for a mere retry, but one that succeeds may unblock them.
    if (thread->is_retry) recheck_parked_threads();
    return finish_call(thread, result);
  }
  // A retry keeps the deadline of the first attempt. A first attempt with a zero timeout returns at once.
  if (thread->is_retry) park_until(thread, thread->wait.deadline, NOTHING_READY);
  else if (time_out_or_park(thread) != STAY_STOPPED) return CONTINUE;
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

/** Whether poll(2) reports one of `events`, or an error, on a descriptor of the tracer right now. */
bool is_ready(int tracer_fd, short events) {
  struct pollfd request = { tracer_fd, events, 0 };
  // If nothing is ready, the SIGALRM of limits.c can make even this poll fail.
  return poll(&request, 1, 0) > 0;
}

/** Delays a call on a file until poll(2) reports one of `events`, so that it never blocks in the kernel. */
enum action wait_for_file(struct thread *thread, short events) {
  if (is_nonblocking(thread)) return CONTINUE;
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  // Without a duplicate the tracer cannot poll the file, so let the call block, and interrupt it then.
  if (tracer_fd == NO_FD) return before_blocking_call(thread);
  if (is_ready(tracer_fd, events)) {
    close(tracer_fd);
    expect_full_pipe(thread);
    return CONTINUE;
  }
  park_indefinitely(thread);
  thread->wait.fd = tracer_fd;
  thread->wait.events = events;
  return STAY_STOPPED;
}

/** Polls the epoll descriptor from the tracer, which saves the two extra stops that `before_poll` needs. */
enum action before_epoll(struct thread *thread) {
  int tracer_fd = borrow_epoll(thread);
  if (tracer_fd == NO_FD) return before_poll(thread);
  if (is_ready(tracer_fd, POLLIN)) {
    thread->idle_poll_count = 0;
    return CONTINUE;
  }
  enum action action = time_out_or_park(thread);
  thread->wait.events = POLLIN;
  if (action == STAY_STOPPED) thread->wait.fd = tracer_fd, thread->wait.is_fd_borrowed = true;
  return action;
}
