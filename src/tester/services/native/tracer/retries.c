/**
 * A thread that waits in poll, select, wait or sigsuspend repeats its call whenever another has done something, and nearly
 * always in vain. That costs two stops. Where the tracer can tell the result itself, it parks the thread again just as the
 * retry would have, so a run is the same on a machine where it cannot.
 */
#include "retries.h"

#include <poll.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sockets.h"

/** With more files, duplicating them costs more than the retry. */
enum { MAX_FILES = 8 };

uint64_t process_change_count;

/** A thread that is resumed takes its own signals and those of its process. See PTRACE_PEEKSIGINFO in ptrace(2). */
static bool may_have_signal(const struct thread *thread) {
  for (uint32_t is_shared = 0; is_shared <= 1; is_shared++) {
    struct {
      uint64_t offset;
      uint32_t flags, count;
    } request = { 0, is_shared, 1 };
    siginfo_t info;
    if (ptrace(PTRACE_PEEKSIGINFO, thread->tid, &request, &info) != 0) return true;
  }
  return false;
}

/** Whether it is certain that none of the program's files is ready. Overwrites their numbers. */
static bool are_idle(struct thread *thread, struct pollfd *files, size_t count) {
  size_t taken = 0;
  while (taken < count && (files[taken].fd = duplicate_by_pidfd(thread, files[taken].fd)) != NO_FD) taken++;
  const bool is_none_ready = taken == count && poll(files, count, 0) == 0;
  while (taken > 0) close(files[--taken].fd);
  return is_none_ready;
}

/** poll(files, count, …) */
static bool is_poll_idle(struct thread *thread) {
  struct pollfd files[MAX_FILES];
  const size_t count = thread->call.arg2;
  return count <= MAX_FILES && read_memory(thread->tid, thread->call.arg1, files, count * sizeof *files) && are_idle(thread, files, count);
}

/** select(count, readable, writable, exceptional, …), whose sets `before_poll` has saved. */
static bool is_select_idle(struct thread *thread) {
  const uint64_t addresses[] = { thread->call.arg2, thread->call.arg3, thread->call.arg4 };
  const short events[] = { POLLIN, POLLOUT, POLLPRI };
  const uint32_t bit_count = (uint32_t)thread->call.arg1;
  if (bit_count > 8 * sizeof thread->wait.fd_sets[0]) return false;
  struct pollfd files[MAX_FILES];
  size_t count = 0;
  for (int i = 0; i < 3; i++) {
    const uint8_t *bits = (const uint8_t *)thread->wait.fd_sets[i];
    for (uint32_t fd = 0; addresses[i] != 0 && fd < bit_count; fd++) {
      if (!(bits[fd / 8] >> fd % 8 & 1)) continue;
      if (count == MAX_FILES) return false;
      files[count++] = (struct pollfd){ (int)fd, events[i], 0 };
    }
  }
  return are_idle(thread, files, count);
}

/** The thread may have left its last intercepted call, and be blocked in another. */
static bool awaits_any_signal(const struct thread *thread) {
  struct registers registers;
  return (thread->call.number == SYS_rt_sigsuspend || thread->call.number == SYS_pause) && read_registers(thread->tid, &registers) &&
         registers.number == thread->call.number;
}

static bool would_wait_again(struct thread *thread) {
  if (thread->may_block) return awaits_any_signal(thread);
  switch (thread->call.number) {
    case SYS_poll:
    case SYS_ppoll:
      return is_poll_idle(thread);
    case SYS_select:
    case SYS_pselect6:
      return is_select_idle(thread);
    case SYS_wait4:
    case SYS_waitid:
      return thread->wait.seen_process_changes == process_change_count;
    default:
      return false;
  }
}

/** Call this for a parked thread that the scheduler has chosen. Returns whether it stays parked. */
bool skip_futile_retry(struct thread *thread) {
  if (thread->is_spinning || !thread->wait.should_retry || !would_wait_again(thread) || may_have_signal(thread)) return false;
  thread->is_retry = !thread->may_block;
  if (thread->may_block) park_blocked_thread(thread);
  else park_until(thread, thread->wait.deadline, thread->wait.timeout_result);
  thread->wait.should_retry = true;
  return true;
}
