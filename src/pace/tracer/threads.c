/** The threads of the program, and the scheduler that chooses the next one. */
#include "tracer.h"

#include <sys/ptrace.h>
#include <unistd.h>

struct thread threads[MAX_THREADS];
int thread_slot_count;
struct thread *current_thread;
// Starts at 1, so that a `seen_progress` of 0 always counts as outdated.
uint64_t progress_count = 1;

struct thread *find_thread(pid_t tid) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid == tid) return &threads[i];
  return NULL;
}

struct thread *add_thread(pid_t tid) {
  struct thread *thread = find_thread(0);
  if (thread == NULL && thread_slot_count == MAX_THREADS) end_program("threads", MAX_THREADS);
  if (thread == NULL) thread = &threads[thread_slot_count++];
  *thread = (struct thread){ .tid = tid, .process = tid, .state = RUNNING };
  return thread;
}

static void close_awaited_file(struct thread *thread) {
  if (thread->wait.file > 0) close(thread->wait.file);
  thread->wait.file = 0;
}

void remove_thread(struct thread *thread) {
  if (thread->stat_fd > 0) close(thread->stat_fd);
  if (thread->pidfd > 0) close(thread->pidfd);
  close_awaited_file(thread);
  thread->tid = 0;
}

enum action finish_call(struct thread *thread, int64_t result) {
  struct registers registers = thread->call;
  registers.number = NO_CALL;
  registers.result = result;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
  thread->is_retry = false;
  return CONTINUE;
}

/** The `syscall` instruction is two bytes long, so moving `rip` back by 2 executes it again. */
void repeat_call(struct thread *thread) {
  struct registers registers = thread->call;
  // `syscall` reads the number from the register that later holds the result.
  registers.result = registers.number;
  registers.number = NO_CALL;
  registers.rip -= 2;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
}

enum action park(struct thread *thread, nanoseconds deadline, int64_t timeout_result) {
  static uint64_t next_sequence;
  thread->wait.deadline = deadline;
  thread->wait.timeout_result = timeout_result;
  thread->wait.futex = 0;
  thread->wait.should_retry = thread->wait.is_for_stdin = false;
  thread->wait.seen_progress = progress_count;
  thread->wait.sequence = next_sequence++;
  return STAY_STOPPED;
}

void wake_thread(struct thread *thread, int64_t result) {
  close_awaited_file(thread);
  finish_call(thread, result);
  thread->state = READY;
}

static bool can_run(struct thread *thread) {
  if (thread->tid == 0) return false;
  if (thread->state == READY) return true;
  if (thread->state != WAITING) return false;
  // Nothing has happened since the thread was last checked.
  if (thread->wait.seen_progress == progress_count) return false;
  if (thread->wait.is_for_stdin) return has_input();
  if (thread->wait.file == 0) return thread->wait.should_retry;
  if (is_ready(thread->wait.file, thread->wait.events)) return true;
  thread->wait.seen_progress = progress_count;
  return false;
}

/** Picks a runnable thread uniformly at random (reservoir sampling), or returns NULL if there is none. */
static struct thread *choose_thread(void) {
  struct thread *chosen = NULL;
  uint64_t candidate_count = 0;
  for (int i = 0; i < thread_slot_count; i++)
    if (can_run(&threads[i]) && (candidate_count++ == 0 || next_random(SCHEDULE) % candidate_count == 0))
      chosen = &threads[i];
  return chosen;
}

static nanoseconds next_deadline(void) {
  nanoseconds next = next_timer();
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid != 0 && threads[i].state == WAITING && threads[i].wait.deadline < next)
      next = threads[i].wait.deadline;
  return next;
}

static void expire_deadlines(void) {
  fire_timers();
  for (int i = 0; i < thread_slot_count; i++) {
    struct thread *thread = &threads[i];
    if (thread->tid != 0 && thread->state == WAITING && thread->wait.deadline <= virtual_clock->now)
      wake_thread(thread, thread->wait.timeout_result);
  }
}

/** Prepares a parked thread to retry its call, because the awaited event may have happened. */
static void prepare_to_resume(struct thread *thread) {
  if (thread->wait.is_for_stdin || thread->wait.file > 0) {
    // The thread is still stopped at the entry of its call, which can now complete without blocking.
    close_awaited_file(thread);
    thread->idle_poll_count = 0;
    return;
  }
  thread->is_retry = true;
  thread->wait.seen_progress = progress_count;
  // A call that was interrupted in the kernel is restarted by the kernel itself.
  if (!thread->may_block) repeat_call(thread);
}

nanoseconds run_until_idle(void) {
  while (virtual_clock->now <= virtual_clock->limit) {
    struct thread *thread = choose_thread();
    if (thread != NULL) {
      if (thread->state == WAITING) prepare_to_resume(thread);
      run_thread(thread);
      continue;
    }
    // All threads are blocked. Jump to the next deadline, unless that lies beyond this step.
    nanoseconds deadline = next_deadline();
    if (deadline > virtual_clock->limit) return deadline;
    if (deadline > virtual_clock->now) virtual_clock->now = deadline;
    expire_deadlines();
  }
  return virtual_clock->now;
}
