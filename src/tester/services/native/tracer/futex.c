/**
 * Emulates futex(address, operation, value, timeout or value2, address2, value3). The call never reaches the
 * kernel, so the tracer decides the order in which threads wake. The futex word stays in the program's
 * memory.
 */
#include "hand_offs.h"

#include <errno.h>
#include <linux/futex.h>
#include <time.h>

/** What a wait returns when it is woken. */
enum { WOKEN = 0 };

/** The decoded arguments of a call. */
struct futex_call {
  uint64_t address, second_address;
  /** `operation` is `command` plus flags. */
  int operation, command;
  /** For a wait: the expected word. For a wake: how many threads to wake at most. */
  uint32_t value;
  /** A wait's timeout (an address, or 0), or how many threads to wake at, or move to, `second_address`. */
  uint64_t timeout_or_count;
  /** Depending on the command: a bitset, the expected word, or the code of FUTEX_WAKE_OP. */
  uint32_t value3;
};

static struct futex_call decode_call(const struct registers *registers) {
  return (struct futex_call){
    .address = registers->arg1,
    .operation = (int)registers->arg2,
    .command = (int)registers->arg2 & FUTEX_CMD_MASK,
    .value = (uint32_t)registers->arg3,
    .timeout_or_count = registers->arg4,
    .second_address = registers->arg5,
    .value3 = (uint32_t)registers->arg6,
  };
}

static uint32_t read_word(struct thread *thread, uint64_t address) {
  uint32_t word = 0;
  read_memory(thread->tid, address, &word, sizeof word);
  return word;
}

static enum action wait_on_futex(struct thread *thread, struct futex_call call) {
  uint32_t word;
  if (!read_memory(thread->tid, call.address, &word, sizeof word)) return finish_call(thread, -EFAULT);
  if (word != call.value) return finish_call(thread, -EAGAIN);
  nanoseconds deadline = NEVER, now = virtual_clock->now;
  if (call.timeout_or_count != 0) {
    deadline = read_timespec(thread, call.timeout_or_count) + now;
    // This command takes an absolute time, whereas FUTEX_WAIT takes a duration.
    if (call.command == FUTEX_WAIT_BITSET)
      deadline -= read_clock(call.operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC);
    if (deadline <= now) return finish_call(thread, -ETIMEDOUT);
  }
  park_until(thread, deadline, -ETIMEDOUT);
  thread->wait.futex = call.address;
  thread->wait.mask = call.command == FUTEX_WAIT_BITSET ? call.value3 : FUTEX_BITSET_MATCH_ANY;
  thread->wait.is_shared = !(call.operation & FUTEX_PRIVATE_FLAG);
  return STAY_STOPPED;
}

static struct thread *find_longest_waiter(pid_t pid, uint64_t address, uint32_t mask) {
  struct thread *longest_waiter = NULL;
  for_each_thread(thread) {
    if (thread->state != PARKED || thread->pid != pid) continue;
    if (thread->wait.futex != address || !(thread->wait.mask & mask)) continue;
    if (longest_waiter == NULL || thread->wait.sequence < longest_waiter->wait.sequence) longest_waiter = thread;
  }
  return longest_waiter;
}

/**
 * Shared futexes are matched by virtual address, which a fork preserves. A shared wake wakes every waiter on
 * that address in other processes. Spurious wakeups are harmless, since waiters recheck the word.
 */
static void wake_other_processes(pid_t pid, uint64_t address) {
  for_each_thread(thread) {
    if (thread->state != PARKED || thread->pid == pid) continue;
    if (thread->wait.futex == address && thread->wait.is_shared) wake_thread(thread, WOKEN);
  }
}

static int wake_futex(struct thread *caller, uint64_t address, uint32_t mask, int max_count) {
  int woken_count = 0;
  struct thread *waiter;
  while (woken_count < max_count && (waiter = find_longest_waiter(caller->pid, address, mask)) != NULL) {
    wake_thread(waiter, WOKEN);
    woken_count++;
  }
  return woken_count;
}

static int requeue_futex(struct thread *caller, uint64_t from, uint64_t to, int max_count) {
  int moved_count = 0;
  struct thread *waiter;
  while (from != to && moved_count < max_count &&
         (waiter = find_longest_waiter(caller->pid, from, FUTEX_BITSET_MATCH_ANY)) != NULL) {
    waiter->wait.futex = to;
    moved_count++;
  }
  return moved_count;
}

