/** The table of the program's simulated sockets, and the ports that they are bound to. */
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_SOCKETS = 4096 };
/** Source: Linux, ip_local_port_range. */
enum { FIRST_EPHEMERAL_PORT = 32768, EPHEMERAL_PORT_COUNT = 28232 };
/** Limit of bytes that the program has written and the network has not accepted yet. Further writes block. */
static const int64_t SEND_WINDOW_BYTES = 256 << 10;

uint32_t own_address;
struct socket sockets[MAX_SOCKETS];
int socket_slot_count;

bool has_network(void) {
  return own_address != 0;
}

/** Returns an unused slot, or else that of the oldest failed connection, or else NULL. */
static struct socket *find_reusable_slot(void) {
  struct socket *slot = NULL;
  for (int i = 0; i < socket_slot_count; i++) {
    struct socket *candidate = &sockets[i];
    if (candidate->stage == UNUSED) return candidate;
    if (candidate->stage == FAILED && (slot == NULL || candidate->id < slot->id)) slot = candidate;
  }
  return slot;
}

struct socket *add_socket(void) {
  static int last_even_id;
  struct socket *slot = find_reusable_slot();
  // A failed connection is kept as long as possible, since the program may ask for its error.
  if ((slot == NULL || slot->stage == FAILED) && socket_slot_count < MAX_SOCKETS) slot = &sockets[socket_slot_count++];
  if (slot == NULL) end_program("socket-limit", MAX_SOCKETS);
  last_even_id += 2;
  // The input buffer of the previous socket is reused.
  *slot = (struct socket){ .stage = NEW, .id = last_even_id, .send_window = SEND_WINDOW_BYTES, .input = slot->input };
  slot->input.size = 0;
  slot->options = default_socket_options();
  slot->local.sin_family = slot->remote.sin_family = AF_INET;
  return slot;
}

void release_socket(struct socket *socket) {
  const bool had_udp_port = socket->stage == UDP && socket->local.sin_port != 0;
  if (socket->tracer_end != NO_FD) close(socket->tracer_end);
  socket->tracer_end = NO_FD;
  socket->stage = UNUSED;
  if (had_udp_port) report_udp_port(ntohs(socket->local.sin_port));
}

struct socket *find_socket_by_inode(uint64_t inode) {
  for_each_socket(socket)
    if (socket->inode == inode) return socket;
  return NULL;
}

/** Returns the simulated socket in the call's first argument, or NULL for any other descriptor. */
struct socket *find_socket_argument(struct thread *thread) {
  struct stat status;
  bool found = stat_descriptor(thread, (int)thread->call.arg1, &status) && S_ISSOCK(status.st_mode);
  struct socket *socket = found ? find_socket_by_inode(status.st_ino) : NULL;
  thread->uses_network |= socket != NULL;
  return socket;
}

/** Whether the program has closed the socket, and not only shut down its writing side. */
bool is_closed(const struct socket *socket) {
  struct pollfd request = { socket->tracer_end, 0, 0 };
  return poll(&request, 1, 0) > 0 && request.revents & (POLLHUP | POLLERR);
}

int take_error(struct socket *socket) {
  int error = socket->error;
  socket->error = 0;
  return error;
}

/** Adds a record with a short text to the reply; see connections.c. */
void add_text_record(const char *kind, int id, int64_t number, const char *format, ...) {
  char text[256];
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(text, sizeof text, format, arguments);
  va_end(arguments);
  memcpy(add_record(kind, id, number, strlen(text)), text, strlen(text));
}

bool is_loopback(in_addr_t address) {
  return ntohl(address) >> 24 == IN_LOOPBACKNET;
}

/** Returns the address from which this host sends to `destination`. Linux takes the wildcard for loopback. */
in_addr_t source_address_for(in_addr_t destination) {
  return is_loopback(destination) || destination == INADDR_ANY ? htonl(INADDR_LOOPBACK) : own_address;
}

