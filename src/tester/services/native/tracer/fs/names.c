/** The calls that add, remove and move names. The tracer makes them itself, in the host's folder. */
#include "fs.h"

enum { NO_REPLACE = 1, EXCHANGE = 2 };

/** Removes from `mode` the bits of the thread's umask; see proc_pid_status(5). */
static mode_t apply_umask(struct thread *thread, mode_t mode) {
  char text[256];
  unsigned mask = 022;
  read_proc_file(thread, "status", text, sizeof text);
  const char *line = strstr(text, "Umask:");
  if (line != NULL) sscanf(line, "Umask: %o", &mask);
  return mode & ~mask;
}

static int resolve_new(struct thread *thread, int folder, uint64_t address, struct place *place) {
  int error = resolve(thread, folder, address, AT_SYMLINK_NOFOLLOW, place);
  if (error != 0) return error;
  return place->exists ? -EEXIST : make_folder_private(place);
}

static enum action finish_creation(struct thread *thread, const struct place *place, int result) {
  if (result == 0) log_creation(place);
  return finish_call(thread, result);
}

/** mkdirat(folder, path, mode) */
enum action emulate_mkdir(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  int result = resolve_new(thread, call.a1, call.a2, &place);
  if (result == 0 && is_disk_full && is_on_disk(place.path)) result = -ENOSPC;
  if (result == 0) result = to_result(mkdir(place.real, 0700));
  if (result == 0) chmod(place.real, apply_umask(thread, call.a3 & ~S_ISUID));
  return finish_creation(thread, &place, result);
}

/** mknodat(folder, path, mode, device): an ordinary user cannot create devices. */
enum action emulate_mknod(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  int result = S_ISCHR(call.a3) || S_ISBLK(call.a3) ? -EPERM : resolve_new(thread, call.a1, call.a2, &place);
  if (result == 0) result = to_result(mknod(place.real, call.a3, 0));
  if (result == 0) chmod(place.real, apply_umask(thread, call.a3 & 0777));
  return finish_creation(thread, &place, result);
}

/** symlinkat(target, folder, path) */
enum action emulate_symlink(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  char target[PATH_MAX];
  if (read_string(thread->tid, call.a1, target, sizeof target) == sizeof target) return finish_call(thread, -ENAMETOOLONG);
  // A link must not pass for a placeholder.
  const char *plain_target = target;
  while (skip_folder(plain_target, PLACEHOLDER) != NULL) plain_target += strlen("/.");
  int result = resolve_new(thread, call.a2, call.a3, &place);
  return finish_creation(thread, &place, result != 0 ? result : to_result(symlink(plain_target, place.real)));
}

/** linkat(folder, path, new folder, new path, flags) */
enum action emulate_link(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place from, to;
  struct stat status;
  int result = resolve_existing(thread, call.a1, call.a2, call.a5 & AT_SYMLINK_FOLLOW ? call.a5 : call.a5 | AT_SYMLINK_NOFOLLOW, &from);
  if (result == 0) result = resolve_new(thread, call.a3, call.a4, &to);
  if (result == 0 && (!is_writable(from.path) || is_on_disk(from.path) != is_on_disk(to.path))) result = -EXDEV;
  if (result == 0) result = make_private(&from);
  if (result == 0) result = to_result(link(from.real, to.real));
  if (result == 0 && lstat(to.real, &status) == 0) log_name("link", &to, &status);
  return finish_call(thread, result);
}

/** Prepares the removal of a name. The placeholder of a file need not be copied for that. */
static int prepare_removal(struct place *place, struct stat *status) {
  if (is_mount_point(place->path)) return -EBUSY;
  if (lstat(place->real, status) != 0) return -errno;
  int error = (S_ISDIR(status->st_mode) ? make_private : make_folder_private)(place);
  if (error == 0 && is_on_disk(place->path)) keep_inode(place->real, status);
  return error;
}

/** unlinkat(folder, path, flags) */
enum action emulate_unlink(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  struct stat status;
  int result = resolve_existing(thread, call.a1, call.a2, AT_SYMLINK_NOFOLLOW, &place);
  if (result == 0) result = prepare_removal(&place, &status);
  if (result == 0) result = to_result(unlinkat(AT_FDCWD, place.real, call.a3));
  if (result == 0) log_name("unlink", &place, &status);
  return finish_call(thread, result);
}

/** renameat2(folder, path, new folder, new path, flags). Like some file systems, this one cannot exchange names. */
enum action emulate_rename(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place from, to;
  struct stat moved, replaced;
  if ((uint32_t)call.a5 == EXCHANGE) return refuse_feature(thread, "renameat2 with RENAME_EXCHANGE", EINVAL);
  int result = (uint32_t)call.a5 > NO_REPLACE ? -EINVAL : resolve_existing(thread, call.a1, call.a2, AT_SYMLINK_NOFOLLOW, &from);
  if (result == 0) result = resolve(thread, call.a3, call.a4, AT_SYMLINK_NOFOLLOW, &to);
  if (result == 0 && to.exists && call.a5 & NO_REPLACE) result = -EEXIST;
  if (result == 0) result = is_mount_point(from.path) ? -EBUSY : make_folder_private(&from);
  if (result == 0) result = to.exists ? prepare_removal(&to, &replaced) : make_folder_private(&to);
  if (result == 0 && is_on_disk(from.path) != is_on_disk(to.path)) result = -EXDEV;
  if (result != 0) return finish_call(thread, result);
  make_tree_private(from.real);
  lstat(from.real, &moved);
  // Between two names of one file, rename does nothing.
  const bool is_same_file = to.exists && lstat(to.real, &replaced) == 0 && replaced.st_ino == moved.st_ino;
  result = to_result(rename(from.real, to.real));
  if (result == 0 && !is_same_file) log_rename(&from, &to, &moved, to.exists ? &replaced : NULL);
  return finish_call(thread, result);
}

/** Creates the file of a Unix socket, as bind(2) does. Returns its real inode number, or a negated errno. */
int64_t create_socket_file(struct thread *thread, const char *name) {
  struct place place;
  int result = resolve_name(thread, AT_FDCWD, name, AT_SYMLINK_NOFOLLOW, &place);
  if (result == 0) result = place.exists ? -EADDRINUSE : make_folder_private(&place);
  if (result == 0) result = to_result(mknod(place.real, S_IFSOCK | 0700, 0));
  if (result != 0) return result;
  chmod(place.real, apply_umask(thread, 0777));
  log_creation(&place);
  return find_socket_file(thread, name);
}

/** Returns the real inode number of a Unix socket in the view, or the negated errno of connect(2). */
int64_t find_socket_file(struct thread *thread, const char *name) {
  struct place place;
  struct stat status;
  int result = resolve_name(thread, AT_FDCWD, name, 0, &place);
  if (result == 0) result = to_result(lstat(place.real, &status));
  if (result != 0) return result;
  return S_ISSOCK(status.st_mode) && is_writable(place.path) ? (int64_t)status.st_ino : -ECONNREFUSED;
}
