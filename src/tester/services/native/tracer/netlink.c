/** Answers the queries of rtnetlink(7) for links, addresses and routes, as `ip` and getifaddrs(3) make them. */
#include "fs/fs.h"
#include "interfaces.h"
#include "sockets.h"

#include <arpa/inet.h>
#include <net/if.h>

#include <linux/in_route.h>
#include <linux/rtnetlink.h>

/** The operational states of RFC 2863, from <linux/if.h>, which conflicts with <net/if.h>. */
enum { STATE_UNKNOWN = 0, STATE_UP = 6 };

struct packet {
  struct nlmsghdr header;
  union {
    char body[256];
    struct ifinfomsg link;
    struct rtmsg route;
    /** Every request begins with it. */
    unsigned char family;
  };
};

static bool is_dump(const struct packet *request) {
  return request->header.nlmsg_flags & NLM_F_DUMP;
}

/** Copies at most `capacity` bytes of an attribute, if the request has it. The attributes begin at `offset` of the body. */
static void read_attribute(const struct packet *request, size_t offset, int type, void *value, size_t capacity) {
  const size_t end = request->header.nlmsg_len - sizeof request->header;
  for (struct rtattr attribute; offset + sizeof attribute <= end; offset += RTA_ALIGN(attribute.rta_len)) {
    memcpy(&attribute, request->body + offset, sizeof attribute);
    if (attribute.rta_len < sizeof attribute || offset + attribute.rta_len > end) return;
    const size_t size = attribute.rta_len - sizeof attribute;
    if (attribute.rta_type == type) memcpy(value, request->body + offset + sizeof attribute, size < capacity ? size : capacity);
  }
}

static void append(struct packet *answer, const void *bytes, size_t size) {
  memcpy(answer->body + answer->header.nlmsg_len - sizeof answer->header, bytes, size);
  answer->header.nlmsg_len += NLMSG_ALIGN((uint32_t)size);
}

static void append_attribute(struct packet *answer, uint16_t type, const void *value, size_t size) {
  append(answer, &(struct rtattr){ (uint16_t)RTA_LENGTH(size), type }, sizeof(struct rtattr));
  append(answer, value, size);
}

static void append_number(struct packet *answer, uint16_t type, uint32_t value) {
  append_attribute(answer, type, &value, sizeof value);
}

static struct packet begin_answer(const struct packet *request, uint16_t type, const void *body, size_t size) {
  const uint16_t flags = is_dump(request) && type != NLMSG_ERROR ? NLM_F_MULTI : 0;
  struct packet answer = { .header = { sizeof answer.header, type, flags, request->header.nlmsg_seq, NETLINK_PORT } };
  append(&answer, body, size);
  return answer;
}

static void send_answer(struct socket *socket, struct packet answer) {
  // The kernel's netlink address is all zeros after the family.
  queue_datagram(socket, (struct sockaddr_in){ .sin_family = AF_NETLINK }, &answer, answer.header.nlmsg_len);
}

static struct packet describe_link(const struct packet *request, struct interface interface) {
  const struct ifinfomsg link = { .ifi_type = interface.hardware_type, .ifi_index = interface.index, .ifi_flags = interface.flags };
  const uint8_t state = interface.index == LOOPBACK_INDEX ? STATE_UNKNOWN : STATE_UP;
  struct packet answer = begin_answer(request, RTM_NEWLINK, &link, sizeof link);
  append_attribute(&answer, IFLA_IFNAME, interface.name, strlen(interface.name) + 1);
  append_number(&answer, IFLA_MTU, interface.mtu);
  append_number(&answer, IFLA_TXQLEN, TRANSMIT_QUEUE_LENGTH);
  append_attribute(&answer, IFLA_OPERSTATE, &state, sizeof state);
  append_attribute(&answer, IFLA_ADDRESS, interface.hardware_address, sizeof interface.hardware_address);
  return answer;
}

static struct packet describe_address(const struct packet *request, struct interface interface) {
  const uint8_t scope = interface.index == LOOPBACK_INDEX ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const struct ifaddrmsg address = { AF_INET, PREFIX_LENGTH, IFA_F_PERMANENT, scope, (uint32_t)interface.index };
  struct packet answer = begin_answer(request, RTM_NEWADDR, &address, sizeof address);
  append_number(&answer, IFA_ADDRESS, interface.address);
  append_number(&answer, IFA_LOCAL, interface.address);
  append_attribute(&answer, IFA_LABEL, interface.name, strlen(interface.name) + 1);
  return answer;
}

