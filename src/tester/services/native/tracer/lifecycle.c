/** Keeps the table of threads up to date as the program clones, forks, executes and exits. */
#include "hand_offs.h"
#include "snapshot/snapshot.h"

#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "coverage.h"
#include "proc_processes.h"
#include "runtimes.h"
#include "shortages.h"

bool has_started;

/** Registers a new thread or process. Its initial stop may be reported before the creator's clone event. */
enum action add_child(struct thread *thread, bool is_vfork) {
  unsigned long tid;
  read_registers(thread->tid, &thread->call);
  ptrace(PTRACE_GETEVENTMSG, thread->tid, 0, &tid);
  struct thread *child = find_thread((pid_t)tid);
  if (child == NULL) {
    // Wait for that stop now. Otherwise real time would decide in which state the creator finds the child.
    child = add_thread((pid_t)tid);
    siginfo_t info = { 0 };
    while (waitid(P_PID, child->tid, &info, WEXITED | WSTOPPED | WNOWAIT | __WALL) < 0 && errno == EINTR) continue;
    if (info.si_code == CLD_TRAPPED && waitpid(child->tid, NULL, __WALL) > 0) child->state = READY;
  }
  child->virtual_id = assign_virtual_id(child->tid);
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/task/%d", thread->pid, child->tid);
  // A thread is listed among the tasks of its creator's process, and a forked process is not.
  bool same_process = access(path, F_OK) == 0;
  child->pid = same_process ? thread->pid : child->tid;
  child->parent_pid = same_process ? thread->parent_pid : thread->pid;
  if (!same_process || thread->stack.kind == HOOK_OF_PROCESS) child->stack = thread->stack;
  // The kernel stores the real id for the parent and for the child. Overwrite both with the virtual id.
  if (thread->call.number == SYS_clone && thread->call.arg1 & CLONE_PARENT_SETTID)
    write_memory(thread->tid, thread->call.arg3, &child->virtual_id, sizeof child->virtual_id);
  if (thread->call.number == SYS_clone && thread->call.arg1 & CLONE_CHILD_SETTID)
    child->id_address = thread->call.CLONE_CHILD_ID_ARGUMENT;
  if (!is_vfork) return STOP_AFTER_CALL;
  // vfork: the kernel suspends the parent until the child exits or calls execve. The parent then stops at the
  // exit of its call.
  resume_thread(thread, PTRACE_SYSCALL, 0);
  thread->vfork_child = child->tid;
  thread->state = PARKED;
  return park_indefinitely(thread);
}

/** Continues the parent of a vfork(2) when the child no longer uses its memory. */
static void release_parent(pid_t child) {
  for_each_thread(parent) {
    if (parent->vfork_child != child) continue;
    parent->vfork_child = 0;
    parent->state = RUNNING;
  }
}

/** Handles execve(2): the calling thread gets the id of its process, and all other threads have ended. */
enum action handle_exec(struct thread *thread) {
  unsigned long former_tid;
  ptrace(PTRACE_GETEVENTMSG, thread->tid, 0, &former_tid);
  struct thread *caller = find_thread((pid_t)former_tid);
  if (caller != NULL && caller != thread) remove_thread(caller);
  if (current_thread->tid == 0) current_thread = thread;
  thread->state = RUNNING;
  thread->is_retry = thread->may_block = false;
  release_parent(thread->tid);
  // An alarm goes on, unlike these; see execve(2).
  remove_timers(is_posix_timer_of, thread->pid);
  thread->stack = (struct stack_access){ 0 };
  prepare_program(thread);
  if (has_network()) configure_runtime(thread);
  plant_breakpoints(thread, 0);
  if (has_started && !start_delay(thread)) return CONTINUE;
  // After the first execve, stay stopped until the simulator asks the program to run.
  has_started = true;
  thread->state = READY;
  return STAY_STOPPED;
}

/** Marks all threads of a dying process as running, so that the tracer waits for each of them to exit. */
static void expect_process_exit(pid_t pid) {
  for_each_thread(thread)
    if (thread->pid == pid) thread->state = RUNNING;
}

static bool has_siblings(const struct thread *thread) {
  for_each_thread(other)
    if (other != thread && other->pid == thread->pid) return true;
  return false;
}

/** exit(status): the kernel reports a main thread's exit only after its siblings', so do not wait for it. */
enum action before_exit(struct thread *thread) {
  if (thread->tid != thread->pid || !has_siblings(thread)) return CONTINUE;
  ptrace(PTRACE_CONT, thread->tid, 0, 0);
  thread->state = EXITED_LEADER;
  return STAY_STOPPED;
}

enum action before_exit_group(struct thread *thread) {
  report_ending(thread);
  expect_process_exit(thread->pid);
  return CONTINUE;
}

/** Frees all that a process owns. README.md lists the owner of each table. */
static void end_process(struct thread *main_thread, int status) {
  add_zombie(main_thread, status);
  end_adopted_child(main_thread, status);
  remove_timers(is_timer_of, main_thread->pid);
  disown_signal_files(main_thread->pid);
}

/** Removes a thread that has exited with the wait(2) `status`, and wakes the threads that wait for that. */
void end_thread(pid_t tid, int status) {
  struct thread *thread = find_thread(tid);
  if (thread == NULL) return;
  pid_t pid = thread->pid, parent_pid = thread->parent_pid;
  if (tid == pid) end_process(thread, status);
  remove_thread(thread);
  if (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL && count_new_oom_kills() > 0) end_program("shortage", ENOMEM);
  recheck_parked_threads();
  const bool is_first_process = tid == pid && parent_pid == 0;
  if (is_first_process) flush_sockets();
  if (is_first_process && WIFEXITED(status)) end_program("exit", WEXITSTATUS(status));
  else if (is_first_process) end_program("signal", WTERMSIG(status));
  release_parent(tid);
  if (tid == pid) {
    notify_parent(parent_pid, pid);
    return;
  }
  struct thread *main_thread = find_thread(pid);
  bool was_last_alive = main_thread != NULL && !has_siblings(main_thread) && main_thread->state == EXITED_LEADER;
  // A signal that ends one thread ends all of its process.
  if (WIFSIGNALED(status) || was_last_alive) expect_process_exit(pid);
  else wake_changed_futexes(pid);
}
