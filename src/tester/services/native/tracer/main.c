/**
 * Usage: pace PID/task/TID
 *
 * A fork server that starts one tracer per program on behalf of the simulator, which is the thread TID of the parent
 * process PID. Forking this small process is much faster than forking the simulator.
 *
 * Each request from the simulator describes a program (see `enum field` in program.c). This server answers by
 * publishing the new tracer's pipes: it moves them to fixed descriptors, which the simulator opens through
 * /proc. The simulator then sends an empty request, so that this process closes its copies.
 *
 * With LIST_EXTENTS in place of its time, a request names a file of which the simulator wants to skip the holes.
 */
#include "tracer.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "crash.h"

/** Arranges for this process to die with its parent, and exits if the parent is already gone. */
static void die_with_parent(pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(0);
}

/** A descriptor that the simulator has without close-on-exec would reach every program. */
static void close_inherited_descriptors(void) {
  DIR *folder = opendir("/proc/self/fd");
  if (folder == NULL) return;
  for (struct dirent *entry; (entry = readdir(folder)) != NULL;) {
    const int fd = atoi(entry->d_name);
    if (fd > STDERR_FILENO && fd != dirfd(folder)) close(fd);
  }
  closedir(folder);
}

/** Forks a tracer for the request, and publishes the simulator's ends of its pipes. */
static void start_tracer(char *request, size_t size) {
  int requests[2], replies[2];
  pid_t parent = getpid();
  if (pipe2(requests, O_CLOEXEC) != 0 || pipe2(replies, O_CLOEXEC) != 0) _exit(1);
  pid_t child = fork();
  if (child == 0) {
    die_with_parent(parent);
    // Unlike this server, the tracer waits for its children.
    signal(SIGCHLD, SIG_DFL);
    close(requests[1]);
    close(replies[0]);
    use_pipes(requests[0], replies[1]);
    report_crashes();
    trace_program(request, size); // Never returns.
  }
  if (child < 0) dprintf(replies[1], "shortage %d 0\n", errno);
  close(requests[0]);
  close(replies[1]);
  publish_pipes(requests[1], replies[0]);
}

/** Replies with the kind `ready`, and no detail or output. */
static void send_ready(void) {
  const char reply[] = "ready 0 0\n";
  write_reply(reply, strlen(reply));
}

enum { LIST_EXTENTS = 1 };

/** Sends two replies for each extent, with its start and its end; see SEEK_DATA in lseek(2). */
static void send_extents(const char *path) {
  char text[128];
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  for (off_t start, end = 0; (start = lseek(fd, end, SEEK_DATA)) >= 0 && (end = lseek(fd, start, SEEK_HOLE)) >= 0;)
    write_reply(text, sprintf(text, "data %ld 0\nhole %ld 0\n", start, end));
  write_reply(text, sprintf(text, "%s 0 0\n", errno == ENXIO ? "ready" : "failed"));
  close(fd);
}

int main(int argc, char **argv) {
  if (argc != 2) {
    fprintf(stderr, "usage: pace PID/task/TID\nOrrery runs programs in virtual time with it.\n");
    return 2;
  }
  simulator_thread = argv[1];
  die_with_parent(atoi(simulator_thread));
  close_inherited_descriptors();
  signal(SIGPIPE, SIG_IGN);
  // Under `ulimit -f`, a write then fails with an error that the tracer can report.
  signal(SIGXFSZ, SIG_IGN);
  // Have the kernel reap the tracers, and the processes that they leave behind. The first process of a container may
  // not do that, and a search would then use up all process IDs.
  signal(SIGCHLD, SIG_IGN);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  int requests[2], replies[2];
  if (pipe2(requests, O_CLOEXEC) != 0 || pipe2(replies, O_CLOEXEC) != 0) return 1;
  use_pipes(requests[0], replies[1]);
  publish_pipes(requests[1], replies[0]);
  nanoseconds command;
  struct buffer request = { 0 };
  while (read_request(&command, &request)) {
    if (request.size == 0) close_published_pipes();
    else if (command == LIST_EXTENTS) send_extents(request.bytes);
    else start_tracer(request.bytes, request.size), send_ready();
  }
  return 0;
}
