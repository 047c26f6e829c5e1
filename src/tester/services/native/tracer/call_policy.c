/**
 * What becomes of each system call. An allowed call is emulated if calls.c has a handler for it, and
 * otherwise passed to the kernel. All others are refused, including numbers that `policies` does not know.
 */
#include "call_policy.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "runtimes.h"

static enum policy find_policy(uint64_t number) {
  return number < CALL_TABLE_SIZE ? policies[number].policy : UNKNOWN;
}

bool is_allowed_call(uint64_t number) {
  return find_policy(number) == ALLOWED;
}

/** Returns the name of a call, or else its number, in a buffer that the next call reuses. */
const char *format_call(uint64_t number) {
  static char text[32];
  if (find_policy(number) != UNKNOWN) return policies[number].name;
  snprintf(text, sizeof text, "number %lu", number);
  return text;
}

/** Makes a call fail that is not allowed. Tells the simulator the first time that a server makes it. */
enum action refuse_call(struct thread *thread) {
  // The last entry stands for all numbers beyond the table.
  static bool was_reported[CALL_TABLE_SIZE + 1];
  const uint64_t number = thread->call.number, index = number < CALL_TABLE_SIZE ? number : CALL_TABLE_SIZE;
  const enum policy policy = find_policy(number);
  const int error = policy == UNKNOWN ? ENOSYS : policies[number].error;
  // Most builds of Node try io_uring at every start, and do without it. Another program may depend on it.
  if (!was_reported[index] && strcmp(format_call(number), "io_uring_setup") == 0 && is_nodejs(thread)) return finish_call(thread, -error);
  if (policy != REFUSED_QUIETLY && !was_reported[index])
    add_notice(policy == NOT_SIMULATED ? "not-simulated" : "refused", error, format_call(number));
  was_reported[index] = true;
  return finish_call(thread, -error);
}
