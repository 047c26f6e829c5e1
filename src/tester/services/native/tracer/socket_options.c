/** getsockopt(2) and setsockopt(2) for simulated sockets. An option works, changes nothing here, or is refused. */
#include "sockets.h"

#include <errno.h>
#include <limits.h>
#include <netinet/tcp.h>
#include <sys/time.h>

/** As the `max` of an option: any value is allowed, and reads back as 0 or 1. */
enum { FLAG = 0 };

/** The options whose value is an int. Sources: socket(7), tcp(7), ip(7), and include/net/tcp.h in Linux. */
static const struct option {
  int level, name, initial, min, max;
} OPTIONS[] = {
  [REUSE_ADDRESS] = { SOL_SOCKET, SO_REUSEADDR, 0, 0, FLAG },
  [REUSE_PORT] = { SOL_SOCKET, SO_REUSEPORT, 0, 0, FLAG },
  [KEEP_ALIVE] = { SOL_SOCKET, SO_KEEPALIVE, 0, 0, FLAG },
  [KEEP_IDLE] = { IPPROTO_TCP, TCP_KEEPIDLE, 7200, 1, 32767 },
  [KEEP_INTERVAL] = { IPPROTO_TCP, TCP_KEEPINTVL, 75, 1, 32767 },
  [KEEP_COUNT] = { IPPROTO_TCP, TCP_KEEPCNT, 9, 1, 127 },
  [USER_TIMEOUT] = { IPPROTO_TCP, TCP_USER_TIMEOUT, 0, 0, INT_MAX },
  [RECEIVE_ERRORS] = { IPPROTO_IP, IP_RECVERR, 0, 0, FLAG },
  // The rest tunes what the simulated network does not have, such as delayed segments, routers and broadcasts.
  { SOL_SOCKET, SO_RCVBUF, 212992, INT_MIN, INT_MAX },
  { SOL_SOCKET, SO_SNDBUF, 212992, INT_MIN, INT_MAX },
  { SOL_SOCKET, SO_BROADCAST, 0, 0, FLAG },
  { SOL_SOCKET, SO_OOBINLINE, 0, 0, FLAG },
  { SOL_SOCKET, SO_PRIORITY, 0, 0, 6 },
  { IPPROTO_TCP, TCP_NODELAY, 0, 0, FLAG },
  { IPPROTO_TCP, TCP_CORK, 0, 0, FLAG },
  { IPPROTO_TCP, TCP_QUICKACK, 1, 0, FLAG },
  { IPPROTO_TCP, TCP_MAXSEG, 1460, 0, 32767 },
  { IPPROTO_TCP, TCP_FASTOPEN, 0, 0, INT_MAX },
  { IPPROTO_TCP, TCP_FASTOPEN_CONNECT, 0, 0, 1 },
  { IPPROTO_TCP, TCP_DEFER_ACCEPT, 0, 0, INT_MAX },
  { IPPROTO_TCP, TCP_NOTSENT_LOWAT, 0, INT_MIN, INT_MAX },
  { IPPROTO_IP, IP_TOS, 0, INT_MIN, INT_MAX },
  { IPPROTO_IP, IP_TTL, 64, -1, 255 },
  { IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT, 0, 5 },
  { IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 0, 0, FLAG },
  // It would allow addresses of other hosts, which `bind` still refuses.
  { IPPROTO_IP, IP_FREEBIND, 0, 0, FLAG },
  { IPPROTO_IP, IP_MULTICAST_TTL, 1, -1, 255 },
  { IPPROTO_IP, IP_MULTICAST_LOOP, 1, 0, FLAG },
  { IPPROTO_IP, IP_MULTICAST_ALL, 1, 0, FLAG },
};
enum { OPTION_COUNT = sizeof OPTIONS / sizeof *OPTIONS };
_Static_assert(sizeof OPTIONS / sizeof *OPTIONS <= MAX_SOCKET_OPTIONS, "every option has a value");

struct socket_options default_socket_options(void) {
  struct socket_options options = { 0 };
  for (int i = 0; i < OPTION_COUNT; i++) options.values[i] = OPTIONS[i].initial;
  return options;
}

/** Returns the index in OPTIONS, or -1. */
static int find_option(const struct socket *socket, int level, int name) {
  if (level == IPPROTO_TCP && socket->stage < NEW) return -1;
  for (int i = 0; i < OPTION_COUNT; i++)
    if (OPTIONS[i].level == level && OPTIONS[i].name == name) return i;
  return -1;
}

/** Tells the simulator how a connection is to find a dead peer. */
void report_timeouts(const struct socket *socket) {
  const int *values = socket->options.values;
  if (socket->stage != CONNECTING && socket->stage != OPEN) return;
  add_text_record("timeouts", socket->id, values[USER_TIMEOUT], "%d %d %d", values[KEEP_ALIVE] ? values[KEEP_IDLE] : 0,
                  values[KEEP_INTERVAL], values[KEEP_COUNT]);
}

static nanoseconds *find_timeout(struct socket *socket, int level, int name) {
  if (level != SOL_SOCKET) return NULL;
  return name == SO_RCVTIMEO ? &socket->options.receive_timeout : name == SO_SNDTIMEO ? &socket->options.send_timeout : NULL;
}

