/**
 * Emulates futex(address, operation, value, timeout or value2, address2, value3). The call never reaches the
 * kernel, so the tracer decides the order in which threads wake. The futex word stays in the program's
 * memory.
 */
#include "tracer.h"

#include <errno.h>
#include <linux/futex.h>
#include <time.h>

static uint32_t read_word(struct thread *thread, uint64_t address) {
  uint32_t word = 0;
  read_memory(thread->tid, address, &word, sizeof word);
  return word;
}

static enum action wait_on_futex(struct thread *thread, int operation, int command) {
  struct user_regs_struct *call = &thread->call;
  uint32_t word;
  if (!read_memory(thread->tid, call->rdi, &word, sizeof word)) return finish_call(thread, -EFAULT);
  if (word != (uint32_t)call->rdx) return finish_call(thread, -EAGAIN);
  nanoseconds deadline = NEVER, now = virtual_clock->now;
  if (call->r10 != 0) {
    deadline = read_timespec(thread, call->r10) + now;
    if (command == FUTEX_WAIT_BITSET)
      deadline -= read_clock(operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC);
    if (deadline <= now) return finish_call(thread, -ETIMEDOUT);
  }
  park(thread, deadline, -ETIMEDOUT);
  thread->wait.futex = call->rdi;
  thread->wait.mask = command == FUTEX_WAIT_BITSET ? (uint32_t)call->r9 : FUTEX_BITSET_MATCH_ANY;
  thread->wait.shared = !(operation & FUTEX_PRIVATE_FLAG);
  return STAY_STOPPED;
}

static struct thread *longest_waiting(pid_t process, uint64_t address, uint32_t mask) {
  struct thread *first = NULL;
  for (int i = 0; i < used_threads; i++) {
    struct thread *thread = &threads[i];
    if (thread->tid == 0 || thread->state != WAITING || thread->process != process) continue;
    if (thread->wait.futex != address || !(thread->wait.mask & mask)) continue;
    if (first == NULL || thread->wait.sequence < first->wait.sequence) first = thread;
  }
  return first;
}

/**
 * Shared futexes are matched by virtual address, which a fork preserves. A shared wake wakes every waiter on
 * that address in other processes. Spurious wakeups are harmless, since waiters recheck the word.
 */
static void wake_other_processes(pid_t process, uint64_t address) {
  for (int i = 0; i < used_threads; i++) {
    struct thread *thread = &threads[i];
    if (thread->tid == 0 || thread->state != WAITING || thread->process == process) continue;
    if (thread->wait.futex == address && thread->wait.shared) wake_thread(thread, 0);
  }
}

static int wake_futex(struct thread *caller, uint64_t address, uint32_t mask, int max_count) {
  int woken = 0;
  struct thread *waiter;
  while (woken < max_count && (waiter = longest_waiting(caller->process, address, mask)) != NULL) {
    wake_thread(waiter, 0);
    woken++;
  }
  return woken;
}

static int requeue_futex(struct thread *caller, uint64_t from, uint64_t to, int max_count) {
  int moved = 0;
  struct thread *waiter;
  while (from != to && moved < max_count && (waiter = longest_waiting(caller->process, from, FUTEX_BITSET_MATCH_ANY)) != NULL) {
    waiter->wait.futex = to;
    moved++;
  }
  return moved;
}

/**
 * FUTEX_WAKE_OP: updates the word at `address`, and returns whether its old value passes the comparison. From
 * the top, `code` holds the operation (4 bits), comparison (4), operand (12) and compared value (12).
 */
static bool apply_wake_op(struct thread *thread, uint64_t address, uint32_t code) {
  uint32_t old = read_word(thread, address);
  int32_t operand = (int32_t)(code << 8) >> 20, compared = (int32_t)(code << 20) >> 20;
  if (code >> 28 & FUTEX_OP_OPARG_SHIFT) operand = 1 << (operand & 31);
  uint32_t values[] = { operand, old + operand, old | operand, old & ~operand, old ^ operand };
  uint32_t operation = code >> 28 & 7;
  if (operation < 5) write_memory(thread->tid, address, &values[operation], sizeof old);
  int32_t value = old;
  // Indexed by FUTEX_OP_CMP_EQ, NE, LT, LE, GT and GE.
  bool results[] = {
    value == compared, value != compared, value < compared, value <= compared, value > compared, value >= compared,
  };
  uint32_t comparison = code >> 24 & 15;
  return comparison < 6 && results[comparison];
}

/** Returns from a wake, and yields half of the time. Some races need the woken thread to run first. */
static enum action after_wake(struct thread *thread, int woken) {
  finish_call(thread, woken);
  if (woken == 0 || next_random(SCHEDULE) & 1) return CONTINUE;
  thread->state = READY;
  return STAY_STOPPED;
}

enum action enter_futex(struct thread *thread) {
  struct user_regs_struct *call = &thread->call;
  int operation = (int)call->rsi, command = operation & FUTEX_CMD_MASK, max_count = (int)call->rdx;
  if (command == FUTEX_WAIT || command == FUTEX_WAIT_BITSET) return wait_on_futex(thread, operation, command);
  if (command == FUTEX_CMP_REQUEUE && read_word(thread, call->rdi) != (uint32_t)call->r9)
    return finish_call(thread, -EAGAIN);
  uint32_t mask = command == FUTEX_WAKE_BITSET ? (uint32_t)call->r9 : FUTEX_BITSET_MATCH_ANY;
  bool wakes_second = command == FUTEX_WAKE_OP && apply_wake_op(thread, call->r8, (uint32_t)call->r9);
  if (!(operation & FUTEX_PRIVATE_FLAG)) wake_other_processes(thread->process, call->rdi);
  switch (command) {
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
      return after_wake(thread, wake_futex(thread, call->rdi, mask, max_count));
    case FUTEX_WAKE_OP: {
      int woken = wake_futex(thread, call->rdi, mask, max_count);
      return after_wake(thread, woken + (wakes_second ? wake_futex(thread, call->r8, mask, (int)call->r10) : 0));
    }
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE: {
      int woken = wake_futex(thread, call->rdi, mask, max_count);
      return after_wake(thread, woken + requeue_futex(thread, call->rdi, call->r8, (int)call->r10));
    }
    default:
      return finish_call(thread, -ENOSYS);
  }
}

/** The kernel clears a word when a thread exits (CLONE_CHILD_CLEARTID), but cannot wake emulated waiters. */
void wake_changed_futexes(pid_t process) {
  for (int i = 0; i < used_threads; i++) {
    struct thread *thread = &threads[i];
    if (thread->tid == 0 || thread->state != WAITING || thread->process != process || !thread->wait.futex) continue;
    if (read_word(thread, thread->wait.futex) != (uint32_t)thread->call.rdx) wake_thread(thread, 0);
  }
}
