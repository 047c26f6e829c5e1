/** The seeded generator behind the program's random bytes, thread schedule and process ids. */
#include "tracer.h"

#include <errno.h>

/** One state per `enum stream`, so that an extra thread does not change what `getrandom` returns. */
static uint64_t states[3];

void seed_randomness(uint64_t seed) {
  for (int i = 0; i < 3; i++) states[i] = seed * 3 + i;
  for (int i = 0; i < 3; i++) states[i] = next_random(i);
}

/** SplitMix64 (Steele, Lea and Flood: Fast Splittable Pseudorandom Number Generators, 2014). */
uint64_t next_random(enum stream stream) {
  uint64_t bits = states[stream] += 0x9e3779b97f4a7c15;
  bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
  return bits ^ bits >> 31;
}

void fill_randomly(struct thread *thread, uint64_t address, uint64_t size) {
  uint64_t bits[512];
  while (size > 0) {
    uint64_t part = size < sizeof bits ? size : sizeof bits;
    for (uint64_t i = 0; i * 8 < part; i++) bits[i] = next_random(BYTES);
    if (!write_memory(thread->tid, address, bits, part)) return;
    address += part;
    size -= part;
  }
}

/** getrandom(buffer, size, flags) */
enum action get_random(struct thread *thread) {
  uint64_t size = thread->call.rsi < INT32_MAX ? thread->call.rsi : INT32_MAX;
  char first;
  if (size > 0 && !read_memory(thread->tid, thread->call.rdi, &first, 1)) return finish_call(thread, -EFAULT);
  fill_randomly(thread, thread->call.rdi, size);
  return finish_call(thread, size);
}
