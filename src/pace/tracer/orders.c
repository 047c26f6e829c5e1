/**
 * The protocol between the simulator and the tracer. It uses two pipes, which the simulator opens as
 * /proc/…/fd/100 and 101.
 *
 * An order tells the tracer to run the program for one step. It is a line `NOW SIZE`, followed by SIZE bytes
 * of input. A reply is a line `KIND NUMBER SIZE`, followed by SIZE bytes of output. If KIND is `wait`, NUMBER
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
static int orders, replies;

void use_pipes(int from, int to) {
  if (orders != 0) close(orders);
  if (replies != 0) close(replies);
  orders = from;
  replies = to;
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
  struct pollfd order_pipe = { orders, 0, 0 };
  return poll(&order_pipe, 1, 0) > 0 && order_pipe.revents & POLLHUP;
}

/** Bytes that were read from the order pipe and are not parsed yet. */
static char unparsed[65536];
static size_t unparsed_size;

static bool read_more(void) {
  for (;;) {
    ssize_t more = read(orders, unparsed + unparsed_size, sizeof unparsed - unparsed_size);
    if (more < 0 && errno == EINTR) {
      // The tracer is idle between steps, so there are no limits to check.
      stop_checks();
      continue;
    }
    if (more <= 0) return false;
    unparsed_size += more;
    return true;
  }
}

static void drop(size_t count) {
  unparsed_size -= count;
  memmove(unparsed, unparsed + count, unparsed_size);
}

bool read_order(nanoseconds *now) {
  char *end;
  while ((end = memchr(unparsed, '\n', unparsed_size)) == NULL)
    if (!read_more()) return false;
  *now = strtoll(unparsed, &end, 10);
  size_t left = strtoull(end, &end, 10);
  drop(end + 1 - unparsed);
  for (;;) {
    size_t part = unparsed_size < left ? unparsed_size : left;
    add_input(unparsed, part);
    drop(part);
    left -= part;
    if (left == 0) return true;
    if (!read_more()) return false;
  }
}

void write_reply(const char *from, size_t count) {
  while (count > 0) {
    ssize_t written = write(replies, from, count);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) _exit(0);
    from += written;
    count -= written;
  }
}
