/** The host's network interfaces, `lo` and `eth0`, as rtnetlink(7) and the ioctls of netdevice(7) describe them. */
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <string.h>
#include <sys/ioctl.h>

#include <linux/rtnetlink.h>

enum { LOOPBACK_INDEX = 1, INTERFACE_COUNT = 2, PREFIX_LENGTH = 8 };

struct interface {
  int index;
  const char *name;
  unsigned flags, mtu;
  unsigned short hardware_type;
  in_addr_t address;
  unsigned char hardware_address[6];
};

/** @param index counts from 1 */
static struct interface get_interface(int index) {
  const unsigned up = IFF_UP | IFF_RUNNING;
  if (index == LOOPBACK_INDEX)
    return (struct interface){ index, "lo", up | IFF_LOOPBACK, 65536, ARPHRD_LOOPBACK, htonl(INADDR_LOOPBACK), { 0 } };
  // A locally administered hardware address, which ends with the IP address.
  struct interface interface = { index, "eth0", up, 1500, ARPHRD_ETHER, own_address, { 0x02, 0x00 } };
  memcpy(interface.hardware_address + 2, &own_address, sizeof own_address);
  return interface;
}

/** One netlink message under construction. */
struct answer {
  struct nlmsghdr header;
  char body[256];
};

static void append(struct answer *answer, const void *bytes, size_t size) {
  memcpy(answer->body + answer->header.nlmsg_len - sizeof answer->header, bytes, size);
  answer->header.nlmsg_len += NLMSG_ALIGN(size);
}

static void append_attribute(struct answer *answer, int type, const void *value, size_t size) {
  append(answer, &(struct rtattr){ RTA_LENGTH(size), type }, sizeof(struct rtattr));
  append(answer, value, size);
}

static void describe_link(struct answer *answer, const struct interface *interface) {
  const struct ifinfomsg link = { .ifi_type = interface->hardware_type, .ifi_index = interface->index, .ifi_flags = interface->flags };
  answer->header.nlmsg_type = RTM_NEWLINK;
  append(answer, &link, sizeof link);
  append_attribute(answer, IFLA_IFNAME, interface->name, strlen(interface->name) + 1);
  append_attribute(answer, IFLA_MTU, &interface->mtu, sizeof interface->mtu);
  append_attribute(answer, IFLA_ADDRESS, interface->hardware_address, sizeof interface->hardware_address);
}

static void describe_address(struct answer *answer, const struct interface *interface) {
  const int scope = interface->index == LOOPBACK_INDEX ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const struct ifaddrmsg address = { AF_INET, PREFIX_LENGTH, IFA_F_PERMANENT, scope, interface->index };
  answer->header.nlmsg_type = RTM_NEWADDR;
  append(answer, &address, sizeof address);
  append_attribute(answer, IFA_ADDRESS, &interface->address, sizeof interface->address);
  append_attribute(answer, IFA_LOCAL, &interface->address, sizeof interface->address);
  append_attribute(answer, IFA_LABEL, interface->name, strlen(interface->name) + 1);
}

static void queue_answer(struct socket *socket, const struct answer *answer) {
  // The kernel's netlink address is all zeros after the family.
  queue_datagram(socket, (struct sockaddr_in){ .sin_family = AF_NETLINK }, answer, answer->header.nlmsg_len);
}

/** Answers a request for all links or all addresses. Any other gets EOPNOTSUPP. */
void answer_netlink(struct socket *socket, const char *request, size_t size) {
  struct nlmsgerr refusal = { .error = -EOPNOTSUPP };
  if (size <= sizeof refusal.msg) return;
  memcpy(&refusal.msg, request, sizeof refusal.msg);
  const int type = refusal.msg.nlmsg_type, family = request[sizeof refusal.msg], no_error = 0;
  const struct answer empty = { .header = { sizeof empty.header, NLMSG_DONE, NLM_F_MULTI, refusal.msg.nlmsg_seq, NETLINK_PORT } };
  struct answer last = empty;
  if ((type == RTM_GETLINK || type == RTM_GETADDR) && refusal.msg.nlmsg_flags & NLM_F_DUMP) {
    for (int index = 1; index <= INTERFACE_COUNT && (type == RTM_GETLINK || family != AF_INET6); index++) {
      const struct interface interface = get_interface(index);
      struct answer answer = empty;
      (type == RTM_GETLINK ? describe_link : describe_address)(&answer, &interface);
      queue_answer(socket, &answer);
    }
    append(&last, &no_error, sizeof no_error);
  } else {
    last.header.nlmsg_type = NLMSG_ERROR;
    last.header.nlmsg_flags = 0;
    append(&last, &refusal, sizeof refusal);
  }
  queue_answer(socket, &last);
}

