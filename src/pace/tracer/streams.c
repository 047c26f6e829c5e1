/** The program's standard input and output, and the buffer in which the next reply is assembled. */
#define _GNU_SOURCE
#include "tracer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

/**
 * The size of the output pipe: 1 MiB, the default maximum for ordinary users (pipe(7)), or less if the kernel
 * refuses.
 */
static size_t output_pipe_size;

static int stdin_pipe[2], stdout_pipe[2];
static ino_t input_inode, output_inode, errors_inode;

static struct buffer pending_input, pending_output;

char *extend_buffer(struct buffer *buffer, size_t size) {
  if (buffer->size + size > buffer->capacity) {
    buffer->capacity = 2 * (buffer->size + size);
    buffer->bytes = realloc(buffer->bytes, buffer->capacity);
    if (buffer->bytes == NULL) end_program("output", limits.output);
  }
  buffer->size += size;
  return buffer->bytes + buffer->size - size;
}

void create_streams(void) {
  struct stat file;
  if (pipe2(stdin_pipe, O_CLOEXEC) != 0 || pipe2(stdout_pipe, O_CLOEXEC) != 0) end_program("start", errno);
  fstat(stdin_pipe[0], &file);
  input_inode = file.st_ino;
  fstat(stdout_pipe[0], &file);
  output_inode = file.st_ino;
  if (fstat(STDERR_FILENO, &file) == 0) errors_inode = file.st_ino;
  fcntl(stdin_pipe[1], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETPIPE_SZ, 1 << 20);
  output_pipe_size = fcntl(stdout_pipe[0], F_GETPIPE_SZ);
}

void attach_streams(void) {
  dup2(stdin_pipe[0], STDIN_FILENO);
  dup2(stdout_pipe[1], STDOUT_FILENO);
}

bool is_stdin(uint64_t inode) {
  return inode == input_inode;
}

bool is_stdout(uint64_t inode) {
  return inode == output_inode;
}

bool is_stderr(uint64_t inode) {
  return inode == errors_inode;
}

void add_input(const char *bytes, size_t size) {
  memcpy(extend_buffer(&pending_input, size), bytes, size);
}

char *take_input(size_t *size) {
  *size = pending_input.size;
  pending_input.size = 0;
  return pending_input.bytes;
}

bool feed_input(void) {
  if (pending_input.size == 0) return false;
  ssize_t written_size = write(stdin_pipe[1], pending_input.bytes, pending_input.size);
  if (written_size <= 0) return false;
  pending_input.size -= written_size;
  memmove(pending_input.bytes, pending_input.bytes + written_size, pending_input.size);
  progress_count++;
  return true;
}

bool has_input(void) {
  int size = 0;
  return ioctl(stdin_pipe[1], FIONREAD, &size) == 0 && size > 0;
}

enum action read_input(struct thread *thread) {
  const uint64_t requested_size = thread->call.arg3;
  if (requested_size == 0 || has_input()) return CONTINUE;
  // The program's descriptor shares its file status flags with `stdin_pipe[0]`.
  if (fcntl(stdin_pipe[0], F_GETFL) & O_NONBLOCK) return park_briefly(thread, -EAGAIN);
  park(thread, NEVER, 0);
  thread->wait.is_for_stdin = true;
  return STAY_STOPPED;
}

/** Reserves space for standard output in the reply. With a network, the output is wrapped in a record. */
static char *extend_output(size_t size) {
  return !has_network() ? extend_buffer(&pending_output, size) : add_record("output", 0, 0, size);
}

char *add_record(const char *kind, int connection, int64_t number, size_t size) {
  char header[64];
  int length = snprintf(header, sizeof header, "%s %d %ld %zu\n", kind, connection, number, size);
  memcpy(extend_buffer(&pending_output, length), header, length);
  return extend_buffer(&pending_output, size);
}

/** Collects the output that went through the pipe rather than through an intercepted call. */
static void drain_output(void) {
  char bytes[65536];
  // Skip the read if nothing can have been written. A short read means that the pipe is empty.
  ssize_t size = has_any_thread_run ? sizeof bytes : 0;
  has_any_thread_run = false;
  while (size == sizeof bytes) {
    size = read(stdout_pipe[0], bytes, sizeof bytes);
    if (size > 0) memcpy(extend_output(size), bytes, size);
  }
}

void unblock_output(void) {
  if (stdout_pipe[1] == 0 || fcntl(stdout_pipe[1], F_GETFL) & O_NONBLOCK) return;
  drain_output();
  // The thread is still running, so more output may follow.
  has_any_thread_run = true;
  if (pending_output.size > limits.output) end_program("output", limits.output);
}

bool empty_output_pipe(void) {
  size_t before = pending_output.size;
  drain_output();
  if (pending_output.size > limits.output) end_program("output", limits.output);
  // The pipe was less than half full, so no writer can have been waiting.
  if (pending_output.size - before < output_pipe_size / 2) return false;
  progress_count++;
  return true;
}

void add_output(pid_t tid, uint64_t address, uint64_t size) {
  drain_output();
  if (pending_output.size + size > limits.output) end_program("output", limits.output);
  read_memory(tid, address, extend_output(size), size);
}

void send_reply(const char *kind, int64_t detail) {
  char header[64];
  drain_output();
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
