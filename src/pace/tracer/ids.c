/**
 * Virtual process and thread ids, and the system calls that take or return them: wait, kill, exit and others.
 * The ids are derived from the seed, and the program never sees the real ones.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/** Virtual ids are above the kernel's maximum (pid_max in proc(5)), so they never collide with real ids. */
enum { FIRST_ID = 1 << 23 };
enum { MAX_RECENT_IDS = 4096 };

/**
 * A ring buffer of recent assignments. An entry outlives its process, since the parent may still wait for it.
 */
static struct {
  pid_t tid;
  int id;
} recent_ids[MAX_RECENT_IDS];

int assign_virtual_id(pid_t tid) {
  static int last_id, count;
  // The first id is random, and later ones count up from it.
  if (last_id == 0) last_id = FIRST_ID + next_random(IDS) % (1 << 18) * 1024;
  recent_ids[count++ % MAX_RECENT_IDS] = (typeof(*recent_ids)){ tid, ++last_id };
  return last_id;
}

int to_virtual_id(pid_t tid) {
  struct thread *thread = find_thread(tid);
  if (thread != NULL) return thread->virtual_id;
  // The kernel reuses real ids, so take the latest assignment, which has the highest virtual id.
  int id = tid;
  for (int i = 0; i < MAX_RECENT_IDS; i++)
    if (recent_ids[i].tid == tid && recent_ids[i].id > id) id = recent_ids[i].id;
  return id;
}

pid_t to_real_id(int id) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && threads[i].virtual_id == id) return threads[i].tid;
  for (int i = 0; i < MAX_RECENT_IDS; i++)
    if (recent_ids[i].id == id) return recent_ids[i].tid;
  return id;
}

enum action get_process_id(struct thread *thread) {
  return finish_call(thread, to_virtual_id(thread->process));
}

enum action get_thread_id(struct thread *thread) {
  return finish_call(thread, thread->virtual_id);
}

enum action get_parent_id(struct thread *thread) {
  // The first process has no traced parent, and appears to be a child of init.
  const int init_id = 1;
  return finish_call(thread, thread->parent == 0 ? init_id : to_virtual_id(thread->parent));
}

enum action stop_at_exit(struct thread *) {
  return STOP_AT_EXIT;
}

/** Returns the kernel's result, and restores the registers that the entry handler changed. */
enum action leave_as_is(struct thread *thread, int64_t result) {
  return finish_call(thread, result);
}

/**
 * Whether the call is `kill(pid, 0)` for a live process outside the simulation. Servers probe the owner of a
 * lock file this way, and must not conclude that the lock of a real server is stale.
 */
static bool probes_real_process(const struct thread *thread) {
  const int signal = (int)thread->call.arg2;
  return has_network() && signal == 0 && (kill((pid_t)thread->call.arg1, 0) == 0 || errno == EPERM);
}

/** kill, tkill and tgkill: a program may signal only traced processes. A target of 0 is its own group. */
enum action enter_kill(struct thread *thread) {
  int target = (int)thread->call.arg1;
  struct thread *found = target == 0 ? thread : find_thread(to_real_id(target < 0 ? -target : target));
  if (found == NULL) return finish_call(thread, probes_real_process(thread) ? 0 : -ESRCH);
  bool targets_process = thread->call.number == SYS_kill && target > 0;
  bool went_to_signalfd = targets_process && put_into_signal_file(found->process, (int)thread->call.arg2);
  return went_to_signalfd ? finish_call(thread, 0) : translate_ids(thread);
}

