/**
 * Serves the hooks that find out from which line a program uses a socket or file; see ../origins/README.md. A hook calls the
 * tracer by writing to a descriptor that no process can have. That takes no virtual time, and no turn of a thread.
 */
#include "origins.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "fs/watch.h"
#include "php_stack.h"
#include "sockets.h"
#include "stepping.h"

/** A real-time signal that no runtime uses. Must match the hooks. */
enum { STACK_SIGNAL = 61 };

/** The descriptors. Must match the hooks. */
enum hook_call {
  /** Passes the bytes to the simulator. */
  REPORT_ORIGIN = 0x7ffffff0,
  /** Returns a new descriptor of a pipe that ends when the tracking starts. */
  OPEN_SWITCH,
  /** Answers STACK_SIGNAL with a line `FILE:LINE` for each frame, from the inside out. */
  REPORT_STACK,
  /** Say that STACK_SIGNAL can be handled by this thread and all that it starts, or by this one alone. */
  ASK_ALL_THREADS,
  ASK_THIS_THREAD,
  /** Like REPORT_ORIGIN, for a file. */
  REPORT_FILE_ORIGIN,
  HOOK_CALLS_END,
};

/** In place of a connection. */
enum { OF_FILE = -1 };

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

static char *add_stack(const struct thread *thread, size_t size) {
  const int connection = thread->stack.connection;
  return connection == OF_FILE ? add_record("file-stack", thread->virtual_id, 0, size) : add_record("stack", connection, 0, size);
}

static enum action report(struct thread *thread, char *record) {
  const uint64_t size = thread->call.arg3;
  read_memory(thread->tid, thread->call.arg2, memset(record, 0, size), size);
  return finish_call(thread, (int64_t)size);
}

enum action answer_hook(struct thread *thread) {
  const enum hook_call call = (enum hook_call)thread->call.arg1;
  const uint64_t size = thread->call.arg3;
  if (size > limits.output) return finish_call(thread, -EFBIG);
  if (call == OPEN_SWITCH) return open_switch(thread);
  if (call == REPORT_ORIGIN) return report(thread, add_record("origin", 0, 0, size));
  if (call == REPORT_FILE_ORIGIN) return report(thread, add_record("file-origin", to_virtual_id(thread->pid), 0, size));
  if (call == REPORT_STACK) return report(thread, add_stack(thread, size));
  thread->stack.kind = call == ASK_ALL_THREADS ? HOOK_OF_PROCESS : HOOK_OF_THREAD;
  return finish_call(thread, 0);
}

/** Returns the connection that the thread is about to write to, if the program has opened it. Those have even ids. */
static const struct socket *find_written_connection(struct thread *thread) {
  const uint64_t call = thread->call.number;
  struct stat status;
  if (call != SYS_write && call != SYS_writev && call != SYS_sendto && call != SYS_sendmsg) return NULL;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status) || !S_ISSOCK(status.st_mode)) return NULL;
  const struct socket *socket = find_socket_by_inode(status.st_ino);
  return socket != NULL && socket->stage == OPEN && socket->id % 2 == 0 ? socket : NULL;
}

static void report_php_stack(struct thread *thread) {
  struct stack_access *stack = &thread->stack;
  struct buffer text = { 0 };
  if (stack->kind == STACK_UNKNOWN) stack->php_globals = find_php_globals(thread->tid);
  stack->kind = stack->php_globals == 0 ? NO_STACK : PHP_STACK;
  if (stack->kind == PHP_STACK) read_php_stack(thread->tid, stack->php_globals, &text);
  if (text.size > 0) memcpy(add_stack(thread, text.size), text.bytes, text.size);
  free(text.bytes);
}

/** Call this when a thread enters a call. Returns true if it will run its hook first, and then make the call again. */
bool ask_for_stack(struct thread *thread) {
  struct stack_access *stack = &thread->stack;
  if (!is_tracking || thread->is_retry || stack->kind == NO_STACK) return false;
  const struct socket *socket = find_written_connection(thread);
  if (socket == NULL && !is_held_call(thread) && !is_stepped_change(thread)) return false;
  stack->connection = socket == NULL ? OF_FILE : socket->id;
  if (stack->kind == STACK_UNKNOWN || stack->kind == PHP_STACK) return report_php_stack(thread), false;
  stack->was_asked = !stack->was_asked && will_catch_signal(thread, STACK_SIGNAL) &&
                     syscall(SYS_tgkill, thread->pid, thread->tid, STACK_SIGNAL) == 0;
  if (stack->was_asked) repeat_call(thread);
  return stack->was_asked;
}

/** Makes each thread of a script report its stack. This interrupts their waits, so the run does not go on as it would have. */
void ask_for_all_stacks(void) {
  for_each_thread(thread) {
    thread->stack.connection = OF_FILE;
    thread->delay_end = 0;
    if (thread->stack.kind == STACK_UNKNOWN || thread->stack.kind == PHP_STACK) report_php_stack(thread);
    else if (will_catch_signal(thread, STACK_SIGNAL) && syscall(SYS_tgkill, thread->pid, thread->tid, STACK_SIGNAL) == 0)
      wake_thread_for_signal(thread->tid, STACK_SIGNAL);
  }
}

/** A JVM prints the stacks of all its threads when it gets SIGQUIT. The given thread stays where it has stalled. */
void ask_for_thread_dump(int thread_id) {
  struct thread *stalled = find_thread(to_real_id(thread_id));
  if (stalled == NULL) return;
  stalled->delay_end = NEVER;
  for_each_thread(thread)
    if (thread->pid == stalled->pid && thread != stalled && will_catch_signal(thread, SIGQUIT) &&
        syscall(SYS_tgkill, thread->pid, thread->tid, SIGQUIT) == 0)
      return wake_thread_for_signal(thread->tid, SIGQUIT);
}
