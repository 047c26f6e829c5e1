/**
 * Handlers that run before and after the program's socket calls. Each simulated socket is really one end of a Unix
 * socket pair, and the tracer holds the other end. Reads, writes and polls therefore work unchanged, and no
 * packet can leave the machine. connections.c moves the data.
 */
#include "sockets.h"
#include "fs/fs.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/** The low bits of the `type` of socket(2) are the type, and the rest are flags. */
enum { TYPE_MASK = 0xf };

/** Turns the call into socketpair(AF_UNIX, type, 0, pair). The two descriptors land in scratch memory. */
static enum action replace_with_socketpair(struct thread *thread, int type, int flags) {
  struct registers call = thread->call;
  call.number = SYS_socketpair;
  call.arg1 = AF_UNIX;
  call.arg2 = type | (flags & (SOCK_NONBLOCK | SOCK_CLOEXEC));
  call.arg3 = 0;
  call.arg4 = scratch_address(thread);
  return run_modified_call(thread, &call);
}

/** Moves one end of a new socket pair from the program to the tracer. Returns the program's descriptor, or -EMFILE. */
static int take_tracer_end(struct thread *thread, struct socket *socket) {
  int pair[2] = { -1, -1 };
  struct stat status;
  read_memory(thread->tid, scratch_address(thread), pair, sizeof pair);
  socket->tracer_end = duplicate_descriptor(thread, pair[1]);
  close_descriptor(thread, pair[1]);
  if (socket->tracer_end == NO_FD) {
    close_descriptor(thread, pair[0]);
    return -EMFILE;
  }
  fcntl(socket->tracer_end, F_SETFL, O_NONBLOCK);
  if (stat_descriptor(thread, pair[0], &status)) socket->inode = status.st_ino;
  return pair[0];
}

/** Returns the first stage of the socket that a call of socket(2) asks for, or UNUSED if it is not simulated. */
static enum socket_stage find_first_stage(const struct registers *call) {
  const int type = call->arg2 & TYPE_MASK, protocol = (int)call->arg3;
  if ((int)call->arg1 == AF_NETLINK) return protocol == NETLINK_ROUTE ? NETLINK : UNUSED;
  if (type == SOCK_STREAM && (protocol == 0 || protocol == IPPROTO_TCP)) return NEW;
  return type == SOCK_DGRAM && (protocol == 0 || protocol == IPPROTO_UDP) ? UDP : UNUSED;
}

/** socket(family, type, protocol). Only AF_INET and AF_NETLINK get here; the seccomp filter handles other families. */
enum action before_socket(struct thread *thread) {
  const enum socket_stage stage = find_first_stage(&thread->call);
  if (stage == UNUSED) return finish_call(thread, -EPROTONOSUPPORT);
  // Unlike SOCK_DGRAM, SOCK_SEQPACKET tells the tracer when the program closes its end.
  return replace_with_socketpair(thread, stage == NEW ? SOCK_STREAM : SOCK_SEQPACKET, (int)thread->call.arg2);
}

enum action after_socket(struct thread *thread, int64_t result) {
  if (result < 0) return finish_call(thread, result);
  struct socket *socket = add_socket();
  socket->stage = find_first_stage(&thread->call);
  const int descriptor = take_tracer_end(thread, socket);
  if (descriptor < 0) release_socket(socket);
  return finish_call(thread, descriptor);
}

/** socketpair(family, type, protocol, pair). The sockets of any other family could reach the machine's network. */
enum action before_socketpair(struct thread *thread) {
  return (int)thread->call.arg1 == AF_UNIX ? CONTINUE : finish_call(thread, -EOPNOTSUPP);
}

/** Writes as much of a value as `*size_pointer` has room for, and then stores its full size there. */
bool write_sized(struct thread *thread, uint64_t pointer, uint64_t size_pointer, const void *value, socklen_t size) {
  socklen_t capacity;
  return read_memory(thread->tid, size_pointer, &capacity, sizeof capacity) &&
         write_memory(thread->tid, pointer, value, capacity < size ? capacity : size) &&
         write_memory(thread->tid, size_pointer, &size, sizeof size);
}