/** Runs a call after replacing the virtual ids in its arguments with real ones. Negative ids are groups. */
enum action translate_ids(struct thread *thread) {
  struct registers call = thread->call;
  int sign = (int)call.arg1 < 0 ? -1 : 1;
  call.arg1 = sign * to_real_id(sign * (int)call.arg1);
  // These calls have an id in their second argument too.
  if (call.number == SYS_tgkill || call.number == SYS_waitid || call.number == SYS_setpgid)
    call.arg2 = to_real_id((int)call.arg2);
  // Never block in the kernel. `leave_wait` parks the thread instead.
  if (call.number == SYS_wait4) call.arg3 |= WNOHANG;
  if (call.number == SYS_waitid) call.arg4 |= WNOHANG;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

/**
 * Exit of wait4(process, status, options, usage) or waitid(type, process, info, options, usage). If no child
 * has changed state, parks the thread and retries after other threads have run.
 */
enum action leave_wait(struct thread *thread, int64_t result) {
  pid_t process = 0;
  bool is_wait4 = thread->call.number == SYS_wait4;
  int options = (int)(is_wait4 ? thread->call.arg3 : thread->call.arg4);
  // wait4 returns the id of the child. waitid returns 0, and stores the id in `info`.
  if (!is_wait4) read_memory(thread->tid, thread->call.arg3 + offsetof(siginfo_t, si_pid), &process, sizeof process);
  if (result != 0 || process != 0 || options & WNOHANG) return leave_with_id(thread, result);
  park(thread, NEVER, 0);
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

/** Replaces the real id that a call returns with the virtual id. */
enum action leave_with_id(struct thread *thread, int64_t result) {
  pid_t process;
  uint64_t field = thread->call.arg3 + offsetof(siginfo_t, si_pid);
  if (thread->call.number == SYS_waitid && result == 0 && read_memory(thread->tid, field, &process, sizeof process)) {
    int id = process == 0 ? 0 : to_virtual_id(process);
    write_memory(thread->tid, field, &id, sizeof id);
  }
  return finish_call(thread, result > 0 ? to_virtual_id((pid_t)result) : result);
}

/** Whether `signal` will run a handler of the thread, or end its process. */
static bool will_handle_signal(struct thread *thread, int signal) {
  uint64_t blocked = 0, caught = 0, ignored = 0, bit = 1ull << (signal - 1);
  // ptrace gives only the blocked signals. The others are listed in proc_pid_status(5).
  ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof blocked, &blocked);
  char path[64], text[4096];
  snprintf(path, sizeof path, "/proc/%d/status", thread->tid);
  int file = open(path, O_RDONLY | O_CLOEXEC);
  ssize_t size = file < 0 ? 0 : read(file, text, sizeof text - 1);
  if (file >= 0) close(file);
  text[size > 0 ? size : 0] = 0;
  const char *line = strstr(text, "SigIgn:");
  if (line != NULL) sscanf(line, "SigIgn: %lx SigCgt: %lx", &ignored, &caught);
  bool ignored_by_default = signal == SIGCHLD || signal == SIGURG || signal == SIGWINCH || signal == SIGCONT;
  return !(blocked & bit) && !(ignored & bit) && (caught & bit || !ignored_by_default);
}

/** Wakes the thread if it is parked and will handle `signal`. Returns whether it will handle the signal. */
static bool interrupt_wait(struct thread *thread, int signal) {
  if (thread->tid == 0 || thread->state == ENDED_EARLY || !will_handle_signal(thread, signal)) return false;
  if (thread->state == WAITING && thread->vfork_child == 0) {
    // A thread that blocks in the kernel is still in its call, which the signal interrupts or restarts.
    if (thread->may_block) {
      thread->state = READY;
    } else {
      write_remaining_time(thread);
      wake_thread(thread, -EINTR);
    }
  }
  return true;
}

void signal_thread(pid_t tid, int signal) {
  struct thread *thread = find_thread(tid);
  if (thread != NULL) interrupt_wait(thread, signal);
}

/** A signal to a process may go to any of its threads, so this wakes the first one that will handle it. */
void signal_process(pid_t process, int signal) {
  put_into_signal_file(process, signal);
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].process == process && interrupt_wait(&threads[i], signal)) return;
}

/** Exit of kill, tkill or tgkill: wakes the receiver. */
enum action leave_signal(struct thread *thread, int64_t result) {
  struct registers *call = &thread->call;
  // Unlike kill(id, signal) and tkill(id, signal), tgkill takes the process first.
  const bool is_tgkill = call->number == SYS_tgkill;
  const int target_id = (int)(is_tgkill ? call->arg2 : call->arg1), signal = (int)(is_tgkill ? call->arg3 : call->arg2);
  const int max_signal = 64;
  if (result == 0 && signal > 0 && signal <= max_signal) {
    struct thread *target = find_thread(to_real_id(target_id));
    if (target != NULL && target != thread) {
      if (call->number == SYS_kill) signal_process(target->process, signal);
      else interrupt_wait(target, signal);
    }
  }
  return finish_call(thread, result);
}

/** sched_getaffinity(thread, size, mask): reports a single CPU, since one thread runs at a time. */
enum action get_affinity(struct thread *thread) {
  uint64_t mask = 1;
  if (thread->call.arg2 < sizeof mask) return finish_call(thread, -EINVAL);
  bool was_written = write_memory(thread->tid, thread->call.arg3, &mask, sizeof mask);
  return finish_call(thread, was_written ? (int64_t)sizeof mask : -EFAULT);
}

/** exit(status): the kernel reports a main thread's exit only after its siblings', so do not wait for it. */
enum action enter_exit(struct thread *thread) {
  bool is_last_thread = true;
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && &threads[i] != thread && threads[i].process == thread->process) is_last_thread = false;
  if (thread->tid != thread->process || is_last_thread) return CONTINUE;
  ptrace(PTRACE_CONT, thread->tid, 0, 0);
  thread->state = ENDED_EARLY;
  return STAY_STOPPED;
}

enum action enter_exit_group(struct thread *thread) {
  expect_process_exit(thread->process);
  return CONTINUE;
}
