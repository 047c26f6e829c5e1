/**
 * Signals between the threads of the program. The kernel delivers them, but a receiver that is parked
 * (stopped by the tracer in a system call) notices them only if the tracer wakes it.
 */
#include "coverage.h"
#include "shortages.h"
#include "signals.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

/** tgkill and rt_tgsigqueueinfo take a process and a thread before the signal. The others take one id. */
static bool takes_two_ids(const struct registers *call) {
  return call->number == SYS_tgkill || call->number == SYS_rt_tgsigqueueinfo;
}

static int signal_of(const struct registers *call) {
  return (int)(takes_two_ids(call) ? call->arg3 : call->arg2);
}

static bool targets_process(const struct registers *call) {
  return call->number == SYS_kill || call->number == SYS_rt_sigqueueinfo;
}

/**
 * Whether the call is `kill(pid, 0)` for a live process outside the simulation. Servers probe the owner of a
 * lock file this way, and must not conclude that the lock of a real server is stale.
 */
static bool probes_real_process(const struct thread *thread) {
  return has_network() && signal_of(&thread->call) == 0 && (kill((pid_t)thread->call.arg1, 0) == 0 || errno == EPERM);
}

/** Whether the sender's call is a kill(2) of a process group: its own (0), or the one with the negated id. */
static bool targets_group(const struct thread *sender) {
  return sender->call.number == SYS_kill && (int)sender->call.arg1 <= 0;
}

/** Whether `thread` is the main thread of a process in the group that the sender's call targets. */
static bool is_in_target_group(const struct thread *thread, const struct thread *sender) {
  const int target = (int)sender->call.arg1;
  return thread->tid == thread->pid && getpgid(thread->pid) == (target == 0 ? getpgid(sender->pid) : to_real_id(-target));
}

/** A group outlives its leader. It lies within a session of the program, so all of its members are traced. */
static struct thread *find_group_member(const struct thread *sender) {
  for_each_thread(thread)
    if (is_in_target_group(thread, sender)) return thread;
  return NULL;
}

/** kill, tkill, tgkill and the calls behind sigqueue(3): a program may signal only traced processes. */
enum action before_kill(struct thread *thread) {
  const int target = (int)thread->call.arg1, signal = signal_of(&thread->call);
  struct thread *found = targets_group(thread) ? find_group_member(thread) : find_thread(to_real_id(target));
  if (found == NULL) return finish_call(thread, probes_real_process(thread) ? 0 : -ESRCH);
  // An earlier kill elsewhere on the machine must not make this one look like a lack of memory.
  if (signal == SIGKILL) count_new_oom_kills();
  if (signal == SIGKILL) report_endings();
  if (signal == SIGSTOP) return after_kill(thread, 0);
  const bool is_for_one_process = thread->call.number == SYS_kill && target > 0;
  if (!is_for_one_process || !queue_to_signalfd(found->pid, signal, to_virtual_id(thread->pid))) return translate_ids(thread);
  apply_job_signal(found->pid, signal);
  return finish_call(thread, 0);
}

static bool will_take_signal(struct thread *thread, int signal, bool needs_handler) {
  uint64_t blocked = 0, caught = 0, ignored = 0, bit = 1ull << (signal - 1);
  // ptrace gives only the blocked signals. The others are listed in proc_pid_status(5).
  ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof blocked, &blocked);
  char path[64], text[4096];
  snprintf(path, sizeof path, "/proc/%d/status", thread->tid);
  int status_fd = open(path, O_RDONLY | O_CLOEXEC);
  ssize_t size = status_fd < 0 ? 0 : read(status_fd, text, sizeof text - 1);
  if (status_fd >= 0) close(status_fd);
  text[size > 0 ? size : 0] = 0;
  const char *line = strstr(text, "SigIgn:");
  if (line != NULL) sscanf(line, "SigIgn: %lx SigCgt: %lx", &ignored, &caught);
  return !(blocked & bit) && !(ignored & bit) && (caught & bit || !needs_handler);
}

/** Whether `signal` will run a handler of the thread, or end its process. */
bool will_handle_signal(struct thread *thread, int signal) {
  bool ignored_by_default = signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  return will_take_signal(thread, signal, ignored_by_default);
}

/** Whether a handler of the program would run. */
bool will_catch_signal(struct thread *thread, int signal) {
  return will_take_signal(thread, signal, /* needs_handler */ true);
}

