/**
 * The threads of the program, and the scheduler that chooses the next one. A thread whose system call cannot
 * return yet is parked: it stays stopped until it is woken, its file is ready, or its virtual deadline
 * passes.
 */
#include "call_instruction.h"
#include "fs/fs.h"
#include "go.h"
#include "hand_offs.h"
#include "preemption.h"
#include "retries.h"

#include <unistd.h>

struct thread threads[MAX_THREADS];
int thread_slot_count;
struct thread *current_thread;
/**
 * Counts the events that may have unblocked a thread: system calls, exits, timers and input. A parked thread
 * is checked again only once this differs from its `seen_progress`.
 */
static uint64_t progress_count = 1;
/** As a `seen_progress`, never equals `progress_count`, so the thread is checked at once. */
enum { NEVER_CHECKED = 0 };
enum { FREE_SLOT_TID = 0 };

/** Has the scheduler check the parked threads again, after an event that may have unblocked one. */
void recheck_parked_threads(void) {
  progress_count++;
}

static struct thread *find_slot(pid_t tid) {
  for (int i = 0; i < thread_slot_count; i++)
    if (threads[i].tid == tid) return &threads[i];
  return NULL;
}

/** Returns NULL for an unknown thread. */
struct thread *find_thread(pid_t tid) {
  return tid == FREE_SLOT_TID ? NULL : find_slot(tid);
}

struct thread *add_thread(pid_t tid) {
  struct thread *thread = find_slot(FREE_SLOT_TID);
  if (thread == NULL && thread_slot_count == MAX_THREADS) end_program("thread-limit", MAX_THREADS);
  if (thread == NULL) thread = &threads[thread_slot_count++];
  *thread = (struct thread){ .tid = tid, .pid = tid, .start_time = virtual_clock->now, .state = RUNNING };
  return thread;
}

static void close_awaited_file(struct thread *thread) {
  if (thread->wait.fd != NO_FD && !thread->wait.is_fd_borrowed) close(thread->wait.fd);
  thread->wait.is_fd_borrowed = false;
  thread->wait.fd = NO_FD;
}

/** These are opened again when they are needed. */
void close_thread_files(struct thread *thread) {
  if (thread->stat_fd > 0) close(thread->stat_fd);
  if (thread->pidfd > 0) close(thread->pidfd);
  thread->stat_fd = thread->pidfd = NO_FD;
}

void remove_thread(struct thread *thread) {
  close_thread_files(thread);
  process_change_count++;
  close_awaited_file(thread);
  thread->tid = FREE_SLOT_TID;
  activity_count++;
}

/** Makes the thread's current system call return `result`. At entry, this also skips the call. */
enum action finish_call(struct thread *thread, int64_t result) {
  struct registers registers = thread->call;
  registers.number = NO_CALL;
  registers.result = result;
  write_registers(thread->tid, &registers);
  thread->is_retry = false;
  return CONTINUE;
}

/** Has the kernel run `call` in place of the thread's. The `after` handler must restore the registers. */
enum action run_modified_call(struct thread *thread, const struct registers *call) {
  write_registers(thread->tid, call);
  return STOP_AFTER_CALL;
}

/** Rewinds the thread so that it makes its current system call again when resumed. */
void repeat_call(struct thread *thread) {
  rewind_to_call(thread->tid, thread->call);
}

/**
 * Parks the thread. Unless it is woken, its call returns `timeout_result` at `deadline`. The caller may then
 * set what else it waits for. stops.c marks it PARKED when it sees the returned STAY_STOPPED.
 */
enum action park_until(struct thread *thread, nanoseconds deadline, int64_t timeout_result) {
  static uint64_t next_sequence;
  thread->was_parked = true;
  thread->wait.deadline = deadline;
  thread->wait.timeout_result = timeout_result;
  thread->wait.futex = 0;
  thread->wait.should_retry = thread->wait.is_for_stdin = thread->wait.is_for_disk = false;
  thread->wait.seen_progress = progress_count;
  thread->wait.seen_process_changes = process_change_count;
  thread->wait.sequence = next_sequence++;
  return STAY_STOPPED;
}

/** Parks the thread without a deadline. */
enum action park_indefinitely(struct thread *thread) {
  return park_until(thread, NEVER, 0);
}

