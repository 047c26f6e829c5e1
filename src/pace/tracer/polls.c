/**
 * Handles `poll`, `select`, `epoll_wait` and their variants. The call runs with a zero timeout. If nothing is
 * ready, the thread is parked in virtual time, and retries after another thread has run.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

/** Returns the register that holds the call's timeout argument. */
static uint64_t *timeout_of(struct registers *call) {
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
  uint64_t timeout = *timeout_of(&thread->call);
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

/** Saves the fd sets of `select` before the first attempt, or restores them before a retry. */
static void copy_fd_sets(struct thread *thread, bool restore) {
  // select(count, readable, writable, exceptional, timeout): each set has `count` bits, in 64-bit words.
  uint64_t addresses[3] = { thread->call.arg2, thread->call.arg3, thread->call.arg4 };
  size_t size = ((uint32_t)thread->call.arg1 + 63) / 64 * sizeof(uint64_t);
  if (size > sizeof thread->wait.fd_sets[0]) size = sizeof thread->wait.fd_sets[0];
  for (int i = 0; i < 3; i++) {
    if (addresses[i] == 0) continue;
    if (restore) write_memory(thread->tid, addresses[i], thread->wait.fd_sets[i], size);
    else read_memory(thread->tid, addresses[i], thread->wait.fd_sets[i], size);
  }
}

/** Runs the call with a zero timeout, so that it only reports what is ready now. */
enum action enter_poll(struct thread *thread) {
  if (is_select(thread)) copy_fd_sets(thread, thread->is_retry);
  struct registers call = thread->call;
  uint64_t *timeout = timeout_of(&call);
  // The kernel may write to a timeout that is passed by pointer, so point it at scratch memory.
  bool is_pointer = call.number != SYS_poll && call.number != SYS_epoll_wait && call.number != SYS_epoll_pwait;
  if (is_pointer) {
    static const struct timespec zero;
    uint64_t scratch = below_stack(thread);
    write_memory(thread->tid, scratch, &zero, sizeof zero);
    *timeout = scratch;
  } else {
    *timeout = 0;
  }
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

/** Called when nothing is ready: returns 0 for a zero timeout, and otherwise parks the thread. */
static enum action park_until_timeout(struct thread *thread) {
  nanoseconds timeout = read_timeout(thread);
  if (timeout <= 0 && ++thread->idle_poll_count <= MAX_IDLE_POLLS) return finish_call(thread, 0);
  // The thread is busy-waiting. Make it sleep, so that virtual time advances.
  if (timeout <= 0) timeout = MILLISECOND;
  return park(thread, timeout == NEVER ? NEVER : virtual_clock->now + timeout, 0);
}

/**
 * Returns the result if a file was ready or the call failed. Otherwise parks the thread until its next retry.
 */
enum action leave_poll(struct thread *thread, int64_t result) {
  if (result != 0) {
    thread->idle_poll_count = 0;
    // `enter_call` does not count a retry as progress, so count it now that it has succeeded.
    if (thread->is_retry) progress_count++;
    return finish_call(thread, result);
  }
  // A retry keeps the deadline of the first attempt. A first attempt with a zero timeout returns at once.
  if (thread->is_retry) park(thread, thread->wait.deadline, 0);
  else if (park_until_timeout(thread) != STAY_STOPPED) return CONTINUE;
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

int duplicate_descriptor(struct thread *thread, int descriptor) {
  if (thread->pidfd == 0) thread->pidfd = syscall(SYS_pidfd_open, thread->process, 0);
  int file = thread->pidfd < 0 ? -1 : (int)syscall(SYS_pidfd_getfd, thread->pidfd, descriptor, 0);
  return file < 0 ? 0 : file;
}

bool is_ready(int file, short events) {
  struct pollfd request = { file, events, 0 };
  return poll(&request, 1, 0) != 0;
}

enum action wait_for_file(struct thread *thread, short events) {
  int file = duplicate_descriptor(thread, (int)thread->call.arg1);
  // Without a duplicate the tracer cannot poll the file, so let the call block, and interrupt it then.
  if (file == 0) return enter_blocking(thread);
  if (fcntl(file, F_GETFL) & O_NONBLOCK || is_ready(file, events)) {
    close(file);
    return CONTINUE;
  }
  park(thread, NEVER, 0);
  thread->wait.file = file;
  thread->wait.events = events;
  return STAY_STOPPED;
}

/** Polls the epoll descriptor from the tracer, which saves the two extra stops that `enter_poll` needs. */
enum action enter_epoll(struct thread *thread) {
  int file = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (file == 0) return enter_poll(thread);
  if (is_ready(file, POLLIN)) {
    close(file);
    thread->idle_poll_count = 0;
    return CONTINUE;
  }
  enum action action = park_until_timeout(thread);
  thread->wait.events = POLLIN;
  if (action == STAY_STOPPED) thread->wait.file = file;
  else close(file);
  return action;
}
