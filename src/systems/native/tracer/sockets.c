/**
 * Handlers that run before and after the program's socket calls. Each TCP socket is really one end of a Unix
 * socket pair, and the tracer holds the other end. Reads, writes and polls therefore work unchanged, and no
 * packet can leave the machine. connections.c moves the data.
 */
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/** Returns the simulated socket in the call's first argument, or NULL for any other descriptor. */
static struct socket *find_socket_argument(struct thread *thread) {
  struct stat status;
  bool found = stat_descriptor(thread, (int)thread->call.arg1, &status) && S_ISSOCK(status.st_mode);
  return found ? find_socket_by_inode(status.st_ino) : NULL;
}

/** Whether the descriptor in the call's first argument has O_NONBLOCK set. */
static bool is_nonblocking(struct thread *thread) {
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (tracer_fd == NO_FD) return false;
  bool nonblocking = fcntl(tracer_fd, F_GETFL) & O_NONBLOCK;
  close(tracer_fd);
  return nonblocking;
}

/** Turns the call into socketpair(AF_UNIX, type, 0, pair). The two descriptors land in scratch memory. */
static enum action replace_with_socketpair(struct thread *thread, int flags) {
  struct registers call = thread->call;
  call.number = SYS_socketpair;
  call.arg1 = AF_UNIX;
  call.arg2 = SOCK_STREAM | (flags & (SOCK_NONBLOCK | SOCK_CLOEXEC));
  call.arg3 = 0;
  call.arg4 = scratch_address(thread);
  return run_modified_call(thread, &call);
}

/** Moves one end of a new socket pair from the program to the tracer. Returns the program's descriptor. */
static int take_tracer_end(struct thread *thread, struct socket *socket) {
  int pair[2] = { -1, -1 };
  struct stat status;
  read_memory(thread->tid, scratch_address(thread), pair, sizeof pair);
  socket->tracer_end = duplicate_descriptor(thread, pair[1]);
  if (socket->tracer_end == NO_FD) end_program("network-failed", errno);
  fcntl(socket->tracer_end, F_SETFL, O_NONBLOCK);
  inject_call(thread, SYS_close, pair[1], 0, 0, 0, 0, 0);
  if (stat_descriptor(thread, pair[0], &status)) socket->inode = status.st_ino;
  socket->pid = thread->pid;
  socket->descriptor = pair[0];
  return pair[0];
}

/** socket(family, type, protocol). Only AF_INET gets here; the seccomp filter handles other families. */
enum action before_socket(struct thread *thread) {
  int type = (int)thread->call.arg2;
  // Datagrams are not supported, so DNS lookups fail. The low 4 bits of `type` are the type, the rest flags.
  return (type & 0xf) == SOCK_STREAM ? replace_with_socketpair(thread, type) : finish_call(thread, -EAFNOSUPPORT);
}

enum action after_socket(struct thread *thread, int64_t result) {
  if (result < 0) return finish_call(thread, result);
  struct socket *socket = add_socket();
  return finish_call(thread, take_tracer_end(thread, socket));
}

/** Writes `value` to the (address, length) output arguments of the call, and makes it return `result`. */
static enum action write_address(struct thread *thread, struct sockaddr_in value, int64_t result) {
  const uint64_t address_pointer = thread->call.arg2, length_pointer = thread->call.arg3;
  socklen_t capacity = 0, size = sizeof value;
  if (address_pointer == 0) return finish_call(thread, result);
  read_memory(thread->tid, length_pointer, &capacity, sizeof capacity);
  value.sin_family = AF_INET;
  bool was_written = write_memory(thread->tid, address_pointer, &value, capacity < size ? capacity : size) &&
                     write_memory(thread->tid, length_pointer, &size, sizeof size);
  return finish_call(thread, was_written ? result : -EFAULT);
}

/** getsockname(socket, address, length) */
enum action before_getsockname(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  return socket == NULL ? CONTINUE : write_address(thread, socket->local, 0);
}

/** getpeername(socket, address, length) */
enum action before_getpeername(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  if (socket->stage != OPEN) return finish_call(thread, -ENOTCONN);
  return write_address(thread, socket->remote, 0);
}

static bool read_address(struct thread *thread, struct sockaddr_in *address) {
  return thread->call.arg3 >= sizeof *address && read_memory(thread->tid, thread->call.arg2, address, sizeof *address) &&
         address->sin_family == AF_INET;
}

/** bind(socket, address, length) */
enum action before_bind(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address;
  if (socket == NULL) return before_unix_bind(thread);
  if (!read_address(thread, &address)) return finish_call(thread, -EAFNOSUPPORT);
  uint32_t ip = ntohl(address.sin_addr.s_addr);
  bool is_local = ip == INADDR_ANY || ip >> 24 == IN_LOOPBACKNET || address.sin_addr.s_addr == own_address;
  if (!is_local) return finish_call(thread, -EADDRNOTAVAIL);
  release_closed_listeners(ntohs(address.sin_port));
  if (find_listener(ntohs(address.sin_port)) != NULL) return finish_call(thread, -EADDRINUSE);
  if (address.sin_port == 0) address.sin_port = htons(allocate_port());
  socket->local = address;
  return finish_call(thread, 0);
}

