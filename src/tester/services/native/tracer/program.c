/**
 * The tracer's main loop: starts the program, then runs one step for each request from the simulator. A step
 * delivers input, runs the program until all of its threads wait, and replies with the output.
 */
#include "coverage.h"
#include "fs/fs.h"
#include "runtimes.h"
#include "snapshot/snapshot.h"
#include "sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <unistd.h>

/** How far the clock of the program may run ahead of the simulation within one step. */
static const nanoseconds MAX_CLOCK_LEAD = 100000;

pid_t first_pid;

static const char *working_directory;

/** Carries errno from the child to the tracer if execvp fails. */
static int exec_error_pipe[2];

/** Where a tracer with snapshots goes on when a run has ended. */
static jmp_buf next_request;

/** Replies with the reason for the end (see ../describe-end.ts), and kills the program. Exits unless it has snapshots. */
_Noreturn void end_program(const char *reason, int64_t detail) {
  int error;
  // The pipe has data only if execvp failed.
  if (read(exec_error_pipe[0], &error, sizeof error) == sizeof error) {
    reason = "start-failed";
    detail = error;
  }
  // An alarm may notice this at any point of the step, so neither the reason nor the output may depend on where.
  if (exceeds_stderr_limit()) {
    reason = "output-limit";
    detail = limits.output;
  }
  if (strcmp(reason, "output-limit") == 0) discard_output();
  set_pending_time();
  report_endings();
  if (has_snapshots()) kill_run();
  send_reply(reason, detail);
  if (has_snapshots()) longjmp(next_request, 1);
  // The kernel kills all tracees (PTRACE_O_EXITKILL).
  _exit(0);
}

static void raise_oom_score(void) {
  // If the machine runs out of memory, the kernel should kill this program first; see proc_pid_oom_score_adj(5).
  int fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
  if (fd >= 0 && write(fd, "1000", 4) == 4) close(fd);
}

/** Runs in the forked child: waits until it is traced, sets up the process, and executes the program. */
static _Noreturn void exec_program(char **command, int gate) {
  char byte;
  // `gate` carries no data. The read returns when the tracer has attached or died.
  while (read(gate, &byte, 1) < 0 && errno == EINTR) continue;
  // Start a new session, so that signals to the process group stay within the program.
  setsid();
  attach_streams();
  // Fix the stack size at Linux's default of 8 MiB, whatever the limits of the simulator are.
  struct rlimit no_core = { 0, 0 }, stack = { 8 << 20, 8 << 20 };
  setrlimit(RLIMIT_CORE, &no_core);
  setrlimit(RLIMIT_STACK, &stack);
  // main.c ignores these signals, which the program would inherit.
  signal(SIGPIPE, SIG_DFL);
  signal(SIGXFSZ, SIG_DFL);
  install_filter();
  if (chdir(working_directory) == 0) execvp(command[0], command);
  int error = errno;
  // The exit statuses are a shell's for a command that cannot be run or is not found.
  if (write(exec_error_pipe[1], &error, sizeof error) < 0) _exit(126);
  _exit(127);
}

/** Behavior may depend on the order of pointers. The setting is inherited, and takes effect at execve. */
static void disable_address_randomization(void) {
  if (personality(ADDR_NO_RANDOMIZE) < 0 && has_network())
    add_text_record("warning", 0, 0, "runs with random addresses, so a seed may not repeat its run; "
                    "allow personality(2), in Docker with --security-opt seccomp=unconfined");
}

static void start_program(char **command) {
  int gate[2];
  disable_address_randomization();
  create_streams();
  pid_t parent = getpid();
  if (pipe2(gate, O_CLOEXEC) != 0 || pipe2(exec_error_pipe, O_CLOEXEC | O_NONBLOCK) != 0) end_program("start-failed", errno);
  pid_t child = fork();
  if (child < 0) end_program("shortage", errno);
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    // The tracer may have died before the line above took effect.
    if (getppid() != parent) _exit(0);
    close(gate[1]);
    exec_program(command, gate[0]);
  }
  const long options = PTRACE_O_EXITKILL | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACEEXEC |
                       PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK;
  if (ptrace(PTRACE_SEIZE, child, 0, options) != 0) {
    int error = errno;
    kill(child, SIGKILL);
    end_program("ptrace-failed", error);
  }
  first_pid = child;
  struct thread *first = add_thread(child);
  // The first step tells the time.
  first->start_time = NEVER;
  first->virtual_id = assign_virtual_id(child);
  close(gate[0]);
  close(gate[1]);
  await_start(first);
}

/** The fields of a start request, as written by start-tracer.ts. Each is a NUL-terminated string. */
enum field {
  WORKING_DIRECTORY,
  STDERR_PATH,
  SEED,
  /** The wall-clock time at the start of the run, in nanoseconds since 1970. */
  EPOCH,
  MEMORY_LIMIT,
  OUTPUT_LIMIT,
  STEP_LIMIT,
  /** Empty if the program has no simulated network. */
  IP_ADDRESS,
  /** The real folders of the host and of the project, if it has a network. The working directory is in their view. */
  HOST_FOLDER,
  PROJECT_FOLDER,
  /** Empty unless the standard streams are to look like a terminal. */
  TERMINAL,
  /** Empty unless code coverage is measured. */
  COVERAGE,
  PROCESSOR_COUNT,
  /** Empty unless PYTHONUNBUFFERED is only the default. */
  DEFAULT_UNBUFFERED,
  VARIABLE_COUNT,
  /** The environment variables are followed by the command and its arguments. */
  FIRST_VARIABLE,
};

