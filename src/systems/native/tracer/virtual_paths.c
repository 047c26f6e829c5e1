/**
 * A private namespace for the paths through which programs on one machine find each other: /etc/hosts,
 * /etc/passwd, shared memory in /dev/shm, and Unix sockets. Files are backed by memory, and sockets get abstract
 * addresses. So concurrent runs cannot interfere with each other or with real servers, and leave nothing behind.
 */
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { MAX_VIRTUAL_PATHS = 1024, MAX_PATH_SIZE = 256 };

static struct {
  /** Empty if the slot is free. */
  char path[MAX_PATH_SIZE];
  /** The memory file with the content, or NO_FD for a socket. */
  int fd;
} virtual_paths[MAX_VIRTUAL_PATHS];

/** Returns the slot of a path, or -1. The empty path finds a free slot. */
static int find_virtual_path(const char *path) {
  for (int i = 0; i < MAX_VIRTUAL_PATHS; i++)
    if (strcmp(virtual_paths[i].path, path) == 0) return i;
  return -1;
}

static int add_virtual_path(const char *path, int fd) {
  int slot = find_virtual_path("");
  if (slot < 0 || fd < 0) return -1;
  strcpy(virtual_paths[slot].path, path);
  virtual_paths[slot].fd = fd;
  return slot;
}

/** Creates the virtual /etc/hosts, with the content `hosts`, and the virtual /etc/passwd. */
void create_virtual_files(const char *hosts) {
  const char *files[][2] = { { "/etc/hosts", hosts }, { "/etc/passwd", PASSWD_FILE } };
  for (int i = 0; i < 2; i++) add_virtual_path(files[i][0], create_memory_file("names", 0, files[i][1], strlen(files[i][1])));
}

/** Whether a file must be kept in memory: shared memory, or the lock file next to PostgreSQL's socket. */
static bool must_be_virtual(const char *path) {
  const char *name = strrchr(path, '/');
  const char *shared_memory = "/dev/shm/", *postgres_lock = "/.s.PGSQL.";
  return strncmp(path, shared_memory, strlen(shared_memory)) == 0 ||
         (name != NULL && strncmp(name, postgres_lock, strlen(postgres_lock)) == 0);
}

/** Reads a path into a static buffer. Returns "" if it is too long or unreadable. */
static const char *read_path(struct thread *thread, uint64_t address) {
  static char path[MAX_PATH_SIZE];
  size_t size = read_string(thread->tid, address, path, sizeof path);
  if (size == sizeof path) path[0] = 0;
  return path;
}

/** open(path, flags, …) and openat(folder, path, flags, …) */
enum action before_open(struct thread *thread) {
  bool is_plain_open = thread->call.number == SYS_open;
  const char *path = read_path(thread, is_plain_open ? thread->call.arg1 : thread->call.arg2);
  int flags = (int)(is_plain_open ? thread->call.arg2 : thread->call.arg3);
  if (path[0] != '/') return CONTINUE;
  int slot = find_virtual_path(path);
  if (slot < 0) {
    if (!must_be_virtual(path)) return CONTINUE;
    if (!(flags & O_CREAT)) return finish_call(thread, -ENOENT);
    slot = add_virtual_path(path, memfd_create("shared", MFD_CLOEXEC));
    if (slot < 0) return finish_call(thread, -ENOSPC);
  } else if (flags & O_CREAT && flags & O_EXCL) {
    return finish_call(thread, -EEXIST);
  }
  // As in Linux, a socket cannot be opened.
  if (virtual_paths[slot].fd == NO_FD) return finish_call(thread, -ENXIO);
  // The file exists by now, and its path in /proc is a symbolic link.
  return open_for_program(thread, virtual_paths[slot].fd, flags & ~(O_CREAT | O_EXCL | O_NOFOLLOW));
}

/** unlink(path) */
enum action before_unlink(struct thread *thread) {
  const char *path = read_path(thread, thread->call.arg1);
  if (unlink_unix_socket(path)) return finish_call(thread, 0);
  int slot = path[0] == 0 ? -1 : find_virtual_path(path);
  if (slot < 0) return must_be_virtual(path) ? finish_call(thread, -ENOENT) : CONTINUE;
  if (virtual_paths[slot].fd != NO_FD) close(virtual_paths[slot].fd);
  virtual_paths[slot].path[0] = 0;
  return finish_call(thread, 0);
}

/** chmod(path, mode): succeeds without effect for a path in `virtual_paths`. */
enum action before_chmod(struct thread *thread) {
  const char *path = read_path(thread, thread->call.arg1);
  if (is_unix_socket_path(path)) return finish_call(thread, 0);
  return path[0] == 0 || find_virtual_path(path) < 0 ? CONTINUE : finish_call(thread, 0);
}
