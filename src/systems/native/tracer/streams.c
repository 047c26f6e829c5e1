/**
 * The program's standard input and output, and the buffer in which the next reply to the simulator is built.
 * Input goes from `pending_input` into a pipe, and output from a pipe into `pending_output`.
 */
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

/** 1 MiB, the default maximum for ordinary users (pipe(7)), or less if the kernel refuses. */
static size_t output_pipe_size;

static int stdin_pipe[2], stdout_pipe[2];
static ino_t stdin_inode, stdout_inode, stderr_inode;

static struct buffer pending_input, pending_output;

/** Grows a buffer by `size` bytes, and returns a pointer to the new bytes. */
char *extend_buffer(struct buffer *buffer, size_t size) {
  if (buffer->size + size > buffer->capacity) {
    buffer->capacity = 2 * (buffer->size + size);
    buffer->bytes = realloc(buffer->bytes, buffer->capacity);
    // A reply would need memory too. Without one, the simulator reports that the tracer has ended.
    if (buffer->bytes == NULL) _exit(1);
  }
  buffer->size += size;
  return buffer->bytes + buffer->size - size;
}

/** Creates the pipes for the program's standard input and output. */
void create_streams(void) {
  struct stat status;
  if (pipe2(stdin_pipe, O_CLOEXEC) != 0 || pipe2(stdout_pipe, O_CLOEXEC) != 0) end_program("start-failed", errno);
  fstat(stdin_pipe[0], &status);
  stdin_inode = status.st_ino;
  fstat(stdout_pipe[0], &status);
  stdout_inode = status.st_ino;
  if (fstat(STDERR_FILENO, &status) == 0) stderr_inode = status.st_ino;
  fcntl(stdin_pipe[1], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETPIPE_SZ, 1 << 20);
  output_pipe_size = fcntl(stdout_pipe[0], F_GETPIPE_SZ);
}

/** Called in the child: connects its standard input and output to the pipes. */
void attach_streams(void) {
  dup2(stdin_pipe[0], STDIN_FILENO);
  dup2(stdout_pipe[1], STDOUT_FILENO);
}

bool is_stdin(uint64_t inode) {
  return inode == stdin_inode;
}

bool is_stdout(uint64_t inode) {
  return inode == stdout_inode;
}

bool is_stderr(uint64_t inode) {
  return inode == stderr_inode;
}

/** Appends the payload of a request to `pending_input`. */
void add_pending_input(const char *bytes, size_t size) {
  memcpy(extend_buffer(&pending_input, size), bytes, size);
}

/** Returns and clears `pending_input`, for payloads that are not standard input. */
char *take_pending_input(size_t *size) {
  *size = pending_input.size;
  pending_input.size = 0;
  return pending_input.bytes;
}

/** Writes as much buffered input as fits into the program's pipe. Returns whether anything was written. */
bool feed_stdin(void) {
  if (pending_input.size == 0) return false;
  ssize_t written_size = write(stdin_pipe[1], pending_input.bytes, pending_input.size);
  if (written_size <= 0) return false;
  pending_input.size -= written_size;
  memmove(pending_input.bytes, pending_input.bytes + written_size, pending_input.size);
  recheck_parked_threads();
  return true;
}

/** Whether the pipe holds input that the program has not read. */
bool is_stdin_readable(void) {
  int size = 0;
  return ioctl(stdin_pipe[1], FIONREAD, &size) == 0 && size > 0;
}

/** Handles a read(2) of standard input: parks the thread until input is available. */
enum action before_stdin_read(struct thread *thread) {
  const uint64_t requested_size = thread->call.arg3;
  if (requested_size == 0 || is_stdin_readable()) return CONTINUE;
  // The program's descriptor shares its file status flags with `stdin_pipe[0]`.
  if (fcntl(stdin_pipe[0], F_GETFL) & O_NONBLOCK) return park_briefly(thread, -EAGAIN);
  park_indefinitely(thread);
  thread->wait.is_for_stdin = true;
  return STAY_STOPPED;
}

/** Reserves space for standard output in the reply. A server's output is wrapped in a record. */
static char *extend_output(size_t size) {
  return !has_network() ? extend_buffer(&pending_output, size) : add_record("output", 0, 0, size);
}

/**
 * Appends a record (`KIND CONNECTION NUMBER SIZE`; see connections.c) to the next reply. The caller must
 * write `size` bytes to the returned address.
 */
char *add_record(const char *kind, int connection, int64_t number, size_t size) {
  char header[64];
  int length = snprintf(header, sizeof header, "%s %d %ld %zu\n", kind, connection, number, size);
  memcpy(extend_buffer(&pending_output, length), header, length);
  return extend_buffer(&pending_output, size);
}

static void check_output_limit(uint64_t size) {
  if (size > limits.output) end_program("output-limit", limits.output);
}

/** Collects the output that went through the pipe rather than through an intercepted call. */
static void drain_stdout_pipe(void) {
  char bytes[65536];
  // Skip the read if nothing can have been written. A short read means that the pipe is empty.
  ssize_t size = has_any_thread_run ? sizeof bytes : 0;
  has_any_thread_run = false;
  while (size == sizeof bytes) {
    size = read(stdout_pipe[0], bytes, sizeof bytes);
    if (size > 0) memcpy(extend_output(size), bytes, size);
  }
}

/**
 * Drains the output pipe in mid-step, in case a thread is blocked writing to it. No-op if the pipe is
 * non-blocking, because the program could then observe the real time at which it was drained.
 */
void unblock_stdout_writer(void) {
  if (stdout_pipe[1] == NO_FD || fcntl(stdout_pipe[1], F_GETFL) & O_NONBLOCK) return;
  drain_stdout_pipe();
  // The thread is still running, so more output may follow.
  has_any_thread_run = true;
  check_output_limit(pending_output.size);
}

/** Drains the output pipe. Returns true if it was so full that a writer may have been blocked. */
bool collect_stdout(void) {
  size_t before = pending_output.size;
  drain_stdout_pipe();
  check_output_limit(pending_output.size);
  // The pipe was less than half full, so no writer can have been waiting.
  if (pending_output.size - before < output_pipe_size / 2) return false;
  recheck_parked_threads();
  return true;
}

/** Appends `size` bytes of the program's memory to its standard output, after what is already in the pipe. */
void add_output(pid_t tid, uint64_t address, uint64_t size) {
  drain_stdout_pipe();
  check_output_limit(pending_output.size + size);
  read_memory(tid, address, extend_output(size), size);
}

/** Drops the output since the last reply. */
void discard_output(void) {
  drain_stdout_pipe();
  pending_output.size = 0;
}

/** Replies with the line `KIND DETAIL SIZE`, followed by the output since the last reply; see protocol.c. */
void send_reply(const char *kind, int64_t detail) {
  char header[64];
  drain_stdout_pipe();
  if (pending_output.size > limits.output) pending_output.size = limits.output;
  int size = snprintf(header, sizeof header, "%s %ld %zu\n", kind, detail, pending_output.size);
  // Prepend the header and send everything in one write, so that the simulator wakes only once.
  if (pending_output.size > 0) {
    extend_buffer(&pending_output, size);
    memmove(pending_output.bytes + size, pending_output.bytes, pending_output.size - size);
    memcpy(pending_output.bytes, header, size);
    write_reply(pending_output.bytes, pending_output.size);
  } else {
    write_reply(header, size);
  }
  pending_output.size = 0;
}