/**
 * Applies a start request to this process (network, environment, seed, clock, limits, standard error and
 * working directory), which the program inherits or is traced with. Returns the program's argv.
 */
static char **apply_start_request(char *request, size_t size) {
  size_t field_count = 0;
  for (size_t i = 0; i < size; i++) field_count += request[i] == 0;
  // One allocation holds both NULL-terminated lists: all fields, and then argv.
  char **fields = calloc(2 * field_count + 2, sizeof *fields), **command = fields + field_count + 1;
  for (size_t i = 0; i < field_count; i++, request += strlen(request) + 1) fields[i] = request;
  own_address = *fields[IP_ADDRESS] == 0 ? 0 : inet_addr(fields[IP_ADDRESS]);
  if (has_network()) mount_view(fields[HOST_FOLDER], fields[PROJECT_FOLDER]);
  has_terminal = *fields[TERMINAL] != 0;
  measures_coverage = *fields[COVERAGE] != 0;
  processor_count = atoi(fields[PROCESSOR_COUNT]);
  is_unbuffered_by_default = *fields[DEFAULT_UNBUFFERED] != 0;
  size_t variable_count = strtoull(fields[VARIABLE_COUNT], NULL, 10);
  environ = calloc(variable_count + 1, sizeof *environ);
  memcpy(environ, fields + FIRST_VARIABLE, variable_count * sizeof *environ);
  size_t command_index = FIRST_VARIABLE + variable_count;
  memcpy(command, fields + command_index, (field_count - command_index) * sizeof *command);
  seed_randomness(strtoull(fields[SEED], NULL, 10));
  create_clock(strtoll(fields[EPOCH], NULL, 10));
  date_shift = virtual_clock->epoch / SECOND - START_SECONDS;
  limits.memory = strtoull(fields[MEMORY_LIMIT], NULL, 10);
  limits.output = strtoull(fields[OUTPUT_LIMIT], NULL, 10);
  limits.step_time = strtoll(fields[STEP_LIMIT], NULL, 10);
  int stderr_fd = open(fields[STDERR_PATH], O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0666);
  if (stderr_fd < 0 || dup2(stderr_fd, STDERR_FILENO) < 0) end_program("open-failed", errno);
  set_stderr_limit();
  working_directory = fields[WORKING_DIRECTORY];
  raise_oom_score();
  count_new_oom_kills();
  if (has_network()) forbid_writes_elsewhere();
  return command;
}

/** Delivers pending input and collects output. Returns true if that may have unblocked a thread. */
static bool transfer_io(void) {
  const bool was_output_full = collect_stdout(), has_fed_stdin = feed_stdin();
  return transfer_socket_data() || has_fed_stdin || was_output_full;
}

/** Starts the program that the request describes, and serves the simulator until either of them ends. */
_Noreturn void trace_program(char *request, size_t size) {
  char **command = apply_start_request(request, size);
  if (has_network()) prepare_for_snapshots();
  virtual_clock->limit = MAX_CLOCK_LEAD;
  begin_step();
  start_program(command);
  // The initial reply tells the simulator that the program has started.
  send_reply("wait", 0);
  nanoseconds now;
  // Static, so that it stays in step with the heap when a snapshot is restored.
  static struct buffer records;
  setjmp(next_request);
  while (read_request(&now, &records)) {
    expire_inode_table();
    if (now == REPORT_ENDINGS) {
      report_endings();
      write_reply("done 0 0\n", strlen("done 0 0\n"));
      continue;
    }
    if (now < 0) {
      *extend_buffer(&records, 1) = 0;
      serve_snapshot_request((int)now, atoi(records.bytes));
      continue;
    }
    // The clock of the program may be ahead already, and must not go back.
    if (now > virtual_clock->now) virtual_clock->now = now;
    if (threads[0].start_time == NEVER) threads[0].start_time = now;
    // A server gets no input within a tick, so one step may cover all of it.
    virtual_clock->limit = has_network() ? now - now % MILLISECOND + MILLISECOND - 1 : now + MAX_CLOCK_LEAD;
    begin_step();
    pin_to_simulator_cpu();
    nanoseconds deadline;
    apply_records(records.bytes, records.size);
    // Moving data may unblock threads, so repeat until nothing moves.
    do {
      transfer_io();
      deadline = run_until_idle();
    } while (transfer_io());
    if (is_halted) flush_sockets();
    check_stderr_limit();
    set_pending_time();
    send_reply("wait", deadline == NEVER ? -1 : deadline);
  }
  // The kernel kills all tracees (PTRACE_O_EXITKILL).
  _exit(0);
}
