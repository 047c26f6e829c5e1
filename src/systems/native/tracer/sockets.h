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
bool is_unix_socket_path(const char *path);
bool unlink_unix_socket(const char *path);
int resolve_unix_address(struct thread *thread, uint64_t pointer, socklen_t size, struct unix_address *real);
void restore_unix_name(struct unix_address *address);
before_handler before_unix_bind, before_unix_connect;
after_handler after_bind;
