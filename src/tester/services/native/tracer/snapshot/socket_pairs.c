/**
 * Unix sockets, which are the only real ones that a program has; see unix(7). Containers need not tell which is the
 * peer of which, so saving disturbs one end and looks where that shows.
 */
#include "saved.h"

#include <poll.h>
#include <stdlib.h>

static const int OPTION_NAMES[] = { SO_SNDBUF, SO_RCVBUF, SO_PASSCRED, SO_RCVTIMEO, SO_SNDTIMEO, SO_RCVLOWAT };
enum { OPTION_COUNT = sizeof OPTION_NAMES / sizeof *OPTION_NAMES, CHUNK_BYTES = 65536, MAX_MESSAGE_BYTES = 1 << 20 };

struct option_value {
  socklen_t size;
  union {
    int number;
    char bytes[16];
  };
};

struct saved_socket {
  int type;
  bool is_listening, is_connected, is_input_shut, has_hung_up, was_reset;
  struct unix_address name, peer_name;
  /** NULL if the peer has been closed. */
  struct open_file *peer;
  /** Those that a new socket has have the size 0. */
  struct option_value options[OPTION_COUNT];
};

#define for_each_socket_file(name) \
  for_each(name, get_snapshot()->files) \
    if (name->kind == SOCKET)

static struct option_value read_option(int fd, int name) {
  struct option_value value = { .size = sizeof value.bytes };
  require(getsockopt(fd, SOL_SOCKET, name, value.bytes, &value.size) == 0, "read a socket option");
  return value;
}

static bool has_name(const struct unix_address *address) {
  return address->size > sizeof(sa_family_t);
}

static short poll_now(int fd) {
  struct pollfd request = { fd, POLLIN | POLLRDHUP, 0 };
  return poll(&request, 1, 0) > 0 ? request.revents : 0;
}

static void drain_socket(struct open_file *file) {
  const int type = file->socket->type;
  char *bytes = malloc(MAX_MESSAGE_BYTES);
  // A stream gets its bytes back in the parts in which `before_connect` fills one, so that it is as full as it was.
  const size_t capacity = type == SOCK_STREAM ? CHUNK_BYTES : MAX_MESSAGE_BYTES;
  for (ssize_t size; (size = recv(file->fd, bytes, capacity, MSG_DONTWAIT)) > 0 || (size == 0 && type == SOCK_DGRAM && !file->socket->is_input_shut);)
    append(file->queue)->bytes = (struct iovec){ keep_copy(bytes, size), size };
  free(bytes);
}

static void inspect_socket(struct open_file *file, int new_socket) {
  struct saved_socket *socket = file->socket = keep(sizeof *socket);
  const short events = poll_now(file->fd);
  socket->type = read_option(file->fd, SO_TYPE).number;
  socket->is_listening = read_option(file->fd, SO_ACCEPTCONN).number;
  socket->was_reset = read_option(file->fd, SO_ERROR).number != 0;
  socket->name.size = socket->peer_name.size = sizeof socket->name.value;
  require(getsockname(file->fd, (struct sockaddr *)&socket->name.value, &socket->name.size) == 0, "read the name of a socket");
  socket->is_connected = getpeername(file->fd, (struct sockaddr *)&socket->peer_name.value, &socket->peer_name.size) == 0;
  socket->is_input_shut = events & POLLRDHUP;
  socket->has_hung_up = events & POLLHUP;
  if (socket->is_listening && events & POLLIN) give_up(BE_READY_LATER, "a connection to one of its Unix sockets has not been accepted");
  if (socket->type == SOCK_DGRAM && has_name(&socket->name) && events & POLLIN)
    give_up(BE_READY_LATER, "a datagram waits at one of its Unix sockets");
  for (int i = 0; i < OPTION_COUNT; i++) {
    const struct option_value value = read_option(file->fd, OPTION_NAMES[i]), initial = read_option(new_socket, OPTION_NAMES[i]);
    if (memcmp(value.bytes, initial.bytes, value.size) != 0) socket->options[i] = value;
  }
}

static bool sends_to_name(const struct saved_socket *socket) {
  return socket->type == SOCK_DGRAM && socket->is_connected && has_name(&socket->peer_name);
}

static bool lacks_peer(const struct saved_socket *socket) {
  return socket->is_connected && !socket->has_hung_up && socket->peer == NULL && !sends_to_name(socket);
}

