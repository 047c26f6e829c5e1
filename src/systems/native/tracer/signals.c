/**
 * Signals between the threads of the program. The kernel delivers them, but a receiver that is parked
 * (stopped by the tracer in a system call) notices them only if the tracer wakes it.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <unistd.h>

/**
 * Whether the call is `kill(pid, 0)` for a live process outside the simulation. Servers probe the owner of a
 * lock file this way, and must not conclude that the lock of a real server is stale.
 */
static bool probes_real_process(const struct thread *thread) {
  const int signal = (int)thread->call.arg2;
  return has_network() && signal == 0 && (kill((pid_t)thread->call.arg1, 0) == 0 || errno == EPERM);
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

/** kill, tkill and tgkill: a program may signal only traced processes. */
enum action before_kill(struct thread *thread) {
  int target = (int)thread->call.arg1;
  // For kill, 0 is the sender's own group. For the others, the kernel refuses it.
  if (target == 0) return translate_ids(thread);
  struct thread *found = targets_group(thread) ? find_group_member(thread) : find_thread(to_real_id(target));
  if (found == NULL) return finish_call(thread, probes_real_process(thread) ? 0 : -ESRCH);
  bool targets_process = thread->call.number == SYS_kill && target > 0;
  bool went_to_signalfd = targets_process && queue_to_signalfd(found->pid, (int)thread->call.arg2);
  return went_to_signalfd ? finish_call(thread, 0) : translate_ids(thread);
}

/** Whether `signal` will run a handler of the thread, or end its process. */
bool will_handle_signal(struct thread *thread, int signal) {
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
  bool ignored_by_default = signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  return !(blocked & bit) && !(ignored & bit) && (caught & bit || !ignored_by_default);
}

/** Wakes the thread if it is parked and will handle `signal`. Returns whether it will handle the signal. */
static bool interrupt_wait(struct thread *thread, int signal) {
  if (thread->tid == 0 || thread->state == EXITED_LEADER || !will_handle_signal(thread, signal)) return false;
  if (thread->state == PARKED && thread->vfork_child == 0) {
    // A thread that blocks in the kernel is still in its call, which the signal interrupts or restarts.
    if (thread->may_block) {
      thread->state = READY;
    } else {
      write_remaining_time(thread);
      // A call that has moved some data returns the count instead; see socket_io.c.
      wake_thread(thread, thread->wait.timeout_result > 0 ? thread->wait.timeout_result : -EINTR);
    }
  }
  return true;
}

/** Call this after sending a signal to a thread: if it is parked, it would not notice. */
void wake_thread_for_signal(pid_t tid, int signal) {
  struct thread *thread = find_thread(tid);
  if (thread != NULL) interrupt_wait(thread, signal);
}

/** Call this after sending a signal to a process. Wakes the first of its threads that will handle it. */
void wake_process_for_signal(pid_t pid, int signal) {
  queue_to_signalfd(pid, signal);
  for_each_thread(thread)
    if (thread->pid == pid && interrupt_wait(thread, signal)) return;
}

/** Sends a signal from outside to the process that the tracer has started. */
void signal_program(int signal) {
  if (queue_to_signalfd(first_pid, signal)) return;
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
  wake_process_for_signal(target->pid, signal);
  return false;
}

/** After kill, tkill or tgkill: wakes the receivers. */
enum action after_kill(struct thread *thread, int64_t result) {
  struct registers *call = &thread->call;
  // Unlike kill(id, signal) and tkill(id, signal), tgkill takes the process first.
  const bool is_tgkill = call->number == SYS_tgkill;
  const int target_id = (int)(is_tgkill ? call->arg2 : call->arg1), signal = (int)(is_tgkill ? call->arg3 : call->arg2);
  const int max_signal = 64;
  if (result != 0 || signal <= 0 || signal > max_signal) return finish_call(thread, result);
  struct thread *target = find_thread(to_real_id(target_id)), *next = NULL;
  if (targets_group(thread)) {
    for_each_thread(member)
      if (is_in_target_group(member, thread) && wake_receiver(thread, member, signal)) next = member;
  } else if (target != NULL) {
    if (call->number == SYS_kill) next = wake_receiver(thread, target, signal) ? target : NULL;
    else if (target != thread) interrupt_wait(target, signal);
  }
  if (next != NULL) {
    // The sender, no longer the current thread, then waits for the scheduler.
    current_thread = next;
    resume_thread(next, PTRACE_CONT, 0);
  }
  return finish_call(thread, result);
}
