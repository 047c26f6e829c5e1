/**
 * Handlers for reads and writes. They capture standard output, serve the random devices from the seed, and
 * park threads that would block.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/uio.h>
#include <unistd.h>

bool stat_descriptor(struct thread *thread, int descriptor, struct stat *file) {
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd/%d", thread->tid, descriptor);
  return stat(path, file) == 0;
}

enum action open_for_program(struct thread *thread, int file, int flags) {
  char path[64] = { 0 };
  snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), file);
  struct registers call = thread->call;
  call.number = SYS_open;
  call.arg1 = below_stack(thread);
  call.arg2 = flags;
  write_memory(thread->tid, call.arg1, path, sizeof path);
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

static bool may_block(mode_t mode) {
  return !S_ISREG(mode) && !S_ISDIR(mode) && !S_ISBLK(mode);
}

/** /dev/random and /dev/urandom; see random(4). */
static bool is_random(const struct stat *file) {
  return S_ISCHR(file->st_mode) && (file->st_rdev == makedev(1, 8) || file->st_rdev == makedev(1, 9));
}

enum action enter_blocking(struct thread *thread) {
  thread->may_block = true;
  return CONTINUE;
}

/** read(file, buffer, size) */
enum action enter_read(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1;
  const uint64_t buffer = thread->call.arg2, requested_size = thread->call.arg3;
  struct stat file;
  if (!stat_descriptor(thread, descriptor, &file)) return CONTINUE;
  if (is_random(&file)) {
    const uint64_t max_size = 1 << 20;
    uint64_t size = requested_size < max_size ? requested_size : max_size;
    fill_randomly(thread, buffer, size);
    return finish_call(thread, size);
  }
  if (is_stdin(file.st_ino)) return read_input(thread);
  if (is_machine_file(&file)) return read_machine_file(thread);
  return may_block(file.st_mode) ? wait_for_file(thread, POLLIN) : CONTINUE;
}

/** readv, recvfrom and recvmsg */
enum action enter_receive(struct thread *thread) {
  return wait_for_file(thread, POLLIN);
}

/** sendto and sendmsg. A large message may still block midway; stops.c detects that. */
enum action enter_send(struct thread *thread) {
  return wait_for_file(thread, POLLOUT);
}

/** write(file, buffer, size) */
enum action enter_write(struct thread *thread) {
  const uint64_t buffer = thread->call.arg2, size = thread->call.arg3;
  struct stat file;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &file)) return CONTINUE;
  if (is_stderr(file.st_ino) && (uint64_t)file.st_size > limits.output) end_program("output", limits.output);
  if (!is_stdout(file.st_ino)) return may_block(file.st_mode) ? wait_for_file(thread, POLLOUT) : CONTINUE;
  add_output(thread->tid, buffer, size);
  return finish_call(thread, size);
}

/** writev(file, parts, count) */
enum action enter_writev(struct thread *thread) {
  struct stat file;
  struct iovec parts[IOV_MAX];
  uint64_t count = thread->call.arg3, total = 0;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &file)) return CONTINUE;
  if (!is_stdout(file.st_ino) || count > IOV_MAX)
    return may_block(file.st_mode) ? wait_for_file(thread, POLLOUT) : CONTINUE;
  if (!read_memory(thread->tid, thread->call.arg2, parts, count * sizeof *parts)) return finish_call(thread, -EFAULT);
  for (uint64_t i = 0; i < count; i++) {
    add_output(thread->tid, (uint64_t)parts[i].iov_base, parts[i].iov_len);
    total += parts[i].iov_len;
  }
  return finish_call(thread, total);
}
