/**
 * Computing takes no virtual time, so a hash in a thread pool would be done before the event loop turns to another request.
 * For a while after the simulator asks for it, a thread that has never used the network goes on late whenever it is woken.
 */
#include "hand_offs.h"

enum { DELAY_MS = 20 };
/** No request is delayed by much more than this, however many hand-offs it has. */
enum { DURATION_MS = 200 };

static nanoseconds end;

void slow_hand_offs(void) {
  end = virtual_clock->now + DURATION_MS * MILLISECOND;
}

/** Returns whether the thread is delayed, in which case the caller must leave it stopped. */
bool start_delay(struct thread *thread) {
  if (thread->uses_network || virtual_clock->now >= end) return false;
  thread->delay_end = virtual_clock->now + DELAY_MS * MILLISECOND;
  return true;
}

/** Call this for a thread that could run. Returns whether it must wait for its `delay_end`. */
bool poll_delayed(struct thread *thread) {
  if (thread->was_parked) start_delay(thread);
  thread->was_parked = false;
  return virtual_clock->now < thread->delay_end;
}