static void set_address(struct ifreq *request, in_addr_t address) {
  memcpy(&request->ifr_addr, &(struct sockaddr_in){ .sin_family = AF_INET, .sin_addr.s_addr = address }, sizeof request->ifr_addr);
}

/** SIOCGIFCONF. Without a buffer it only returns the size that is needed. */
static int list_interfaces(struct thread *thread) {
  struct ifconf list;
  struct ifreq entries[INTERFACE_COUNT] = { 0 };
  if (!read_memory(thread->tid, thread->call.arg3, &list, sizeof list)) return -EFAULT;
  for (int i = 0; i < INTERFACE_COUNT; i++) {
    strcpy(entries[i].ifr_name, get_interface(i + 1).name);
    set_address(&entries[i], get_interface(i + 1).address);
  }
  const bool has_room = list.ifc_buf == NULL || (size_t)list.ifc_len >= sizeof entries;
  list.ifc_len = has_room ? sizeof entries : list.ifc_len / sizeof *entries * sizeof *entries;
  if (list.ifc_buf != NULL && !write_memory(thread->tid, (uint64_t)list.ifc_buf, entries, list.ifc_len)) return -EFAULT;
  return write_memory(thread->tid, thread->call.arg3, &list, sizeof list) ? 0 : -EFAULT;
}

/** Returns false for a command that is not simulated. */
static bool fill_request(unsigned command, const struct interface *interface, struct ifreq *request) {
  if (command == SIOCGIFNAME) strcpy(request->ifr_name, interface->name);
  else if (command == SIOCGIFINDEX) request->ifr_ifindex = interface->index;
  else if (command == SIOCGIFFLAGS) request->ifr_flags = interface->flags;
  else if (command == SIOCGIFMTU) request->ifr_mtu = interface->mtu;
  else if (command == SIOCGIFADDR) set_address(request, interface->address);
  else if (command == SIOCGIFNETMASK) set_address(request, htonl(IN_CLASSA_NET));
  else if (command == SIOCGIFBRDADDR) set_address(request, INADDR_ANY);
  else if (command == SIOCGIFHWADDR) {
    request->ifr_hwaddr.sa_family = interface->hardware_type;
    memcpy(request->ifr_hwaddr.sa_data, interface->hardware_address, sizeof interface->hardware_address);
  } else return false;
  return true;
}

/** ioctl(socket, command, request). The kernel would answer for the real machine, even on a Unix socket. */
enum action emulate_interface_ioctl(struct thread *thread) {
  const unsigned command = thread->call.arg2;
  struct ifreq request;
  if (command == SIOCGIFCONF) return finish_call(thread, list_interfaces(thread));
  if (!read_memory(thread->tid, thread->call.arg3, &request, sizeof request)) return finish_call(thread, -EFAULT);
  for (int index = 1; index <= INTERFACE_COUNT; index++) {
    const struct interface interface = get_interface(index);
    if (command == SIOCGIFNAME ? request.ifr_ifindex != index : strncmp(request.ifr_name, interface.name, IFNAMSIZ) != 0) continue;
    if (!fill_request(command, &interface, &request)) return finish_call(thread, -EOPNOTSUPP);
    return finish_call(thread, write_memory(thread->tid, thread->call.arg3, &request, sizeof request) ? 0 : -EFAULT);
  }
  return finish_call(thread, -ENODEV);
}