/** listen(socket, backlog) */
enum action before_listen(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  if (socket->stage == LISTENING) return finish_call(thread, 0);
  if (socket->stage != NEW) return finish_call(thread, -EINVAL);
  if (socket->local.sin_port == 0) socket->local.sin_port = htons(allocate_port());
  socket->stage = LISTENING;
  announce_pending_connections(socket);
  const char *address = inet_ntoa(socket->local.sin_addr);
  memcpy(add_record("listen", socket->id, ntohs(socket->local.sin_port), strlen(address)), address, strlen(address));
  return finish_call(thread, 0);
}

/**
 * Consumes one of the bytes that make a listening socket readable; see `announce_connection`. There may be none,
 * if another socket on the same port got it, or too many, so all are consumed once no connection waits.
 */
static void consume_announcement(struct thread *thread, const struct socket *server) {
  char byte;
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (tracer_fd == NO_FD) return;
  while (recv(tracer_fd, &byte, 1, MSG_DONTWAIT) > 0 && find_pending_connection(server) == NULL) continue;
  close(tracer_fd);
}

/** accept(socket, address, length) and accept4(socket, address, length, flags) */
enum action before_accept(struct thread *thread) {
  struct socket *server = find_socket_argument(thread);
  if (server == NULL) return before_blocking_call(thread);
  if (server->stage != LISTENING) return finish_call(thread, -EINVAL);
  int flags = thread->call.number == SYS_accept4 ? (int)thread->call.arg4 : 0;
  if (find_pending_connection(server) != NULL) return replace_with_socketpair(thread, flags);
  // A connection that was reset, or accepted through another socket, has left its byte behind.
  consume_announcement(thread, server);
  return is_nonblocking(thread) ? finish_call(thread, -EAGAIN) : park_and_retry(thread);
}

enum action after_accept(struct thread *thread, int64_t result) {
  struct socket *server = find_socket_argument(thread);
  struct socket *pending = server == NULL ? NULL : find_pending_connection(server);
  if (result < 0 || pending == NULL) return finish_call(thread, result);
  int descriptor = take_tracer_end(thread, pending);
  pending->stage = OPEN;
  consume_announcement(thread, server);
  return write_address(thread, pending->remote, descriptor);
}

/**
 * connect(socket, address, length). Fills the socket pair's buffer, so that the socket does not poll as
 * writable until the peer has answered.
 */
enum action before_connect(struct thread *thread) {
  static const char filler[65536];
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address;
  if (socket == NULL) return before_unix_connect(thread);
  // A blocking connect is retried by the tracer until the peer answers. A second call by the program fails.
  if (socket->stage == CONNECTING) return thread->is_retry ? park_and_retry(thread) : finish_call(thread, -EALREADY);
  if (socket->stage == OPEN) return finish_call(thread, thread->is_retry ? 0 : -EISCONN);
  if (socket->stage != NEW) return finish_call(thread, socket->stage == FAILED ? -take_error(socket) : -EISCONN);
  if (!read_address(thread, &address)) return finish_call(thread, -EAFNOSUPPORT);
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  while (send(tracer_fd, filler, sizeof filler, MSG_DONTWAIT | MSG_NOSIGNAL) > 0) continue;
  close(tracer_fd);
  request_connection(socket, address);
  return is_nonblocking(thread) ? finish_call(thread, -EINPROGRESS) : park_and_retry(thread);
}

/** getsockopt(socket, level, name, value, length): answers like a TCP socket. Other levels read as 0. */
enum action before_getsockopt(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  int level = (int)thread->call.arg2, name = (int)thread->call.arg3, value = 0;
  socklen_t size = sizeof value;
  if (socket == NULL) return CONTINUE;
  if (level == SOL_SOCKET) {
    if (name == SO_ERROR && socket->error != 0) value = take_error(socket);
    else if (name == SO_DOMAIN) value = AF_INET;
    else if (name == SO_PROTOCOL) value = IPPROTO_TCP;
    else if (name == SO_ACCEPTCONN) value = socket->stage == LISTENING;
    else return CONTINUE;
  }
  bool was_written = write_memory(thread->tid, thread->call.arg4, &value, sizeof value) &&
                 write_memory(thread->tid, thread->call.arg5, &size, sizeof size);
  return finish_call(thread, was_written ? 0 : -EFAULT);
}

/** setsockopt(socket, …): a no-op for simulated sockets. */
enum action before_setsockopt(struct thread *thread) {
  return find_socket_argument(thread) == NULL ? CONTINUE : finish_call(thread, 0);
}
