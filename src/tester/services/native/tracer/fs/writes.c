/** The calls that change the contents of a file. */
#include "fs.h"

#include <sys/uio.h>

bool is_disk_full;

/** Flags of pwritev2(2). */
enum { WRITE_SYNCS_DATA = 0x2, WRITE_SYNCS_ALL = 0x4, WRITE_APPENDS = 0x10 };

/** Whether a descriptor is that of a regular file on the host's disk, which is then kept for the undo log. */
bool find_disk_file(struct thread *thread, int descriptor, struct stat *status) {
  char real[PATH_MAX];
  read_descriptor_path(thread, descriptor, real);
  const char *path = skip_folder(real, host_folder);
  if (path == NULL || !is_on_disk(path) || !stat_descriptor(thread, descriptor, status) || !S_ISREG(status->st_mode)) return false;
  set_current_file(real);
  char link[64], kept[PATH_MAX];
  sprintf(link, "/proc/%d/fd/%d", thread->tid, descriptor);
  format_kept_path(status, kept);
  return is_kept(status) || linkat(AT_FDCWD, link, AT_FDCWD, kept, AT_SYMLINK_FOLLOW) == 0;
}

/** Returns how many bytes a call of the write family writes. */
static off_t count_bytes(struct thread *thread, const struct registers *call) {
  if (call->number == SYS_write || call->number == SYS_pwrite64) return call->arg3;
  struct iovec parts[IOV_MAX];
  off_t count = 0;
  if (call->arg3 > IOV_MAX || !read_memory(thread->tid, call->arg2, parts, call->arg3 * sizeof *parts)) return 0;
  for (uint64_t i = 0; i < call->arg3; i++) count += parts[i].iov_len;
  return count;
}

/** Reads the buffers of a write for which `count_bytes` is positive, and returns their number. */
static uint64_t read_parts(struct thread *thread, struct iovec parts[IOV_MAX]) {
  const struct registers *call = &thread->call;
  parts[0] = (struct iovec){ (void *)call->arg2, call->arg3 };
  if (call->number == SYS_write || call->number == SYS_pwrite64) return 1;
  return read_memory(thread->tid, call->arg2, parts, call->arg3 * sizeof *parts) ? call->arg3 : 0;
}

/** What programs write to this file goes to the simulator. Must match `environment.ts`. */
static bool is_assertion_file(struct thread *thread, int descriptor) {
  char real[PATH_MAX];
  read_descriptor_path(thread, descriptor, real);
  const char *path = skip_folder(real, host_folder);
  return path != NULL && strcmp(path, "/run/assertions.jsonl") == 0;
}

/** Each process of an SDK truncates the file and writes at its own offset, so the file itself would lose lines. */
static enum action report_assertions(struct thread *thread, off_t size) {
  struct iovec parts[IOV_MAX];
  const uint64_t count = read_parts(thread, parts);
  if ((uint64_t)size > limits.output) end_program("output-limit", limits.output);
  char *bytes = memset(add_record("assertions", 0, 0, size), 0, size);
  for (uint64_t i = 0; i < count; bytes += parts[i++].iov_len)
    read_memory(thread->tid, (uint64_t)parts[i].iov_base, bytes, parts[i].iov_len);
  return finish_call(thread, size);
}

static bool has_own_offset(const struct registers *call) {
  return call->number != SYS_write && call->number != SYS_writev && (off_t)call->arg4 >= 0;
}

/** Whether the block that begins at an offset takes space. A write through a mapping leaves no mark, but its bytes. */
static bool is_allocated(const struct stat *status, off_t offset) {
  const unsigned marks = get_block_marks(status, offset);
  if (marks != SKIPPED) return marks & RESERVED || offset < status->st_size;
  static const char zeros[BLOCK_BYTES];
  char path[PATH_MAX], bytes[BLOCK_BYTES];
  format_kept_path(status, path);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  const ssize_t size = pread(fd, bytes, sizeof bytes, offset);
  close(fd);
  return size > 0 && memcmp(bytes, zeros, size) != 0;
}

