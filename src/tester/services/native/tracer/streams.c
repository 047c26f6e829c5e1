/**
 * The program's standard input and output, and the buffer in which the next reply to the simulator is built.
 * Input goes from `pending_input` into a pipe, and output from a pipe into `pending_output`. Standard error is
 * a file. For a server it is a pipe too, which the tracer copies both to the reply and to that file.
 */
#include "snapshot/snapshot.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

/** That of the smaller pipe. Standard output has 1 MiB, the default maximum for users (pipe(7)), if it can. */
static size_t output_pipe_size;

static int stdin_pipe[2], stdout_pipe[2], stderr_pipe[2];
static ino_t stdin_inode, stdout_inode, stderr_inode;

static struct buffer pending_input, pending_output;
/** What has been read from the pipes. It joins the reply only at points that real time has no part in. */
static struct buffer piped_stdout, piped_stderr;

/** Grows a buffer by `size` bytes, and returns a pointer to the new bytes. It is never NULL, which memcpy forbids. */
char *extend_buffer(struct buffer *buffer, size_t size) {
  if (buffer->bytes == NULL || buffer->size + size > buffer->capacity) {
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
  if (has_network()) {
    if (pipe2(stderr_pipe, O_CLOEXEC) != 0) end_program("start-failed", errno);
    fcntl(stderr_pipe[0], F_SETFL, O_NONBLOCK);
  }
  if (fstat(has_network() ? stderr_pipe[0] : STDERR_FILENO, &status) == 0) stderr_inode = status.st_ino;
  fcntl(stdin_pipe[1], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETFL, O_NONBLOCK);
  fcntl(stdout_pipe[0], F_SETPIPE_SZ, 1 << 20);
  output_pipe_size = fcntl(has_network() ? stderr_pipe[0] : stdout_pipe[0], F_GETPIPE_SZ);
}

/** Called in the child: connects its standard input and output to the pipes. */
void attach_streams(void) {
  dup2(stdin_pipe[0], STDIN_FILENO);
  dup2(stdout_pipe[1], STDOUT_FILENO);
  if (has_network()) dup2(stderr_pipe[1], STDERR_FILENO);
}

void renumber_streams(void) {
  stdin_inode = get_restored_inode(stdin_inode);
  stdout_inode = get_restored_inode(stdout_inode);
  stderr_inode = get_restored_inode(stderr_inode);
}

/** Pipes and files count their inodes separately, so over many runs a pipe meets the number of any file. */
bool is_stdin(const struct stat *status) {
  return S_ISFIFO(status->st_mode) && status->st_ino == stdin_inode;
}

bool is_stdout(const struct stat *status) {
  return S_ISFIFO(status->st_mode) && status->st_ino == stdout_inode;
}

bool is_stderr(const struct stat *status) {
  return (S_ISFIFO(status->st_mode) || !has_network()) && status->st_ino == stderr_inode;
}

/** Queues bytes for standard input. */
void add_pending_input(const char *bytes, size_t size) {
  memcpy(extend_buffer(&pending_input, size), bytes, size);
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

/** Reserves space for standard output in the reply. */
static char *extend_output(size_t size) {
  return add_record("output", 0, STDOUT_FILENO, size);
}

/**
 * Appends a record (`KIND CONNECTION NUMBER SIZE`; see protocol.c) to the next reply. The caller must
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

/** Appends all that is in a pipe to a buffer. Returns whether there was anything. */
static bool read_pipe(int fd, struct buffer *buffer) {
  char bytes[65536];
  const size_t before = buffer->size;
  // A short read means that the pipe is empty.
  for (ssize_t size = sizeof bytes; fd != NO_FD && size == sizeof bytes && buffer->size <= limits.output;) {
    size = read(fd, bytes, sizeof bytes);
    if (size > 0) memcpy(extend_buffer(buffer, size), bytes, size);
  }
  return buffer->size > before;
}

/** Collects the output that went through the pipes rather than through an intercepted call. */
static void drain_output_pipes(void) {
  // Skip the reads if nothing can have been written.
  static uint64_t drained_at;
  if (drained_at == activity_count) return;
  drained_at = activity_count;
  // A server prints nothing in most steps, which one call can tell.
  struct pollfd pipes[] = { { stderr_pipe[0], POLLIN, 0 }, { stdout_pipe[0], POLLIN, 0 } };
  if (!has_network() || poll(pipes, 2, 0) != 0) {
    read_pipe(stderr_pipe[0], &piped_stderr);
    read_pipe(stdout_pipe[0], &piped_stdout);
  }
  // The pipes are drained before each write to standard error, so what that has is the older part.
  if (piped_stderr.size > 0) {
    memcpy(add_record("output", 0, STDERR_FILENO, piped_stderr.size), piped_stderr.bytes, piped_stderr.size);
    // The file only serves to quote from in an error message, so the run goes on without it.
    if (write(STDERR_FILENO, piped_stderr.bytes, piped_stderr.size) < 0) errno = 0;
    record_stderr_growth();
  }
  if (piped_stdout.size > 0) memcpy(extend_output(piped_stdout.size), piped_stdout.bytes, piped_stdout.size);
  piped_stdout.size = piped_stderr.size = 0;
}

/** Keeps the order of a server's standard output and standard error, and enforces the limit on the latter. */
void before_stderr_write(void) {
  if (has_network()) drain_output_pipes();
  check_stderr_limit();
}

/** Tells the simulator something about a server, after what that has printed. */
void add_notice(const char *kind, int64_t number, const char *text) {
  if (!has_network()) return;
  drain_output_pipes();
  memcpy(add_record(kind, 0, number, strlen(text)), text, strlen(text));
}

/** Empties a pipe unless it is non-blocking: the program could then observe the real time of that. */
static bool read_blocking_pipe(const int pipe[2], struct buffer *buffer) {
  return pipe[1] != NO_FD && !(fcntl(pipe[1], F_GETFL) & O_NONBLOCK) && read_pipe(pipe[0], buffer);
}

/** Empties the pipes in mid-step, in case a thread is blocked writing to one. Returns whether they held anything. */
bool unblock_output_writer(void) {
  const bool had_stdout = read_blocking_pipe(stdout_pipe, &piped_stdout);
  const bool had_stderr = read_blocking_pipe(stderr_pipe, &piped_stderr);
  activity_count++;
  check_output_limit(pending_output.size + piped_stdout.size + piped_stderr.size);
  return had_stdout || had_stderr;
}

/** Drains the output pipe. Returns true if it was so full that a writer may have been blocked. */
bool collect_stdout(void) {
  size_t before = pending_output.size;
  drain_output_pipes();
  check_output_limit(pending_output.size);
  // The pipe was less than half full, so no writer can have been waiting.
  if (pending_output.size - before < output_pipe_size / 2) return false;
  recheck_parked_threads();
  return true;
}

/** Appends `size` bytes of the program's memory to its standard output, after what is already in the pipe. */
void add_output(pid_t tid, uint64_t address, uint64_t size) {
  drain_output_pipes();
  check_output_limit(pending_output.size + size);
  read_memory(tid, address, extend_output(size), size);
}

/** Drops the output since the last reply. */
void discard_output(void) {
  drain_output_pipes();
  pending_output.size = 0;
}

/** Replies with the line `KIND DETAIL SIZE`, followed by the output since the last reply; see protocol.c. */
void send_reply(const char *kind, int64_t detail) {
  char header[64];
  drain_output_pipes();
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
