/**
 * Moves data between the simulator and the program's sockets. Each is one end of a Unix socket pair, and the
 * tracer holds the other (`tracer_end`). The simulator's requests and the tracer's replies carry a list of
 * records. Each record is a line `KIND CONNECTION NUMBER SIZE`, followed by SIZE bytes.
 *
 * | in a request | NUMBER                        | bytes                   |
 * | ------------ | ----------------------------- | ----------------------- |
 * | accept       | local port                    | remote address and port |
 * | open         | local port                    |                         |
 * | data         |                               | received data           |
 * | end          |                               |                         |
 * | reset        | errno                         |                         |
 * | sent         | bytes accepted by the network |                         |
 * | signal       | signal for the first process  |                         |
 * | clock        | ms that the wall clock is off |                         |
 *
 * | in a reply       | NUMBER                                     | bytes           |
 * | ---------------- | ------------------------------------------ | --------------- |
 * | listen, unlisten | local port                                 | local address   |
 * | connect          | remote port                                | remote address  |
 * | data             |                                            | data to send    |
 * | end              | 1 if closed, 0 if only shut down to write  |                 |
 * | reset            |                                            |                 |
 * | full             | 1 if input is backed up, 0 once it drained |                 |
 * | output           | 1 for standard output, 2 for error         | what it wrote   |
 * | refused          | errno, as Linux may give it too            | the call        |
 * | not-simulated    | errno, which Linux would not give          | the call        |
 * | spin, hang       |                                            | thread, place   |
 *
 * The simulator assigns odd connection ids, and the tracer even ones.
 */
#include "fs/fs.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_SOCKETS = 4096, FIRST_EPHEMERAL_PORT = 32768 };
/** Limit of bytes that the program has written and the network has not accepted yet. Further writes block. */
static const int64_t SEND_WINDOW_BYTES = 256 << 10;

uint32_t own_address;
static struct socket sockets[MAX_SOCKETS];
static int socket_slot_count;

bool has_network(void) {
  return own_address != 0;
}

