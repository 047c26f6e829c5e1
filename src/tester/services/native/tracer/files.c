/**
 * Handlers for reads and writes. They capture standard output, serve the random devices from the seed, and
 * park threads that would block.
 */
#include "fs/fs.h"
#include "sockets.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/** Like fstat(2), for a descriptor of the program. Returns false if it is not open. */
bool stat_descriptor(struct thread *thread, int descriptor, struct stat *status) {
  // The handlers of one stop ask for the same socket several times.
  static struct known_socket {
    uint64_t activity_count;
    pid_t tid;
    int descriptor;
    struct stat status;
  } last;
  if (last.activity_count == activity_count && last.tid == thread->tid && last.descriptor == descriptor) {
    *status = last.status;
    return true;
  }
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd/%d", thread->tid, descriptor);
  if (stat(path, status) != 0) return false;
  if (S_ISSOCK(status->st_mode)) last = (struct known_socket){ activity_count, thread->tid, descriptor, *status };
  return true;
}

/** Replaces the thread's call with an open(2) of one of the tracer's descriptors, through /proc. */
enum action open_for_program(struct thread *thread, int fd, int flags) {
  char path[64] = { 0 };
  snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), fd);
  struct registers call = thread->call;
  call.number = SYS_openat, call.arg1 = AT_FDCWD, call.arg2 = scratch_address(thread), call.arg3 = flags;
  write_memory(thread->tid, call.arg2, path, sizeof path);
  return run_modified_call(thread, &call);
}

/** Closes a pipe that was given to the program in that way, if the program has closed it too. Returns whether it has. */
bool close_abandoned_pipe(int ends[2]) {
  char path[64];
  snprintf(path, sizeof path, "/proc/self/fd/%d", ends[1]);
  // Only a pipe without any reader polls as an error.
  close(ends[0]);
  if (is_ready(ends[1], 0)) return close(ends[1]), true;
  if ((ends[0] = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)) < 0) end_program("tracer-failed", errno);
  return false;
}

/** Creates a file in memory that holds `offset` zeros, followed by `bytes`. Ends the program on failure. */
int create_memory_file(const char *name, size_t offset, const char *bytes, size_t size) {
  int fd = memfd_create(name, MFD_CLOEXEC);
  if (fd < 0) end_program("memory-file-failed", errno);
  // A short write sets no errno, but the next one does.
  for (size_t done = 0; done < size;) {
    ssize_t written_size = pwrite(fd, bytes + done, size - done, offset + done);
    if (written_size < 0) end_program("memory-file-failed", errno);
    done += written_size;
  }
  return fd;
}

/** Keeps a read (POLLIN) or a write (POLLOUT) from blocking in the kernel. */
static enum action wait_if_blocking(struct thread *thread, const struct stat *status, short events) {
  const mode_t mode = status->st_mode;
  if (S_ISSOCK(mode)) return events == POLLIN ? before_socket_receive(thread) : before_socket_send(thread);
  if (S_ISREG(mode)) report_early_readers();
  if (S_ISREG(mode) && events == POLLOUT) return before_file_write(thread);
  return S_ISREG(mode) || S_ISDIR(mode) || S_ISBLK(mode) ? CONTINUE : wait_for_file(thread, events);
}

/** A pipe that has some room may still be too small for a write. Unexpected, that block would be noticed only much later. */
void expect_full_pipe(struct thread *thread) {
  struct stat status;
  if (thread->call.number != SYS_write || thread->call.arg3 <= PIPE_BUF || !stat_descriptor(thread, (int)thread->call.arg1, &status)) return;
  thread->may_block = S_ISFIFO(status.st_mode) && !is_stderr(&status);
}

/** For flock, pause and other calls that may block in the kernel, where blocking.c then interrupts them. */
enum action before_blocking_call(struct thread *thread) {
  thread->may_block = true;
  return CONTINUE;
}

/** read(file, buffer, size) */
enum action before_read(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1;
  struct stat status;
  if (!stat_descriptor(thread, descriptor, &status)) return CONTINUE;
  if (is_random_device(&status)) return read_random_device(thread);
  if (is_stdin(&status)) return before_stdin_read(thread);
  if (is_machine_file(&status)) return read_machine_file(thread);
  return wait_if_blocking(thread, &status, POLLIN);
}

/** pread, preadv and preadv2(file, …) */
enum action before_pread(struct thread *thread) {
  struct stat status;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return CONTINUE;
  if (is_random_device(&status)) return read_random_device(thread);
  report_early_readers();
  return thread->call.number == SYS_pread64 && is_machine_file(&status) ? read_machine_file(thread) : CONTINUE;
}

/** readv(file, parts, count) */
enum action before_readv(struct thread *thread) {
  struct stat status;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return CONTINUE;
  if (is_machine_file(&status)) return read_machine_file(thread);
  return is_random_device(&status) ? read_random_device(thread) : wait_if_blocking(thread, &status, POLLIN);
}

/** write(file, buffer, size) */
enum action before_write(struct thread *thread) {
  const uint64_t buffer = thread->call.arg2, size = thread->call.arg3;
  struct stat status;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return CONTINUE;
  if (is_stderr(&status)) before_stderr_write();
  if (!is_stdout(&status)) return wait_if_blocking(thread, &status, POLLOUT);
  add_output(thread->tid, buffer, size);
  return finish_call(thread, size);
}

/** writev(file, parts, count) */
enum action before_writev(struct thread *thread) {
  struct stat status;
  struct iovec parts[IOV_MAX];
  uint64_t count = thread->call.arg3, total = 0;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return CONTINUE;
  if (is_stderr(&status)) before_stderr_write();
  if (!is_stdout(&status) || count > IOV_MAX)
    return wait_if_blocking(thread, &status, POLLOUT);
  if (!read_memory(thread->tid, thread->call.arg2, parts, count * sizeof *parts)) return finish_call(thread, -EFAULT);
  for (uint64_t i = 0; i < count; i++) {
    add_output(thread->tid, (uint64_t)parts[i].iov_base, parts[i].iov_len);
    total += parts[i].iov_len;
  }
  return finish_call(thread, total);
}
