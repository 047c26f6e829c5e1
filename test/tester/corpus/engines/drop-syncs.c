/*
 * A library for LD_PRELOAD that skips some syncs of a program, and reports success for them.
 *
 * It describes each sync by its call, its file, the part of that file, and the exported functions on the stack, of
 * which the innermost comes first:
 *
 *   sync kv.db-wal header in sqlite3WalFrames sqlite3PagerCommitPhaseOne …
 *
 * DROPPED_SYNCS has patterns for fnmatch, separated by commas. A sync is dropped if its description matches one of them.
 * With PRINT_SYNCS, each sync prints the patterns that it matches, or else its description.
 */
#include <dlfcn.h>
#include <execinfo.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MAX_PATTERNS = 32, MAX_FRAMES = 12, MAX_DESCRIPTORS = 1024, MAX_TEXT = 2 * PATH_MAX };

static char *patterns[MAX_PATTERNS];
static int pattern_count;
static bool prints;
static char working_folder[PATH_MAX];

/* For each descriptor, this says whether its latest pwrite began at offset 0. */
static bool has_written_header[MAX_DESCRIPTORS];

static bool is_tracked(int fd) {
  return fd >= 0 && fd < MAX_DESCRIPTORS;
}

/* Redis overwrites its environment with the title of its process, so the settings are copied before it starts. */
__attribute__((constructor)) static void read_settings(void) {
  char *list = strdup(getenv("DROPPED_SYNCS") ?: "");
  for (char *pattern = strtok(list, ","); pattern != NULL; pattern = strtok(NULL, ",")) {
    if (pattern_count == MAX_PATTERNS) abort();
    patterns[pattern_count++] = pattern;
  }
  prints = getenv("PRINT_SYNCS") != NULL;
  if (getcwd(working_folder, sizeof working_folder) == NULL) abort();
}

static void append(char text[MAX_TEXT], const char *word) {
  const size_t length = strlen(text);
  snprintf(text + length, MAX_TEXT - length, "%s ", word);
}

/* Static functions have no name at run time, and are left out. */
static void append_callers(char text[MAX_TEXT]) {
  void *frames[MAX_FRAMES];
  const int count = backtrace(frames, MAX_FRAMES);
  Dl_info own, caller;
  dladdr(patterns, &own);
  for (int i = 0; i < count; i++)
    if (dladdr(frames[i], &caller) && caller.dli_sname != NULL && caller.dli_fbase != own.dli_fbase)
      append(text, caller.dli_sname);
}

static const char *to_relative(const char *path) {
  const size_t length = strlen(working_folder);
  if (strncmp(path, "./", 2) == 0) return path + 2;
  if (strncmp(path, working_folder, length) != 0) return path;
  return path[length] == '\0' ? "." : path + length + 1;
}

static bool is_dropped(const char *call, const char *path, bool is_header) {
  char description[MAX_TEXT], matches[MAX_TEXT];
  snprintf(description, sizeof description, "%s %s %s in ", call, to_relative(path), is_header ? "header" : "body");
  append_callers(description);
  matches[0] = '\0';
  for (int i = 0; i < pattern_count; i++)
    if (fnmatch(patterns[i], description, 0) == 0) append(matches, patterns[i]);
  const bool is_matched = matches[0] != '\0';
  if (prints) dprintf(STDERR_FILENO, "sync: %s\n", is_matched ? matches : description);
  return is_matched;
}

static int sync_unless_dropped(long call, int fd) {
  char link[32], path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  const ssize_t length = readlink(link, path, sizeof path - 1);
  path[length < 0 ? 0 : length] = '\0';
  return is_dropped("sync", path, is_tracked(fd) && has_written_header[fd]) ? 0 : syscall(call, fd);
}

int fsync(int fd) {
  return sync_unless_dropped(SYS_fsync, fd);
}

int fdatasync(int fd) {
  return sync_unless_dropped(SYS_fdatasync, fd);
}

ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset) {
  if (is_tracked(fd)) has_written_header[fd] = offset == 0;
  return syscall(SYS_pwrite64, fd, bytes, length, offset);
}
ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset) __attribute__((alias("pwrite")));

/* LMDB syncs either its whole mapping or one meta page. A mapping has no descriptor, so its file is not named. */
int msync(void *address, size_t length, int flags) {
  const bool is_header = length <= (size_t)getpagesize();
  return is_dropped("msync", "mapping", is_header) ? 0 : syscall(SYS_msync, address, length, flags);
}

/* With O_DSYNC, every write to the descriptor is also a sync. */
int open(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = flags & O_CREAT ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  if (flags & O_DSYNC && is_dropped("O_DSYNC", path, false)) flags &= ~O_SYNC;
  const int fd = openat(AT_FDCWD, path, flags, mode);
  if (is_tracked(fd)) has_written_header[fd] = false;
  return fd;
}
int open64(const char *path, int flags, ...) __attribute__((alias("open")));
