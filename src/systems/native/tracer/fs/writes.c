/** The calls that change the contents of a file, and those that wait until changes are durable. */
#include "async_io.h"
#include "fs.h"

#include <sys/mman.h>
#include <sys/uio.h>

bool is_disk_full;

/** Flags of pwritev2(2). */
enum { WRITE_SYNCS = 0x2 | 0x4, WRITE_APPENDS = 0x10 };
enum { BLOCK_BYTES = 4096 };

/** The part of a write that the disk accepts. */
struct accepted_write {
  off_t offset, size;
  /** The file's inode if the write must be durable when it completes, or 0. */
  ino_t to_sync;
};

/** Whether a descriptor is that of a regular file on the host's disk, which is then kept for the undo log. */
static bool find_disk_file(struct thread *thread, int descriptor, struct stat *status) {
  char real[PATH_MAX];
  read_descriptor_path(thread, descriptor, real);
  const char *path = skip_folder(real, host_folder);
  if (path == NULL || !is_on_disk(path) || !stat_descriptor(thread, descriptor, status) || !S_ISREG(status->st_mode)) return false;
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

/**
 * Returns how many bytes of a write fit on a full disk. One that needs a new block fills the file's last block, as on ext4.
 * A smaller append is refused, as with copy-on-write, since a short fault would otherwise go unnoticed.
 */
static off_t count_fitting_bytes(off_t file_size, off_t offset, off_t size, bool may_be_short) {
  if (size <= file_size - offset) return size;
  const off_t room = (file_size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES - offset;
  return may_be_short && 0 < room && room < size ? room : 0;
}

/** Logs the accepted part of a call of the write family on a file of the disk. */
static struct accepted_write log_write_call(struct thread *thread, const struct registers *call, int call_flags, const struct stat *status,
                                            off_t size, bool may_be_short) {
  struct accepted_write accepted = { .size = size };
  int flags;
  read_position(thread, call->arg1, &accepted.offset, &flags);
  if ((flags & O_ACCMODE) == O_RDONLY) return accepted;
  if (has_own_offset(call)) accepted.offset = call->arg4;
  if (flags & O_APPEND || call_flags & WRITE_APPENDS) accepted.offset = status->st_size;
  if (is_disk_full) accepted.size = count_fitting_bytes(status->st_size, accepted.offset, size, may_be_short);
  if (accepted.size == 0) return accepted;
  log_write(status, accepted.offset, accepted.size);
  if (flags & O_DSYNC || call_flags & WRITE_SYNCS) accepted.to_sync = status->st_ino;
  return accepted;
}

/** Writes the accepted bytes of the thread's call, and returns the call's result. Its vector may be read-only, so each part is a call. */
static int64_t write_short(struct thread *thread, struct accepted_write accepted) {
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

/** write, writev, pwrite64, pwritev or pwritev2 on a regular file. Such a write is short only on a full disk. */
enum action before_file_write(struct thread *thread) {
  const struct registers *call = &thread->call;
  struct stat status;
  const off_t size = count_bytes(thread, call);
  if (size <= 0) return CONTINUE;
  check_room(size);
  if (!has_network()) return CONTINUE;
  if (!find_disk_file(thread, call->arg1, &status)) return is_assertion_file(thread, call->arg1) ? report_assertions(thread, size) : CONTINUE;
  const struct accepted_write accepted = log_write_call(thread, call, call->number == SYS_pwritev2 ? call->arg6 : 0, &status, size, true);
  if (accepted.size == size) return accepted.to_sync != 0 ? STOP_AFTER_CALL : CONTINUE;
  const int64_t result = accepted.size == 0 ? -ENOSPC : write_short(thread, accepted);
  return accepted.to_sync != 0 ? after_write(thread, result) : finish_call(thread, result);
}

/** Logs the call that stands for an asynchronous write to any regular file. Returns 0, or the error with which all of it must fail. */
int prepare_async_write(struct thread *thread, const struct registers *call, int call_flags, ino_t *to_sync) {
  struct stat status;
  const off_t size = count_bytes(thread, call);
  if (size <= 0 || !has_network() || !find_disk_file(thread, call->arg1, &status)) return 0;
  check_room(size);
  const struct accepted_write accepted = log_write_call(thread, call, call_flags, &status, size, false);
  *to_sync = accepted.to_sync;
  return accepted.size == 0 ? -ENOSPC : 0;
}

/** Sends a record about an inode to the simulator's disk, and parks the thread until that has answered. */
static enum action ask_disk(struct thread *thread, const char *kind, ino_t inode, int64_t result) {
  add_record(kind, thread->virtual_id, inode, 0);
  park_until(thread, NEVER, result);
  thread->wait.is_for_disk = true;
  return STAY_STOPPED;
}

/** Parks the thread until the simulator's disk has stored the changes to an inode, or to all with 0. */
static enum action wait_for_disk(struct thread *thread, ino_t inode, int64_t result) {
  return ask_disk(thread, "sync", inode, result);
}

void finish_sync(int thread_id, int error) {
  if (finish_async_sync(thread_id, error)) return;
  struct thread *thread = find_thread(to_real_id(thread_id));
  if (thread != NULL && thread->state == PARKED && thread->wait.is_for_disk)
    wake_thread(thread, error != 0 ? -error : thread->wait.timeout_result);
}

/** After a write that must be durable when it returns. */
enum action after_write(struct thread *thread, int64_t result) {
  struct stat status;
  if (result <= 0 || !has_network() || !find_disk_file(thread, thread->call.arg1, &status)) return finish_call(thread, result);
  return wait_for_disk(thread, status.st_ino, result);
}

/** sendfile(to, from, …) and splice(from, _, to, …): the undo log would miss their bytes. Programs fall back to write. */
enum action before_splice(struct thread *thread) {
  struct stat status;
  const int to = thread->call.number == SYS_sendfile ? thread->call.arg1 : thread->call.arg3;
  return find_disk_file(thread, to, &status) ? finish_call(thread, -EINVAL) : before_blocking_call(thread);
}

/** Logs a change of size that the kernel is about to make on an open file. */
static enum action prepare_resize(struct thread *thread, off_t size, bool only_grows) {
  struct stat status;
  off_t position;
  int flags;
  if (size < 0 || !find_disk_file(thread, thread->call.arg1, &status)) return CONTINUE;
  read_position(thread, thread->call.arg1, &position, &flags);
  if ((flags & O_ACCMODE) == O_RDONLY || size == status.st_size || (only_grows && size < status.st_size)) return CONTINUE;
  if (only_grows && is_disk_full) return finish_call(thread, -ENOSPC);
  if (only_grows) check_room(size - status.st_size);
  log_resize(&status, size);
  if (!only_grows) return CONTINUE;
  // Reserved space becomes a hole, which the undo log and snapshots can skip.
  char kept[PATH_MAX];
  format_kept_path(&status, kept);
  return truncate(kept, size) == 0 ? finish_call(thread, 0) : CONTINUE;
}

/** truncate(path, size) and ftruncate */
enum action emulate_truncate(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  if (thread->call.number == SYS_ftruncate) return prepare_resize(thread, call.a3, false);
  struct place place;
  struct stat status;
  int error = (off_t)call.a3 < 0 ? -EINVAL : resolve_existing(thread, call.a1, call.a2, 0, &place);
  if (error == 0) error = make_private(&place);
  if (error == 0) error = to_result(access(place.real, W_OK));
  if (error != 0) return finish_call(thread, error);
  if (is_on_disk(place.path) && keep_inode(place.real, &status) && S_ISREG(status.st_mode)) log_resize(&status, call.a3);
  return finish_call(thread, to_result(truncate(place.real, call.a3)));
}

/** fallocate(file, mode, offset, size): it only reserves space, as on file systems that cannot punch holes. */
enum action before_fallocate(struct thread *thread) {
  const int mode = thread->call.arg2;
  if ((off_t)thread->call.arg3 < 0 || (off_t)thread->call.arg4 <= 0) return CONTINUE;
  if (mode == FALLOC_FL_KEEP_SIZE) return finish_call(thread, is_disk_full ? -ENOSPC : 0);
  return mode != 0 ? finish_call(thread, -EOPNOTSUPP) : prepare_resize(thread, thread->call.arg3 + thread->call.arg4, true);
}

/** After a writable, shared mmap(address, size, protection, flags, file, offset). See ../../mapped-file.ts. */
enum action after_mmap(struct thread *thread, int64_t result) {
  struct stat status;
  if (result < 0 || !find_disk_file(thread, thread->call.arg5, &status)) return finish_call(thread, result);
  return ask_disk(thread, "map", status.st_ino, result);
}

/** Returns the inode of the file that is mapped at an address, or 0; see proc_pid_maps(5). */
static ino_t find_mapped_inode(struct thread *thread, uint64_t address) {
  char line[PATH_MAX + 128];
  sprintf(line, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(line, "re");
  uint64_t start, end, inode, found = 0;
  while (maps != NULL && found == 0 && fgets(line, sizeof line, maps) != NULL)
    if (sscanf(line, "%lx-%lx %*s %*s %*s %lu", &start, &end, &inode) == 3 && start <= address && address < end && strstr(line, host_folder))
      found = inode;
  if (maps != NULL) fclose(maps);
  return found;
}

/** Sets the inode that a sync of a descriptor makes durable, if that is on the disk. Returns 0, or a negated errno. */
int find_synced_inode(struct thread *thread, int descriptor, ino_t *inode) {
  struct stat status;
  struct place place;
  if (!stat_descriptor(thread, descriptor, &status)) return -EBADF;
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) return -EINVAL;
  // It may have been opened before it was copied.
  if (resolve_name(thread, descriptor, "", AT_EMPTY_PATH, &place) == 0 && !place.is_descriptor) {
    if (!is_on_disk(place.path) || lstat(place.real, &status) != 0) return 0;
  }
  *inode = status.st_ino;
  return 0;
}

/** fsync(file), fdatasync, msync(address, size, flags), sync() and syncfs. No real disk has to store anything. */
enum action emulate_sync(struct thread *thread) {
  const uint64_t number = thread->call.number;
  if (number == SYS_sync || number == SYS_syncfs) return wait_for_disk(thread, 0, 0);
  if (number == SYS_msync) {
    const ino_t inode = thread->call.arg3 & MS_SYNC ? find_mapped_inode(thread, thread->call.arg1) : 0;
    return inode == 0 ? finish_call(thread, 0) : wait_for_disk(thread, inode, 0);
  }
  ino_t inode = 0;
  const int error = find_synced_inode(thread, thread->call.arg1, &inode);
  return inode == 0 ? finish_call(thread, error) : wait_for_disk(thread, inode, 0);
}
