/**
 * Moves data between the simulator and the program's sockets. Each is one end of a Unix socket pair, and the
 * tracer holds the other (`tracer_end`). The simulator assigns odd connection ids, and the tracer even ones.
 */
#include "fs/fs.h"
#include "fs/watch.h"
#include "hand_offs.h"
#include "origins.h"
#include "preemption.h"
#include "sockets.h"
#include "stepping.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/** The `activity_count` at which all output had been collected, or 0 if some may be left. */
static uint64_t collected_at;

static bool is_pending_for(const struct socket *socket, const struct socket *server) {
  return socket->stage == PENDING && socket->local.sin_port == server->local.sin_port &&
         socket->listener_address == server->local.sin_addr.s_addr;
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

/** Asks the simulator to connect the socket. It answers with an `open` or a `reset` record. */
void request_connection(struct socket *socket, struct sockaddr_in peer) {
  add_text_record("connect", socket->id, ntohs(peer.sin_port), "%s", inet_ntoa(peer.sin_addr));
  socket->stage = CONNECTING;
  socket->remote = peer;
  socket->local.sin_addr.s_addr = source_address_for(peer.sin_addr.s_addr);
  if (socket->options.values[KEEP_ALIVE] || socket->options.values[USER_TIMEOUT]) report_timeouts(socket);
}

/**
 * Queues an incoming connection for a socket that listens on its port. Sockets that share the port take turns.
 * @param addresses the remote address and port, and the local address, as in "10.0.0.2 32768 10.0.0.1\n"
 */
static void accept_peer(int id, int port, char *addresses) {
  static unsigned turn;
  char remote[INET_ADDRSTRLEN] = "", local[INET_ADDRSTRLEN] = "";
  int remote_port = 0;
  *strchr(addresses, '\n') = 0;
  sscanf(addresses, "%15s %d %15s", remote, &remote_port, local);
  struct socket *server = choose_receiver(LISTENING, port, inet_addr(local), turn++);
  if (server == NULL || !announce_connection(server)) {
    add_record("reset", id, 0, 0);
    return;
  }
  struct socket *socket = add_socket();
  socket->stage = PENDING;
  socket->id = id;
  socket->listener_address = server->local.sin_addr.s_addr;
  socket->local.sin_port = htons(port);
  socket->local.sin_addr.s_addr = inet_addr(local);
  socket->remote.sin_port = htons(remote_port);
  socket->remote.sin_addr.s_addr = inet_addr(remote);
}

/** Completes a connect: drains the filler with which `before_connect` made the socket unwritable. */
static void open_connection(struct socket *socket, int port) {
  char filler[65536];
  while (read(socket->tracer_end, filler, sizeof filler) > 0) continue;
  socket->local.sin_port = htons(port);
  socket->stage = OPEN;
  collected_at = 0;
}

static bool deliver_input(struct socket *socket);

/** Closes the tracer's end of the pair. socket_io.c returns the error where the program would see end of file. */
static void reset_connection(struct socket *socket, int error) {
  // Data that arrived before the reset can still be read.
  if (socket->stage == OPEN) deliver_input(socket);
  // A connection that was not accepted has no socket pair yet.
  if (socket->tracer_end != NO_FD) close(socket->tracer_end);
  socket->tracer_end = NO_FD;
  socket->error = error;
  socket->stage = socket->stage == PENDING ? UNUSED : FAILED;
}

static void apply_record(const char *kind, int id, int64_t number, char *bytes, size_t size) {
  if (strcmp(kind, "input") == 0) return add_pending_input(bytes, size);
  if (strcmp(kind, "accept") == 0) return accept_peer(id, (int)number, bytes);
  if (strcmp(kind, "datagram") == 0) return deliver_datagram(id, (int)number, bytes, size);
  if (strcmp(kind, "unreachable") == 0) return deliver_unreachable(id, (int)number, bytes);
  if (strcmp(kind, "signal") == 0) return signal_program((int)number);
  if (strcmp(kind, "seed") == 0) return drop_stale_epoll_items(), seed_randomness(number);
  if (strcmp(kind, "clock") == 0) return shift_wall_clock(number * MILLISECOND);
  if (strcmp(kind, "track-origins") == 0) return start_tracking_origins();
  if (strcmp(kind, "slow-hand-offs") == 0) return slow_hand_offs();
  if (strcmp(kind, "preempt") == 0) return plan_preemptions(bytes, size);
  if (strcmp(kind, "dump-threads") == 0) return ask_for_thread_dump(id);
  if (strcmp(kind, "keep-holding") == 0) return keep_holding(id);
  if (strcmp(kind, "release") == 0) return release_thread(id);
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
  else if (strcmp(kind, "check-unread") == 0 && (socket->stage == PENDING || has_unread_data(socket))) add_record("unread", id, 0, 0);
}

/** Applies the records in the payload of a request. */
void apply_records(char *bytes, size_t size) {
  for (char *end = bytes + size; bytes < end;) {
    char *kind = bytes, *rest = strchr(bytes, ' ');
    *rest = 0;
    int id = (int)strtol(rest + 1, &rest, 10);
    int64_t number = strtoll(rest, &rest, 10);
    size_t record_size = strtoull(rest, &rest, 10);
    bytes = rest + 1 + record_size;
    // Threads that are checked once more could run in another order than without the watch.
    if (strcmp(kind, "watch-files") == 0) watch_files(number, rest + 1, record_size);
    else if (strcmp(kind, "ask-at-points") == 0) asks_at_points = number;
    else if (!apply_stepping_record(kind)) apply_record(kind, id, number, rest + 1, record_size), recheck_parked_threads();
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

/** Returns another socket that listens on the same address and port as one that has stopped, or NULL. */
static struct socket *find_successor(const struct socket *server) {
  const in_addr_t address = server->local.sin_addr.s_addr;
  struct socket *other = choose_receiver(LISTENING, ntohs(server->local.sin_port), address, 0);
  return other != NULL && other->local.sin_addr.s_addr == address ? other : NULL;
}

/**
 * Tells the simulator that the program has stopped writing to a socket, or has closed it. Returns true if
 * another listener takes over its port instead, which may unblock a thread.
 */
static bool end_output(struct socket *socket, bool was_reset) {
  bool closed = was_reset || is_closed(socket);
  const bool had_ended = socket->has_output_ended;
  socket->has_output_ended = true;
  const struct socket *successor = socket->stage == LISTENING ? find_successor(socket) : NULL;
  const struct linger linger = socket->options.linger;
  if (successor != NULL) announce_pending_connections(successor);
  else if (socket->stage == LISTENING)
    add_text_record("unlisten", socket->id, ntohs(socket->local.sin_port), "%s", inet_ntoa(socket->local.sin_addr));
  else if (was_reset || (closed && linger.l_onoff && linger.l_linger == 0)) add_record("reset", socket->id, 0, 0);
  else if (socket->stage > NEW && (closed || !had_ended)) add_record("end", socket->id, closed, 0);
  if (closed) release_socket(socket);
  return successor != NULL;
}

/** For a socket that has no output to collect. */
void release_if_closed(struct socket *socket) {
  if (is_closed(socket)) end_output(socket, false);
}

/**
 * Adds what the program wrote to the reply, up to the send window. Returns whether that may unblock a thread.
 * @param events what poll(2) has just reported, or 0 if that is not known
 */
static bool collect_output(struct socket *socket, short events) {
  char bytes[65536];
  bool has_read = false;
  // Nothing to forward: datagrams are sent at once, the pair holds only the filler of `before_connect`, or the output has ended.
  if (socket->stage < NEW || socket->stage == CONNECTING || socket->has_output_ended) {
    release_if_closed(socket);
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
    // The pair is empty, and no end or error follows.
    if (events == POLLIN && (size_t)size < max_size) break;
  }
  return has_read;
}

/** Moves pending data between the socket pairs and the simulator. Returns whether any was moved. */
bool transfer_socket_data(void) {
  bool has_moved = false;
  // One poll(2) replaces a read(2) of each socket.
  struct pollfd polled[socket_slot_count + 1];
  int count = 0;
  for (int i = 0; i < socket_slot_count; i++)
    if (sockets[i].tracer_end != NO_FD) polled[count++] = (struct pollfd){ sockets[i].tracer_end, POLLIN | POLLRDHUP, 0 };
  while (count > 0 && collected_at != activity_count && poll(polled, count, 0) < 0)
    if (errno != EINTR) end_program("network-failed", errno);
  collected_at = activity_count;
  for (int i = 0, next = 0; i < socket_slot_count; i++) {
    if (sockets[i].tracer_end == NO_FD) continue;
    const short events = polled[next++].revents;
    // The end of the input may be all that keeps a socket from being closed.
    const bool may_have_output = events != 0 || sockets[i].is_eof_pending;
    if (sockets[i].stage == OPEN && deliver_input(&sockets[i])) has_moved = true;
    if (may_have_output && collect_output(&sockets[i], events)) has_moved = true;
    if (may_have_output && sockets[i].send_window <= 0) collected_at = 0;
  }
  if (has_moved) recheck_parked_threads();
  return has_moved;
}

/** Called when the program ends. What it has written is still sent, however much that is. */
void flush_sockets(void) {
  for_each_socket(socket) {
    socket->send_window = INT32_MAX;
    if (socket->stage == OPEN) collect_output(socket, 0);
  }
}