/** Writes `value` to the (address, length) output arguments of the call, and makes it return `result`. */
static enum action return_address(struct thread *thread, const void *value, socklen_t size, int64_t result) {
  const bool is_done = thread->call.arg2 == 0 || write_sized(thread, thread->call.arg2, thread->call.arg3, value, size);
  return finish_call(thread, is_done ? result : -EFAULT);
}

static enum action return_unix_name(struct thread *thread) {
  struct unix_address name = { .size = sizeof name.value };
  const int fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (fd == NO_FD) return CONTINUE;
  const bool has_name = syscall(thread->call.number, fd, &name.value, &name.size) == 0;
  close(fd);
  if (!has_name) return CONTINUE;
  restore_unix_name(&name);
  return return_address(thread, &name.value, name.size, 0);
}

/** getsockname(socket, address, length) and getpeername(socket, address, length) */
enum action before_socket_name(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  const bool is_own = thread->call.number == SYS_getsockname;
  if (socket == NULL) return return_unix_name(thread);
  const struct sockaddr_nl netlink = { .nl_family = AF_NETLINK, .nl_pid = is_own ? NETLINK_PORT : 0 };
  if (socket->stage == NETLINK) return return_address(thread, &netlink, sizeof netlink, 0);
  const bool is_connected = socket->stage == OPEN || (socket->stage == UDP && socket->remote.sin_port != 0);
  if (!is_own && !is_connected) return finish_call(thread, -ENOTCONN);
  struct sockaddr_in name = is_own ? socket->local : socket->remote;
  // Programs connect a UDP socket just to learn their own address. The port does not matter for that.
  const in_addr_t peer = socket->remote.sin_addr.s_addr;
  if (is_own && name.sin_addr.s_addr == INADDR_ANY && peer != INADDR_ANY) name.sin_addr.s_addr = source_address_for(peer);
  return return_address(thread, &name, sizeof name, 0);
}

/** Reads the address of bind or connect. Returns 0, or a negated errno. */
static int read_address(struct thread *thread, struct sockaddr_in *address) {
  if ((socklen_t)thread->call.arg3 < sizeof *address) return -EINVAL;
  if (!read_memory(thread->tid, thread->call.arg2, address, sizeof *address)) return -EFAULT;
  return address->sin_family == AF_INET ? 0 : -EAFNOSUPPORT;
}

/** bind(socket, address, length) */
enum action before_bind(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address;
  if (socket == NULL) return before_unix_bind(thread);
  // Interfaces never change, so it does not matter which groups of netlink the program joins.
  if (socket->stage == NETLINK) return finish_call(thread, 0);
  const int error = read_address(thread, &address);
  return finish_call(thread, error != 0 ? error : bind_socket(socket, address));
}

/** listen(socket, backlog) */
enum action before_listen(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  if (socket->stage == LISTENING) return finish_call(thread, 0);
  if (socket->stage != NEW) return finish_call(thread, socket->stage < NEW ? -EOPNOTSUPP : -EINVAL);
  if (socket->local.sin_port == 0) bind_socket(socket, socket->local);
  if (is_port_taken(socket, socket->local)) return finish_call(thread, -EADDRINUSE);
  socket->stage = LISTENING;
  announce_pending_connections(socket);
  const unsigned backlog = thread->call.arg2;
  // The simulator tells several servers on one host by their processes and command lines.
  char command[200] = "";
  read_proc_file(thread, "cmdline", command, sizeof command);
  for (size_t i = 0; i + 1 < sizeof command; i++)
    if (command[i] == 0 && command[i + 1] != 0) command[i] = ' ';
  add_text_record("listen", socket->id, ntohs(socket->local.sin_port), "%s %u %d %d %s", inet_ntoa(socket->local.sin_addr), backlog,
                  to_virtual_id(thread->pid), thread->parent_pid == 0 ? INIT_ID : to_virtual_id(thread->parent_pid), command);
  return finish_call(thread, 0);
}