static struct packet begin_route(const struct packet *request, struct rtmsg route) {
  route.rtm_family = AF_INET;
  route.rtm_table = RT_TABLE_MAIN;
  struct packet answer = begin_answer(request, RTM_NEWROUTE, &route, sizeof route);
  append_number(&answer, RTA_OIF, route.rtm_type == RTN_LOCAL ? LOOPBACK_INDEX : ETHERNET_INDEX);
  return answer;
}

static void send_routing_table(struct socket *socket, const struct packet *request) {
  struct packet answer = begin_route(request, (struct rtmsg){ .rtm_type = RTN_UNICAST, .rtm_protocol = RTPROT_BOOT });
  append_number(&answer, RTA_GATEWAY, get_gateway());
  send_answer(socket, answer);
  answer = begin_route(request, (struct rtmsg){ .rtm_type = RTN_UNICAST, .rtm_protocol = RTPROT_KERNEL, .rtm_scope = RT_SCOPE_LINK,
                                                .rtm_dst_len = PREFIX_LENGTH });
  append_number(&answer, RTA_DST, get_subnet(own_address));
  append_number(&answer, RTA_PREFSRC, own_address);
  send_answer(socket, answer);
}

/** Sends the route to one address. Like the functions below, it returns 0 or a negated errno. */
static int send_route(struct socket *socket, const struct packet *request) {
  if (request->family == AF_INET6) return -ENETUNREACH;
  in_addr_t target = INADDR_ANY;
  read_attribute(request, sizeof request->route, RTA_DST, &target, sizeof target);
  const bool uses_loopback = target == INADDR_ANY || is_loopback(target), is_local = uses_loopback || target == own_address;
  struct packet answer = begin_route(request, (struct rtmsg){ .rtm_type = is_local ? RTN_LOCAL : RTN_UNICAST, .rtm_dst_len = 32,
                                                              .rtm_flags = RTM_F_CLONED | (is_local ? RTCF_LOCAL : 0) });
  append_number(&answer, RTA_DST, target);
  append_number(&answer, RTA_PREFSRC, uses_loopback ? htonl(INADDR_LOOPBACK) : own_address);
  if (!is_local && get_subnet(target) != get_subnet(own_address)) append_number(&answer, RTA_GATEWAY, get_gateway());
  append_number(&answer, RTA_UID, VIRTUAL_USER_ID);
  send_answer(socket, answer);
  return 0;
}

/** Sends the link with an index, or else with a name. */
static int send_link(struct socket *socket, const struct packet *request) {
  char name[IFNAMSIZ + 1] = "";
  read_attribute(request, sizeof request->link, IFLA_IFNAME, name, IFNAMSIZ);
  for (int index = 1; index <= INTERFACE_COUNT; index++) {
    if (request->link.ifi_index > 0 ? request->link.ifi_index != index : strcmp(name, get_interface(index).name) != 0) continue;
    send_answer(socket, describe_link(request, get_interface(index)));
    return 0;
  }
  return -ENODEV;
}

static int send_answers(struct socket *socket, const struct packet *request) {
  const int type = request->header.nlmsg_type;
  // The types come in fours: new, delete, get and set. An ordinary user may only get.
  if (type % 4 != RTM_GETLINK % 4) return -EPERM;
  if (!is_dump(request)) return type == RTM_GETLINK ? send_link(socket, request) : type == RTM_GETROUTE ? send_route(socket, request) : -EOPNOTSUPP;
  if (type != RTM_GETLINK && type != RTM_GETADDR && type != RTM_GETROUTE) return -EOPNOTSUPP;
  if (type != RTM_GETLINK && request->family == AF_INET6) return 0;
  if (type == RTM_GETROUTE) send_routing_table(socket, request);
  else
    for (int index = 1; index <= INTERFACE_COUNT; index++)
      send_answer(socket, (type == RTM_GETLINK ? describe_link : describe_address)(request, get_interface(index)));
  return 0;
}

/** Queues the answers to what the program has sent on a netlink socket. */
void answer_netlink(struct socket *socket, const char *bytes, size_t size) {
  struct packet request = { 0 };
  if (size <= sizeof request.header) return;
  if (size > sizeof request) size = sizeof request;
  memcpy(&request, bytes, size);
  request.header.nlmsg_len = (uint32_t)size;
  const struct nlmsgerr outcome = { send_answers(socket, &request), request.header };
  if (outcome.error == 0 && is_dump(&request)) send_answer(socket, begin_answer(&request, NLMSG_DONE, &outcome.error, sizeof outcome.error));
  else if (outcome.error != 0 || request.header.nlmsg_flags & NLM_F_ACK)
    send_answer(socket, begin_answer(&request, NLMSG_ERROR, &outcome, sizeof outcome));
}
