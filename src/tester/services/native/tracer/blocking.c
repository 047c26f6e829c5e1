/**
 * Waits for the next ptrace stop, and meanwhile watches for the running thread blocking in the kernel. No
 * other thread runs, so nothing would ever wake it: the tracer interrupts it instead, and retries its call
 * later.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

/** A thread that sleeps in an unexpected call counts as blocked after this many consecutive checks. */
enum { ASLEEP_CHECKS_UNTIL_BLOCKED = 4 };
/** A thread that runs without a stop is examined for a spin after each this many checks; see spins.c. */
enum { BUSY_CHECKS_UNTIL_EXAMINED = 8 };
/** `wait_for_stop` polls this many times before it starts to sleep between polls. */
enum { MAX_SPINS = 50 };

/** Returns R for a running thread, S for one in interruptible sleep, or 0; see /proc/pid/stat in proc(5). */
static char read_state(struct thread *thread) {
  char path[64], text[256];
  if (thread->stat_fd == NO_FD) {
    snprintf(path, sizeof path, "/proc/%d/task/%d/stat", thread->pid, thread->tid);
    thread->stat_fd = open(path, O_RDONLY | O_CLOEXEC);
  }
  ssize_t size = pread(thread->stat_fd, text, sizeof text - 1, 0);
  if (size <= 0) return 0;
  text[size] = 0;
  const char *name_end = strrchr(text, ')');
  return name_end == NULL ? 0 : name_end[2];
}

/** Whether the thread is still in its latest intercepted call, according to /proc/pid/syscall. */
static bool is_in_call(struct thread *thread) {
  char path[64];
  long number = -1;
  unsigned long instruction_pointer = 0;
  snprintf(path, sizeof path, "/proc/%d/task/%d/syscall", thread->pid, thread->tid);
  FILE *file = fopen(path, "re");
  if (file == NULL) return false;
  int count = fscanf(file, "%ld %*s %*s %*s %*s %*s %*s %*s %lx", &number, &instruction_pointer);
  fclose(file);
  return count == 2 && number == (long)thread->call.number && instruction_pointer == thread->call.instruction_pointer;
}

/** Interrupts a thread that is blocked in the kernel, so that another thread can run. */
static void interrupt_if_asleep(struct thread *thread, bool is_periodic_check) {
  if (thread->state != RUNNING || thread->was_interrupted || thread->is_examined || read_state(thread) != 'S') return;
  bool is_expected = thread->may_block && is_in_call(thread);
  if (!is_expected && (!is_periodic_check || ++thread->asleep_check_count < ASLEEP_CHECKS_UNTIL_BLOCKED)) return;
  thread->was_interrupted = thread->may_block = true;
  ptrace(PTRACE_INTERRUPT, thread->tid, 0, 0);
}

static bool has_other_threads(const struct thread *thread) {
  for_each_thread(other)
    if (other != thread) return true;
  return false;
}

/** Interrupts a server's thread that has been running for long, in case it spins until another has run. */
static void interrupt_if_busy(struct thread *thread) {
  if (!has_network() || thread->tid == 0 || thread->state != RUNNING || thread->was_interrupted) return;
  if (++thread->busy_check_count % BUSY_CHECKS_UNTIL_EXAMINED != 0) return;
  if (!has_other_threads(thread) || read_state(thread) != 'R') return;
  thread->is_examined = true;
  ptrace(PTRACE_INTERRUPT, thread->tid, 0, 0);
}

/** Lets the program run, which shares a CPU with the tracer. Returns true if SIGALRM cut the pause short. */
static bool pause_between_polls(int poll_count) {
  const struct timespec pause = { 0, 500 * MICROSECOND };
  if (poll_count > MAX_SPINS) return nanosleep(&pause, NULL) != 0;
  sched_yield();
  return false;
}

/** Waits until a thread stops or exits, and returns its id. Polls while the running thread may block. */
pid_t wait_for_stop(int *status) {
  for (int poll_count = 0;; poll_count++) {
    bool must_poll = current_thread->tid != 0 && current_thread->state == RUNNING &&
                     current_thread->may_block && !current_thread->was_interrupted;
    pid_t tid = waitpid(-1, status, __WALL | (must_poll ? WNOHANG : 0));
    if (tid > 0) return tid;
    if (tid < 0 && errno != EINTR) end_program("tracer-failed", errno);
    // The periodic SIGALRM of limits.c interrupts either the wait or the pause.
    bool is_periodic_check = tid < 0 || pause_between_polls(poll_count);
    if (is_periodic_check) {
      const bool has_written = unblock_output_writer();
      check_limits();
      // A thread that waits for the tracer to take its output is not blocked.
      if (has_written) continue;
      interrupt_if_busy(current_thread);
    }
    if (is_periodic_check || poll_count > 0) interrupt_if_asleep(current_thread, is_periodic_check);
  }
}