/**
 * FUTEX_WAKE_OP: updates the word at `address`, and returns whether its old value passes the comparison. From
 * the top, `code` holds the operation (4 bits), comparison (4), operand (12) and compared value (12).
 */
static bool apply_wake_op(struct thread *thread, uint64_t address, uint32_t code) {
  uint32_t old = read_word(thread, address);
  // Shifting left and then right extracts a 12-bit field with its sign.
  int32_t operand = (int32_t)(code << 8) >> 20, compared = (int32_t)(code << 20) >> 20;
  if (code >> 28 & FUTEX_OP_OPARG_SHIFT) operand = 1 << (operand & 31);
  // Indexed by FUTEX_OP_SET, ADD, OR, ANDN and XOR.
  uint32_t values[] = { operand, old + operand, old | operand, old & ~operand, old ^ operand };
  uint32_t operation = code >> 28 & 7;
  if (operation <= FUTEX_OP_XOR) write_memory(thread->tid, address, &values[operation], sizeof old);
  int32_t value = old;
  // Indexed by FUTEX_OP_CMP_EQ, NE, LT, LE, GT and GE.
  bool results[] = {
    value == compared, value != compared, value < compared, value <= compared, value > compared, value >= compared,
  };
  uint32_t comparison = code >> 24 & 15;
  return comparison <= FUTEX_OP_CMP_GE && results[comparison];
}

/** Returns from a wake, and yields half of the time. Some races need the woken thread to run first. */
static enum action finish_wake(struct thread *thread, int woken_count) {
  finish_call(thread, woken_count);
  // A new thread of a pool says that it is ready, and may then find work without ever being parked.
  if (woken_count == 0 || (!start_delay(thread) && next_random(SCHEDULE_STREAM) & 1)) return CONTINUE;
  thread->state = READY;
  return STAY_STOPPED;
}

/** Parks the thread for a wait. Any other command first updates memory and other processes, then wakes. */
enum action emulate_futex(struct thread *thread) {
  const struct futex_call call = decode_call(&thread->call);
  if (call.command == FUTEX_WAIT || call.command == FUTEX_WAIT_BITSET) return wait_on_futex(thread, call);
  if (call.command == FUTEX_CMP_REQUEUE && read_word(thread, call.address) != call.value3)
    return finish_call(thread, -EAGAIN);
  const int max_count = (int)call.value, second_max_count = (int)call.timeout_or_count;
  uint32_t mask = call.command == FUTEX_WAKE_BITSET ? call.value3 : FUTEX_BITSET_MATCH_ANY;
  bool wakes_second = call.command == FUTEX_WAKE_OP && apply_wake_op(thread, call.second_address, call.value3);
  if (!(call.operation & FUTEX_PRIVATE_FLAG)) wake_other_processes(thread->pid, call.address);
  switch (call.command) {
  case FUTEX_WAKE:
  case FUTEX_WAKE_BITSET:
    return finish_wake(thread, wake_futex(thread, call.address, mask, max_count));
  case FUTEX_WAKE_OP: {
    int woken_count = wake_futex(thread, call.address, mask, max_count);
    if (wakes_second) woken_count += wake_futex(thread, call.second_address, mask, second_max_count);
    return finish_wake(thread, woken_count);
  }
  case FUTEX_REQUEUE:
  case FUTEX_CMP_REQUEUE: {
    int woken_count = wake_futex(thread, call.address, mask, max_count);
    return finish_wake(thread, woken_count + requeue_futex(thread, call.address, call.second_address, second_max_count));
    }
    default:
      return finish_call(thread, -ENOSYS);
  }
}

/**
 * Called when a thread exits: wakes the waiters whose word has changed. The kernel clears a word then
 * (CLONE_CHILD_CLEARTID), but cannot wake emulated waiters.
 */
void wake_changed_futexes(pid_t pid) {
  for_each_thread(thread) {
    if (thread->state != PARKED || thread->pid != pid || !thread->wait.futex) continue;
    if (read_word(thread, thread->wait.futex) != decode_call(&thread->call).value) wake_thread(thread, WOKEN);
  }
}
