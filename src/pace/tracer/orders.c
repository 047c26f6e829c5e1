/**
 * The protocol between the simulator and the tracer. It uses two pipes, which the simulator opens as
 * /proc/…/fd/100 and 101.
 *
 * An order tells the tracer to run the program for one step. It is a line `NOW SIZE`, followed by SIZE bytes
 * of input. A reply is a line `KIND DETAIL SIZE`, followed by SIZE bytes of output. If KIND is `wait`, DETAIL
 * is the time at which the program must run next, or -1 for never. Any other KIND says how the program ended.
 * Once the program has started, the tracer sends an initial `wait 0 0`.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ORDERS_FD = 100, REPLIES_FD = 101 };
static int orders_fd, replies_fd;

void use_pipes(int from, int to) {
  if (orders_fd != 0) close(orders_fd);
  if (replies_fd != 0) close(replies_fd);
  orders_fd = from;
  replies_fd = to;
}

/** The reply pipe is published last, so its presence tells the simulator that both are ready. */
void publish_pipes(int orders_end, int replies_end) {
  if (dup3(orders_end, ORDERS_FD, O_CLOEXEC) < 0 || dup3(replies_end, REPLIES_FD, O_CLOEXEC) < 0) _exit(1);
  close(orders_end);
  close(replies_end);
}

void close_published_pipes(void) {
  close(ORDERS_FD);
  close(REPLIES_FD);
}

bool is_simulator_gone(void) {
  struct pollfd order_pipe = { orders_fd, 0, 0 };
  return poll(&order_pipe, 1, 0) > 0 && order_pipe.revents & POLLHUP;
}

/** Bytes that were read from the order pipe and are not parsed yet. */
static char unparsed[65536];
static size_t unparsed_size;

/** Blocks until more bytes are in `unparsed`. Returns false if the pipe is closed. */
static bool read_more(void) {
  for (;;) {
    ssize_t read_size = read(orders_fd, unparsed + unparsed_size, sizeof unparsed - unparsed_size);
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

static void drop_parsed(size_t count) {
  unparsed_size -= count;
  memmove(unparsed, unparsed + count, unparsed_size);
}

bool read_order(nanoseconds *now) {
  char *end;
  while ((end = memchr(unparsed, '\n', unparsed_size)) == NULL)
    if (!read_more()) return false;
  *now = strtoll(unparsed, &end, 10);
  size_t remaining = strtoull(end, &end, 10);
  drop_parsed(end + 1 - unparsed);
  for (;;) {
    size_t chunk_size = unparsed_size < remaining ? unparsed_size : remaining;
    add_input(unparsed, chunk_size);
    drop_parsed(chunk_size);
    remaining -= chunk_size;
    if (remaining == 0) return true;
    if (!read_more()) return false;
  }
}

void write_reply(const char *from, size_t count) {
  while (count > 0) {
    ssize_t written_size = write(replies_fd, from, count);
    if (written_size < 0 && errno == EINTR) continue;
    // The simulator is gone.
    if (written_size <= 0) _exit(0);
    from += written_size;
    count -= written_size;
  }
}
