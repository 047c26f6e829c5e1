/** The seeded generator behind the program's random bytes, thread schedule and process ids. */
#include "tracer.h"

#include <errno.h>
#include <limits.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>

enum { STREAM_COUNT = ID_STREAM + 1 };
/** One state per stream, so that an extra thread does not change what `getrandom` returns. */
static uint64_t states[STREAM_COUNT];

void seed_randomness(uint64_t seed) {
  for (int i = 0; i < STREAM_COUNT; i++) states[i] = seed * STREAM_COUNT + i;
  // Scramble the states, which are consecutive numbers so far.
  for (int i = 0; i < STREAM_COUNT; i++) states[i] = next_random(i);
}

/** SplitMix64 (Steele, Lea and Flood: Fast Splittable Pseudorandom Number Generators, 2014). */
uint64_t next_random(enum random_stream stream) {
  uint64_t bits = states[stream] += 0x9e3779b97f4a7c15;
  bits = (bits ^ bits >> 30) * 0xbf58476d1ce4e5b9;
  bits = (bits ^ bits >> 27) * 0x94d049bb133111eb;
  return bits ^ bits >> 31;
}

void fill_randomly(struct thread *thread, uint64_t address, uint64_t size) {
  uint64_t bits[512];
  while (size > 0) {
    uint64_t chunk_size = size < sizeof bits ? size : sizeof bits;
    for (uint64_t i = 0; i * 8 < chunk_size; i++) bits[i] = next_random(BYTE_STREAM);
    if (!write_memory(thread->tid, address, bits, chunk_size)) return;
    address += chunk_size;
    size -= chunk_size;
  }
}

/** getrandom(buffer, size, flags) */
enum action emulate_getrandom(struct thread *thread) {
  const uint64_t buffer = thread->call.arg1, size = thread->call.arg2 < INT32_MAX ? thread->call.arg2 : INT32_MAX;
  // Probe the buffer, since `fill_randomly` does not report a bad address.
  char first_byte;
  if (size > 0 && !read_memory(thread->tid, buffer, &first_byte, 1)) return finish_call(thread, -EFAULT);
  fill_randomly(thread, buffer, size);
  return finish_call(thread, size);
}

/** /dev/random and /dev/urandom; see random(4). */
bool is_random_device(const struct stat *status) {
  return S_ISCHR(status->st_mode) && (status->st_rdev == makedev(1, 8) || status->st_rdev == makedev(1, 9));
}

/** read or pread(file, buffer, size, …), or one of the calls like readv(file, parts, count, …). */
enum action read_random_device(struct thread *thread) {
  const struct registers *call = &thread->call;
  const bool has_parts = call->number != SYS_read && call->number != SYS_pread64;
  const uint64_t count = has_parts ? call->arg3 : 1;
  // A read may return fewer bytes than requested, which bounds the work of one call.
  const uint64_t max_size = 1 << 20;
  uint64_t total = 0;
  if (count > IOV_MAX) return finish_call(thread, -EINVAL);
  for (uint64_t i = 0; i < count; i++) {
    struct iovec part = { (void *)call->arg2, call->arg3 };
    if (has_parts && !read_memory(thread->tid, call->arg2 + i * sizeof part, &part, sizeof part))
      return finish_call(thread, -EFAULT);
    const uint64_t size = part.iov_len < max_size - total ? part.iov_len : max_size - total;
    fill_randomly(thread, (uint64_t)part.iov_base, size);
    total += size;
  }
  return finish_call(thread, total);
}
