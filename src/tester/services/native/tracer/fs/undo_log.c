/**
 * Reports each change of the host's disk to the simulator, with what is needed to undo it, and gives changed files
 * the virtual time. ../../undo-log.ts defines the records.
 */
#include "fs.h"

#include <stdarg.h>
#include <time.h>

/** Returns the path of the hard link by which a file can be reached after its names are gone. */
void format_kept_path(const struct stat *status, char *path) {
  snprintf(path, PATH_MAX, "%s/inodes/%lu", host_folder, (unsigned long)status->st_ino);
}

bool is_kept(const struct stat *status) {
  char path[PATH_MAX];
  struct stat kept;
  format_kept_path(status, path);
  return lstat(path, &kept) == 0;
}

/** Reads the status of a private file, and adds its hard link. A folder can have none. */
bool keep_inode(const char *real, struct stat *status) {
  char path[PATH_MAX];
  if (lstat(real, status) != 0) return false;
  set_current_file(real);
  format_kept_path(status, path);
  return link(real, path) == 0 || errno == EEXIST;
}

static void set_time(const char *real, nanoseconds time) {
  const struct timespec times[2] = { { 0, UTIME_OMIT }, { time / SECOND - date_shift, time % SECOND } };
  utimensat(AT_FDCWD, real, times, AT_SYMLINK_NOFOLLOW);
}

/** The file that was last written, and when. The kernel makes the write later, and sets the real time. */
static char pending_path[PATH_MAX];
static nanoseconds pending_time;

/** Call this before a file's time is read, and at the end of a step. */
void set_pending_time(void) {
  if (pending_path[0] != 0) set_time(pending_path, pending_time);
  pending_path[0] = 0;
}

/** Sets the time of the folder that holds a place, and returns the folder's inode. */
static ino_t touch_folder(const struct place *place) {
  char folder[PATH_MAX];
  struct stat status = { 0 };
  strcpy(folder, place->real);
  *strrchr(folder, '/') = 0;
  set_time(folder, read_clock(CLOCK_REALTIME));
  lstat(folder, &status);
  return status.st_ino;
}

/** Adds a record of text fields, each ended by NUL in place of `|`. Returns where `size` more bytes belong. */
static __attribute__((format(printf, 2, 3))) char *add_change(size_t size, const char *fields, ...) {
  char text[256];
  va_list values;
  va_start(values, fields);
  const int length = vsnprintf(text, sizeof text, fields, values);
  va_end(values);
  char *bytes = add_record("change", 0, 0, length + size);
  for (int i = 0; i < length; i++) bytes[i] = text[i] == '|' ? 0 : text[i];
  return bytes + length;
}

/** A folder is created anew if its removal is undone, and then needs its number back. */
static uint64_t find_folder_number(const struct stat *status) {
  return S_ISDIR(status->st_mode) ? find_inode_number(status) : 0;
}

/** After a name was added or removed. `kind` is `create`, `link` or `unlink`. */
void log_name(const char *kind, const struct place *place, const struct stat *status) {
  const ino_t folder = touch_folder(place);
  if (!is_on_disk(place->path)) return;
  if (!S_ISSOCK(status->st_mode) && !S_ISFIFO(status->st_mode)) pass_point(kind, place->path, "");
  const size_t size = strlen(place->path);
  memcpy(add_change(size, "%s|%lu|%lu|%u|%lu|", kind, status->st_ino, folder, status->st_mode, find_folder_number(status)), place->path, size);
}

void log_creation(const struct place *place) {
  struct stat status;
  if (lstat(place->real, &status) != 0) return;
  renumber_inode(&status, 0);
  if (S_ISREG(status.st_mode) && status.st_mode & S_ISVTX) chmod(place->real, status.st_mode & 0777);
  set_time(place->real, read_clock(CLOCK_REALTIME));
  log_name("create", place, &status);
}

