/**
 * sendfile(2), splice(2) and copy_file_range(2) into a file of the disk. The tracer moves the bytes itself, since the undo log
 * needs their number in advance, and what the kernel would do depends on the real file systems.
 */
#include "fs.h"

#include <poll.h>
#include <sys/ioctl.h>

struct side {
  int fd, flags;
  /** Where the program keeps the offset, or 0 for the position of the file. */
  uint64_t address;
  off_t offset;
  struct stat status;
};

static int open_side(struct thread *thread, int descriptor, uint64_t address, struct side *side) {
  const int fd = duplicate_descriptor(thread, descriptor);
  *side = (struct side){ .fd = fd, .flags = fcntl(fd, F_GETFL), .address = address, .offset = lseek(fd, 0, SEEK_CUR) };
  if (fd == NO_FD || fstat(fd, &side->status) != 0) return -EBADF;
  if (address == 0) return 0;
  if (S_ISFIFO(side->status.st_mode)) return -ESPIPE;
  return !read_memory(thread->tid, address, &side->offset, sizeof side->offset) ? -EFAULT : side->offset < 0 ? -EINVAL : 0;
}

static void close_side(struct thread *thread, const struct side *side, off_t moved) {
  const off_t end = side->offset + moved;
  if (moved > 0 && side->address != 0) write_memory(thread->tid, side->address, &end, sizeof end);
  else if (moved > 0) lseek(side->fd, end, SEEK_SET);
  if (side->fd != NO_FD) close(side->fd);
}

/** Returns how many bytes the call can move now, or its error. */
static int64_t count_available(const struct registers *call, const struct side *from, const struct side *to) {
  const uint64_t wanted = call->number == SYS_sendfile ? call->arg4 : call->arg5;
  const bool is_copy = call->number == SYS_copy_file_range;
  off_t size = from->status.st_size > from->offset ? from->status.st_size - from->offset : 0;
  if ((from->flags & O_ACCMODE) == O_WRONLY || from->flags & O_PATH || (to->flags & O_ACCMODE) == O_RDONLY) return -EBADF;
  if (to->flags & O_APPEND) return is_copy ? -EBADF : -EINVAL;
  if (is_copy && (uint32_t)call->arg6 != 0) return -EINVAL;
  if (call->number == SYS_splice) {
    int buffered;
    if (!S_ISFIFO(from->status.st_mode) || is_stdin(&from->status) || ioctl(from->fd, FIONREAD, &buffered) != 0) return -EINVAL;
    if (wanted > 0 && !is_ready(from->fd, POLLIN)) return -EAGAIN;
    size = buffered;
  } else if (!S_ISREG(from->status.st_mode) || is_machine_file(&from->status)) return -EINVAL;
  if ((uint64_t)size > wanted) size = (off_t)wanted;
  const bool is_same_file = from->status.st_dev == to->status.st_dev && from->status.st_ino == to->status.st_ino;
  return is_copy && is_same_file && to->offset - from->offset < size && from->offset - to->offset < size ? -EINVAL : size;
}

static int64_t move_bytes(const struct side *from, const struct side *to, off_t size) {
  // Either file may have O_DIRECT.
  _Alignas(BLOCK_BYTES) char chunk[16 * BLOCK_BYTES];
  check_room((uint64_t)size);
  for (off_t done = 0, count; done < size; done += count) {
    const size_t wanted = size - done < (off_t)sizeof chunk ? (size_t)(size - done) : sizeof chunk;
    count = S_ISFIFO(from->status.st_mode) ? read(from->fd, chunk, wanted) : pread(from->fd, chunk, wanted, from->offset + done);
    if (count > 0) count = pwrite(to->fd, chunk, (size_t)count, to->offset + done);
    if (count <= 0) return done ?: to_result(count);
  }
  return size;
}

/** sendfile(to, from, offset, size); splice and copy_file_range(from, offset, to, offset, size, flags) */
enum action before_transfer(struct thread *thread) {
  const struct registers *call = &thread->call;
  const bool is_sendfile = call->number == SYS_sendfile;
  struct side from, to = { 0 };
  struct file_range accepted = { 0 };
  if (!find_disk_file(thread, get_target_descriptor(thread), &to.status))
    return call->number == SYS_copy_file_range ? refuse_as_missing(thread) : before_blocking_call(thread);
  int64_t result = open_side(thread, (int)(is_sendfile ? call->arg2 : call->arg1), is_sendfile ? call->arg3 : call->arg2, &from);
  if (result == 0) result = open_side(thread, get_target_descriptor(thread), is_sendfile ? 0 : call->arg4, &to);
  if (result == 0) result = count_available(call, &from, &to);
  if (result > 0) accepted = accept_write(&to.status, to.offset, result, to.flags, true);
  if (result > 0) result = accepted.size == 0 ? -ENOSPC : move_bytes(&from, &to, accepted.size);
  close_side(thread, &from, result);
  close_side(thread, &to, result);
  if (result == -EAGAIN && !(from.flags & O_NONBLOCK) && !(call->arg6 & SPLICE_F_NONBLOCK)) return park_and_retry(thread);
  // Even a retry may have made room for the writer of a pipe.
  recheck_parked_threads();
  return finish_when_durable(thread, accepted, result);
}
