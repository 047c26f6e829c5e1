/** The host's network interfaces, `lo` and `eth0`, and the ioctls of netdevice(7) that describe them. */
#include "interfaces.h"
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <string.h>
#include <sys/ioctl.h>

/** @param index counts from 1 */
struct interface get_interface(int index) {
  const unsigned up = IFF_UP | IFF_RUNNING;
  if (index == LOOPBACK_INDEX)
    return (struct interface){ index, "lo", up | IFF_LOOPBACK, 65536, ARPHRD_LOOPBACK, htonl(INADDR_LOOPBACK), { 0 } };
  // A locally administered hardware address, which ends with the IP address.
  struct interface interface = { index, "eth0", up, 1500, ARPHRD_ETHER, own_address, { 0x02, 0x00 } };
  memcpy(interface.hardware_address + 2, &own_address, sizeof own_address);
  return interface;
}

in_addr_t get_subnet(in_addr_t address) {
  return address & htonl(IN_CLASSA_NET);
}

/** The last address of the subnet. Nothing answers there, but scripts find their interface and address by the default route. */
in_addr_t get_gateway(void) {
  return get_subnet(own_address) | htonl(IN_CLASSA_HOST - 1);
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
  else if (command == SIOCGIFTXQLEN) request->ifr_qlen = TRANSMIT_QUEUE_LENGTH;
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
