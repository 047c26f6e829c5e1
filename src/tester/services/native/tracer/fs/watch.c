/**
 * Reports what a server does with its files, and holds the thread after each such call until the simulator releases it.
 * ../../file-calls.ts defines the records. Without holds, watching changes nothing in a run.
 */
#include "watch.h"

#include <fnmatch.h>
#include <sys/file.h>

#include "../spins.h"
#include "fs.h"

/** Starts a pattern for files of which only writes and locks of ranges count. */
enum { DATABASE_MARK = '!' };

static enum { OFF, REPORTS, HOLDS } mode;
/** Each ends with NUL. */
static struct buffer watched;

/** The current call. One is enough, since it does not block. */
static struct {
  const char *verb;
  off_t offset, size;
  char path[PATH_MAX], target[PATH_MAX];
  /** Set while it is in the kernel. */
  const struct thread *thread;
  bool needs_handler;
} call;

void watch_files(bool holds, const char *patterns, size_t size) {
  mode = holds ? HOLDS : REPORTS;
  watched.size = 0;
  if (size > 0) memcpy(extend_buffer(&watched, size), patterns, size);
}

/** These are only intercepted to be watched, so they take no virtual time and no turn. */
bool is_range_lock(const struct thread *thread) {
  const int command = (int)thread->call.arg2;
  return thread->call.number == SYS_fcntl && (command == F_SETLK || command == F_SETLKW);
}

static bool matches(const char *path, bool counts_in_database) {
  if (!is_writable(path)) return false;
  for (size_t at = 0; at < watched.size; at += strlen(watched.bytes + at) + 1) {
    const bool is_database = watched.bytes[at] == DATABASE_MARK;
    if (fnmatch(watched.bytes + at + is_database, path, FNM_PATHNAME) == 0) return !is_database || counts_in_database;
  }
  return mode == REPORTS;
}

/** Returns whether the name can be looked up. `size` becomes -1 for a missing file. */
static bool read_name(struct thread *thread, int folder, uint64_t address, int flags, char *path) {
  struct place place;
  struct stat status;
  if (resolve(thread, folder, address, flags, &place) != 0 || place.is_descriptor) return false;
  strcpy(path, place.path);
  call.size = place.exists && stat(place.real, &status) == 0 ? status.st_size : -1;
  return true;
}

static const char *on_name(struct thread *thread, const char *verb, int flags) {
  const struct arguments arguments = get_arguments(thread);
  return read_name(thread, (int)arguments.a1, arguments.a2, flags, call.path) ? verb : NULL;
}

static const char *on_two_names(struct thread *thread, const char *verb) {
  const struct arguments arguments = get_arguments(thread);
  return read_name(thread, (int)arguments.a3, arguments.a4, AT_SYMLINK_NOFOLLOW, call.target) ? on_name(thread, verb, AT_SYMLINK_NOFOLLOW) : NULL;
}

static const char *on_descriptor(struct thread *thread, const char *verb) {
  struct stat status;
  if (!stat_descriptor(thread, get_target_descriptor(thread), &status) || !(S_ISREG(status.st_mode) || S_ISDIR(status.st_mode))) return NULL;
  if (is_stderr(&status) || !read_descriptor_path(thread, get_target_descriptor(thread), call.path) || strstr(call.path, " (deleted)") != NULL) return NULL;
  to_view(call.path);
  call.size = S_ISREG(status.st_mode) ? status.st_size : 0;
  return verb;
}

static const char *on_contents(struct thread *thread, bool writes, bool has_offset) {
  int flags;
  if (on_descriptor(thread, "") == NULL || !matches(call.path, writes)) return NULL;
  read_position(thread, get_target_descriptor(thread), &call.offset, &flags);
  if (has_offset && (off_t)thread->call.arg4 >= 0) call.offset = (off_t)thread->call.arg4;
  return !writes ? "read" : flags & O_APPEND ? "append" : "write";
}

static const char *on_open(struct thread *thread) {
  const int flags = (int)get_arguments(thread).a3;
  if (flags & (O_PATH | O_DIRECTORY) || on_name(thread, "", 0) == NULL) return NULL;
  if (flags & O_CREAT && (flags & O_EXCL || (call.size < 0 && !(flags & O_APPEND)))) return "create";
  if (flags & O_TRUNC) return "truncate";
  return (flags & O_ACCMODE) == O_RDONLY || (call.size < 0 && !(flags & O_CREAT)) ? "open" : NULL;
}

