/**
 * The protocol between the simulator and the tracer. It uses two pipes, which the simulator opens as
 * /proc/…/fd/100 and 101.
 *
 * A request tells the tracer to run the program until it waits. It is a line `NOW SIZE`, with NOW in virtual
 * nanoseconds, followed by SIZE bytes of records. A reply is a line `KIND DETAIL SIZE`, followed by SIZE bytes of
 * records. If KIND is `wait`, DETAIL is the time at which the program must run next, or -1 for never. Any other
 * KIND says how the program ended. Once the program has started, the tracer sends an initial `wait 0 0`.
 * A negative NOW is a command of snapshot/snapshot.c or coverage.h. The events of coverage.c may precede any reply.
 *
 * A record is a line `KIND CONNECTION NUMBER SIZE`, followed by SIZE bytes. ../server-program.ts lists the kinds.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { PUBLISHED_REQUESTS_FD = 100, PUBLISHED_REPLIES_FD = 101 };
static int requests_fd, replies_fd;

/** Switches to new pipes for reading requests and writing replies, closing the previous ones. */
void use_pipes(int new_requests_fd, int new_replies_fd) {
  if (requests_fd != NO_FD) close(requests_fd);
  if (replies_fd != NO_FD) close(replies_fd);
  requests_fd = new_requests_fd;
  replies_fd = new_replies_fd;
}

/** Moves the simulator's ends of the pipes to well-known descriptors, where it opens them through /proc. */
void publish_pipes(int requests_end, int replies_end) {
  // The reply pipe comes last, so its presence tells the simulator that both are ready.
  if (dup3(requests_end, PUBLISHED_REQUESTS_FD, O_CLOEXEC) < 0) _exit(1);
  if (dup3(replies_end, PUBLISHED_REPLIES_FD, O_CLOEXEC) < 0) _exit(1);
  close(requests_end);
  close(replies_end);
}

void close_published_pipes(void) {
  close(PUBLISHED_REQUESTS_FD);
  close(PUBLISHED_REPLIES_FD);
}

/** Whether the simulator has closed its end of the request pipe. */
bool is_simulator_gone(void) {
  struct pollfd request_pipe = { requests_fd, 0, 0 };
  return poll(&request_pipe, 1, 0) > 0 && request_pipe.revents & POLLHUP;
}

/** Bytes that were read from the request pipe and are not parsed yet. */
static char unparsed[65536];
static size_t unparsed_size;

/** Blocks until more bytes are in `unparsed`. Returns false if the pipe is closed. */
static bool read_more(void) {
  for (;;) {
    ssize_t read_size = read(requests_fd, unparsed + unparsed_size, sizeof unparsed - unparsed_size);
    if (read_size < 0 && errno == EINTR) {
      // The tracer is idle between steps, so there are no limits to check.
      stop_limit_checks();
      continue;
    }
    if (read_size <= 0) return false;
    unparsed_size += read_size;
    return true;
  }
}

static void drop_parsed(size_t size) {
  unparsed_size -= size;
  memmove(unparsed, unparsed + size, unparsed_size);
}

/** Blocks until a request arrives, and replaces the content of `payload`. Returns false at end of file. */
bool read_request(nanoseconds *now, struct buffer *payload) {
  char *end;
  payload->size = 0;
  while ((end = memchr(unparsed, '\n', unparsed_size)) == NULL)
    if (!read_more()) return false;
  *now = strtoll(unparsed, &end, 10);
  size_t remaining = strtoull(end, &end, 10);
  drop_parsed(end + 1 - unparsed);
  for (;;) {
    size_t chunk_size = unparsed_size < remaining ? unparsed_size : remaining;
    memcpy(extend_buffer(payload, chunk_size), unparsed, chunk_size);
    drop_parsed(chunk_size);
    remaining -= chunk_size;
    if (remaining == 0) return true;
    if (!read_more()) return false;
  }
}

void write_reply(const char *bytes, size_t size) {
  while (size > 0) {
    ssize_t written_size = write(replies_fd, bytes, size);
    if (written_size < 0 && errno == EINTR) continue;
    // The simulator is gone.
    if (written_size <= 0) _exit(0);
    bytes += written_size;
    size -= written_size;
  }
}
