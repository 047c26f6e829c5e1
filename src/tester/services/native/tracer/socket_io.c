/**
 * Reads from and writes to sockets, simulated or Unix. The kernel makes the calls that cannot block. The others
 * wait in virtual time, and the tracer makes them in parts, on a duplicate of the descriptor.
 *
 * A call that has moved some data and waits for more keeps the count as its `timeout_result`, which is also
 * what it returns if its time is up or a signal comes.
 */
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/sockios.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

static char chunk[256 << 10];

/** A call in progress. */
struct transfer {
  struct thread *thread;
  /** NULL for a Unix socket. */
  struct socket *socket;
  /** POLLIN for a receive, POLLOUT for a send. */
  short events;
  int flags;
  bool may_wait;
  struct message message;
  /** The tracer's duplicate of the descriptor, or NO_FD. */
  int fd;
  /** The bytes, or the messages of a batch, that have been moved. */
  int64_t done;
};

/** Parks a thread that then makes its call again. `timeout` counts from the first attempt, and 0 means none. */
enum action park_for_socket(struct thread *thread, nanoseconds timeout, int64_t timeout_result) {
  const nanoseconds deadline = thread->is_retry ? thread->wait.deadline : timeout == 0 ? NEVER : virtual_clock->now + timeout;
  park_until(thread, deadline, timeout_result);
  thread->wait.should_retry = true;
  return STAY_STOPPED;
}

static nanoseconds get_timeout(const struct transfer *transfer) {
  const struct socket *socket = transfer->socket;
  if (socket != NULL) return transfer->events == POLLIN ? socket->options.receive_timeout : socket->options.send_timeout;
  struct timeval time = { 0 };
  socklen_t size = sizeof time;
  getsockopt(transfer->fd, SOL_SOCKET, transfer->events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO, &time, &size);
  return time.tv_sec > INT32_MAX ? 0 : time.tv_sec * SECOND + time.tv_usec * MICROSECOND;
}

/** Ends an attempt that `error` (a negated errno, or 0) has stopped: returns from the call, or waits for the socket. */
static enum action conclude(struct transfer *transfer, int64_t error) {
  const int64_t result = transfer->done > 0 ? transfer->done : error;
  if (error != -EAGAIN || !transfer->may_wait) return finish_call(transfer->thread, result);
  park_for_socket(transfer->thread, get_timeout(transfer), result);
  transfer->thread->wait.fd = transfer->fd;
  transfer->thread->wait.events = transfer->events;
  transfer->fd = NO_FD;
  return STAY_STOPPED;
}

static size_t next_chunk_size(const struct transfer *transfer) {
  const size_t remaining = transfer->message.size - transfer->done;
  return remaining < sizeof chunk ? remaining : sizeof chunk;
}

/** Receives from a stream, or one datagram from a Unix socket. */
static enum action receive_bytes(struct transfer *transfer, bool is_stream) {
  struct socket *socket = transfer->socket;
  const int flags = transfer->flags;
  const bool wants_all = is_stream && flags & MSG_WAITALL && !(flags & MSG_PEEK);
  do {
    struct unix_address sender;
    struct iovec part = { chunk, next_chunk_size(transfer) };
    struct msghdr header = { .msg_name = &sender.value, .msg_namelen = sizeof sender.value, .msg_iov = &part, .msg_iovlen = 1 };
    ssize_t size = recvmsg(transfer->fd, &header, (flags & (MSG_PEEK | MSG_TRUNC)) | MSG_DONTWAIT);
    // The error of a connection comes after its data. With EPIPE the peer had ended its output before.
    if (size <= 0 && socket != NULL && socket->stage == FAILED)
      return conclude(transfer, transfer->done > 0 || socket->error == EPIPE ? 0 : -take_error(socket));
    if (size < 0) return conclude(transfer, -errno);
    const size_t stored = (size_t)size < part.iov_len ? (size_t)size : part.iov_len;
    if (!scatter_bytes(transfer->thread, &transfer->message, transfer->done, chunk, stored)) return conclude(transfer, -EFAULT);
    sender.size = header.msg_namelen;
    restore_unix_name(&sender);
    describe_received(transfer->thread, &transfer->message, &sender.value, sender.size, header.msg_flags);
    transfer->done += size;
    if (size == 0) break;
  } while (wants_all && next_chunk_size(transfer) > 0);
  return conclude(transfer, 0);
}

static enum action send_bytes(struct transfer *transfer) {
  do {
    const size_t size = next_chunk_size(transfer);
    if (!gather_bytes(transfer->thread, &transfer->message, transfer->done, chunk, size)) return conclude(transfer, -EFAULT);
    const ssize_t sent = send(transfer->fd, chunk, size, MSG_DONTWAIT | MSG_NOSIGNAL);
    // The kernel fails in the same way, and also raises SIGPIPE.
    if (sent < 0 && errno == EPIPE && transfer->done == 0) return CONTINUE;
    if (sent < 0) return conclude(transfer, -errno);
    transfer->done += sent;
  } while (next_chunk_size(transfer) > 0);
  return conclude(transfer, 0);
}

