/** Reads and writes the memory of the traced program. */
#define _GNU_SOURCE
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

size_t read_string(pid_t tid, uint64_t address, char *to, size_t capacity) {
  const size_t PAGE = 4096;
  for (size_t size = 0; size < capacity;) {
    // Read page by page, since the next page may not be mapped.
    size_t part = PAGE - (address + size) % PAGE;
    if (part > capacity - size) part = capacity - size;
    if (!read_memory(tid, address + size, to + size, part)) return capacity;
    const char *end = memchr(to + size, 0, part);
    if (end != NULL) return end - to;
    size += part;
  }
  return capacity;
}

uint64_t below_stack(const struct thread *thread) {
  return (thread->call.rsp - 512) & ~15ull;
}
