/**
 * SIGSTOP and SIGCONT. The kernel never sees a SIGSTOP: the scheduler leaves out the threads of a stopped
 * process, and the tracer tells a waiting parent.
 */
#include "retries.h"
#include "signals.h"

#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/** The values of a wait(2) status for which WIFSTOPPED and WIFCONTINUED hold. */
enum { STOPPED_STATUS = SIGSTOP << 8 | 0x7f, CONTINUED_STATUS = 0xffff };

/** Call this for each signal that a process is sent. Ignores all but SIGSTOP and SIGCONT. */
void apply_job_signal(pid_t pid, int signal) {
  process_change_count++;
  if (signal != SIGSTOP && signal != SIGCONT) return;
  const bool stops = signal == SIGSTOP;
  for_each_thread(thread) {
    if (thread->pid != pid || thread->is_suspended == stops) continue;
    thread->is_suspended = stops;
    if (thread->tid == pid) thread->unreported_signal = signal;
  }
}

/** Whether the parent's wait4 or waitid is for the child with this virtual and real id. */
bool waits_for(const struct thread *parent, int child_id, pid_t child_pid) {
  const struct registers *call = &parent->call;
  // In the form of wait4: a process, a negated group, 0 for the parent's group, or -1 for any child.
  int id = (int)call->arg1;
  if (call->number == SYS_waitid) id = call->arg1 == P_ALL ? -1 : call->arg1 == P_PID ? (int)call->arg2 : -(int)call->arg2;
  if (id > 0) return child_id == id;
  return id == -1 || getpgid(child_pid) == (id == 0 ? getpgid(parent->pid) : to_real_id(-id));
}

/**
 * For a wait4 or waitid that found no ended child: reports one that was stopped or continued, if the call asks
 * for that. Returns whether there was one, and then sets the `result` of the call.
 */
bool report_job_change(struct thread *parent, int64_t *result) {
  const struct registers *call = &parent->call;
  const bool is_wait4 = call->number == SYS_wait4;
  const int options = (int)(is_wait4 ? call->arg3 : call->arg4);
  for_each_thread(child) {
    const int signal = child->unreported_signal;
    if (signal == 0 || child->parent_pid != parent->pid || !waits_for(parent, child->virtual_id, child->pid)) continue;
    if (!(options & (signal == SIGSTOP ? WSTOPPED : WCONTINUED))) continue;
    if (!(options & WNOWAIT)) child->unreported_signal = 0;
    const int status = signal == SIGSTOP ? STOPPED_STATUS : CONTINUED_STATUS;
    siginfo_t info = { .si_signo = SIGCHLD, .si_code = signal == SIGSTOP ? CLD_STOPPED : CLD_CONTINUED };
    info.si_pid = child->virtual_id;
    info.si_status = signal;
    if (is_wait4) write_memory(parent->tid, call->arg2, &status, sizeof status);
    else write_memory(parent->tid, call->arg3, &info, sizeof info);
    *result = is_wait4 ? child->virtual_id : 0;
    return true;
  }
  return false;
}