/** Sends or receives on a UDP or netlink socket. */
static enum action move_datagrams(struct transfer *transfer) {
  struct thread *thread = transfer->thread;
  for (; transfer->done < count_messages(thread); transfer->done++) {
    int64_t size = read_message(thread, transfer->done, &transfer->message);
    if (size == 0 && transfer->events == POLLOUT) size = send_datagram(thread, transfer->socket, &transfer->message);
    else if (size == 0) size = receive_datagram(thread, transfer->socket, transfer->fd, &transfer->message);
    // The timeout of recvmmsg(2) counts only once a datagram has come. It is taken to be over by then.
    if (transfer->done > 0 && (transfer->flags & MSG_WAITFORONE || thread->call.arg5 != 0)) transfer->may_wait = false;
    if (size < 0) return conclude(transfer, size);
    if (!is_batch(thread)) return finish_call(thread, size);
    write_batch_size(thread, transfer->done, size);
  }
  return conclude(transfer, 0);
}

static bool has_destination(const struct message *message) {
  return message->header.msg_name != NULL && message->header.msg_namelen != 0;
}

/** Whether any message of a send names its receiver. One that cannot be read counts as doing so. */
static bool has_any_destination(struct thread *thread) {
  struct message message;
  for (unsigned i = 0; i < count_messages(thread); i++)
    if (read_message(thread, i, &message) != 0 || has_destination(&message)) return true;
  return false;
}

/** Has the kernel send the first message of a call on a Unix socket, to the real address of its receiver. */
static enum action send_to_unix_name(struct transfer *transfer) {
  struct thread *thread = transfer->thread;
  struct {
    struct message message;
    struct unix_address receiver;
  } copy = { .message = transfer->message };
  struct msghdr *header = &copy.message.header;
  const uint64_t scratch = scratch_address(thread);
  if (has_destination(&copy.message)) {
    const int error = resolve_unix_address(thread, (uint64_t)header->msg_name, header->msg_namelen, &copy.receiver);
    if (error != 0) return finish_call(thread, error);
    header->msg_name = (void *)(scratch + offsetof(typeof(copy), receiver));
    header->msg_namelen = copy.receiver.size;
  }
  if (header->msg_iov == NULL) header->msg_iov = (void *)(scratch + offsetof(struct message, only_part));
  if (!write_memory(thread->tid, scratch, &copy, sizeof copy)) return finish_call(thread, -EFAULT);
  struct registers call = thread->call;
  call.number = SYS_sendmsg, call.arg2 = scratch, call.arg3 = transfer->flags | MSG_DONTWAIT;
  return run_modified_call(thread, &call);
}

/** Follows `send_to_unix_name`. No poll(2) tells when the receiver has room again, so the call is retried. */
enum action after_socket_send(struct thread *thread, int64_t result) {
  if (result == -EAGAIN && !(message_flags(thread) & MSG_DONTWAIT) && !is_nonblocking(thread)) return park_and_retry(thread);
  if (result >= 0) recheck_parked_threads();
  if (result < 0 || !is_batch(thread)) return finish_call(thread, result);
  write_batch_size(thread, 0, result);
  return finish_call(thread, 1);
}

