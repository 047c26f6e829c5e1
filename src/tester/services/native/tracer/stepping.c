/**
 * Lets the simulator look into a program in the middle of a step; see ../inspect/README.md. A pause is an early reply
 * that ends with the record `pause`, and the next request only ends that pause.
 */
#include "stepping.h"

#include <signal.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "origins.h"
#include "sockets.h"

/** Whether the program pauses at each call. */
static bool is_stepping;

/** The record `thread` has the virtual and the real id, and the virtual id of the process followed by the general registers. */
static void report_thread(const struct thread *thread) {
  struct { uint64_t process; struct registers registers; } state = { .process = (uint64_t)to_virtual_id(thread->pid) };
  const size_t size = sizeof state.process + sizeof(struct user_regs_struct);
  if (read_registers(thread->tid, &state.registers)) memcpy(add_record("thread", thread->virtual_id, thread->tid, size), &state, size);
}

/** @param caller is reported first, or is NULL */
static void pause_program(const struct thread *caller, const char *reason, int connection) {
  static struct buffer ignored_records;
  nanoseconds ignored_time;
  if (caller != NULL) report_thread(caller);
  for_each_thread(thread)
    if (thread != caller) report_thread(thread);
  memcpy(add_record("pause", connection, 0, strlen(reason)), reason, strlen(reason));
  send_reply("wait", -1);
  if (!read_request(&ignored_time, &ignored_records)) _exit(0);
  begin_step();
}

/** Returns false for a record of another kind. */
bool apply_stepping_record(const char *kind) {
  if (strcmp(kind, "step-calls") == 0) is_stepping = true;
  else if (strcmp(kind, "pause") == 0) pause_program(NULL, "other", 0);
  else if (strcmp(kind, "report-stacks") == 0) ask_for_all_stacks();
  else return false;
  return true;
}

static bool is_write(uint64_t call) {
  return call == SYS_write || call == SYS_writev || call == SYS_sendto || call == SYS_sendmsg;
}

static bool is_read(uint64_t call) {
  return call == SYS_read || call == SYS_readv || call == SYS_recvfrom || call == SYS_recvmsg;
}

/** Whether the simulator may want the stack of a script at this call, since it can send data or has a crash point. */
bool is_stepped_change(const struct thread *thread) {
  static const uint64_t changes[] = { SYS_open,     SYS_openat,    SYS_truncate, SYS_ftruncate, SYS_rename,
                                      SYS_renameat, SYS_renameat2, SYS_unlink,   SYS_unlinkat,  SYS_pwrite64,
                                      SYS_fsync,    SYS_fdatasync, SYS_msync,    SYS_mkdir,     SYS_mkdirat,   SYS_rmdir,   SYS_link,
                                      SYS_linkat,   SYS_symlink,   SYS_symlinkat, SYS_fallocate, SYS_sendfile, SYS_copy_file_range };
  if (!is_stepping) return false;
  for (size_t i = 0; i < sizeof changes / sizeof *changes; i++)
    if (thread->call.number == changes[i]) return true;
  return is_write(thread->call.number);
}

static void pause_at_call(struct thread *thread) {
  const uint64_t call = thread->call.number;
  struct stat status;
  const bool uses_socket = (is_write(call) || is_read(call)) && stat_descriptor(thread, (int)thread->call.arg1, &status) && S_ISSOCK(status.st_mode);
  const struct socket *socket = uses_socket ? find_socket_by_inode(status.st_ino) : NULL;
  const bool is_exit = call == SYS_exit_group && (thread->call.arg1 != 0 || thread->pid == first_pid);
  if (socket != NULL) pause_program(thread, is_write(call) ? "send" : "receive", socket->id);
  else pause_program(thread, is_exit ? "exit" : "other", 0);
}

/** Call this when a stop with this status of waitpid(2) has been handled, before the thread goes on. */
void pause_at_stop(struct thread *thread, int status, int delivered_signal) {
  if (!is_stepping || thread->stack.was_asked) return;
  const int signal = WSTOPSIG(status);
  const bool is_fatal = signal == SIGSEGV || signal == SIGBUS || signal == SIGABRT || signal == SIGILL || signal == SIGFPE;
  if (status >> 16 == PTRACE_EVENT_SECCOMP || signal == (SIGTRAP | 0x80)) pause_at_call(thread);
  else if (is_fatal && delivered_signal != 0) pause_program(thread, "exit", 0);
}