/** Whether `other` holds a port of the same protocol as `socket`. Connections do not, as with SO_REUSEADDR. */
static bool holds_port(const struct socket *other, const struct socket *socket, in_port_t port) {
  const bool is_tcp = other->stage == NEW || (other->stage == LISTENING && !other->has_output_ended);
  return other != socket && other->local.sin_port == port && (socket->stage == UDP ? other->stage == UDP : is_tcp);
}

/** Whether another socket keeps this one from the address; see SO_REUSEADDR and SO_REUSEPORT in socket(7). */
bool is_port_taken(const struct socket *socket, struct sockaddr_in address) {
  for_each_socket(other) {
    if (!holds_port(other, socket, address.sin_port)) continue;
    const in_addr_t ours = address.sin_addr.s_addr, theirs = other->local.sin_addr.s_addr;
    const int *our_options = socket->options.values, *their_options = other->options.values;
    if (ours != theirs && ours != INADDR_ANY && theirs != INADDR_ANY) continue;
    if (our_options[REUSE_PORT] && their_options[REUSE_PORT]) continue;
    if (our_options[REUSE_ADDRESS] && their_options[REUSE_ADDRESS] && other->stage != LISTENING) continue;
    // close(2) is not intercepted, so a closed socket would otherwise hold its port until all threads wait.
    release_if_closed(other);
    if (other->stage != UNUSED) return true;
  }
  return false;
}

static in_port_t allocate_port(const struct socket *socket) {
  static unsigned count;
  for (;;) {
    const in_port_t port = htons(FIRST_EPHEMERAL_PORT + count++ % EPHEMERAL_PORT_COUNT);
    bool is_free = true;
    for_each_socket(other) is_free = is_free && !holds_port(other, socket, port);
    if (is_free) return port;
  }
}

/** Binds a TCP or UDP socket, to an ephemeral port for 0. Returns 0, or a negated errno. */
int bind_socket(struct socket *socket, struct sockaddr_in address) {
  const in_addr_t ip = address.sin_addr.s_addr;
  if (ip != INADDR_ANY && !is_loopback(ip) && ip != own_address) return -EADDRNOTAVAIL;
  if (socket->local.sin_port != 0 || socket->stage > NEW) return -EINVAL;
  if (address.sin_port != 0 && is_port_taken(socket, address)) return -EADDRINUSE;
  socket->local.sin_addr = address.sin_addr;
  socket->local.sin_port = address.sin_port != 0 ? address.sin_port : allocate_port(socket);
  if (socket->stage == UDP) report_udp_port(ntohs(socket->local.sin_port));
  return 0;
}

/** How well a socket fits a packet: 0 if not at all. The simulator has decided that the packet reaches the port. */
static int rank_receiver(const struct socket *socket, enum socket_stage stage, int port, in_addr_t address) {
  if (socket->stage != stage || socket->has_output_ended || ntohs(socket->local.sin_port) != port) return 0;
  if (stage == UDP && socket->remote.sin_port != 0) return 0;
  const in_addr_t bound = socket->local.sin_addr.s_addr;
  return bound == address ? 3 : bound == INADDR_ANY ? 2 : 1;
}

/** Returns the LISTENING or unconnected UDP socket for a packet to `address`, or NULL. `turn` chooses among equals. */
struct socket *choose_receiver(enum socket_stage stage, int port, in_addr_t address, unsigned turn) {
  int best_rank = 1;
  unsigned count = 0;
  for_each_socket(socket) {
    const int rank = rank_receiver(socket, stage, port, address);
    if (rank > best_rank) best_rank = rank, count = 0;
    if (rank == best_rank) count++;
  }
  unsigned skipped = 0;
  for_each_socket(socket)
    if (rank_receiver(socket, stage, port, address) == best_rank && skipped++ == turn % count) return socket;
  return NULL;
}
