#include "cases.h"

static int near, far;

CASE(echo) {
  connect_pair(&near, &far);
  SHOW(writev(near, (struct iovec[]){ { "he", 2 }, { "llo", 3 } }, 2));
  SHOW(readv(far, (struct iovec[]){ { buffer, 1 }, { buffer + 1, 9 } }, 2));
  SHOW(strcmp(buffer, "hello") == 0);
  SHOW(read(far, buffer, 0));
}

CASE(addresses) {
  struct sockaddr_in peer;
  connect_pair(&near, &far);
  SHOW(getpeername(far, (struct sockaddr *)&peer, &(socklen_t){ sizeof peer }));
  SHOW(peer.sin_port == address_of(near).sin_port);
  SHOW(ntohl(peer.sin_addr.s_addr));
  SHOW(ntohl(address_of(near).sin_addr.s_addr));
  SHOW(ntohl(address_of(far).sin_addr.s_addr));
  SHOW(sendto(near, "x", 1, 0, ADDRESS(peer)));
}

CASE(not_connected) {
  near = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(recv(near, buffer, 1, 0));
  SHOW(send(near, "x", 1, MSG_NOSIGNAL));
  SHOW(accept(near, NULL, NULL));
  SHOW(recv(0x1234, buffer, 1, 0));
}

CASE(refused) {
  struct sockaddr_in address = address_of(bound_socket(SOCK_STREAM));
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), ADDRESS(address)));
  near = connected_to(SOCK_STREAM | SOCK_NONBLOCK, bound_socket(SOCK_STREAM));
  await_input(near);
  SHOW(get_option(near, SOL_SOCKET, SO_ERROR));
  SHOW(get_option(near, SOL_SOCKET, SO_ERROR));
}

CASE(dont_wait) {
  connect_pair(&near, &far);
  SHOW(recv(near, buffer, 1, MSG_DONTWAIT));
  while (send(near, buffer, sizeof buffer, MSG_DONTWAIT) > 0) continue;
  SHOW(errno);
}

CASE(wait_all) {
  connect_pair(&near, &far);
  if (fork() == 0) {
    for (int i = 0; i < 3; i++) usleep(5000), write(far, "abc", 3);
    _exit(0);
  }
  close(far);
  SHOW(recv(near, buffer, 8, MSG_WAITALL));
  SHOW(strcmp(buffer, "abcabcab") == 0);
  SHOW(recv(near, buffer, 8, MSG_WAITALL));
}

CASE(wait_all_ends_early) {
  connect_pair(&near, &far);
  write(far, "abc", 3);
  await_input(near);
  set_timeout(near, SO_RCVTIMEO, 20);
  SHOW(recv(near, buffer, 8, MSG_WAITALL));
  write(far, "de", 2);
  await_input(near);
  set_timeout(near, SO_RCVTIMEO, 0);
  interrupt_soon();
  SHOW(recv(near, buffer, 8, MSG_WAITALL));
  SHOW(recv(near, buffer, 8, MSG_WAITALL));
}

CASE(peek) {
  connect_pair(&near, &far);
  write(far, "abc", 3);
  SHOW(recv(near, buffer, 9, MSG_PEEK));
  SHOW(recv(near, buffer, 9, 0));
}

CASE(large_write) {
  connect_pair(&near, &far);
  for (size_t i = 0; i < sizeof buffer; i++) buffer[i] = i % 251;
  if (fork() == 0) _exit(write(far, buffer, sizeof buffer) != sizeof buffer);
  char *copy = malloc(sizeof buffer);
  int status;
  SHOW(recv(near, copy, sizeof buffer, MSG_WAITALL));
  SHOW(memcmp(copy, buffer, sizeof buffer) == 0);
  SHOW((wait(&status), status));
}

CASE(receive_timeout) {
  struct timeval time;
  connect_pair(&near, &far);
  set_timeout(near, SO_RCVTIMEO, 20);
  SHOW(read(near, buffer, 1));
  SHOW((getsockopt(near, SOL_SOCKET, SO_RCVTIMEO, &time, &(socklen_t){ sizeof time }), time.tv_usec));
}

CASE(send_timeout) {
  connect_pair(&near, &far);
  set_timeout(near, SO_SNDTIMEO, 20);
  while (write(near, buffer, sizeof buffer) > 0) continue;
  SHOW(errno);
}

CASE(accept_timeout) {
  int server = listener();
  set_timeout(server, SO_RCVTIMEO, 20);
  SHOW(accept(server, NULL, NULL));
}

CASE(half_close) {
  connect_pair(&near, &far);
  shutdown(near, SHUT_WR);
  SHOW(read(far, buffer, 1));
  SHOW(write(far, "x", 1));
  SHOW(read(near, buffer, 1));
}

CASE(linger_resets) {
  connect_pair(&near, &far);
  SHOW(setsockopt(far, SOL_SOCKET, SO_LINGER, &(struct linger){ 1, 0 }, sizeof(struct linger)));
  close(far);
  SHOW(read(near, buffer, 1));
  SHOW(read(near, buffer, 1));
  SHOW(send(near, "x", 1, MSG_NOSIGNAL));
}

