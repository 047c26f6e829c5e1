/**
 * An HTTP server, and a pool of connections to each peer. A connection carries one request at a time, so requests and
 * replies on different connections can overtake each other.
 */
#pragma once

/** A connection is identified by its descriptor, which is below this limit. */
enum { MAX_CONNECTIONS = 512 };

/** What the sender of a request to a peer remembers until the reply arrives. */
typedef struct Call {
  int peer;
  long term, last_index, round;
  void (*on_reply)(struct Call call, const char *body);
} Call;

typedef struct {
  void (*on_request)(int fd, const char *method, const char *path, const char *body);
  void (*on_close)(int fd);
} HttpHandlers;

void start_http(HttpHandlers handlers);
/** Waits for the network until the deadline at most, and calls the handlers for what has arrived. */
void poll_http(long deadline);
void send_response(int fd, int status, const char *body);
void send_redirect(int fd, int host, const char *key);
/** The request is dropped if the pool is busy or the connection fails. */
void call_peer(Call call, const char *path, const char *body);