/** @param replaced what had the new name before, or NULL */
void log_rename(const struct place *from, const struct place *to, const struct stat *moved, const struct stat *replaced) {
  const ino_t folder = touch_folder(from), to_folder = touch_folder(to);
  if (!is_on_disk(to->path)) return;
  pass_point("rename", from->path, to->path);
  const size_t from_size = strlen(from->path) + 1, to_size = strlen(to->path);
  const struct stat old = replaced == NULL ? (struct stat){ 0 } : *replaced;
  char *paths = add_change(from_size + to_size, "rename|%lu|%lu|%u|%lu|%lu|%lu|", moved->st_ino, folder, old.st_mode, find_folder_number(&old),
                           to_folder, old.st_ino);
  memcpy(paths, from->path, from_size);
  memcpy(paths + from_size, to->path, to_size);
}

/** Logs a change of contents, with the bytes that the file has between `start` and `end`. */
static void log_contents(const char *kind, const struct stat *status, off_t start, off_t end, off_t number, bool fills_hole, bool is_short) {
  const off_t old_end = end < status->st_size ? end : status->st_size, size = old_end > start ? old_end - start : 0;
  char *old_bytes = add_change(size, "%s|%lu|%ld|%ld|%ld|%d|%d|", kind, status->st_ino, status->st_size, start, number, fills_hole, is_short), path[PATH_MAX];
  format_kept_path(status, path);
  if (strcmp(path, pending_path) != 0) set_pending_time();
  strcpy(pending_path, path);
  pending_time = read_clock(CLOCK_REALTIME);
  if (size == 0) return;
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0 || pread(fd, old_bytes, size, start) != size) end_program("copy-failed", errno);
  close(fd);
}

/** Before a write to a kept file. */
void log_write(const struct stat *status, off_t offset, off_t length, bool is_short) {
  bool fills_hole = false;
  for (off_t at = offset - offset % BLOCK_BYTES; at - offset < length && !fills_hole; at += BLOCK_BYTES)
    fills_hole = (get_block_marks(status, at) & (SKIPPED | WRITTEN)) == SKIPPED;
  mark_blocks(status, SKIPPED, status->st_size, offset - offset % BLOCK_BYTES);
  if (fills_hole) mark_blocks(status, WRITTEN, offset, offset + length);
  const bool is_head = offset < BLOCK_BYTES && offset < status->st_size;
  const char *part = is_head ? "head" : offset + length > status->st_size ? "end" : "middle";
  const char *verb = offset == status->st_size && is_message() ? "print" : "write";
  const bool is_tearable = status->st_size > 0 && offset % BLOCK_BYTES + length > BLOCK_BYTES;
  char call[32];
  snprintf(call, sizeof call, "%s %s%s", verb, part, is_tearable ? " tearable" : "");
  pass_point_of_file(call);
  log_contents("write", status, offset, offset + length, length, fills_hole, is_short);
}

/** Returns where the hole at the end of a kept file begins, but at least `start`. */
static off_t find_end_of_data(const struct stat *status, off_t start) {
  char path[PATH_MAX];
  format_kept_path(status, path);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  off_t end = start;
  for (off_t data; end >= 0 && (data = lseek(fd, end, SEEK_DATA)) >= 0;) end = lseek(fd, data, SEEK_HOLE);
  if (end < 0 || errno != ENXIO) end = status->st_size;
  close(fd);
  return end;
}

/** Before the size of a kept file is set. The old size brings back a hole at the end, such as reserved space. */
void log_resize(const struct stat *status, off_t size) {
  if (size > status->st_size) mark_blocks(status, SKIPPED, status->st_size, size);
  else mark_blocks(status, FREED, size, INT64_MAX);
  if (size != status->st_size) pass_point_of_file(size == 0 ? "empty" : size < status->st_size ? "truncate" : "extend");
  log_contents("resize", status, size, size < status->st_size ? find_end_of_data(status, size) : size, 0, false, false);
}
