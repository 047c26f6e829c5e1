/** What a signal does to the thread that takes it: to its system call, and what it learns of the sender. */
#include "signals.h"
#include "snapshot/snapshot.h"

#include <errno.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

static bool is_about_child(const siginfo_t *info) {
  return info->si_signo == SIGCHLD && info->si_code > 0;
}

/** Whether `si_pid` holds a real id. */
bool names_sender(const siginfo_t *info) {
  return is_about_child(info) || info->si_code == SI_USER || info->si_code == SI_TKILL;
}

/** Replaces what a `siginfo_t` tells of the real machine: the id of the sender, and the CPU time of a child. */
void translate_signal_info(siginfo_t *info) {
  restore_child_signal(info);
  if (is_about_child(info)) info->si_utime = info->si_stime = 0;
  if (!names_sender(info)) return;
  // The tracer sends the signals of the scenario.
  info->si_pid = info->si_pid == getpid() ? INIT_ID : to_virtual_id(info->si_pid);
}

/** rt_sigtimedwait(set, info, timeout, size): runs with a zero timeout, so it only takes a pending signal. */
enum action before_sigtimedwait(struct thread *thread) {
  static const struct timespec zero;
  struct registers call = thread->call;
  call.arg3 = scratch_address(thread);
  write_memory(thread->tid, call.arg3, &zero, sizeof zero);
  return run_modified_call(thread, &call);
}

/** Parks the thread if no signal was pending. signals.c has it retry when one is sent. */
enum action after_sigtimedwait(struct thread *thread, int64_t result) {
  const uint64_t info_address = thread->call.arg2, timeout_address = thread->call.arg3;
  siginfo_t info;
  if (result > 0 && info_address != 0 && read_memory(thread->tid, info_address, &info, sizeof info)) {
    translate_signal_info(&info);
    write_memory(thread->tid, info_address, &info, sizeof info);
  }
  if (result != -EAGAIN) return finish_call(thread, result);
  // Another thread has taken the signal.
  if (thread->is_retry) return park_until(thread, thread->wait.deadline, -EAGAIN);
  if (timeout_address == 0) return park_indefinitely(thread);
  const nanoseconds timeout = read_timespec(thread, timeout_address);
  return timeout <= 0 ? park_briefly(thread, -EAGAIN) : park_until(thread, virtual_clock->now + timeout, -EAGAIN);
}

/** Whether the thread is parked in sigtimedwait(2) for this signal. */
bool awaits_signal(struct thread *thread, int signal) {
  uint64_t set;
  return thread->state == PARKED && !thread->may_block && !thread->is_spinning &&
         thread->call.number == SYS_rt_sigtimedwait && read_memory(thread->tid, thread->call.arg1, &set, sizeof set) &&
         set >> (signal - 1) & 1;
}

/** Whether SA_RESTART applies to the call that the thread is parked in; see signal(7). */
static bool can_restart(const struct thread *thread) {
  static const uint64_t numbers[] = { SYS_read,    SYS_readv,    SYS_write,   SYS_writev, SYS_recvfrom,
                                      SYS_recvmsg, SYS_recvmmsg, SYS_sendto,  SYS_sendmsg, SYS_sendmmsg,
                                      SYS_accept,  SYS_accept4,  SYS_wait4,   SYS_waitid, SYS_futex };
  for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++)
    if (thread->call.number == numbers[i]) return thread->wait.deadline == NEVER;
  return false;
}

/** Wakes a parked thread that is about to handle a signal. */
void interrupt_call(struct thread *thread) {
  // A thread that blocks in the kernel is still in its call, which the signal interrupts or restarts.
  if (thread->may_block || thread->is_spinning) {
    thread->state = READY;
    return;
  }
  // A call that has moved some data returns the count instead; see socket_io.c.
  if (thread->wait.timeout_result > 0) return wake_thread(thread, thread->wait.timeout_result);
  write_remaining_time(thread);
  thread->is_restartable = can_restart(thread);
  wake_thread(thread, -EINTR);
  // If another thread takes the signal first, the call goes on as if nothing had happened.
  if (thread->is_restartable) repeat_call(thread);
}

/**
 * Called when a thread has stopped to receive a signal.
 * @param is_restartable whether the signal has just interrupted a call that SA_RESTART applies to
 */
void prepare_delivery(struct thread *thread, int signal, bool is_restartable) {
  siginfo_t info;
  if (ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &info) != 0) return;
  if (is_restartable) restart_or_interrupt(thread, signal);
  translate_signal_info(&info);
  ptrace(PTRACE_SETSIGINFO, thread->tid, 0, &info);
}
