/**
 * Lists the program's simulated sockets in /proc/net, where `netstat` and `lsof` look for them, as does `ss` when
 * sock_diag(7) is refused. It also lists the routes and interfaces, for `route` and `ifconfig`.
 * Sources: proc_net(5), and Documentation/networking/proc_net_tcp.rst in Linux.
 */
#include "fs/fs.h"
#include "interfaces.h"
#include "sockets.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>

/** Linux pads the lines of each table to one width. */
enum { TCP_WIDTH = 149, UDP_WIDTH = 127, ROUTE_WIDTH = 127, UNLISTED = 0 };
#define COLUMNS "st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode"

static int get_tcp_state(const struct socket *socket) {
  if (socket->stage == LISTENING) return socket->has_output_ended ? UNLISTED : TCP_LISTEN;
  if (socket->stage == CONNECTING) return TCP_SYN_SENT;
  if (socket->stage != OPEN) return UNLISTED;
  return socket->has_output_ended ? TCP_FIN_WAIT2 : TCP_ESTABLISHED;
}

static int get_udp_state(const struct socket *socket) {
  if (socket->stage != UDP || socket->local.sin_port == 0) return UNLISTED;
  return socket->remote.sin_port == 0 ? TCP_CLOSE : TCP_ESTABLISHED;
}

static const struct table {
  const char *name, *heading;
  int width;
  /** NULL for a table without rows. */
  int (*get_state)(const struct socket *socket);
  /** The columns after the inode. */
  const char *tail;
} tables[] = {
  { "tcp", "  sl  local_address rem_address   " COLUMNS, TCP_WIDTH, get_tcp_state, "1 0000000000000000 100 0 0 10 0" },
  { "udp", "   sl  local_address rem_address   " COLUMNS " ref pointer drops", UDP_WIDTH, get_udp_state, "2 0000000000000000 0" },
  { "tcp6", "  sl  local_address                         remote_address                        " COLUMNS, 0, NULL, NULL },
  { "udp6", "  sl  local_address                         remote_address                        " COLUMNS " ref pointer drops", 0, NULL, NULL },
};

static int format_table(const struct table *table, char *text, size_t capacity) {
  int size = snprintf(text, capacity, "%-*s\n", table->width, table->heading), row_count = 0;
  if (table->get_state == NULL) return size;
  for_each_socket(socket) {
    const int state = table->get_state(socket);
    struct stat status;
    // close(2) is not intercepted, so the table may still hold a closed socket.
    if (state == UNLISTED || is_closed(socket) || fstat(socket->tracer_end, &status) != 0) continue;
    // Both ends of the pair are on one device. The number is the one that /proc/PID/fd shows.
    status.st_ino = socket->inode;
    char row[SOCKET_ROW_BYTES];
    snprintf(row, sizeof row, "%4d: %08X:%04X %08X:%04X %02X 00000000:00000000 00:00000000 00000000 %5d        0 %lu %s", row_count++,
             socket->local.sin_addr.s_addr, ntohs(socket->local.sin_port), socket->remote.sin_addr.s_addr,
             ntohs(socket->remote.sin_port), state, VIRTUAL_USER_ID, get_inode_number(&status, TRANSIENT), table->tail);
    size += snprintf(text + size, capacity - (size_t)size, "%-*s\n", table->width, row);
  }
  return size;
}

static int format_routes(char *text, size_t capacity) {
  const char *heading = "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT";
  char by_default[ROUTE_WIDTH], to_subnet[ROUTE_WIDTH];
  sprintf(by_default, "eth0\t00000000\t%08X\t0003\t0\t0\t0\t00000000\t0\t0\t0", get_gateway());
  sprintf(to_subnet, "eth0\t%08X\t00000000\t0001\t0\t0\t0\t%08X\t0\t0\t0", get_subnet(own_address), get_subnet(INADDR_BROADCAST));
  return snprintf(text, capacity, "%-*s\n%-*s\n%-*s\n", ROUTE_WIDTH, heading, ROUTE_WIDTH, by_default, ROUTE_WIDTH, to_subnet);
}

#define NO_TRAFFIC "       0       0    0    0    0     0          0         0        0       0    0    0    0     0       0          0\n"
static const char DEVICES[] =
  "Inter-|   Receive                                                |  Transmit\n"
  " face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed\n"
  "    lo:" NO_TRAFFIC "  eth0:" NO_TRAFFIC;

/** Formats a file of /proc/net, and returns its length. `text` must have room for a heading and a row for each slot. */
int format_net_file(const char *name, char *text, size_t capacity) {
  if (has_network() && strcmp(name, "route") == 0) return format_routes(text, capacity);
  if (has_network() && strcmp(name, "dev") == 0) return snprintf(text, capacity, "%s", DEVICES);
  for (size_t i = 0; i < sizeof tables / sizeof *tables; i++)
    if (strcmp(name, tables[i].name) == 0) return format_table(&tables[i], text, capacity);
  return 0;
}