/** Reads the value of a setsockopt. Returns 0, or a negated errno. */
static int read_value(struct thread *thread, void *value, size_t size) {
  if ((int)thread->call.arg5 < (int)size) return -EINVAL;
  return read_memory(thread->tid, thread->call.arg4, value, size) ? 0 : -EFAULT;
}

static int set_timeout(struct thread *thread, nanoseconds *timeout) {
  struct timeval time;
  const int error = read_value(thread, &time, sizeof time);
  if (error != 0) return error;
  if (time.tv_usec < 0 || time.tv_usec >= SECOND / MICROSECOND) return -EDOM;
  // Linux takes a negative time for one that is over at once, and a huge one for none.
  *timeout = time.tv_sec < 0 ? 1 : time.tv_sec > INT_MAX ? 0 : time.tv_sec * SECOND + time.tv_usec * MICROSECOND;
  return 0;
}

static int set_number(struct thread *thread, struct socket *socket, int index) {
  const struct option *option = &OPTIONS[index];
  int value = 0;
  // Options of IP may also be given as one byte.
  const bool is_byte = option->level == IPPROTO_IP && (socklen_t)thread->call.arg5 < sizeof value;
  const int error = read_value(thread, &value, is_byte ? 1 : sizeof value);
  if (error != 0) return error;
  if (option->max == FLAG) value = value != 0;
  else if (value < option->min || value > option->max) return -EINVAL;
  // Linux doubles the size of a buffer, for its bookkeeping.
  if (option->level == SOL_SOCKET && (option->name == SO_RCVBUF || option->name == SO_SNDBUF))
    value = (unsigned)value > INT_MAX / 2 ? INT_MAX : 2 * value;
  socket->options.values[index] = value;
  if (index >= KEEP_ALIVE && index <= USER_TIMEOUT) report_timeouts(socket);
  return 0;
}

/** setsockopt(socket, level, name, value, length) */
enum action before_setsockopt(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  const int level = (int)thread->call.arg2, name = (int)thread->call.arg3, index = find_option(socket, level, name);
  nanoseconds *timeout = find_timeout(socket, level, name);
  if (index >= 0) return finish_call(thread, set_number(thread, socket, index));
  if (timeout != NULL) return finish_call(thread, set_timeout(thread, timeout));
  if (level == SOL_SOCKET && name == SO_LINGER)
    return finish_call(thread, read_value(thread, &socket->options.linger, sizeof socket->options.linger));
  // `ip` asks for longer errors and stricter checks, and does without them as on older kernels.
  if (level == SOL_NETLINK) return finish_call(thread, -ENOPROTOOPT);
  add_text_record("warning", 0, 0, "sets socket option %d of level %d, which is not simulated, and gets ENOPROTOOPT", name, level);
  return finish_call(thread, -ENOPROTOOPT);
}

/** Gets an option of SOL_SOCKET that cannot be set. Returns false for any other. */
static bool get_property(struct socket *socket, int name, int *value) {
  if (name == SO_ERROR) *value = take_error(socket);
  else if (name == SO_DOMAIN) *value = socket->stage == NETLINK ? AF_NETLINK : AF_INET;
  else if (name == SO_TYPE) *value = socket->stage == NETLINK ? SOCK_RAW : socket->stage == UDP ? SOCK_DGRAM : SOCK_STREAM;
  else if (name == SO_PROTOCOL) *value = socket->stage == NETLINK ? 0 : socket->stage == UDP ? IPPROTO_UDP : IPPROTO_TCP;
  else if (name == SO_ACCEPTCONN) *value = socket->stage == LISTENING;
  else if (name == SO_RCVLOWAT || name == SO_SNDLOWAT) *value = 1;
  else return false;
  return true;
}

/** Unlike that of an address, the length of an option is cut to the room that the program has given. */
static enum action return_value(struct thread *thread, const void *value, socklen_t size) {
  socklen_t capacity;
  if (!read_memory(thread->tid, thread->call.arg5, &capacity, sizeof capacity)) return finish_call(thread, -EFAULT);
  const bool was_written = write_sized(thread, thread->call.arg4, thread->call.arg5, value, size < capacity ? size : capacity);
  return finish_call(thread, was_written ? 0 : -EFAULT);
}

/** getsockopt(socket, level, name, value, length) */
enum action before_getsockopt(struct thread *thread) {
  struct socket *socket = find_socket_argument(thread);
  if (socket == NULL) return CONTINUE;
  const int level = (int)thread->call.arg2, name = (int)thread->call.arg3, index = find_option(socket, level, name);
  const nanoseconds *timeout = find_timeout(socket, level, name);
  int value;
  if (index >= 0) return return_value(thread, &socket->options.values[index], sizeof value);
  if (timeout != NULL)
    return return_value(thread, &(struct timeval){ *timeout / SECOND, *timeout % SECOND / MICROSECOND }, sizeof(struct timeval));
  if (level == SOL_SOCKET && name == SO_LINGER) return return_value(thread, &socket->options.linger, sizeof(struct linger));
  if (level == SOL_SOCKET && get_property(socket, name, &value)) return return_value(thread, &value, sizeof value);
  // No packet has IP options. Servers such as sshd ask.
  if (level == IPPROTO_IP && name == IP_OPTIONS) return return_value(thread, "", 0);
  return finish_call(thread, -ENOPROTOOPT);
}
