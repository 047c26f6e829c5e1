/** Handles a thread's ptrace(2) stops (system calls, forks, signals) until it blocks, yields or exits. */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/** The virtual duration of a system call. Not 0, so that a loop that polls a clock sees time pass. */
static const nanoseconds CALL_TIME = 100;
/** A thread that sleeps in an unexpected call counts as blocked after this many consecutive checks. */
enum { ASLEEP_CHECKS_UNTIL_BLOCKED = 4 };
/** `wait_for_stop` polls this many times before it starts to sleep between polls. */
enum { MAX_SPINS = 50 };

bool has_any_thread_run;

/** Whether the first process has executed the program. */
static bool has_started;

static void resume(struct thread *thread, int request, int signal) {
  thread->state = RUNNING;
  has_any_thread_run = true;
  ptrace(request, thread->tid, 0, (void *)(long)signal);
}

static enum action enter_call(struct thread *thread) {
  ptrace(PTRACE_GETREGS, thread->tid, 0, &thread->call);
  // Retries take no virtual time, since their number is an artifact of the tracer.
  if (!thread->is_retry) virtual_clock->now += CALL_TIME;
  // The step has used up its virtual time. The thread makes the call again in the next step.
  if (virtual_clock->now > virtual_clock->limit) {
    repeat_call(thread);
    thread->state = READY;
    return STAY_STOPPED;
  }
  if (!thread->is_retry) progress_count++;
  uint64_t number = thread->call.number;
  thread->may_block = false;
  enum action action = number < CALL_TABLE_SIZE && calls[number].enter != NULL ? calls[number].enter(thread) : CONTINUE;
  if (action == CONTINUE) thread->is_retry = false;
  return action;
}

/** The range of the kernel's internal errors for a call to restart; see include/linux/errno.h. */
enum { KERNEL_ERESTARTSYS = 512, KERNEL_ERESTART_RESTARTBLOCK = 516 };

/** Whether a call was interrupted, and the kernel will restart it. */
static bool is_restart(int64_t result) {
  return result <= -KERNEL_ERESTARTSYS && result >= -KERNEL_ERESTART_RESTARTBLOCK;
}

/**
 * Parks a thread that blocked in the kernel until another thread has run. The first time, the call is retried
 * immediately, since the kernel may have been waiting for something unrelated, such as the disk.
 */
static enum action park_blocked_thread(struct thread *thread) {
  park(thread, NEVER, 0);
  thread->wait.should_retry = true;
  // `progress_count` is never 0, so this makes the thread runnable at once.
  if (thread->blocked_progress != progress_count) thread->wait.seen_progress = 0;
  thread->blocked_progress = progress_count;
  return STAY_STOPPED;
}

static enum action leave_call(struct thread *thread, bool was_interrupted) {
  struct registers registers;
  ptrace(PTRACE_GETREGS, thread->tid, 0, &registers);
  int64_t result = registers.result;
  uint64_t number = thread->call.number;
  leave_handler *leave = number < CALL_TABLE_SIZE ? calls[number].leave : NULL;
  if (!is_restart(result)) return leave != NULL ? leave(thread, result) : CONTINUE;
  // Restores the original arguments, which a handler may have replaced.
  registers = thread->call;
  registers.result = result;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
  return was_interrupted ? park_blocked_thread(thread) : CONTINUE;
}

/** Registers a new thread or process. Its initial stop may be reported before the creator's clone event. */
static enum action add_child(struct thread *thread, bool shares_memory) {
  unsigned long tid;
  ptrace(PTRACE_GETREGS, thread->tid, 0, &thread->call);
  ptrace(PTRACE_GETEVENTMSG, thread->tid, 0, &tid);
  struct thread *child = find_thread((pid_t)tid);
  if (child == NULL) child = add_thread((pid_t)tid);
  child->virtual_id = assign_virtual_id(child->tid);
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/task/%d", thread->process, child->tid);
  // A thread is listed among the tasks of its creator's process, and a forked process is not.
  bool same_process = access(path, F_OK) == 0;
  child->process = same_process ? thread->process : child->tid;
  child->parent = same_process ? thread->parent : thread->process;
  // The kernel stores the real id for the parent and for the child. Overwrite both with the virtual id.
  if (thread->call.number == SYS_clone && thread->call.arg1 & CLONE_PARENT_SETTID)
    write_memory(thread->tid, thread->call.arg3, &child->virtual_id, sizeof child->virtual_id);
  if (thread->call.number == SYS_clone && thread->call.arg1 & CLONE_CHILD_SETTID) child->id_address = thread->call.arg4;
  if (!shares_memory) return STOP_AT_EXIT;
  // vfork: the kernel suspends the parent until the child exits or calls execve. The parent then stops at the
  // exit of its call.
  resume(thread, PTRACE_SYSCALL, 0);
  thread->vfork_child = child->tid;
  thread->state = WAITING;
  return park(thread, NEVER, 0);
}

