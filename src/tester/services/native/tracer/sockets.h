/** Declarations of the files that simulate sockets. Functions are documented at their definitions. */
#pragma once
#include "tracer.h"

#include <sys/socket.h>
#include <sys/un.h>

/* unix_sockets.c */
struct unix_address {
  struct sockaddr_un value;
  socklen_t size;
};
int resolve_unix_address(struct thread *thread, uint64_t pointer, socklen_t size, struct unix_address *real);
void restore_unix_name(struct unix_address *address);
before_handler before_unix_bind, before_unix_connect;
after_handler after_bind;

/* descriptors.c */
void close_descriptor(struct thread *thread, int descriptor);
bool is_nonblocking(struct thread *thread);
int duplicate_by_pidfd(struct thread *thread, int descriptor);
int borrow_epoll(struct thread *thread);
void drop_stale_epoll_items(void);
void close_inbox(void);
before_handler before_epoll_create;

/* socket_options.c */
/** The options that have an effect. socket_options.c lists more, which are only stored. */
enum socket_option { REUSE_ADDRESS, REUSE_PORT, KEEP_ALIVE, KEEP_IDLE, KEEP_INTERVAL, KEEP_COUNT, USER_TIMEOUT, RECEIVE_ERRORS };
enum { MAX_SOCKET_OPTIONS = 32 };
struct socket_options {
  int values[MAX_SOCKET_OPTIONS];
  struct linger linger;
  /** SO_RCVTIMEO and SO_SNDTIMEO; 0 for none. */
  nanoseconds receive_timeout, send_timeout;
};
struct socket;
struct socket_options default_socket_options(void);
void report_timeouts(const struct socket *socket);
before_handler before_getsockopt, before_setsockopt;

/* socket_table.c */
/** A TCP socket goes through the stages from NEW on. Those after LISTENING belong to a connection. */
enum socket_stage { UNUSED, UDP, NETLINK, NEW, LISTENING, PENDING, CONNECTING, OPEN, FAILED };
/** A socket of the program, or an incoming connection that it has not accepted yet (PENDING). */
struct socket {
  enum socket_stage stage;
  /** Identifies the connection in requests and replies. */
  int id;
  /** The inode of the program's end of the socket pair. */
  uint64_t inode;
  /** The tracer's end of the socket pair, or NO_FD. */
  int tracer_end;
  /** A port of 0 means that the socket is not bound, or not connected. */
  struct sockaddr_in local, remote;
  /** For a PENDING connection: the address that its listener is bound to. */
  in_addr_t listener_address;
  struct socket_options options;
  /** The pending error (SO_ERROR), cleared when the program reads it. */
  int error;
  /** Received bytes that do not fit into the socket pair yet. */
  struct buffer input;
  /** Whether the simulator was told that `input` is backed up. */
  bool is_full;
  /** Whether to signal end of file to the program once `input` is empty. */
  bool is_eof_pending;
  /** Whether the program has shut down its writing side. */
  bool has_output_ended;
  /** How many more bytes may be sent before the simulator acknowledges some. */
  int64_t send_window;
  /** Whether it has O_NONBLOCK. That is unknown again after each call that sets its flags. */
  enum { MODE_UNKNOWN, MODE_BLOCKING, MODE_NONBLOCKING } mode;
};
extern struct socket sockets[];
extern int socket_slot_count;
#define for_each_socket(name) \
  for (struct socket *name = sockets; name < sockets + socket_slot_count; name++) \
    if (name->stage != UNUSED)
struct socket *add_socket(void);
void release_socket(struct socket *socket);
struct socket *find_socket_by_inode(uint64_t inode);
struct socket *find_socket_argument(struct thread *thread);
bool is_closed(const struct socket *socket);
int take_error(struct socket *socket);
bool is_loopback(in_addr_t address);
in_addr_t source_address_for(in_addr_t destination);
int bind_socket(struct socket *socket, struct sockaddr_in address);
bool is_port_taken(const struct socket *socket, struct sockaddr_in address);
struct socket *choose_receiver(enum socket_stage stage, int port, in_addr_t address, unsigned turn);
__attribute__((format(printf, 4, 5))) void add_text_record(const char *kind, int id, int64_t number, const char *format, ...);

/* connections.c */
void release_if_closed(struct socket *socket);
void announce_pending_connections(const struct socket *server);
struct socket *find_pending_connection(const struct socket *server);
void request_connection(struct socket *socket, struct sockaddr_in peer);

/* sockets.c */
bool write_sized(struct thread *thread, uint64_t pointer, uint64_t size_pointer, const void *value, socklen_t size);
before_handler before_socket, before_socketpair, before_bind, before_listen, before_accept, before_connect;
before_handler before_socket_name;
after_handler after_socket, after_accept;

/* messages.c */
/** One message of a call that reads or writes. All pointers lead into the program. */
struct message {
  /** Has the layout of recvmsg(2)'s header. Without `msg_iov`, the data is in `only_part`. */
  struct msghdr header;
  struct iovec only_part;
  size_t size;
  /** Where a receive stores the length of the sender's address, and its flags; or 0. */
  uint64_t name_size_pointer, flags_pointer;
};
bool is_batch(const struct thread *thread);
unsigned count_messages(const struct thread *thread);
int message_flags(const struct thread *thread);
int read_message(struct thread *thread, unsigned index, struct message *message);
bool gather_bytes(struct thread *thread, const struct message *message, size_t offset, char *to, size_t size);
bool scatter_bytes(struct thread *thread, const struct message *message, size_t offset, const char *from, size_t size);
void describe_received(struct thread *thread, const struct message *message, const void *sender, socklen_t size, int flags);
void write_batch_size(struct thread *thread, unsigned index, unsigned size);

/* socket_io.c */
enum action park_for_socket(struct thread *thread, nanoseconds timeout, int64_t timeout_result);
bool has_unread_data(const struct socket *socket);
before_handler before_socket_receive, before_socket_send;
after_handler after_socket_send;

/* datagrams.c */
void report_udp_port(int port);
void queue_datagram(struct socket *socket, struct sockaddr_in sender, const void *bytes, size_t size);
void deliver_datagram(int port, int sender_port, char *bytes, size_t size);
void deliver_unreachable(int port, int peer_port, char *bytes);
int connect_udp(struct socket *socket, struct sockaddr_in peer);
int64_t send_datagram(struct thread *thread, struct socket *socket, const struct message *message);
int64_t receive_datagram(struct thread *thread, struct socket *socket, int fd, const struct message *message);

/* interfaces.c */
/** The address of every netlink socket (`nl_pid` in netlink(7)). */
enum { NETLINK_PORT = 1 };
void answer_netlink(struct socket *socket, const char *request, size_t size);
before_handler emulate_interface_ioctl;

/* proc_net.c */
enum { SOCKET_ROW_BYTES = 176 };
int format_net_file(const char *name, char *text, size_t capacity);

/* file_owners.c */
before_handler before_owner_fcntl, before_socket_ioctl;