/**
 * Consumes one of the bytes that make a listening socket readable; see `announce_connection`. There may be none,
 * if another socket on the same port got it, or too many, so all are consumed once no connection waits.
 */
static void consume_announcement(struct thread *thread, const struct socket *server) {
  char byte;
  if (!has_unread_data(server)) return;
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (tracer_fd == NO_FD) return;
  while (recv(tracer_fd, &byte, 1, MSG_DONTWAIT) > 0 && find_pending_connection(server) == NULL) continue;
  close(tracer_fd);
}

/** accept(socket, address, length) and accept4(socket, address, length, flags) */
enum action before_accept(struct thread *thread) {
  struct socket *server = find_socket_argument(thread);
  if (server == NULL) return before_blocking_call(thread);
  if (server->stage != LISTENING) return finish_call(thread, server->stage < NEW ? -EOPNOTSUPP : -EINVAL);
  int flags = thread->call.number == SYS_accept4 ? (int)thread->call.arg4 : 0;
  if (find_pending_connection(server) != NULL) return replace_with_socketpair(thread, SOCK_STREAM, flags);
  // A connection that was reset, or accepted through another socket, has left its byte behind.
  consume_announcement(thread, server);
  return is_nonblocking(thread) ? finish_call(thread, -EAGAIN) : park_for_socket(thread, server->options.receive_timeout, -EAGAIN);
}

enum action after_accept(struct thread *thread, int64_t result) {
  struct socket *server = find_socket_argument(thread);
  struct socket *pending = server == NULL ? NULL : find_pending_connection(server);
  if (result < 0 || pending == NULL) return finish_call(thread, result);
  int descriptor = take_tracer_end(thread, pending);
  if (descriptor < 0) return finish_call(thread, descriptor);
  pending->stage = OPEN;
  pending->options = server->options;
  add_record("accepted", pending->id, 0, 0);
  if (pending->options.values[KEEP_ALIVE] || pending->options.values[USER_TIMEOUT]) report_timeouts(pending);
  consume_announcement(thread, server);
  return return_address(thread, &pending->remote, sizeof pending->remote, descriptor);
}

static enum action wait_for_peer(struct thread *thread, const struct socket *socket) {
  return park_for_socket(thread, socket->options.send_timeout, -EINPROGRESS);
}

/**
 * connect(socket, address, length). Fills the socket pair's buffer, so that the socket does not poll as
 * writable until the peer has answered.
 */
enum action before_connect(struct thread *thread) {
  static const char filler[65536];
  struct socket *socket = find_socket_argument(thread);
  struct sockaddr_in address = { .sin_family = AF_INET };
  if (socket == NULL) return before_unix_connect(thread);
  if (socket->stage == NETLINK) return finish_call(thread, 0);
  // A blocking connect is retried by the tracer until the peer answers. A second call by the program fails.
  if (socket->stage == CONNECTING) return thread->is_retry ? wait_for_peer(thread, socket) : finish_call(thread, -EALREADY);
  if (socket->stage == OPEN) return finish_call(thread, thread->is_retry ? 0 : -EISCONN);
  if (socket->stage == FAILED) return finish_call(thread, socket->error != 0 ? -take_error(socket) : -ECONNABORTED);
  if (socket->stage == LISTENING) return finish_call(thread, -EISCONN);
  const int error = read_address(thread, &address);
  if (socket->stage == UDP && (error == 0 || address.sin_family == AF_UNSPEC)) return finish_call(thread, connect_udp(socket, address));
  if (error != 0) return finish_call(thread, error);
  int tracer_fd = duplicate_descriptor(thread, (int)thread->call.arg1);
  if (tracer_fd == NO_FD) return finish_call(thread, -ENOMEM);
  while (send(tracer_fd, filler, sizeof filler, MSG_DONTWAIT | MSG_NOSIGNAL) > 0) continue;
  close(tracer_fd);
  request_connection(socket, address);
  return is_nonblocking(thread) ? finish_call(thread, -EINPROGRESS) : wait_for_peer(thread, socket);
}