static void on_broken_pipe(int signal) {
  SHOW(signal);
}

CASE(unread_data_resets) {
  connect_pair(&near, &far);
  write(near, "x", 1);
  await_input(far);
  close(far);
  await_input(near);
  signal(SIGPIPE, on_broken_pipe);
  SHOW(write(near, "x", 1));
  SHOW(write(near, "x", 1));
}

CASE(port_in_use) {
  int server = listener();
  struct sockaddr_in address = address_of(server);
  near = socket(AF_INET, SOCK_STREAM, 0);
  set_option(near, SOL_SOCKET, SO_REUSEADDR, 1);
  SHOW(bind(near, ADDRESS(address)));
  SHOW(bind(server, ADDRESS(address)));
  close(server);
  SHOW(bind(near, ADDRESS(address)));
}

CASE(one_port_two_addresses) {
  int first = listener(), second = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = address_of(first);
  address.sin_addr.s_addr = inet_addr("127.0.0.2");
  SHOW(bind(second, ADDRESS(address)));
  SHOW(listen(second, 1));
  for (int i = 0; i < 2; i++) connected_to(SOCK_STREAM, first), SHOW(accept(first, NULL, NULL) > 0);
}

CASE(reuse_port) {
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
  struct pollfd servers[2];
  for (int i = 0; i < 2; i++) {
    servers[i] = (struct pollfd){ socket(AF_INET, SOCK_STREAM, 0), POLLIN, 0 };
    set_option(servers[i].fd, SOL_SOCKET, SO_REUSEPORT, 1);
    SHOW(bind(servers[i].fd, ADDRESS(address)));
    SHOW(listen(servers[i].fd, 64));
    address = address_of(servers[i].fd);
  }
  for (int i = 0; i < 32; i++) connected_to(SOCK_STREAM, servers[0].fd);
  usleep(5000);
  SHOW(poll(servers, 2, 1000));
}

CASE(backlog) {
  int server = bound_socket(SOCK_STREAM);
  struct sockaddr_in address = address_of(server);
  listen(server, 1);
  for (int i = 0; i < 2; i++) connected_to(SOCK_STREAM, server);
  usleep(20000);
  near = socket(AF_INET, SOCK_STREAM, 0);
  set_timeout(near, SO_SNDTIMEO, 50);
  SHOW(connect(near, ADDRESS(address)));
  close(near);
  accept(server, NULL, NULL);
  SHOW(connect(socket(AF_INET, SOCK_STREAM, 0), ADDRESS(address)));
}

CASE(options_read_back) {
  int server = listener();
  SHOW(set_option(server, IPPROTO_TCP, TCP_NODELAY, 7));
  SHOW(set_option(server, SOL_SOCKET, SO_KEEPALIVE, 1));
  SHOW(set_option(server, IPPROTO_TCP, TCP_KEEPIDLE, 30));
  SHOW(set_option(server, SOL_SOCKET, SO_RCVBUF, 50000));
  SHOW(set_option(server, IPPROTO_IP, IP_TOS, 16));
  SHOW(get_option(server, IPPROTO_IP, IP_TOS));
  connected_to(SOCK_STREAM, server);
  far = accept(server, NULL, NULL);
  SHOW(get_option(far, IPPROTO_TCP, TCP_NODELAY));
  SHOW(get_option(far, SOL_SOCKET, SO_KEEPALIVE));
  SHOW(get_option(far, IPPROTO_TCP, TCP_KEEPIDLE));
  SHOW(get_option(far, SOL_SOCKET, SO_RCVBUF));
  SHOW(get_option(far, SOL_SOCKET, SO_TYPE));
  SHOW(get_option(server, SOL_SOCKET, SO_ACCEPTCONN));
}

CASE(bad_options) {
  near = socket(AF_INET, SOCK_STREAM, 0);
  SHOW(set_option(near, IPPROTO_TCP, TCP_KEEPCNT, 0));
  SHOW(set_option(near, IPPROTO_TCP, 9999, 1));
  SHOW(set_option(near, SOL_SOCKET, SO_RCVTIMEO, 1));
  SHOW(setsockopt(near, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){ 0, 1000000 }, sizeof(struct timeval)));
  SHOW(socket(AF_INET, SOCK_STREAM, IPPROTO_UDP));
}

CASE(epoll_number_is_reused) {
  struct epoll_event event = { EPOLLIN };
  connect_pair(&near, &far);
  int epoll = epoll_create1(0);
  SHOW(epoll_wait(epoll, &event, 1, 1));
  close(epoll);
  SHOW(epoll_create1(0) == epoll);
  epoll_ctl(epoll, EPOLL_CTL_ADD, near, &event);
  write(far, "x", 1);
  SHOW(epoll_wait(epoll, &event, 1, 5000));
}

CASE(closes_all_descriptors) {
  connect_pair(&near, &far);
  for (int fd = 3; fd < 1024; fd++) close(fd);
  connect_pair(&near, &far);
  SHOW(near);
  SHOW(write(near, "x", 1));
  SHOW(read(far, buffer, 1));
}
