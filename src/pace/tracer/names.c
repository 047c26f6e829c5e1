/**
 * A private namespace for the paths through which programs on one machine find each other: /etc/hosts, shared
 * memory in /dev/shm, and Unix sockets. Files are backed by memory, and sockets get abstract addresses. This
 * way concurrent runs cannot interfere with each other or with real servers, and leave nothing behind.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { MAX_NAMES = 1024, MAX_PATH_SIZE = 256 };

static struct {
  /** Empty if the slot is free. */
  char path[MAX_PATH_SIZE];
  /** The memory file with the content, or 0 for a socket. */
  int file;
  /** For a socket: its real, abstract address (which starts with NUL), and the length of that address. */
  char abstract_address[8];
  socklen_t abstract_size;
} names[MAX_NAMES];

/** Returns the slot of a path, or -1. The empty path finds a free slot. */
static int find_name(const char *path) {
  for (int i = 0; i < MAX_NAMES; i++)
    if (strcmp(names[i].path, path) == 0) return i;
  return -1;
}

static int add_name(const char *path, int file) {
  int slot = find_name("");
  if (slot < 0 || file < 0) return -1;
  strcpy(names[slot].path, path);
  names[slot].file = file;
  return slot;
}

void create_names(const char *hosts) {
  const char *files[][2] = { { "/etc/hosts", hosts }, { "/etc/passwd", PASSWD_FILE } };
  for (int i = 0; i < 2; i++) {
    int file = memfd_create("names", MFD_CLOEXEC);
    if (write(file, files[i][1], strlen(files[i][1])) < 0 || add_name(files[i][0], file) < 0) end_program("memory", 0);
  }
}

/** Whether a file must be kept in memory: shared memory, or the lock file next to PostgreSQL's socket. */
static bool is_virtual_path(const char *path) {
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
enum action enter_open(struct thread *thread) {
  bool is_open = thread->call.number == SYS_open;
  const char *path = read_path(thread, is_open ? thread->call.arg1 : thread->call.arg2);
  int flags = (int)(is_open ? thread->call.arg2 : thread->call.arg3);
  if (path[0] != '/') return CONTINUE;
  int slot = find_name(path);
  if (slot < 0) {
    if (!is_virtual_path(path)) return CONTINUE;
    if (!(flags & O_CREAT)) return finish_call(thread, -ENOENT);
    slot = add_name(path, memfd_create("shared", MFD_CLOEXEC));
    if (slot < 0) return finish_call(thread, -ENOSPC);
  } else if (flags & O_CREAT && flags & O_EXCL) {
    return finish_call(thread, -EEXIST);
  }
  // As in Linux, a socket cannot be opened.
  if (names[slot].file == 0) return finish_call(thread, -ENXIO);
  // The file exists by now, and its path in /proc is a symbolic link.
  return open_for_program(thread, names[slot].file, flags & ~(O_CREAT | O_EXCL | O_NOFOLLOW));
}

/** unlink(path) */
enum action enter_unlink(struct thread *thread) {
  const char *path = read_path(thread, thread->call.arg1);
  int slot = path[0] == 0 ? -1 : find_name(path);
  if (slot < 0) return is_virtual_path(path) ? finish_call(thread, -ENOENT) : CONTINUE;
  if (names[slot].file != 0) close(names[slot].file);
  names[slot].path[0] = 0;
  return finish_call(thread, 0);
}

/** chmod(path, mode): succeeds without effect for a path in `names`. */
enum action enter_chmod(struct thread *thread) {
  const char *path = read_path(thread, thread->call.arg1);
  return path[0] == 0 || find_name(path) < 0 ? CONTINUE : finish_call(thread, 0);
}

/** Reads the (address, length) arguments of bind or connect. Returns false unless the address is AF_UNIX. */
static bool read_local_address(struct thread *thread, struct sockaddr_un *address) {
  size_t size = thread->call.arg3 < sizeof *address ? thread->call.arg3 : sizeof *address - 1;
  memset(address, 0, sizeof *address);
  return read_memory(thread->tid, thread->call.arg2, address, size) && address->sun_family == AF_UNIX;
}

/**
 * bind(socket, address, length): drops the path, so that the kernel picks a unique abstract address
 * ("Autobind feature" in unix(7)). `leave_bind` then maps the path to that address.
 */
enum action bind_local(struct thread *thread) {
  struct sockaddr_un address;
  if (!read_local_address(thread, &address)) return finish_call(thread, -EINVAL);
  if (address.sun_path[0] != 0 && find_name(address.sun_path) >= 0) return finish_call(thread, -EADDRINUSE);
  struct registers call = thread->call;
  call.arg3 = sizeof address.sun_family;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

enum action leave_bind(struct thread *thread, int64_t result) {
  struct sockaddr_un address, chosen;
  socklen_t size = sizeof chosen;
  if (result != 0 || !read_local_address(thread, &address) || address.sun_path[0] == 0)
    return finish_call(thread, result);
  int file = duplicate_descriptor(thread, (int)thread->call.arg1), slot = add_name(address.sun_path, 0);
  if (slot < 0 || getsockname(file, (struct sockaddr *)&chosen, &size) != 0) end_program("network", errno);
  close(file);
  names[slot].abstract_size = size - sizeof chosen.sun_family;
  memcpy(names[slot].abstract_address, chosen.sun_path, names[slot].abstract_size);
  return finish_call(thread, result);
}

/** connect(socket, address, length): replaces the path with the abstract address that it maps to. */
enum action connect_local(struct thread *thread) {
  struct sockaddr_un address;
  if (!read_local_address(thread, &address) || address.sun_path[0] == 0) return finish_call(thread, -ECONNREFUSED);
  int slot = find_name(address.sun_path);
  if (slot < 0 || names[slot].file != 0) return finish_call(thread, slot < 0 ? -ENOENT : -ECONNREFUSED);
  memcpy(address.sun_path, names[slot].abstract_address, names[slot].abstract_size);
  struct registers call = thread->call;
  call.arg2 = below_stack(thread);
  call.arg3 = sizeof address.sun_family + names[slot].abstract_size;
  write_memory(thread->tid, call.arg2, &address, call.arg3);
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}