/** Returns an unused slot, or else that of the oldest failed connection, or else NULL. */
static struct socket *find_reusable_slot(void) {
  struct socket *slot = NULL;
  for (int i = 0; i < socket_slot_count; i++) {
    struct socket *candidate = &sockets[i];
    if (candidate->stage != UNUSED && candidate->stage != FAILED) continue;
    bool is_older = slot != NULL && candidate->stage == slot->stage && candidate->id < slot->id;
    // UNUSED comes before FAILED in `enum socket_stage`.
    if (slot == NULL || candidate->stage < slot->stage || is_older) slot = candidate;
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
  return slot;
}

static void release_socket(struct socket *socket) {
  if (socket->tracer_end != NO_FD) close(socket->tracer_end);
  socket->tracer_end = NO_FD;
  socket->stage = UNUSED;
}

struct socket *find_socket_by_inode(uint64_t inode) {
  for (int i = 0; i < socket_slot_count; i++)
    if (sockets[i].stage != UNUSED && sockets[i].inode == inode) return &sockets[i];
  return NULL;
}

/** Returns the first socket that listens on a port and was not shut down, or NULL. */
struct socket *find_listener(int port) {
  for (int i = 0; i < socket_slot_count; i++)
    if (sockets[i].stage == LISTENING && !sockets[i].has_output_ended && ntohs(sockets[i].local.sin_port) == port)
      return &sockets[i];
  return NULL;
}

/** Returns the next ephemeral port that no socket listens on. */
int allocate_port(void) {
  static int next_port = FIRST_EPHEMERAL_PORT;
  while (find_listener(next_port) != NULL) next_port++;
  return next_port++;
}

static bool is_pending_for(const struct socket *socket, const struct socket *server) {
  return socket->stage == PENDING && socket->local.sin_port == server->local.sin_port;
}

/** Writes a byte to a listening socket, so that it polls as readable. Returns false if it is full. */
static bool announce_connection(const struct socket *server) {
  const char byte = 0;
  return write(server->tracer_end, &byte, 1) == 1;
}

/** Tells a listening socket of the connections that another one on its port has not accepted. */
void announce_pending_connections(const struct socket *server) {
  for (int i = 0; i < socket_slot_count; i++)
    if (is_pending_for(&sockets[i], server)) announce_connection(server);
}

/** Returns the oldest connection that `server` has not accepted yet, or NULL. */
struct socket *find_pending_connection(const struct socket *server) {
  struct socket *oldest = NULL;
  for (int i = 0; i < socket_slot_count; i++) {
    struct socket *candidate = &sockets[i];
    if (!is_pending_for(candidate, server)) continue;
    if (oldest == NULL || candidate->id < oldest->id) oldest = candidate;
  }
  return oldest;
}

int take_error(struct socket *socket) {
  int error = socket->error;
  socket->error = 0;
  return error;
}

/** Asks the simulator to connect the socket. It answers with an `open` or a `reset` record. */
void request_connection(struct socket *socket, struct sockaddr_in peer) {
  char text[INET_ADDRSTRLEN];
  inet_ntop(AF_INET, &peer.sin_addr, text, sizeof text);
  memcpy(add_record("connect", socket->id, ntohs(peer.sin_port), strlen(text)), text, strlen(text));
  socket->stage = CONNECTING;
  socket->remote = peer;
  socket->local.sin_addr.s_addr = own_address;
}

/**
 * Queues an incoming connection for the socket that listens on its port.
 * @param address the remote address and port, as in "10.0.0.2 32768\n"
 */
static void accept_peer(int id, int port, char *address) {
  char *peer_port = strchr(address, ' ');
  *peer_port++ = 0;
  struct socket *server = find_listener(port);
  if (server == NULL || !announce_connection(server)) {
    add_record("reset", id, 0, 0);
    return;
  }
  struct socket *socket = add_socket();
  socket->stage = PENDING;
  socket->id = id;
  socket->local = (struct sockaddr_in){ .sin_port = htons(port), .sin_addr.s_addr = own_address };
  socket->remote = (struct sockaddr_in){ .sin_port = htons(atoi(peer_port)), .sin_addr.s_addr = inet_addr(address) };
}

/** Completes a connect: drains the filler with which `before_connect` made the socket unwritable. */
static void open_connection(struct socket *socket, int port) {
  char filler[65536];
  while (read(socket->tracer_end, filler, sizeof filler) > 0) continue;
  socket->local.sin_port = htons(port);
  socket->stage = OPEN;
}

static bool deliver_input(struct socket *socket);

/**
 * Closing a Unix socket with unread data resets its peer. So this sends a byte from the program's end, then
 * closes the tracer's end without reading it.
 */
static void reset_connection(struct socket *socket, int error) {
  // Data that arrived before the reset can still be read.
  if (socket->stage == OPEN) deliver_input(socket);
  struct thread *owner = find_thread(socket->pid);
  // With EPIPE the peer had ended its output before, so reads just see the end.
  int fd = owner == NULL || socket->stage != OPEN || error == EPIPE ? NO_FD : duplicate_descriptor(owner, socket->descriptor);
  char byte = 0;
  if (fd != NO_FD) {
    struct stat status;
    // The program may have closed the descriptor and reused its number for another file.
    if (fstat(fd, &status) == 0 && status.st_ino == socket->inode) send(fd, &byte, 1, MSG_DONTWAIT | MSG_NOSIGNAL);
    close(fd);
  }
  // A connection that was not accepted has no socket pair yet.
  if (socket->tracer_end != NO_FD) close(socket->tracer_end);
  socket->tracer_end = NO_FD;
  socket->error = error;
  socket->stage = socket->stage == PENDING ? UNUSED : FAILED;
}

static void apply_record(const char *kind, int id, int64_t number, char *bytes, size_t size) {
  if (strcmp(kind, "accept") == 0) return accept_peer(id, (int)number, bytes);
  if (strcmp(kind, "signal") == 0) return signal_program((int)number);
  if (strcmp(kind, "clock") == 0) return shift_wall_clock(number * MILLISECOND);
  if (strcmp(kind, "synced") == 0) return finish_sync(id, (int)number);
  if (strcmp(kind, "disk-full") == 0) return (void)(is_disk_full = number);
  struct socket *socket = NULL;
  // The stages after LISTENING are those of a connection.
  for (int i = 0; i < socket_slot_count && socket == NULL; i++)
    if (sockets[i].id == id && sockets[i].stage > LISTENING) socket = &sockets[i];
  // The program has closed the socket in the meantime. The simulator will learn that from the reply.
  if (socket == NULL) return;
  if (strcmp(kind, "data") == 0) memcpy(extend_buffer(&socket->input, size), bytes, size);
  else if (strcmp(kind, "open") == 0) open_connection(socket, (int)number);
  else if (strcmp(kind, "end") == 0) socket->is_eof_pending = true;
  else if (strcmp(kind, "reset") == 0) reset_connection(socket, (int)number);
  else if (strcmp(kind, "sent") == 0) socket->send_window += number;
}

/** Applies the network records in the payload of a request. */
void apply_network_records(char *bytes, size_t size) {
  for (char *end = bytes + size; bytes < end;) {
    char *kind = bytes, *rest = strchr(bytes, ' ');
    *rest = 0;
    int id = (int)strtol(rest + 1, &rest, 10);
    int64_t number = strtoll(rest, &rest, 10);
    size_t record_size = strtoull(rest, &rest, 10);
    apply_record(kind, id, number, rest + 1, record_size);
    bytes = rest + 1 + record_size;
    recheck_parked_threads();
  }
}

/** Writes buffered input to the socket pair. Returns whether the program got data or end of file. */
static bool deliver_input(struct socket *socket) {
  if (socket->input.size == 0 && !socket->is_eof_pending) return false;
  ssize_t sent = 0;
  if (socket->input.size > 0) sent = send(socket->tracer_end, socket->input.bytes, socket->input.size, MSG_NOSIGNAL);
  // The program no longer reads, so drop the input. `collect_output` reports the close.
  if (sent < 0 && errno != EAGAIN) sent = socket->input.size;
  if (sent > 0) {
    socket->input.size -= sent;
    memmove(socket->input.bytes, socket->input.bytes + sent, socket->input.size);
  }
  bool is_full = socket->input.size > 0;
  if (is_full != socket->is_full) add_record("full", socket->id, is_full, 0);
  socket->is_full = is_full;
  if (!is_full && socket->is_eof_pending) {
    shutdown(socket->tracer_end, SHUT_WR);
    socket->is_eof_pending = false;
    return true;
  }
  return sent > 0;
}

/** Whether the program has closed the socket, and not only shut down its writing side. */
static bool is_closed(struct socket *socket) {
  struct pollfd request = { socket->tracer_end, 0, 0 };
  return poll(&request, 1, 0) > 0 && request.revents & (POLLHUP | POLLERR);
}

/**
 * Tells the simulator that the program has stopped writing to a socket, or has closed it. Returns true if
 * another listener takes over its port instead, which may unblock a thread.
 */
static bool end_output(struct socket *socket, bool was_reset) {
  bool closed = was_reset || is_closed(socket);
  const bool had_ended = socket->has_output_ended;
  socket->has_output_ended = true;
  const int port = ntohs(socket->local.sin_port);
  const struct socket *successor = socket->stage == LISTENING ? find_listener(port) : NULL;
  if (successor != NULL) announce_pending_connections(successor);
  else if (socket->stage == LISTENING) add_record("unlisten", socket->id, port, 0);
  else if (was_reset) add_record("reset", socket->id, 0, 0);
  else if (socket->stage != NEW && (closed || !had_ended)) add_record("end", socket->id, closed, 0);
  if (closed) release_socket(socket);
  return successor != NULL;
}

/** close(2) is not intercepted, so a closed listener would otherwise hold its port until all threads wait. */
void release_closed_listeners(int port) {
  for (struct socket *server; (server = find_listener(port)) != NULL && is_closed(server);) end_output(server, false);
}

/** Adds what the program wrote to the reply, up to the send window. Returns whether that may unblock a thread. */
static bool collect_output(struct socket *socket) {
  char bytes[65536];
  bool has_read = false;
  // Nothing to forward: the pair holds only the filler of `before_connect`, or the output has ended.
  if (socket->stage == CONNECTING || socket->has_output_ended) {
    if (is_closed(socket)) end_output(socket, false);
    return false;
  }
  while (socket->send_window > 0) {
    size_t max_size = socket->send_window < (int64_t)sizeof bytes ? (size_t)socket->send_window : sizeof bytes;
    ssize_t size = read(socket->tracer_end, bytes, max_size);
    if (size < 0 && errno == EAGAIN) break;
    if (size <= 0) return end_output(socket, size < 0) || has_read;
    memcpy(add_record("data", socket->id, 0, size), bytes, size);
    socket->send_window -= size;
    has_read = true;
  }
  return has_read;
}

/** Moves pending data between the socket pairs and the simulator. Returns whether any was moved. */
bool transfer_socket_data(void) {
  bool has_moved = false;
  for (int i = 0; i < socket_slot_count; i++) {
    if (sockets[i].tracer_end == NO_FD) continue;
    if (sockets[i].stage == OPEN && deliver_input(&sockets[i])) has_moved = true;
    if (collect_output(&sockets[i])) has_moved = true;
  }
  if (has_moved) recheck_parked_threads();
  return has_moved;
}
