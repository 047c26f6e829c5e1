/** The threads of the program, and the scheduler that chooses the next one. */
#include "tracer.h"

#include <sys/ptrace.h>
#include <unistd.h>

struct thread threads[MAX_THREADS];
int used_threads;
struct thread *current;
uint64_t progress = 1;

struct thread *find_thread(pid_t tid) {
  for (int i = 0; i < used_threads; i++)
    if (threads[i].tid == tid) return &threads[i];
  return NULL;
}

struct thread *add_thread(pid_t tid) {
  struct thread *thread = find_thread(0);
  if (thread == NULL && used_threads == MAX_THREADS) end_program("threads", MAX_THREADS);
  if (thread == NULL) thread = &threads[used_threads++];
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
  struct user_regs_struct registers = thread->call;
  registers.orig_rax = -1;
  registers.rax = result;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
  thread->is_retry = false;
  return CONTINUE;
}

/** The `syscall` instruction is two bytes long, so moving `rip` back by 2 executes it again. */
void repeat_call(struct thread *thread) {
  struct user_regs_struct registers = thread->call;
  registers.rax = registers.orig_rax;
  registers.orig_rax = -1;
  registers.rip -= 2;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
}

enum action park(struct thread *thread, nanoseconds deadline, int64_t timeout_result) {
  static uint64_t next_sequence;
  thread->wait.deadline = deadline;
  thread->wait.timeout_result = timeout_result;
  thread->wait.futex = 0;
  thread->wait.should_retry = thread->wait.input = false;
  thread->wait.seen_progress = progress;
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
  if (thread->wait.seen_progress == progress) return false;
  if (thread->wait.input) return has_input();
  if (thread->wait.file == 0) return thread->wait.should_retry;
  if (is_ready(thread->wait.file, thread->wait.events)) return true;
  thread->wait.seen_progress = progress;
  return false;
}

/** Picks a runnable thread uniformly at random (reservoir sampling), or returns NULL if there is none. */
static struct thread *choose_thread(void) {
  struct thread *chosen = NULL;
  uint64_t candidates = 0;
  for (int i = 0; i < used_threads; i++)
    if (can_run(&threads[i]) && (candidates++ == 0 || next_random(SCHEDULE) % candidates == 0)) chosen = &threads[i];
  return chosen;
}

static nanoseconds next_deadline(void) {
  nanoseconds next = next_timer();
  for (int i = 0; i < used_threads; i++)
    if (threads[i].tid != 0 && threads[i].state == WAITING && threads[i].wait.deadline < next) next = threads[i].wait.deadline;
  return next;
}

static void expire_deadlines(void) {
  fire_timers();
  for (int i = 0; i < used_threads; i++) {
    struct thread *thread = &threads[i];
    if (thread->tid != 0 && thread->state == WAITING && thread->wait.deadline <= virtual_clock->now)
      wake_thread(thread, thread->wait.timeout_result);
  }
}

/** Prepares a parked thread to retry its call, because the awaited event may have happened. */
static void prepare_to_resume(struct thread *thread) {
  if (thread->wait.input || thread->wait.file > 0) {
    // The thread is still stopped at the entry of its call, which can now complete without blocking.
    close_awaited_file(thread);
    thread->idle_polls = 0;
    return;
  }
  thread->is_retry = true;
  thread->wait.seen_progress = progress;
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
    nanoseconds deadline = next_deadline();
    if (deadline > virtual_clock->limit) return deadline;
    if (deadline > virtual_clock->now) virtual_clock->now = deadline;
    expire_deadlines();
  }
  return virtual_clock->now;
}