static bool is_stream(const struct transfer *transfer) {
  int type = 0;
  socklen_t size = sizeof type;
  return getsockopt(transfer->fd, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
}

/** Makes the call on the duplicate of the descriptor, or waits until the kernel can make it without blocking. */
static enum action attempt(struct transfer *transfer) {
  const struct socket *socket = transfer->socket;
  const struct msghdr *header = &transfer->message.header;
  if (socket != NULL && socket->stage < NEW) return move_datagrams(transfer);
  // Descriptors and credentials must come from the program itself, and go to it.
  const bool is_plain = !is_batch(transfer->thread) && (socket != NULL || header->msg_controllen == 0);
  const bool is_bytes = is_stream(transfer);
  if (is_plain && transfer->events == POLLIN) return receive_bytes(transfer, is_bytes);
  if (is_plain && is_bytes) return send_bytes(transfer);
  if (!transfer->may_wait) return CONTINUE;
  if (!is_ready(transfer->fd, transfer->events)) return conclude(transfer, -EAGAIN);
  if (transfer->thread->call.number != SYS_recvmmsg) return CONTINUE;
  struct registers call = transfer->thread->call;
  call.arg4 |= MSG_DONTWAIT;
  return run_modified_call(transfer->thread, &call);
}

static enum action attempt_on_duplicate(struct transfer *transfer) {
  transfer->fd = duplicate_descriptor(transfer->thread, (int)transfer->thread->call.arg1);
  if (transfer->fd == NO_FD) return conclude(transfer, -ENOMEM);
  const int64_t done_before = transfer->done;
  const enum action action = attempt(transfer);
  if (transfer->fd != NO_FD) close(transfer->fd);
  // Other threads are not checked again for a mere retry, but one that gets on may unblock them.
  if (action != STAY_STOPPED || transfer->done != done_before) recheck_parked_threads();
  return action;
}

/** Returns whether the call sets the flags of a file. A socket must then be asked again whether it blocks. */
bool notice_flag_change(struct thread *thread) {
  const int command = (int)thread->call.arg2;
  if (!(thread->call.number == SYS_fcntl && command == F_SETFL) && !(thread->call.number == SYS_ioctl && command == FIONBIO)) return false;
  struct stat status;
  const bool is_socket = stat_descriptor(thread, (int)thread->call.arg1, &status) && S_ISSOCK(status.st_mode);
  struct socket *socket = is_socket ? find_socket_by_inode(status.st_ino) : NULL;
  if (socket != NULL) socket->mode = MODE_UNKNOWN;
  return true;
}

static bool is_socket_nonblocking(struct thread *thread, struct socket *socket) {
  if (socket == NULL) return is_nonblocking(thread);
  if (socket->mode == MODE_UNKNOWN) socket->mode = is_nonblocking(thread) ? MODE_NONBLOCKING : MODE_BLOCKING;
  return socket->mode == MODE_NONBLOCKING;
}

/** Reads the thread's call. Returns 0, or a negated errno. */
static int begin_transfer(struct thread *thread, short events, struct transfer *transfer) {
  struct stat status;
  *transfer = (struct transfer){ .thread = thread, .events = events, .flags = message_flags(thread) };
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return -EBADF;
  if (!S_ISSOCK(status.st_mode)) return -ENOTSOCK;
  transfer->socket = find_socket_by_inode(status.st_ino);
  thread->uses_network |= transfer->socket != NULL;
  if (transfer->socket != NULL && transfer->flags & (MSG_OOB | MSG_FASTOPEN)) return -EOPNOTSUPP;
  if (transfer->flags & MSG_ERRQUEUE && events == POLLIN) return -EAGAIN;
  if (thread->is_retry && thread->wait.timeout_result > 0) transfer->done = thread->wait.timeout_result;
  transfer->may_wait = !(transfer->flags & MSG_DONTWAIT) && !is_socket_nonblocking(thread, transfer->socket);
  return count_messages(thread) == 0 ? 0 : read_message(thread, 0, &transfer->message);
}

/** Whether the program's end of the pair holds data. */
bool has_unread_data(const struct socket *socket) {
  int size = 0;
  return ioctl(socket->tracer_end, SIOCOUTQ, &size) == 0 && size > 0;
}

/** read, readv, recvfrom, recvmsg and recvmmsg */
enum action before_socket_receive(struct thread *thread) {
  struct transfer transfer;
  const int error = begin_transfer(thread, POLLIN, &transfer);
  const struct socket *socket = transfer.socket;
  if (error != 0) return finish_call(thread, error);
  if (socket == NULL) {
    // read(2) returns at once if it is asked for nothing.
    const bool is_empty_read = thread->call.number == SYS_read && transfer.message.size == 0;
    const bool wants_sender = transfer.message.header.msg_name != NULL;
    return is_empty_read || (!transfer.may_wait && !wants_sender) ? CONTINUE : attempt_on_duplicate(&transfer);
  }
  if (socket->stage == NEW || socket->stage == LISTENING) return finish_call(thread, -ENOTCONN);
  if (socket->stage > NEW && transfer.message.size == 0) return finish_call(thread, 0);
  if (socket->stage == OPEN && !transfer.may_wait) return CONTINUE;
  const bool takes_any = !(transfer.flags & MSG_WAITALL) && !is_batch(thread);
  return socket->stage == OPEN && takes_any && has_unread_data(socket) ? CONTINUE : attempt_on_duplicate(&transfer);
}

/** write, writev, sendto, sendmsg and sendmmsg. No address that the program gives reaches the kernel. */
enum action before_socket_send(struct thread *thread) {
  struct transfer transfer;
  const int error = begin_transfer(thread, POLLOUT, &transfer);
  struct socket *socket = transfer.socket;
  if (error != 0) return finish_call(thread, error);
  if (socket == NULL && has_any_destination(thread)) return send_to_unix_name(&transfer);
  if (socket != NULL) {
    if (socket->stage < NEW) return move_datagrams(&transfer);
    if (socket->stage == NEW || socket->stage == LISTENING) return finish_call(thread, -EPIPE);
    if (socket->stage == FAILED && transfer.done > 0) return finish_call(thread, transfer.done);
    const int pending = take_error(socket);
    if (pending != 0 && pending != EPIPE) return finish_call(thread, -pending);
  }
  // TCP ignores an address. The kernel would refuse one, since the pair is connected.
  return transfer.may_wait || has_destination(&transfer.message) ? attempt_on_duplicate(&transfer) : CONTINUE;
}