static void find_peer(struct open_file *file) {
  const bool has_datagrams = file->socket->type == SOCK_DGRAM;
  if (!has_datagrams) shutdown(file->fd, SHUT_RDWR);
  else if (send(file->fd, "", 0, MSG_DONTWAIT | MSG_NOSIGNAL) != 0) give_up(DO_WITHOUT, "one of its Unix sockets for datagrams has lost its peer");
  for_each_socket_file(other) {
    if (other == file || other->socket->type != file->socket->type || !lacks_peer(other->socket)) continue;
    if (!(poll_now(other->fd) & (has_datagrams ? POLLIN : POLLHUP))) continue;
    file->socket->peer = other;
    other->socket->peer = file;
    return;
  }
  give_up(REPORT_IT, "its tracer does not find the peer of one of its Unix sockets");
}

static const struct open_file *find_listener(const struct unix_address *name) {
  for_each_socket_file(file)
    if (file->socket->is_listening && file->socket->name.size == name->size && memcmp(&file->socket->name.value, &name->value, name->size) == 0)
      return file;
  return NULL;
}

void save_sockets(void) {
  const int new_socket = raise_fd(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  for_each_socket_file(file) inspect_socket(file, new_socket);
  close(new_socket);
  for_each_socket_file(file)
    if (file->socket->is_connected) drain_socket(file);
  for_each_socket_file(file)
    if (lacks_peer(file->socket)) find_peer(file);
  for_each_socket_file(file) {
    const struct saved_socket *socket = file->socket;
    if (socket->peer != NULL && has_name(&socket->name) && (has_name(&socket->peer_name) || find_listener(&socket->name) == NULL))
      give_up(DO_WITHOUT, "it has a connection between Unix sockets whose names cannot be restored");
  }
}

static int create_socket(const struct saved_socket *saved) {
  return raise_fd(socket(AF_UNIX, saved->type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
}

static void connect_to_name(int fd, const struct unix_address *name) {
  require(connect(fd, (const struct sockaddr *)&name->value, name->size) == 0, "connect a Unix socket");
}

static void create_unconnected(struct open_file *file) {
  const struct saved_socket *socket = file->socket;
  file->fd = create_socket(socket);
  if (has_name(&socket->name)) require(bind(file->fd, (const struct sockaddr *)&socket->name.value, socket->name.size) == 0, "bind a Unix socket");
  if (socket->is_listening) require(listen(file->fd, INT_MAX) == 0, "listen on a Unix socket");
}

static void restore_options(const struct open_file *file) {
  for (int i = 0; i < OPTION_COUNT; i++) {
    struct option_value value = file->socket->options[i];
    // Linux doubles the size of a buffer when it is set.
    if (OPTION_NAMES[i] == SO_SNDBUF || OPTION_NAMES[i] == SO_RCVBUF) value.number /= 2;
    if (value.size != 0) require(setsockopt(file->fd, SOL_SOCKET, OPTION_NAMES[i], value.bytes, value.size) == 0, "set a socket option");
  }
}

static void fill_socket(const struct open_file *file, int sender) {
  for_each(queued, file->queue)
    require(send(sender, queued->bytes.iov_base, queued->bytes.iov_len, MSG_DONTWAIT | MSG_NOSIGNAL) == (ssize_t)queued->bytes.iov_len, "fill a socket");
}

static void create_connection(struct open_file *file) {
  const struct saved_socket *socket = file->socket;
  struct open_file *peer = socket->peer;
  int ends[2];
  if (peer != NULL && has_name(&socket->peer_name)) return create_connection(peer);
  if (peer != NULL && has_name(&socket->name)) {
    connect_to_name(ends[1] = create_socket(socket), &socket->name);
    ends[0] = accept4(find_listener(&socket->name)->fd, NULL, NULL, SOCK_CLOEXEC);
  } else require(socketpair(AF_UNIX, socket->type | SOCK_CLOEXEC, 0, ends) == 0, "create a pair of sockets");
  file->fd = raise_fd(ends[0]);
  if (peer != NULL) return (void)(peer->fd = raise_fd(ends[1]));
  fill_socket(file, ends[1]);
  // A peer that is closed with unread data leaves ECONNRESET behind.
  if (socket->was_reset) send(file->fd, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL);
  close(ends[1]);
}

void create_sockets(void) {
  for_each_socket_file(file)
    if (!file->socket->is_connected || sends_to_name(file->socket)) create_unconnected(file);
  for_each_socket_file(file) {
    if (sends_to_name(file->socket)) connect_to_name(file->fd, &file->socket->peer_name);
    else if (file->fd == NO_FD) create_connection(file);
    restore_options(file);
  }
  for_each_socket_file(file) {
    if (file->socket->peer != NULL) fill_socket(file, file->socket->peer->fd);
    if (file->socket->is_input_shut) shutdown(file->fd, SHUT_RD);
  }
}
