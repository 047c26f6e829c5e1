/**
 * The names of Unix sockets, private to the program. A socket that the program binds, to a path or to an abstract
 * name, really gets an abstract address (unix(7)) that nobody else knows, and the program can address only those.
 * So concurrent runs cannot reach each other or a real server. A path is also a file in the host's view.
 */
#include "fs/fs.h"
#include "snapshot/snapshot.h"
#include "sockets.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

enum { MAX_NAMES = 1024, PATH_OFFSET = offsetof(struct sockaddr_un, sun_path) };

static struct name {
  struct unix_address seen, real;
  /** False if the slot is free, or its file is gone. A socket keeps an unlinked name, but nobody finds it. */
  bool is_linked;
  /** The real inode of its file, or 0 for an abstract name. */
  int64_t inode;
} names[MAX_NAMES];

static bool is_same_address(const struct unix_address *a, const struct unix_address *b) {
  return a->size == b->size && memcmp(&a->value, &b->value, a->size) == 0;
}

static struct name *find_name(const struct unix_address *address) {
  for (struct name *name = names; name < names + MAX_NAMES; name++)
    if (name->is_linked && is_same_address(&name->seen, address)) return name;
  return NULL;
}

/** Reads an address in the form that getsockname(2) returns. Returns 0, or a negated errno. */
static int read_unix_address(struct thread *thread, uint64_t pointer, socklen_t size, struct unix_address *address) {
  *address = (struct unix_address){ .size = size };
  if (size < PATH_OFFSET || size > sizeof address->value) return -EINVAL;
  if (!read_memory(thread->tid, pointer, &address->value, size)) return -EFAULT;
  if (address->value.sun_family != AF_UNIX) return -EINVAL;
  const char *path = address->value.sun_path;
  const size_t length = strnlen(path, sizeof address->value.sun_path);
  if (length == sizeof address->value.sun_path) return -ENAMETOOLONG;
  if (length > 0) address->size = PATH_OFFSET + length + 1;
  return 0;
}

/** Finds the real address for one in the program's memory. Returns 0, or a negated errno. */
int resolve_unix_address(struct thread *thread, uint64_t pointer, socklen_t size, struct unix_address *real) {
  struct unix_address address;
  const int error = read_unix_address(thread, pointer, size, &address);
  if (error != 0) return error;
  const int64_t inode = address.value.sun_path[0] == 0 ? 0 : find_socket_file(thread, address.value.sun_path);
  if (inode < 0) return inode;
  for (struct name *name = names; name < names + MAX_NAMES; name++) {
    const bool is_named = name->is_linked && (inode != 0 ? name->inode == inode : is_same_address(&name->seen, &address));
    // accept(2), and a recvmsg(2) with control data, give the program real addresses.
    if (!is_named && !is_same_address(&name->real, &address)) continue;
    *real = name->real;
    return 0;
  }
  return -ECONNREFUSED;
}

/** Replaces a real address by the name that the program has bound. */
void restore_unix_name(struct unix_address *address) {
  for (struct name *name = names; name < names + MAX_NAMES && address->size > PATH_OFFSET; name++)
    if (is_same_address(&name->real, address)) *address = name->seen;
}

/** Whether a socket has this name. Each type of socket has abstract addresses of its own. */
static bool is_bound(const struct name *name, int type) {
  const int fd = socket(AF_UNIX, type | SOCK_CLOEXEC, 0), result = bind(fd, (const struct sockaddr *)&name->real.value, name->real.size);
  close(fd);
  return result != 0;
}

/** Prepares a slot for a new name, which is not linked yet. Returns NULL if all are in use. */
static struct name *prepare_name(const struct unix_address *address, unsigned serial) {
  static uint64_t secret;
  if (secret == 0 && getrandom(&secret, sizeof secret, 0) != sizeof secret) end_program("network-failed", errno);
  for (unsigned i = 0; i < MAX_NAMES; i++) {
    struct name *name = &names[(serial + i) % MAX_NAMES];
    if (name->is_linked && (name->inode != 0 || is_bound(name, SOCK_STREAM) || is_bound(name, SOCK_DGRAM) || is_bound(name, SOCK_SEQPACKET))) continue;
    *name = (struct name){ .seen = *address, .real.value.sun_family = AF_UNIX };
    name->real.size = PATH_OFFSET + 1 + sprintf(name->real.value.sun_path + 1, "%016lx%08x", secret, serial);
    return name;
  }
  return NULL;
}

/** Runs the thread's bind or connect with another address. */
static enum action run_with_address(struct thread *thread, const struct unix_address *real) {
  struct registers call = thread->call;
  call.arg2 = scratch_address(thread);
  call.arg3 = real->size;
  write_memory(thread->tid, call.arg2, &real->value, real->size);
  return run_modified_call(thread, &call);
}

/** Frees the slots of absolute paths that lead to another file by now, and of a deleted file that had this inode. */
static void forget_unlinked_names(struct thread *thread, int64_t new_inode) {
  for (struct name *name = names; name < names + MAX_NAMES; name++) {
    const char *path = name->seen.value.sun_path;
    if (!name->is_linked || name->inode == 0) continue;
    if (name->inode == new_inode || (path[0] == '/' && find_socket_file(thread, path) != name->inode)) name->is_linked = false;
  }
}

/** The name of the bind in progress. There is only one, since one thread runs at a time. */
static struct name *name_being_bound;

/** bind(socket, address, length) */
enum action before_unix_bind(struct thread *thread) {
  static unsigned serial;
  struct unix_address address;
  const int error = read_unix_address(thread, thread->call.arg2, thread->call.arg3, &address);
  if (error != 0) return finish_call(thread, error);
  serial++;
  // Without a name the socket gets five hex digits; see "Autobind feature" in unix(7).
  if (address.size == PATH_OFFSET) address.size += 1 + sprintf(address.value.sun_path + 1, "%05x", serial & 0xfffff);
  // A path is taken until it is unlinked. An abstract name is free once its socket is closed, which the kernel knows.
  const int64_t inode = address.value.sun_path[0] == 0 ? 0 : create_socket_file(thread, address.value.sun_path);
  if (inode < 0) return finish_call(thread, inode);
  name_being_bound = inode == 0 ? find_name(&address) : NULL;
  if (inode != 0) forget_unlinked_names(thread, inode);
  if (name_being_bound == NULL) name_being_bound = prepare_name(&address, serial);
  if (name_being_bound == NULL) return finish_call(thread, -ENOSPC);
  name_being_bound->inode = inode;
  return run_with_address(thread, &name_being_bound->real);
}

enum action after_bind(struct thread *thread, int64_t result) {
  if (result == 0) name_being_bound->is_linked = true;
  return finish_call(thread, result);
}

/** connect(socket, address, length) */
enum action before_unix_connect(struct thread *thread) {
  struct unix_address real;
  const int error = resolve_unix_address(thread, thread->call.arg2, thread->call.arg3, &real);
  return error != 0 ? finish_call(thread, error) : run_with_address(thread, &real);
}

void renumber_unix_names(void) {
  for (struct name *name = names; name < names + MAX_NAMES; name++)
    if (name->is_linked && name->inode != 0) name->inode = get_restored_file_inode(name->inode);
}
