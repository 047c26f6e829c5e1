#include "cases.h"

#include <ifaddrs.h>
#include <net/if.h>

static int server, client;

static void open_both(void) {
  server = bound_socket(SOCK_DGRAM);
  client = connected_to(SOCK_DGRAM, server);
}

CASE(datagram_and_answer) {
  server = bound_socket(SOCK_DGRAM), client = socket(AF_INET, SOCK_DGRAM, 0);
  struct sockaddr_in address = address_of(server), sender;
  socklen_t size = sizeof sender;
  SHOW(sendto(client, "a\n\0\xff", 4, 0, ADDRESS(address)));
  SHOW(recvfrom(server, buffer, 9, 0, (struct sockaddr *)&sender, &size));
  SHOW(memcmp(buffer, "a\n\0\xff", 4) == 0);
  SHOW(size);
  SHOW(ntohl(sender.sin_addr.s_addr));
  SHOW(sendto(server, "ok", 2, 0, ADDRESS(sender)));
  SHOW(read(client, buffer, 9));
}

CASE(datagram_boundaries) {
  open_both();
  write(client, "abc", 3), send(client, "", 0, 0), write(client, buffer, 65507);
  for (int i = 0; i < 3; i++) SHOW(recv(server, buffer, sizeof buffer, 0));
  SHOW(write(client, buffer, 65508));
}

CASE(datagram_is_cut) {
  struct msghdr header = { .msg_iov = &(struct iovec){ buffer, 2 }, .msg_iovlen = 1 };
  open_both();
  write(client, "abcde", 5);
  SHOW(recv(server, buffer, 1, MSG_PEEK | MSG_TRUNC));
  SHOW(recvmsg(server, &header, 0));
  SHOW(header.msg_flags);
  SHOW(recv(server, buffer, 9, MSG_DONTWAIT));
}

CASE(datagram_timeout) {
  open_both();
  set_timeout(server, SO_RCVTIMEO, 20);
  SHOW(recv(server, buffer, 9, 0));
}

CASE(datagram_unreachable) {
  open_both();
  close(server);
  SHOW(write(client, "x", 1));
  await_input(client);
  SHOW(read(client, buffer, 9));
  SHOW(poll(&(struct pollfd){ client, POLLIN, 0 }, 1, 5));
}

CASE(datagram_from_a_stranger) {
  open_both();
  struct sockaddr_in address = address_of(client);
  SHOW(ntohl(address.sin_addr.s_addr));
  sendto(bound_socket(SOCK_DGRAM), "strange", 7, 0, ADDRESS(address));
  sendto(server, "ok", 2, 0, ADDRESS(address));
  SHOW(read(client, buffer, 9));
}

CASE(datagram_mistakes) {
  open_both();
  struct sockaddr_in address = address_of(server);
  SHOW(write(server, "x", 1));
  SHOW(listen(server, 1));
  SHOW(bind(socket(AF_INET, SOCK_DGRAM, 0), ADDRESS(address)));
  SHOW(get_option(server, SOL_SOCKET, SO_TYPE));
  SHOW(connect(client, &(struct sockaddr){ AF_UNSPEC }, sizeof(struct sockaddr)));
  SHOW(write(client, "x", 1));
}

CASE(datagram_batches) {
  struct iovec parts[4];
  struct mmsghdr messages[4] = { 0 };
  open_both();
  for (int i = 0; i < 4; i++) {
    parts[i] = (struct iovec){ buffer, i + 1 };
    messages[i].msg_hdr = (struct msghdr){ .msg_iov = &parts[i], .msg_iovlen = 1 };
  }
  SHOW(sendmmsg(client, messages, 3, 0));
  SHOW(messages[2].msg_len);
  SHOW(recvmmsg(server, messages + 2, 2, 0, NULL));
  SHOW(messages[3].msg_len);
  SHOW(recvmmsg(server, messages, 4, MSG_WAITFORONE, NULL));
  SHOW(messages[0].msg_hdr.msg_flags);
}

CASE(loopback_interface) {
  struct ifaddrs *entry;
  SHOW(getifaddrs(&entry));
  for (; entry != NULL; entry = entry->ifa_next) {
    if (strcmp(entry->ifa_name, "lo") != 0 || entry->ifa_addr->sa_family != AF_INET) continue;
    SHOW(ntohl(((struct sockaddr_in *)entry->ifa_addr)->sin_addr.s_addr));
    SHOW(ntohl(((struct sockaddr_in *)entry->ifa_netmask)->sin_addr.s_addr));
    SHOW(entry->ifa_flags & (IFF_UP | IFF_LOOPBACK));
    break;
  }
  SHOW(if_nametoindex("lo"));
  SHOW(if_nametoindex("nothing"));
}
