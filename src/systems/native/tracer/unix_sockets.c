/**
 * Unix sockets of a server. A socket's path is a file in the host's view, and the real socket has an abstract
 * address that the kernel picks. So it cannot meet those of other hosts or of real servers.
 */
#include "fs/fs.h"

#include <sys/socket.h>
#include <sys/un.h>

enum { MAX_NAMES = 1024 };

/** A ring of the latest sockets with a path. */
static struct {
  ino_t inode;
  /** The real, abstract address (NUL and five hex digits; see unix(7)), and its length. */
  char abstract_address[8];
  socklen_t abstract_size;
} names[MAX_NAMES];
static unsigned name_count;

/** Reads the (address, length) arguments of bind or connect. Returns false unless the address is AF_UNIX. */
static bool read_unix_address(struct thread *thread, struct sockaddr_un *address) {
  size_t size = thread->call.arg3 < sizeof *address ? thread->call.arg3 : sizeof *address - 1;
  memset(address, 0, sizeof *address);
  return read_memory(thread->tid, thread->call.arg2, address, size) && address->sun_family == AF_UNIX;
}

/**
 * bind(socket, address, length): drops the path, so that the kernel picks a unique abstract address
 * ("Autobind feature" in unix(7)). `after_bind` then maps the path to that address.
 */
enum action before_unix_bind(struct thread *thread) {
  struct sockaddr_un address;
  if (!read_unix_address(thread, &address)) return finish_call(thread, -EINVAL);
  const int64_t inode = address.sun_path[0] == 0 ? 0 : create_socket_file(thread, address.sun_path);
  if (inode < 0) return finish_call(thread, inode);
  names[name_count % MAX_NAMES].inode = inode;
  struct registers call = thread->call;
  call.arg3 = sizeof address.sun_family;
  return run_modified_call(thread, &call);
}

enum action after_bind(struct thread *thread, int64_t result) {
  struct sockaddr_un address, chosen;
  socklen_t size = sizeof chosen;
  if (result != 0 || !read_unix_address(thread, &address) || address.sun_path[0] == 0)
    return finish_call(thread, result);
  int fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  int slot = name_count++ % MAX_NAMES;
  if (getsockname(fd, (struct sockaddr *)&chosen, &size) != 0) end_program("network-failed", errno);
  close(fd);
  names[slot].abstract_size = size - sizeof chosen.sun_family;
  memcpy(names[slot].abstract_address, chosen.sun_path, names[slot].abstract_size);
  return finish_call(thread, result);
}

/** connect(socket, address, length): replaces the path with the abstract address that it maps to. */
enum action before_unix_connect(struct thread *thread) {
  struct sockaddr_un address;
  if (!read_unix_address(thread, &address) || address.sun_path[0] == 0) return finish_call(thread, -ECONNREFUSED);
  const int64_t inode = find_socket_file(thread, address.sun_path);
  int slot = -1;
  for (unsigned i = name_count > MAX_NAMES ? name_count - MAX_NAMES : 0; i < name_count; i++)
    if (names[i % MAX_NAMES].inode == (ino_t)inode) slot = i % MAX_NAMES;
  if (slot < 0) return finish_call(thread, inode < 0 ? inode : -ECONNREFUSED);
  memcpy(address.sun_path, names[slot].abstract_address, names[slot].abstract_size);
  struct registers call = thread->call;
  call.arg2 = scratch_address(thread);
  call.arg3 = sizeof address.sun_family + names[slot].abstract_size;
  write_memory(thread->tid, call.arg2, &address, call.arg3);
  return run_modified_call(thread, &call);
}