/**
 * Emulates rdtsc and rdtscp, which `prepare_program` set up to fault. Returns false for any other
 * instruction.
 */
static bool emulate_rdtsc(struct thread *thread) {
  struct user_regs_struct registers;
  uint8_t code[3] = { 0 };
  ptrace(PTRACE_GETREGS, thread->tid, 0, &registers);
  read_memory(thread->tid, registers.rip, code, sizeof code);
  bool rdtsc = code[0] == 0x0f && code[1] == 0x31, rdtscp = code[0] == 0x0f && code[1] == 0x01 && code[2] == 0xf9;
  if (!rdtsc && !rdtscp) return false;
  // Both return the counter in edx:eax. rdtscp also returns the number of the CPU in ecx.
  uint64_t count = virtual_clock->now += CALL_TIME;
  registers.rax = (uint32_t)count;
  registers.rdx = count >> 32;
  if (rdtscp) registers.rcx = 0;
  registers.rip += rdtsc ? 2 : 3;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
  return true;
}

/** Continues the parent of a vfork(2) when the child no longer uses its memory. */
static void release_parent(pid_t child) {
  for (int i = 0; i < thread_slot_count; i++) {
    if (threads[i].tid == 0 || threads[i].vfork_child != child) continue;
    threads[i].vfork_child = 0;
    threads[i].state = RUNNING;
  }
}

/** Handles execve(2): the calling thread gets the id of its process, and all other threads have ended. */
static enum action handle_exec(struct thread *thread) {
  unsigned long former_tid;
  ptrace(PTRACE_GETEVENTMSG, thread->tid, 0, &former_tid);
  struct thread *caller = find_thread((pid_t)former_tid);
  if (caller != NULL && caller != thread) remove_thread(caller);
  if (current_thread->tid == 0) current_thread = thread;
  thread->state = RUNNING;
  thread->is_retry = thread->may_block = false;
  release_parent(thread->tid);
  prepare_program(thread);
  if (has_started) return CONTINUE;
  // After the first execve, stay stopped until the first order arrives.
  has_started = true;
  thread->state = READY;
  return STAY_STOPPED;
}

/**
 * Handles a new thread's first stop, or the stop after PTRACE_INTERRUPT. If the interrupted call has returned
 * in the meantime, the thread just continues.
 */
static enum action handle_event_stop(struct thread *thread) {
  struct registers registers;
  ptrace(PTRACE_GETREGS, thread->tid, 0, &registers);
  return is_restart(registers.result) ? park_blocked_thread(thread) : CONTINUE;
}

static enum action handle_stop(struct thread *thread, int status, int *signal) {
  // Any stop replaces the one that PTRACE_INTERRUPT would cause.
  bool was_interrupted = thread->was_interrupted;
  thread->was_interrupted = false;
  thread->asleep_check_count = 0;
  thread->vfork_child = 0;
  const int ptrace_event = status >> 16;
  switch (ptrace_event) {
    case PTRACE_EVENT_SECCOMP:
      return enter_call(thread);
    case PTRACE_EVENT_EXEC:
      return handle_exec(thread);
    case PTRACE_EVENT_CLONE:
    case PTRACE_EVENT_FORK:
      return add_child(thread, false);
    case PTRACE_EVENT_VFORK:
      return add_child(thread, true);
    case PTRACE_EVENT_STOP:
      return handle_event_stop(thread);
  }
  // With PTRACE_O_TRACESYSGOOD, bit 0x80 marks a system call stop.
  if (WSTOPSIG(status) == (SIGTRAP | 0x80)) return leave_call(thread, was_interrupted);
  if (WSTOPSIG(status) == SIGSEGV && emulate_rdtsc(thread)) return CONTINUE;
  // Any other signal is passed on to the program.
  thread->is_retry = false;
  *signal = WSTOPSIG(status);
  return CONTINUE;
}

void expect_process_exit(pid_t process) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && threads[i].process == process) threads[i].state = RUNNING;
}

static bool is_only_exited_leader_left(struct thread *leader) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && &threads[i] != leader && threads[i].process == leader->process) return false;
  return leader->state == ENDED_EARLY;
}

static void end_thread(pid_t tid, int status) {
  struct thread *thread = find_thread(tid);
  if (thread == NULL) return;
  pid_t process = thread->process, parent = thread->parent;
  remove_thread(thread);
  progress_count++;
  // Only the first process has no traced parent.
  if (tid == process && parent == 0) {
    if (WIFEXITED(status)) end_program("exit", WEXITSTATUS(status));
    end_program("signal", WTERMSIG(status));
  }
  release_parent(tid);
  if (tid == process) {
    signal_process(parent, SIGCHLD);
    return;
  }
  // A signal that ends one thread ends all of its process.
  struct thread *leader = find_thread(process);
  if (WIFSIGNALED(status) || (leader != NULL && is_only_exited_leader_left(leader))) expect_process_exit(process);
  else wake_changed_futexes(process);
}

