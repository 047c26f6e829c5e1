#include "cases.h"

static int pair[2];

static struct sockaddr_un named(const char *path) {
  struct sockaddr_un address = { AF_UNIX };
  strcpy(address.sun_path, path);
  return address;
}

static int bound_to(int type, struct sockaddr_un address) {
  int fd = socket(AF_UNIX, type, 0);
  SHOW(bind(fd, ADDRESS(address)) == 0 ? 0 : errno);
  return fd;
}

CASE(unix_stream_by_path) {
  struct sockaddr_un address = named("stream.socket"), name;
  socklen_t size = sizeof name;
  int server = bound_to(SOCK_STREAM, address), client = bound_to(SOCK_STREAM, address);
  listen(server, 1);
  SHOW(connect(client, ADDRESS(address)));
  SHOW((getpeername(client, (struct sockaddr *)&name, &size), size));
  SHOW(strcmp(name.sun_path, address.sun_path) == 0);
  SHOW(unlink(address.sun_path));
  SHOW(connect(socket(AF_UNIX, SOCK_STREAM, 0), ADDRESS(address)));
}

CASE(unix_datagram_by_path) {
  struct sockaddr_un first = named("first.socket"), second = named("second.socket"), sender = { 0 };
  int server = bound_to(SOCK_DGRAM, first), client = bound_to(SOCK_DGRAM, second);
  struct mmsghdr batch = { { &first, sizeof first, &(struct iovec){ "abc", 3 }, 1 } };
  SHOW(sendto(client, "a", 1, 0, ADDRESS(first)));
  SHOW(sendmsg(client, &batch.msg_hdr, 0));
  SHOW(sendmmsg(client, &batch, 1, 0));
  SHOW(batch.msg_len);
  for (int i = 0; i < 3; i++) SHOW(recvfrom(server, buffer, 9, 0, (struct sockaddr *)&sender, &(socklen_t){ sizeof sender }));
  SHOW(strcmp(sender.sun_path, second.sun_path) == 0);
  unlink(first.sun_path), unlink(second.sun_path);
  SHOW(sendto(client, "a", 1, 0, ADDRESS(first)));
}

CASE(unix_abstract_name) {
  struct sockaddr_un address = { AF_UNIX };
  sprintf(address.sun_path + 1, "orrery-test-%d", getpid());
  int server = bound_to(SOCK_DGRAM, address), client = bound_to(SOCK_DGRAM, address);
  SHOW(sendto(client, "ab", 2, 0, ADDRESS(address)));
  SHOW(read(server, buffer, 9));
  close(server);
  SHOW(sendto(client, "ab", 2, 0, ADDRESS(address)));
  bound_to(SOCK_DGRAM, address);
}

CASE(unix_passes_a_descriptor) {
  int near, far;
  _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof far)];
  struct msghdr header = { NULL, 0, &(struct iovec){ buffer, 1 }, 1, control, sizeof control };
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  if (fork() == 0) {
    recvmsg(pair[1], &header, 0);
    _exit(write(*(int *)CMSG_DATA(CMSG_FIRSTHDR(&header)), "hello", 5));
  }
  connect_pair(&near, &far);
  *CMSG_FIRSTHDR(&header) = (struct cmsghdr){ CMSG_LEN(sizeof far), SOL_SOCKET, SCM_RIGHTS };
  *(int *)CMSG_DATA(CMSG_FIRSTHDR(&header)) = far;
  SHOW(sendmsg(pair[0], &header, 0));
  close(far);
  SHOW(recv(near, buffer, 9, MSG_WAITALL));
}

CASE(unix_flags_and_timeouts) {
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  SHOW(recv(pair[0], buffer, 1, MSG_DONTWAIT));
  set_timeout(pair[0], SO_RCVTIMEO, 20);
  SHOW(read(pair[0], buffer, 1));
  if (fork() == 0) _exit(write(pair[0], buffer, sizeof buffer));
  SHOW(recv(pair[1], buffer, sizeof buffer, MSG_WAITALL));
}

CASE(owner_of_a_socket) {
  int id = getpid();
  socketpair(AF_UNIX, SOCK_STREAM, 0, pair);
  SHOW(fcntl(pair[0], F_GETOWN));
  SHOW(fcntl(pair[0], F_SETOWN, id));
  SHOW(fcntl(pair[0], F_GETOWN) == id);
  SHOW(ioctl(pair[1], FIOSETOWN, &id));
  SHOW((id = 0, ioctl(pair[1], FIOGETOWN, &id), id == getpid()));
  SHOW(fcntl(pair[0], F_SETOWN, 0x7fffffff));
}