static const char *on_range_lock(struct thread *thread) {
  struct flock range;
  if (!is_range_lock(thread) || on_descriptor(thread, "") == NULL || !read_memory(thread->tid, thread->call.arg3, &range, sizeof range))
    return NULL;
  call.offset = range.l_start, call.size = range.l_len;
  if (range.l_type == F_UNLCK) return "unlock-range";
  return (int)thread->call.arg2 == F_SETLKW ? "lock" : range.l_type == F_RDLCK ? "share-range" : "take-range";
}

static const char *describe_call(struct thread *thread) {
  switch (thread->call.number) {
    case SYS_open: case SYS_openat: case SYS_creat: return on_open(thread);
    case SYS_read: case SYS_readv: return on_contents(thread, false, false);
    case SYS_pread64: case SYS_preadv: case SYS_preadv2: return on_contents(thread, false, true);
    case SYS_sendfile: case SYS_splice: case SYS_copy_file_range:
    case SYS_write: case SYS_writev: return on_contents(thread, true, false);
    case SYS_pwrite64: case SYS_pwritev: case SYS_pwritev2: return on_contents(thread, true, true);
    case SYS_truncate: return on_name(thread, "resize", 0);
    case SYS_ftruncate: return on_descriptor(thread, thread->call.arg2 == 0 ? "truncate" : "resize");
    case SYS_stat: case SYS_lstat: case SYS_newfstatat: case SYS_statx:
    case SYS_access: case SYS_faccessat: case SYS_faccessat2: return mode == HOLDS ? on_name(thread, "stat", AT_SYMLINK_NOFOLLOW) : NULL;
    case SYS_getdents64: return on_descriptor(thread, "list");
    case SYS_mkdir: case SYS_mkdirat: return on_name(thread, "mkdir", AT_SYMLINK_NOFOLLOW);
    case SYS_unlink: case SYS_unlinkat: case SYS_rmdir: return on_name(thread, "remove", AT_SYMLINK_NOFOLLOW);
    case SYS_rename: case SYS_renameat: case SYS_renameat2: return on_two_names(thread, "rename");
    case SYS_link: case SYS_linkat: return on_two_names(thread, "link");
    case SYS_flock: return on_descriptor(thread, thread->call.arg2 & LOCK_UN ? "unlock" : "lock");
    case SYS_fcntl: return on_range_lock(thread);
    default: return NULL;
  }
}

/** Call this when a thread enters a call, before its handler. If it returns true, `follow_call` may come after that. */
bool is_watched_call(struct thread *thread) {
  const bool is_retry = thread->is_retry;
  // No handler ends the retry of such a call, and the next one would go unseen.
  if (mode == HOLDS && is_range_lock(thread)) thread->is_retry = false;
  if (mode == OFF || is_retry) return false;
  call.offset = call.target[0] = 0;
  call.verb = describe_call(thread);
  if (call.verb == NULL) return false;
  return matches(call.path, is_range_lock(thread) || strcmp(call.verb, "write") == 0) || matches(call.target, false);
}

bool is_held_call(struct thread *thread) {
  return mode == HOLDS && is_watched_call(thread);
}

static void report(struct thread *thread, int64_t result) {
  char text[2 * PATH_MAX + 128];
  const size_t size = (size_t)snprintf(text, sizeof text, "%s %d %ld %ld%c%s%c%s", call.verb, to_virtual_id(thread->pid), call.offset, call.size, 0,
                                       call.path, 0, call.target);
  memcpy(add_record("file", thread->virtual_id, result, size), text, size);
  thread->is_held = mode == HOLDS;
}

/** @param action that of the handler */
enum action follow_call(struct thread *thread, enum action action) {
  // Closing a file unlocks it unseen, so the gap between two locks is held before the second.
  if (strcmp(call.verb, "lock") == 0) return report(thread, 0), action;
  if (action == STAY_STOPPED || (thread->may_block && !is_range_lock(thread) && strcmp(call.verb, "unlock") != 0)) return action;
  call.thread = thread;
  call.needs_handler = action == STOP_AFTER_CALL;
  return STOP_AFTER_CALL;
}

/** Call this when any call returns. Returns true if the thread has only stopped for that. */
bool end_watched_call(struct thread *thread, int64_t result) {
  if (call.thread != thread) return false;
  call.thread = NULL;
  report(thread, result);
  return !call.needs_handler;
}

/** SQLite makes its calls for locks inside a mutex, which would keep the other threads from the database too. */
void keep_holding(int thread_id) {
  struct thread *thread = find_thread(to_real_id(thread_id));
  if (thread != NULL && thread->is_held && is_range_lock(thread) && (int)thread->call.arg2 == F_SETLK) leave_mutex(thread);
}

void release_thread(int thread_id) {
  struct thread *thread = find_thread(to_real_id(thread_id));
  if (thread != NULL) thread->is_held = false;
}