/** Wakes the thread if it is parked and will handle `signal`, or waits for it. Returns whether it takes it. */
static bool interrupt_wait(struct thread *thread, int signal) {
  if (thread->tid == 0 || thread->state == EXITED_LEADER) return false;
  if (will_handle_signal(thread, signal)) {
    if (thread->state == PARKED && thread->vfork_child == 0 && !thread->wait.is_for_disk) interrupt_call(thread);
    return true;
  }
  if (!awaits_signal(thread, signal)) return false;
  repeat_call(thread);
  thread->is_retry = true;
  thread->state = READY;
  return true;
}

/** Call this after sending a signal to a thread: if it is parked, it would not notice. */
void wake_thread_for_signal(pid_t tid, int signal) {
  struct thread *thread = find_thread(tid);
  if (thread != NULL) interrupt_wait(thread, signal);
}

static void wake_process(pid_t pid, int signal, int sender_id) {
  queue_to_signalfd(pid, signal, sender_id);
  for_each_thread(thread)
    if (thread->pid == pid && interrupt_wait(thread, signal)) return;
}

/** Call this after sending a signal to a process. Wakes the first of its threads that will handle it. */
void wake_process_for_signal(pid_t pid, int signal) {
  wake_process(pid, signal, INIT_ID);
}

/** Call this when a process has ended, for which the kernel sends SIGCHLD. */
void notify_parent(pid_t parent, pid_t child) {
  wake_process(parent, SIGCHLD, to_virtual_id(child));
}

/** Sends a signal from outside to the process that the tracer has started. */
void signal_program(int signal) {
  apply_job_signal(first_pid, signal);
  if (signal == SIGSTOP || queue_to_signalfd(first_pid, signal, INIT_ID)) return;
  if (signal == SIGKILL) report_endings();
  kill(first_pid, signal);
  wake_process_for_signal(first_pid, signal);
}

/**
 * Wakes a receiver in the process of `target`. Returns true if `target` must run before the sender, which would
 * otherwise take the signal: Linux prefers the target, but here it goes to the first thread that resumes.
 */
static bool wake_receiver(struct thread *sender, struct thread *target, int signal) {
  if (target->pid == sender->pid && will_handle_signal(sender, signal))
    return target != sender && interrupt_wait(target, signal) && target->state == READY;
  wake_process(target->pid, signal, to_virtual_id(sender->pid));
  return false;
}

/** Applies a signal that has been sent. Returns whether `target` must run next, as `wake_receiver` does. */
static bool apply_signal(struct thread *sender, struct thread *target, int signal) {
  apply_job_signal(target->pid, signal);
  if (signal == SIGSTOP) return false;
  if (signal == SIGKILL) {
    // The threads end without being resumed. The tracer waits for that as it does for any running thread.
    for_each_thread(thread)
      if (thread->pid == target->pid) thread->state = RUNNING;
    return false;
  }
  if (targets_process(&sender->call)) return wake_receiver(sender, target, signal);
  if (target != sender) interrupt_wait(target, signal);
  return false;
}

/** After a call that `before_kill` has let through: wakes the receivers. */
enum action after_kill(struct thread *thread, int64_t result) {
  const struct registers *call = &thread->call;
  const int target_id = (int)(takes_two_ids(call) ? call->arg2 : call->arg1), signal = signal_of(call);
  const int max_signal = 64;
  finish_call(thread, result);
  if (result != 0 || signal <= 0 || signal > max_signal) return CONTINUE;
  struct thread *target = find_thread(to_real_id(target_id)), *next = NULL;
  bool is_own_process = target != NULL && target->pid == thread->pid;
  if (targets_group(thread)) {
    is_own_process = is_in_target_group(find_thread(thread->pid), thread);
    for_each_thread(member)
      if (is_in_target_group(member, thread) && apply_signal(thread, member, signal)) next = member;
  } else if (target != NULL && apply_signal(thread, target, signal)) {
    next = target;
  }
  if (signal == SIGKILL && !is_own_process) {
    // The sender goes on once its victims have ended, so that real time does not decide what it finds.
    thread->state = READY;
    return STAY_STOPPED;
  }
  if (next != NULL) {
    // The sender, no longer the current thread, then waits for the scheduler.
    current_thread = next;
    next->is_spinning = false;
    resume_thread(next, PTRACE_CONT, 0);
  }
  return CONTINUE;
}
