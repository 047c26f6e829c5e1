#include "http.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/param.h>
#include <unistd.h>

#include "options.h"
#include "system.h"

enum { POOL_SIZE = 4, CALL_TIMEOUT_MS = 1000, MAX_EVENTS = 32 };

typedef struct {
  /** The events that epoll watches, or 0 if the connection is closed. */
  unsigned events;
  Text input, output;
  /** The latest call. Its peer is NOBODY if the other side has opened the connection. */
  Call call;
  /** When the call times out, or 0 if the connection is idle. */
  long deadline;
  bool closes_after_response;
} Connection;

static Connection connections[MAX_CONNECTIONS];
static HttpHandlers handlers;
static int epoll_fd, listener;

static void watch(int fd, unsigned events) {
  if (connections[fd].events == events) return;
  struct epoll_event event = {.events = events, .data.fd = fd};
  check(epoll_ctl(epoll_fd, connections[fd].events ? EPOLL_CTL_MOD : EPOLL_CTL_ADD, fd, &event), "epoll_ctl");
  connections[fd].events = events;
}

static void close_connection(int fd) {
  close(fd);
  clear_text(&connections[fd].input);
  clear_text(&connections[fd].output);
  connections[fd] = (Connection){0};
  handlers.on_close(fd);
}

static void send_output(int fd) {
  Text *output = &connections[fd].output;
  long sent = send(fd, output->bytes, output->size, MSG_NOSIGNAL);
  bool has_failed = sent < 0 && errno != EAGAIN;
  if (sent > 0) {
    output->size -= sent;
    memmove(output->bytes, output->bytes + sent, output->size + 1);
  }
  if (has_failed || (!output->size && connections[fd].closes_after_response)) close_connection(fd);
  else watch(fd, output->size ? EPOLLIN | EPOLLOUT : EPOLLIN);
}

/** Completes a message whose first line is in the output, and sends it unless the socket is not writable yet. */
static void send_body(int fd, const char *body) {
  append_text(&connections[fd].output, "Content-Length: %zu\r\n\r\n%s", strlen(body), body);
  if (!(connections[fd].events & EPOLLOUT)) send_output(fd);
}

void send_response(int fd, int status, const char *body) {
  append_text(&connections[fd].output, "HTTP/1.1 %d %s\r\n", status, status == 200 ? "OK" : "Error");
  send_body(fd, body);
}

void send_redirect(int fd, int host, const char *key) {
  append_text(&connections[fd].output, "HTTP/1.1 307 Temporary Redirect\r\nLocation: http://%s:%d/%s\r\n",
              options.addresses[host], PORT, key);
  send_body(fd, "");
}

static int open_socket(void) {
  int fd = check(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0), "socket");
  check(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)), "setsockopt");
  return fd;
}

static int connect_to(int peer) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(PORT)};
  address.sin_addr.s_addr = inet_addr(options.addresses[peer]);
  int fd = open_socket();
  if (fd >= MAX_CONNECTIONS || (connect(fd, (struct sockaddr *)&address, sizeof address) < 0 && errno != EINPROGRESS)) {
    close(fd);
    return -1;
  }
  watch(fd, EPOLLIN | EPOLLOUT);
  return fd;
}

/** Returns an idle or new connection to the peer, or -1. Calls that have timed out give up their place. */
static int take_from_pool(int peer, long now) {
  int busy = 0;
  for (int fd = 0; fd < MAX_CONNECTIONS; fd++) {
    if (connections[fd].call.peer != peer) continue;
    if (!connections[fd].deadline) return fd;
    if (connections[fd].deadline <= now) close_connection(fd);
    else busy++;
  }
  return busy < POOL_SIZE ? connect_to(peer) : -1;
}

void call_peer(Call call, const char *path, const char *body) {
  long now = now_ms();
  int fd = take_from_pool(call.peer, now);
  if (fd < 0) return;
  connections[fd].call = call;
  connections[fd].deadline = now + CALL_TIMEOUT_MS;
  append_text(&connections[fd].output, "POST %s HTTP/1.1\r\nHost: %s\r\n", path, options.addresses[call.peer]);
  send_body(fd, body);
}

/** Returns the body of a message, or NULL while the message is incomplete. */
static const char *find_body(const char *message) {
  static const char HEADER[] = "\r\nContent-Length:";
  const char *gap = strstr(message, "\r\n\r\n"), *header = strcasestr(message, HEADER);
  size_t size = header ? atol(header + strlen(HEADER)) : 0;
  return gap && strlen(gap + 4) >= size ? gap + 4 : NULL;
}

static void receive_input(int fd) {
  Connection *connection = &connections[fd];
  char chunk[16384], method[8], path[128];
  int size = read(fd, chunk, sizeof chunk);
  if (size <= 0) {
    if (size == 0 || errno != EAGAIN) close_connection(fd);
    return;
  }
  append_text(&connection->input, "%.*s", size, chunk);
  const char *body = find_body(connection->input.bytes);
  if (!body) return;
  // A handler may close the connection, so the message is taken out of it first.
  Text message = connection->input;
  connection->input = (Text){0};
  connection->deadline = 0;
  connection->closes_after_response = strcasestr(message.bytes, "\r\nConnection: close");
  if (connection->call.peer != NOBODY) connection->call.on_reply(connection->call, body);
  else if (sscanf(message.bytes, "%7s %127s", method, path) == 2) handlers.on_request(fd, method, path, body);
  else close_connection(fd);
  clear_text(&message);
}

static void accept_connection(void) {
  int fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK);
  if (fd >= MAX_CONNECTIONS) close(fd);
  else if (fd >= 0) watch(fd, EPOLLIN);
}

void start_http(HttpHandlers new_handlers) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(PORT)};
  handlers = new_handlers;
  epoll_fd = check(epoll_create1(0), "epoll_create1");
  listener = open_socket();
  check(setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int)), "setsockopt");
  check(bind(listener, (struct sockaddr *)&address, sizeof address), "bind");
  check(listen(listener, SOMAXCONN), "listen");
  watch(listener, EPOLLIN);
}

void poll_http(long deadline) {
  struct epoll_event events[MAX_EVENTS];
  long timeout = deadline - now_ms();
  int count = epoll_wait(epoll_fd, events, MAX_EVENTS, MAX(timeout, 0));
  if (errno != EINTR) check(count, "epoll_wait");
  for (int i = 0; i < count; i++) {
    int fd = events[i].data.fd;
    if (fd == listener) accept_connection();
    else if (connections[fd].events & EPOLLOUT) send_output(fd);
    else if (connections[fd].events) receive_input(fd);
  }
}
