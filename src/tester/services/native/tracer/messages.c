/** Reads the arguments of the ten calls that read from or write to a socket into one form, `struct message`. */
#include "sockets.h"

#include <errno.h>
#include <limits.h>
#include <sys/syscall.h>
#include <sys/uio.h>

/** Whether the call is recvmmsg or sendmmsg, which return a number of messages. */
bool is_batch(const struct thread *thread) {
  return thread->call.number == SYS_recvmmsg || thread->call.number == SYS_sendmmsg;
}

unsigned count_messages(const struct thread *thread) {
  return !is_batch(thread) ? 1 : (unsigned)thread->call.arg3 < IOV_MAX ? (unsigned)thread->call.arg3 : IOV_MAX;
}

/** Returns the MSG_… flags of the call. */
int message_flags(const struct thread *thread) {
  const uint64_t number = thread->call.number;
  if (number == SYS_recvmsg || number == SYS_sendmsg) return (int)thread->call.arg3;
  return number == SYS_recvfrom || number == SYS_sendto || is_batch(thread) ? (int)thread->call.arg4 : 0;
}

/** Returns the parts of a message in a static array, or NULL if they cannot be read. */
static const struct iovec *read_parts(struct thread *thread, const struct message *message) {
  static struct iovec parts[IOV_MAX];
  if (message->header.msg_iov == NULL) return message->header.msg_iovlen <= 1 ? &message->only_part : NULL;
  const size_t size = message->header.msg_iovlen * sizeof *parts;
  return read_memory(thread->tid, (uint64_t)message->header.msg_iov, parts, size) ? parts : NULL;
}

/** Reads one of the call's messages. Returns 0, or a negated errno. */
int read_message(struct thread *thread, unsigned index, struct message *message) {
  const struct registers *call = &thread->call;
  struct msghdr *header = &message->header;
  *message = (struct message){ 0 };
  if (call->number == SYS_recvmsg || call->number == SYS_sendmsg || is_batch(thread)) {
    const uint64_t pointer = call->arg2 + index * sizeof(struct mmsghdr);
    if (!read_memory(thread->tid, pointer, header, sizeof *header)) return -EFAULT;
    message->name_size_pointer = pointer + offsetof(struct msghdr, msg_namelen);
    message->flags_pointer = pointer + offsetof(struct msghdr, msg_flags);
  } else if (call->number == SYS_readv || call->number == SYS_writev) {
    header->msg_iov = (struct iovec *)call->arg2;
    header->msg_iovlen = call->arg3;
  } else {
    message->only_part = (struct iovec){ (void *)call->arg2, call->arg3 };
    header->msg_iovlen = 1;
    if (call->number == SYS_recvfrom || call->number == SYS_sendto) header->msg_name = (void *)call->arg5;
    if (call->number == SYS_recvfrom) message->name_size_pointer = call->arg6;
    if (call->number == SYS_sendto) header->msg_namelen = call->arg6;
  }
  if ((size_t)header->msg_iovlen > IOV_MAX) return -EINVAL;
  const struct iovec *parts = read_parts(thread, message);
  if (parts == NULL) return -EFAULT;
  for (size_t i = 0; i < (size_t)header->msg_iovlen; i++) message->size += parts[i].iov_len;
  return 0;
}

enum direction { FROM_PROGRAM, TO_PROGRAM };

static bool copy_bytes(struct thread *thread, const struct message *message, size_t offset, char *bytes, size_t size,
                       enum direction direction) {
  const struct iovec *parts = read_parts(thread, message);
  for (size_t i = 0; parts != NULL && size > 0 && i < (size_t)message->header.msg_iovlen; i++) {
    const size_t skipped = offset < parts[i].iov_len ? offset : parts[i].iov_len, room = parts[i].iov_len - skipped;
    const size_t count = size < room ? size : room;
    const uint64_t pointer = (uint64_t)parts[i].iov_base + skipped;
    offset -= skipped;
    if (count == 0) continue;
    if (!(direction == TO_PROGRAM ? write_memory(thread->tid, pointer, bytes, count) : read_memory(thread->tid, pointer, bytes, count)))
      return false;
    bytes += count;
    size -= count;
  }
  return size == 0;
}

/** Reads `size` bytes of the message's data, from `offset` on. */
bool gather_bytes(struct thread *thread, const struct message *message, size_t offset, char *to, size_t size) {
  return copy_bytes(thread, message, offset, to, size, FROM_PROGRAM);
}

/** Writes `size` bytes to the message's buffers, from `offset` on. */
bool scatter_bytes(struct thread *thread, const struct message *message, size_t offset, const char *from, size_t size) {
  return copy_bytes(thread, message, offset, (char *)from, size, TO_PROGRAM);
}

/** Stores what a receive returns besides the data: the sender's address, the flags, and no control data. */
void describe_received(struct thread *thread, const struct message *message, const void *sender, socklen_t size, int flags) {
  const size_t no_control = 0;
  if (message->header.msg_name != NULL)
    write_sized(thread, (uint64_t)message->header.msg_name, message->name_size_pointer, sender, size);
  if (message->flags_pointer == 0) return;
  const uint64_t header = message->flags_pointer - offsetof(struct msghdr, msg_flags);
  write_memory(thread->tid, message->flags_pointer, &flags, sizeof flags);
  write_memory(thread->tid, header + offsetof(struct msghdr, msg_controllen), &no_control, sizeof no_control);
}

/** Stores how many bytes a message of recvmmsg or sendmmsg has moved. */
void write_batch_size(struct thread *thread, unsigned index, unsigned size) {
  const uint64_t pointer = thread->call.arg2 + index * sizeof(struct mmsghdr) + offsetof(struct mmsghdr, msg_len);
  write_memory(thread->tid, pointer, &size, sizeof size);
}