/**
 * Returns how many bytes of a write fit on a full disk: those before the first new block, as on ext4. An append that needs no
 * block is refused unless its space is reserved, as with copy-on-write, since a short fault would otherwise go unnoticed.
 */
static off_t count_fitting_bytes(const struct stat *status, off_t offset, off_t size) {
  off_t room = -(offset % BLOCK_BYTES);
  while (room < size && is_allocated(status, offset + room)) room += BLOCK_BYTES;
  if (room < size) return room > 0 ? room : 0;
  return size <= status->st_size - offset || get_block_marks(status, offset + size - 1) & RESERVED ? size : 0;
}

/** Logs the part of a write that the disk accepts, and returns it. `flags` are those of open(2). */
struct file_range accept_write(const struct stat *status, off_t offset, off_t size, int flags, bool may_be_short) {
  const off_t fitting = is_disk_full ? count_fitting_bytes(status, offset, size) : size;
  if (fitting < size) add_record("no-space", 0, (int64_t)status->st_ino, 0);
  if (fitting == 0 || (fitting < size && !may_be_short)) return (struct file_range){ 0 };
  log_write(status, offset, fitting, fitting < size);
  return (struct file_range){ offset, fitting, flags & O_DSYNC ? status->st_ino : 0, (flags & O_SYNC) != O_SYNC };
}

/** Logs the accepted part of a call of the write family on a file of the disk. */
static struct file_range log_write_call(struct thread *thread, const struct registers *call, int call_flags, const struct stat *status,
                                        off_t size, bool may_be_short) {
  off_t offset;
  int flags;
  read_position(thread, call->arg1, &offset, &flags);
  if ((flags & O_ACCMODE) == O_RDONLY) return (struct file_range){ .size = size };
  if (has_own_offset(call)) offset = call->arg4;
  if (flags & O_APPEND || call_flags & WRITE_APPENDS) offset = status->st_size;
  flags |= (call_flags & WRITE_SYNCS_DATA ? O_DSYNC : 0) | (call_flags & WRITE_SYNCS_ALL ? O_SYNC : 0);
  return accept_write(status, offset, size, flags, may_be_short);
}

/** Writes the accepted bytes of the thread's call, and returns the call's result. Its vector may be read-only, so each part is a call. */
static int64_t write_short(struct thread *thread, struct file_range accepted) {
  const struct registers *call = &thread->call;
  struct iovec parts[IOV_MAX];
  const uint64_t count = read_parts(thread, parts);
  off_t done = 0;
  for (uint64_t i = 0; i < count && done < accepted.size; i++) {
    const size_t rest = accepted.size - done, size = parts[i].iov_len < rest ? parts[i].iov_len : rest;
    const int64_t result = make_extra_call(thread, &(struct registers){ .number = SYS_pwrite64, .arg1 = call->arg1,
                                           .arg2 = (uint64_t)parts[i].iov_base, .arg3 = size, .arg4 = accepted.offset + done });
    if (result < 0) check_real_error((int)-result);
    if (result < 0 && done == 0) return result;
    if (result > 0) done += result;
    if (result != (int64_t)size) break;
  }
  if (!has_own_offset(call))
    make_extra_call(thread, &(struct registers){ .number = SYS_lseek, .arg1 = call->arg1, .arg2 = accepted.offset + done, .arg3 = SEEK_SET });
  return done;
}

/** The write that the kernel is making for a thread. One is enough, since it does not block. */
static struct file_range current_write;

/** write, writev, pwrite64, pwritev or pwritev2 on a regular file. Such a write is short only on a full disk. */
enum action before_file_write(struct thread *thread) {
  const struct registers *call = &thread->call;
  struct stat status;
  const off_t size = count_bytes(thread, call);
  if (size <= 0) return CONTINUE;
  check_room(size);
  if (!has_network()) return CONTINUE;
  if (!find_disk_file(thread, call->arg1, &status)) return is_assertion_file(thread, call->arg1) ? report_assertions(thread, size) : CONTINUE;
  const struct file_range accepted = log_write_call(thread, call, call->number == SYS_pwritev2 ? call->arg6 : 0, &status, size, true);
  current_write = accepted;
  if (accepted.size == size) return accepted.to_sync != 0 ? STOP_AFTER_CALL : CONTINUE;
  const int64_t result = accepted.size == 0 ? -ENOSPC : write_short(thread, accepted);
  return accepted.to_sync != 0 ? after_write(thread, result) : finish_call(thread, result);
}

