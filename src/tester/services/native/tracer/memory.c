/** Reads and writes the memory of the traced program. */
#include "tracer.h"

#include <string.h>
#include <sys/uio.h>

bool read_memory(pid_t tid, uint64_t address, void *to, size_t size) {
  struct iovec local = { to, size }, remote = { (void *)address, size };
  return process_vm_readv(tid, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

bool write_memory(pid_t tid, uint64_t address, const void *from, size_t size) {
  struct iovec local = { (void *)from, size }, remote = { (void *)address, size };
  return process_vm_writev(tid, &local, 1, &remote, 1, 0) == (ssize_t)size;
}

/** Reads a NUL-terminated string and returns its length, or `capacity` if it is too long or unreadable. */
size_t read_string(pid_t tid, uint64_t address, char *to, size_t capacity) {
  // Larger pages are multiples of this.
  const size_t PAGE = 4096;
  for (size_t size = 0; size < capacity;) {
    // Read page by page, since the next page may not be mapped.
    size_t chunk_size = PAGE - (address + size) % PAGE;
    if (chunk_size > capacity - size) chunk_size = capacity - size;
    if (!read_memory(tid, address + size, to + size, chunk_size)) return capacity;
    const char *end = memchr(to + size, 0, chunk_size);
    if (end != NULL) return end - to;
    size += chunk_size;
  }
  return capacity;
}

/** Returns an address for scratch data in the program: below the thread's stack and its red zone. */
uint64_t scratch_address(const struct thread *thread) {
  const uint64_t distance = RED_ZONE_SIZE + 384, alignment = 16;
  return (thread->call.stack_pointer - distance) & ~(alignment - 1);
}