/** Whether the thread is in interruptible sleep (state S); see /proc/pid/stat in proc(5). */
static bool is_asleep(struct thread *thread) {
  char path[64], text[256];
  if (thread->stat_fd == 0) {
    snprintf(path, sizeof path, "/proc/%d/task/%d/stat", thread->process, thread->tid);
    thread->stat_fd = open(path, O_RDONLY | O_CLOEXEC);
  }
  ssize_t size = pread(thread->stat_fd, text, sizeof text - 1, 0);
  if (size <= 0) return false;
  text[size] = 0;
  const char *name_end = strrchr(text, ')');
  return name_end != NULL && name_end[2] == 'S';
}

/** Whether the thread is still in its latest intercepted call, according to /proc/pid/syscall. */
static bool is_in_call(struct thread *thread) {
  char path[64];
  long number = -1;
  unsigned long instruction_pointer = 0;
  snprintf(path, sizeof path, "/proc/%d/task/%d/syscall", thread->process, thread->tid);
  FILE *file = fopen(path, "re");
  if (file == NULL) return false;
  int count = fscanf(file, "%ld %*s %*s %*s %*s %*s %*s %*s %lx", &number, &instruction_pointer);
  fclose(file);
  return count == 2 && number == (long)thread->call.number && instruction_pointer == thread->call.rip;
}

/** Interrupts a thread that is blocked in the kernel, so that another thread can run. */
static void interrupt_if_asleep(struct thread *thread, bool is_periodic_check) {
  if (thread->state != RUNNING || thread->was_interrupted || !is_asleep(thread)) return;
  bool is_expected = thread->may_block && is_in_call(thread);
  if (!is_expected && (!is_periodic_check || ++thread->asleep_check_count < ASLEEP_CHECKS_UNTIL_BLOCKED)) return;
  thread->was_interrupted = thread->may_block = true;
  ptrace(PTRACE_INTERRUPT, thread->tid, 0, 0);
}

/**
 * Waits until a thread stops or exits. Meanwhile, watches for the running thread blocking in the kernel: no
 * other thread runs, so nothing would ever wake it.
 */
static pid_t wait_for_stop(int *status) {
  for (int polls = 0;; polls++) {
    bool must_poll = current_thread->tid != 0 && current_thread->state == RUNNING &&
                     current_thread->may_block && !current_thread->was_interrupted;
    pid_t tid = waitpid(-1, status, __WALL | (must_poll ? WNOHANG : 0));
    if (tid > 0) return tid;
    if (tid < 0 && errno != EINTR) end_program("lost", errno);
    // `tid` is now -1 if SIGALRM interrupted the wait, and 0 if a poll found no stop.
    bool is_periodic_check = tid < 0;
    struct timespec pause = { 0, 500 * MICROSECOND };
    if (tid == 0 && polls > MAX_SPINS) is_periodic_check = nanosleep(&pause, NULL) != 0;
    // Let the program run: it shares a CPU with the tracer.
    else if (tid == 0) sched_yield();
    if (is_periodic_check) check_limits();
    if (is_periodic_check || polls > 0) interrupt_if_asleep(current_thread, is_periodic_check);
  }
}

static bool is_any_running(void) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && threads[i].state == RUNNING) return true;
  return false;
}

static void handle_stops(void) {
  while (is_any_running()) {
    int status, signal = 0;
    pid_t tid = wait_for_stop(&status);
    if (!WIFSTOPPED(status)) {
      end_thread(tid, status);
      continue;
    }
    struct thread *stopped = find_thread(tid);
    if (stopped == NULL) stopped = add_thread(tid);
    enum action action = handle_stop(stopped, status, &signal);
    if (action == STOP_AT_EXIT) resume(stopped, PTRACE_SYSCALL, signal);
    else if (action == CONTINUE && stopped == current_thread) resume(stopped, PTRACE_CONT, signal);
    // Only one thread runs at a time, so any other waits for the scheduler.
    else if (action == CONTINUE) stopped->state = READY;
    else if (stopped->state == RUNNING) stopped->state = WAITING;
  }
}

void run_thread(struct thread *thread) {
  current_thread = thread;
  if (thread->id_address != 0) write_memory(thread->tid, thread->id_address, &thread->virtual_id, sizeof thread->virtual_id);
  thread->id_address = 0;
  resume(thread, PTRACE_CONT, 0);
  handle_stops();
}

void await_start(struct thread *first) {
  // The new process runs until its first stop, which may have happened already.
  current_thread = first;
  handle_stops();
  while (!has_started) run_thread(first);
}