/** Logs the call that stands for an asynchronous write to any regular file. Returns 0, or the error with which all of it must fail. */
int prepare_async_write(struct thread *thread, const struct registers *call, int call_flags, struct file_range *accepted) {
  struct stat status;
  const off_t size = count_bytes(thread, call);
  if (size <= 0 || !has_network() || !find_disk_file(thread, call->arg1, &status)) return 0;
  check_room(size);
  *accepted = log_write_call(thread, call, call_flags, &status, size, false);
  return accepted->size == 0 ? -ENOSPC : 0;
}

/** After a write that must be durable when it returns. */
enum action after_write(struct thread *thread, int64_t result) {
  struct stat status;
  if (result <= 0 || !has_network() || !find_disk_file(thread, thread->call.arg1, &status)) return finish_call(thread, result);
  return finish_when_durable(thread, current_write, result);
}

/** Whether a descriptor is that of a file of the disk that is open for writing. */
bool find_written_file(struct thread *thread, int descriptor, struct stat *status) {
  off_t position;
  int flags;
  read_position(thread, descriptor, &position, &flags);
  return (flags & O_ACCMODE) != O_RDONLY && find_disk_file(thread, descriptor, status);
}

/** truncate(path, size) and ftruncate */
enum action emulate_truncate(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  struct stat status;
  if (thread->call.number == SYS_ftruncate) {
    if ((off_t)call.a3 >= 0 && find_written_file(thread, thread->call.arg1, &status) && (off_t)call.a3 != status.st_size) log_resize(&status, call.a3);
    return CONTINUE;
  }
  int error = (off_t)call.a3 < 0 ? -EINVAL : resolve_existing(thread, call.a1, call.a2, 0, &place);
  if (error == 0) error = make_writable(&place);
  if (error == 0) error = to_result(access(place.real, W_OK));
  if (error != 0) return finish_call(thread, error);
  if (is_on_disk(place.path) && keep_inode(place.real, &status) && S_ISREG(status.st_mode)) log_resize(&status, call.a3);
  return finish_call(thread, to_result(truncate(place.real, call.a3)));
}

/** fallocate(file, mode, offset, size): it only reserves space, as on file systems that cannot punch holes. */
enum action before_fallocate(struct thread *thread) {
  const int mode = thread->call.arg2;
  const off_t offset = thread->call.arg3, size = thread->call.arg4, end = thread->call.arg3 + thread->call.arg4;
  struct stat status;
  if (offset < 0 || size <= 0 || end < 0) return CONTINUE;
  if (mode & ~FALLOC_FL_KEEP_SIZE)
    return refuse_feature(thread, mode & FALLOC_FL_PUNCH_HOLE ? "fallocate with FALLOC_FL_PUNCH_HOLE" : "fallocate that zeroes or moves a range", EOPNOTSUPP);
  if (!find_written_file(thread, thread->call.arg1, &status)) return CONTINUE;
  if (is_disk_full && count_fitting_bytes(&status, offset, size) < size) {
    add_record("no-space", 0, 0, 0);
    return finish_call(thread, -ENOSPC);
  }
  mark_blocks(&status, RESERVED, offset, end);
  if (mode == FALLOC_FL_KEEP_SIZE || end <= status.st_size) return finish_call(thread, 0);
  check_room(end - status.st_size);
  log_resize(&status, end);
  // On the machine reserved space is a hole, which the undo log and snapshots can skip.
  char kept[PATH_MAX];
  format_kept_path(&status, kept);
  return truncate(kept, end) == 0 ? finish_call(thread, 0) : CONTINUE;
}
