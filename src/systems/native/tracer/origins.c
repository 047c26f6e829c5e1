/**
 * Serves the hooks that find out from which line a program uses a socket; see ../origins/README.md. A hook calls the
 * tracer by writing to a descriptor that no process can have. That takes no virtual time, and no turn of a thread.
 */
#include "origins.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

/** The descriptors. Must match the hooks. */
enum hook_call {
  /** Passes the bytes to the simulator. */
  REPORT_ORIGIN = 0x7ffffff0,
  /** Returns a new descriptor of a pipe that ends when the tracking starts. */
  OPEN_SWITCH,
  HOOK_CALLS_END,
};

static bool is_tracking;
static int switch_pipe[2];

void start_tracking_origins(void) {
  is_tracking = true;
  if (switch_pipe[1] != NO_FD) close(switch_pipe[1]);
  switch_pipe[1] = NO_FD;
}

bool is_hook_call(const struct thread *thread) {
  const int descriptor = (int)thread->call.arg1;
  return thread->call.number == SYS_write && descriptor >= REPORT_ORIGIN && descriptor < HOOK_CALLS_END && has_network();
}

static enum action open_switch(struct thread *thread) {
  if (is_tracking) return finish_call(thread, -EALREADY);
  if (switch_pipe[0] == NO_FD && pipe2(switch_pipe, O_CLOEXEC) != 0) return finish_call(thread, -errno);
  return open_for_program(thread, switch_pipe[0], O_RDONLY | O_NONBLOCK | O_CLOEXEC);
}

static enum action report(struct thread *thread, const char *kind, int connection) {
  const uint64_t size = thread->call.arg3;
  if (size > limits.output) return finish_call(thread, -EFBIG);
  read_memory(thread->tid, thread->call.arg2, memset(add_record(kind, connection, 0, size), 0, size), size);
  return finish_call(thread, size);
}

enum action answer_hook(struct thread *thread) {
  const enum hook_call call = (int)thread->call.arg1;
  if (call == OPEN_SWITCH) return open_switch(thread);
  return report(thread, "origin", 0);
}