/** Parks the thread, which retries its call after each event that may have unblocked it. */
enum action park_and_retry(struct thread *thread) {
  park_indefinitely(thread);
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

/** Parks a thread that blocked in the kernel and was interrupted there; see blocking.c. */
enum action park_blocked_thread(struct thread *thread) {
  park_and_retry(thread);
  // Retry once right away, since the kernel may only have been waiting for something else, such as the disk.
  const bool is_first_block = thread->blocked_progress != progress_count;
  if (is_first_block) thread->wait.seen_progress = NEVER_CHECKED;
  thread->blocked_progress = progress_count;
  return STAY_STOPPED;
}

/** Makes a parked thread runnable, with `result` as the return value of its call. */
void wake_thread(struct thread *thread, int64_t result) {
  close_awaited_file(thread);
  preempt_after_call(thread, finish_call(thread, result));
  thread->state = READY;
}

/** Whether the thread can run. Remembers a file that is not ready, so as not to poll it again in vain. */
static bool poll_runnable(struct thread *thread) {
  if (thread->is_suspended || thread->is_held) return false;
  if (thread->state == READY) return true;
  if (thread->state != PARKED) return false;
  // Nothing has happened since the thread was last checked.
  if (thread->wait.seen_progress == progress_count) return false;
  if (thread->wait.is_for_stdin) return is_stdin_readable();
  if (thread->wait.fd == NO_FD) return thread->wait.should_retry;
  if (is_ready(thread->wait.fd, thread->wait.events)) return true;
  thread->wait.seen_progress = progress_count;
  return false;
}

/** Picks a runnable thread uniformly at random (reservoir sampling), or returns NULL if there is none. */
static struct thread *choose_thread(void) {
  struct thread *chosen = NULL;
  uint64_t candidate_count = 0;
  for_each_thread(thread)
    if (poll_runnable(thread) && !poll_delayed(thread) && (candidate_count++ == 0 || next_random(SCHEDULE_STREAM) % candidate_count == 0))
      chosen = thread;
  return chosen;
}

static nanoseconds get_wake_time(const struct thread *thread) {
  return thread->state == PARKED ? thread->wait.deadline + get_monitor_oversleep(thread) : NEVER;
}

static nanoseconds next_deadline(void) {
  nanoseconds next = next_timer_deadline();
  for_each_thread(thread) {
    if (get_wake_time(thread) < next) next = get_wake_time(thread);
    if (thread->delay_end > virtual_clock->now && thread->delay_end < next) next = thread->delay_end;
  }
  return next;
}

static void expire_deadlines(void) {
  fire_timers();
  for_each_thread(thread)
    if (get_wake_time(thread) <= virtual_clock->now) wake_thread(thread, thread->wait.timeout_result);
}

/** Prepares a parked thread to retry its call, because the awaited event may have happened. */
static void prepare_to_resume(struct thread *thread) {
  if (thread->is_spinning) return;
  if (thread->wait.is_for_stdin || thread->wait.fd != NO_FD) {
    close_awaited_file(thread);
    thread->idle_poll_count = 0;
    // The thread is still stopped at the entry of its call, which can now complete without blocking.
    if (!thread->wait.should_retry) return expect_full_pipe(thread);
  }
  thread->is_retry = true;
  thread->wait.seen_progress = progress_count;
  // A call that was interrupted in the kernel is restarted by the kernel itself.
  if (!thread->may_block) repeat_call(thread);
}

/** Since when some thread has always been runnable, or NEVER. */
static nanoseconds busy_since = NEVER;

/** Sleeps and timers normally end when all threads are parked. That never happens while one of them polls the clock in a loop. */
static void expire_deadlines_if_busy(void) {
  const nanoseconds max_lateness = 5 * MILLISECOND;
  if (busy_since == NEVER) busy_since = virtual_clock->now;
  if (virtual_clock->now - busy_since >= max_lateness) expire_deadlines();
}

/**
 * Runs threads until all are parked, or the virtual clock has reached its limit. Returns the time at which
 * the program must run next, or NEVER.
 */
nanoseconds run_until_idle(void) {
  while (virtual_clock->now <= virtual_clock->limit) {
    if (is_halted) return NEVER;
    struct thread *thread = choose_thread();
    if (thread != NULL) {
      if (thread->state == PARKED && skip_futile_retry(thread)) continue;
      if (thread->state == PARKED) prepare_to_resume(thread);
      run_thread(thread);
      continue;
    }
    // All threads are parked. Jump to the next deadline, unless that lies beyond the limit.
    busy_since = NEVER;
    nanoseconds deadline = next_deadline();
    if (deadline > virtual_clock->limit) return deadline;
    if (deadline > virtual_clock->now) virtual_clock->now = deadline;
    expire_deadlines();
  }
  expire_deadlines_if_busy();
  return virtual_clock->now;
}
