/**
 * Handlers for the socket calls. Each TCP socket of the program is really one end of a Unix socket pair, and
 * the tracer holds the other end. Reads, writes and polls therefore work unchanged, and no packet can leave
 * the machine. connections.c moves the data.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/** Returns the simulated socket in the call's first argument, or NULL for any other descriptor. */
static struct socket *find_socket_argument(struct thread *thread) {
  struct stat file;
  bool found = stat_descriptor(thread, (int)thread->call.arg1, &file) && S_ISSOCK(file.st_mode);
  return found ? find_socket_by_inode(file.st_ino) : NULL;
}

/** Whether the descriptor in the call's first argument has O_NONBLOCK set. */
static bool is_nonblocking(struct thread *thread) {
  int file = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (file == 0) return false;
  bool nonblocking = fcntl(file, F_GETFL) & O_NONBLOCK;
  close(file);
  return nonblocking;
}

/** Turns the call into socketpair(AF_UNIX, type, 0, pair). The two descriptors land in scratch memory. */
static enum action replace_with_socketpair(struct thread *thread, int flags) {
  struct registers call = thread->call;
  call.number = SYS_socketpair;
  call.arg1 = AF_UNIX;
  call.arg2 = SOCK_STREAM | (flags & (SOCK_NONBLOCK | SOCK_CLOEXEC));
  call.arg3 = 0;
  call.arg4 = below_stack(thread);
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

/** Moves one end of a new socket pair from the program to the tracer. Returns the program's descriptor. */
static int take_tracer_end(struct thread *thread, struct socket *socket) {
  int pair[2] = { -1, -1 };
  struct stat file;
  read_memory(thread->tid, below_stack(thread), pair, sizeof pair);
  socket->tracer_end = duplicate_descriptor(thread, pair[1]);
  if (socket->tracer_end == 0) end_program("network", errno);
  fcntl(socket->tracer_end, F_SETFL, O_NONBLOCK);
  inject_call(thread, SYS_close, pair[1], 0, 0, 0, 0, 0);
  char path[64];
  snprintf(path, sizeof path, "/proc/%d/fd/%d", thread->tid, pair[0]);
  if (stat(path, &file) == 0) socket->inode = file.st_ino;
  socket->process = thread->process;
  socket->descriptor = pair[0];
  return pair[0];
}

/** socket(family, type, protocol). Only AF_INET gets here; the seccomp filter handles other families. */
enum action enter_socket(struct thread *thread) {
  int type = (int)thread->call.arg2;
  // Datagrams are not supported, so DNS lookups fail. The low 4 bits of `type` are the type, the rest flags.
  return (type & 0xf) == SOCK_STREAM ? replace_with_socketpair(thread, type) : finish_call(thread, -EAFNOSUPPORT);
}

enum action leave_socket(struct thread *thread, int64_t result) {
  if (result < 0) return finish_call(thread, result);
  struct socket *socket = add_socket();
  return finish_call(thread, take_tracer_end(thread, socket));
}

/** Writes `value` to a call's (address, length) output arguments, and makes the call return `result`. */
static enum action write_address(struct thread *thread, uint64_t address, uint64_t length, struct sockaddr_in value, int64_t result) {
  socklen_t capacity = 0, size = sizeof value;
  if (address == 0) return finish_call(thread, result);
  read_memory(thread->tid, length, &capacity, sizeof capacity);
  value.sin_family = AF_INET;
  bool was_written = write_memory(thread->tid, address, &value, capacity < size ? capacity : size);
  return finish_call(thread, was_written && write_memory(thread->tid, length, &size, sizeof size) ? result : -EFAULT);
}

/** getsockname(socket, address, length) */
enum action get_own_address(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  return socket == NULL ? CONTINUE : write_address(thread, thread->call.arg2, thread->call.arg3, socket->local, 0);
}

/** getpeername(socket, address, length) */
enum action get_peer_address(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  if (socket->stage != OPEN) return finish_call(thread, -ENOTCONN);
  return write_address(thread, thread->call.arg2, thread->call.arg3, socket->remote, 0);
}

static bool read_address(struct thread *thread, struct sockaddr_in *address) {
  return thread->call.arg3 >= sizeof *address && read_memory(thread->tid, thread->call.arg2, address, sizeof *address) &&
         address->sin_family == AF_INET;
}

/** bind(socket, address, length) */
enum action enter_bind(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address;
  if (socket == NULL) return bind_local(thread);
  if (!read_address(thread, &address)) return finish_call(thread, -EAFNOSUPPORT);
  uint32_t ip = ntohl(address.sin_addr.s_addr);
  bool is_local = ip == INADDR_ANY || ip >> 24 == IN_LOOPBACKNET || address.sin_addr.s_addr == own_address;
  if (!is_local) return finish_call(thread, -EADDRNOTAVAIL);
  if (find_server(ntohs(address.sin_port)) != NULL) return finish_call(thread, -EADDRINUSE);
  if (address.sin_port == 0) address.sin_port = htons(allocate_port());
  socket->local = address;
  return finish_call(thread, 0);
}

/** listen(socket, backlog) */
enum action enter_listen(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  if (socket->stage == LISTENING) return finish_call(thread, 0);
  if (socket->stage != NEW) return finish_call(thread, -EINVAL);
  if (socket->local.sin_port == 0) socket->local.sin_port = htons(allocate_port());
  socket->stage = LISTENING;
  add_record("listen", socket->id, ntohs(socket->local.sin_port), 0);
  return finish_call(thread, 0);
}

static enum action wait_for_peer(struct thread *thread) {
  park(thread, NEVER, 0);
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

/** accept(socket, address, length) and accept4(socket, address, length, flags) */
enum action enter_accept(struct thread *thread) {
  struct socket *server = find_socket_argument(thread);
  if (server == NULL) return enter_blocking(thread);
  if (server->stage != LISTENING) return finish_call(thread, -EINVAL);
  int flags = thread->call.number == SYS_accept4 ? (int)thread->call.arg4 : 0;
  if (find_arrived(server) != NULL) return replace_with_socketpair(thread, flags);
  return is_nonblocking(thread) ? finish_call(thread, -EAGAIN) : wait_for_peer(thread);
}

enum action leave_accept(struct thread *thread, int64_t result) {
  struct socket *server = find_socket_argument(thread), *arrived = server == NULL ? NULL : find_arrived(server);
  if (result < 0 || arrived == NULL) return finish_call(thread, result);
  // Consume the byte that made the listening socket readable; see `accept_peer`.
  char byte;
  int file = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (file != 0 && (recv(file, &byte, 1, MSG_DONTWAIT) < 0 || close(file) != 0)) end_program("lost", errno);
  int descriptor = take_tracer_end(thread, arrived);
  arrived->stage = OPEN;
  return write_address(thread, thread->call.arg2, thread->call.arg3, arrived->remote, descriptor);
}

/**
 * connect(socket, address, length). Fills the socket pair's buffer, so that the socket does not poll as
 * writable until the peer has answered.
 */
enum action enter_connect(struct thread *thread) {
  static const char filler[65536];
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address;
  if (socket == NULL) return connect_local(thread);
  // A blocking connect is retried by the tracer until the peer answers. A second call by the program fails.
  if (socket->stage == CONNECTING) return thread->is_retry ? wait_for_peer(thread) : finish_call(thread, -EALREADY);
  if (socket->stage == OPEN) return finish_call(thread, thread->is_retry ? 0 : -EISCONN);
  if (socket->stage != NEW) return finish_call(thread, socket->stage == FAILED ? -take_error(socket) : -EISCONN);
  if (!read_address(thread, &address)) return finish_call(thread, -EAFNOSUPPORT);
  int file = duplicate_descriptor(thread, (int)thread->call.arg1);
  while (send(file, filler, sizeof filler, MSG_DONTWAIT | MSG_NOSIGNAL) > 0) continue;
  close(file);
  request_connection(socket, address);
  return is_nonblocking(thread) ? finish_call(thread, -EINPROGRESS) : wait_for_peer(thread);
}

/**
 * getsockopt(socket, level, name, value, length): answers as a TCP socket would. Options of other levels read
 * as 0.
 */
enum action get_option(struct thread *thread) {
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
enum action set_option(struct thread *thread) {
  return find_socket_argument(thread) == NULL ? CONTINUE : finish_call(thread, 0);
}
