/**
 * UDP sockets. The simulator binds ports, and the tracer finds the socket for each datagram. The socket pair of
 * a UDP or netlink socket queues what it has received, each datagram after the address of its sender.
 */
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/netlink.h>
#include <stdio.h>
#include <string.h>

/** The largest payload over IPv4. */
enum { MAX_DATAGRAM_SIZE = 65507 };
static char payload[MAX_DATAGRAM_SIZE];

/** Tells the simulator on which address the sockets of a port receive now, if any is left. */
void report_udp_port(int port) {
  struct in_addr address = { 0 };
  int count = 0;
  for_each_socket(socket) {
    if (socket->stage != UDP || ntohs(socket->local.sin_port) != port) continue;
    const in_addr_t bound = socket->local.sin_addr.s_addr;
    address.s_addr = count++ == 0 || address.s_addr == bound ? bound : INADDR_ANY;
  }
  if (count == 0) add_record("unbind", 0, port, 0);
  else add_text_record("bind", 0, port, "%s", inet_ntoa(address));
}

/** Queues a datagram for the program. It is lost if the queue is full, as on Linux. */
void queue_datagram(struct socket *socket, struct sockaddr_in sender, const void *bytes, size_t size) {
  struct iovec parts[] = { { &sender, sizeof sender }, { (void *)bytes, size } };
  sendmsg(socket->tracer_end, &(struct msghdr){ .msg_iov = parts, .msg_iovlen = 2 }, MSG_NOSIGNAL);
}

/** Parses the line with an address that the bytes of a record begin with, and returns what follows. */
static char *parse_peer(char *bytes, int port, struct sockaddr_in *peer) {
  char *end = strchr(bytes, '\n');
  *end = 0;
  *peer = (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = inet_addr(bytes) };
  return end + 1;
}

static struct socket *find_udp_socket(int port, struct sockaddr_in peer) {
  const in_addr_t address = peer.sin_addr.s_addr;
  for_each_socket(socket) {
    if (socket->stage != UDP || ntohs(socket->local.sin_port) != port || socket->remote.sin_port != peer.sin_port) continue;
    const in_addr_t remote = socket->remote.sin_addr.s_addr;
    if (remote == address || (is_loopback(remote) && is_loopback(address))) return socket;
  }
  return choose_receiver(UDP, port, source_address_for(address), ntohs(peer.sin_port));
}

/** Applies a `datagram` record. */
void deliver_datagram(int port, int sender_port, char *bytes, size_t size) {
  struct sockaddr_in sender;
  const char *data = parse_peer(bytes, sender_port, &sender);
  struct socket *socket = find_udp_socket(port, sender);
  if (socket != NULL) queue_datagram(socket, sender, data, bytes + size - data);
}

/** Applies an `unreachable` record. Only a socket that is connected, or has asked for errors, hears of it. */
void deliver_unreachable(int port, int peer_port, char *bytes) {
  struct sockaddr_in peer;
  parse_peer(bytes, peer_port, &peer);
  struct socket *socket = find_udp_socket(port, peer);
  if (socket == NULL || (socket->remote.sin_port == 0 && !socket->options.values[RECEIVE_ERRORS])) return;
  // An entry without a sender wakes those who wait for the socket.
  if (socket->error == 0) queue_datagram(socket, (struct sockaddr_in){ .sin_family = AF_UNSPEC }, "", 0);
  socket->error = ECONNREFUSED;
}

static int bind_if_unbound(struct socket *socket) {
  return socket->local.sin_port != 0 ? 0 : bind_socket(socket, socket->local);
}

/** Sets the only peer of a socket, or none for AF_UNSPEC. Returns 0, or a negated errno. */
int connect_udp(struct socket *socket, struct sockaddr_in peer) {
  if (peer.sin_family == AF_UNSPEC) peer = (struct sockaddr_in){ .sin_family = AF_INET };
  else if (peer.sin_addr.s_addr == INADDR_ANY) peer.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socket->remote = peer;
  return bind_if_unbound(socket);
}

/** Sends one message of the program. Returns its size, or a negated errno. */
int64_t send_datagram(struct thread *thread, struct socket *socket, const struct message *message) {
  const struct msghdr *header = &message->header;
  struct sockaddr_in peer = socket->remote;
  if (message->size > sizeof payload) return -EMSGSIZE;
  if (!gather_bytes(thread, message, 0, payload, message->size)) return -EFAULT;
  if (socket->stage == NETLINK) {
    answer_netlink(socket, payload, message->size);
    return message->size;
  }
  // Both would change what is sent: control data may split a datagram, and MSG_MORE joins several.
  if (header->msg_controllen != 0 || message_flags(thread) & MSG_MORE) return -EOPNOTSUPP;
  if (header->msg_name != NULL && header->msg_namelen != 0) {
    if (header->msg_namelen < sizeof peer) return -EINVAL;
    if (!read_memory(thread->tid, (uint64_t)header->msg_name, &peer, sizeof peer)) return -EFAULT;
    if (peer.sin_family != AF_INET) return -EAFNOSUPPORT;
    if (peer.sin_port == 0) return -EINVAL;
  }
  if (peer.sin_addr.s_addr == INADDR_ANY && peer.sin_port == 0) return -EDESTADDRREQ;
  const in_addr_t ip = peer.sin_addr.s_addr;
  // Failing at once spares programs the timeouts of name servers, which are never there.
  if (ip != INADDR_ANY && !is_loopback(ip) && (ip ^ own_address) & htonl(IN_CLASSA_NET)) return -ENETUNREACH;
  if (socket->error != 0) return -take_error(socket);
  const int error = bind_if_unbound(socket);
  if (error != 0) return error;
  char line[INET_ADDRSTRLEN + 1];
  const int length = sprintf(line, "%s\n", inet_ntoa(peer.sin_addr));
  char *record = add_record("datagram", ntohs(socket->local.sin_port), ntohs(peer.sin_port), length + message->size);
  memcpy(mempcpy(record, line, length), payload, message->size);
  return message->size;
}

/** Receives one message from `fd`, the program's end of the pair. Returns its size, or a negated errno. */
int64_t receive_datagram(struct thread *thread, struct socket *socket, int fd, const struct message *message) {
  const int flags = message_flags(thread);
  struct sockaddr_in sender;
  struct iovec parts[] = { { &sender, sizeof sender }, { payload, sizeof payload } };
  struct msghdr header = { .msg_iov = parts, .msg_iovlen = 2 };
  ssize_t size;
  // Drop the entries that only announce an error.
  while ((size = recvmsg(fd, &header, MSG_PEEK | MSG_DONTWAIT)) > 0 && sender.sin_family == AF_UNSPEC) recv(fd, NULL, 0, 0);
  if (socket->error != 0) return -take_error(socket);
  if (size <= 0) return size < 0 ? -errno : 0;
  if (!(flags & MSG_PEEK)) recv(fd, NULL, 0, 0);
  const size_t full_size = size - sizeof sender, stored = full_size < message->size ? full_size : message->size;
  if (!scatter_bytes(thread, message, 0, payload, stored)) return -EFAULT;
  const socklen_t sender_size = socket->stage == NETLINK ? sizeof(struct sockaddr_nl) : sizeof sender;
  describe_received(thread, message, &sender, sender_size, stored < full_size ? MSG_TRUNC : 0);
  return flags & MSG_TRUNC ? full_size : stored;
}
