/**
 * The tables of intercepted and stubbed system calls, and the seccomp filter that is built from them. All
 * other calls go straight to the kernel.
 */
#include "tracer.h"

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

/** By call number: the entry handler, the exit handler, and whether the call needs a simulated network. */
const struct call calls[CALL_TABLE_SIZE] = {
  // Clocks
  [SYS_clock_gettime] = { get_clock },
  [SYS_gettimeofday] = { get_time_of_day },
  [SYS_time] = { get_seconds },
  [SYS_getrusage] = { get_resource_usage },
  [SYS_times] = { get_times },
  [SYS_sysinfo] = { get_sysinfo },
  // Sleeps and timers
  [SYS_nanosleep] = { sleep_relative },
  [SYS_clock_nanosleep] = { sleep_on_clock },
  [SYS_sched_yield] = { yield },
  [SYS_timerfd_create] = { create_timer_file, leave_with_id },
  [SYS_timerfd_settime] = { set_timer_file },
  [SYS_timerfd_gettime] = { get_timer_file },
  [SYS_timer_create] = { create_timer },
  [SYS_timer_settime] = { start_timer },
  [SYS_timer_gettime] = { get_timer },
  [SYS_timer_delete] = { delete_timer },
  [SYS_signalfd4] = { create_signal_file, leave_as_is },
  [SYS_alarm] = { set_alarm },
  [SYS_setitimer] = { set_interval },
  [SYS_getitimer] = { get_interval },
  // Waiting for files
  [SYS_poll] = { enter_poll, leave_poll },
  [SYS_ppoll] = { enter_poll, leave_poll },
  [SYS_select] = { enter_poll, leave_poll },
  [SYS_pselect6] = { enter_poll, leave_poll },
  [SYS_epoll_wait] = { enter_epoll, leave_poll },
  [SYS_epoll_pwait] = { enter_epoll, leave_poll },
  [SYS_epoll_pwait2] = { enter_epoll, leave_poll },
  // Threads
  [SYS_futex] = { enter_futex },
  [SYS_exit] = { enter_exit },
  [SYS_exit_group] = { enter_exit_group },
  [SYS_sched_getaffinity] = { get_affinity },
  // Randomness
  [SYS_getrandom] = { get_random },
  // Process and thread ids
  [SYS_getpid] = { get_process_id },
  [SYS_gettid] = { get_thread_id },
  [SYS_getppid] = { get_parent_id },
  [SYS_set_tid_address] = { stop_at_exit, leave_with_id },
  // These need no entry handler: ptrace reports a new child by itself.
  [SYS_clone] = { NULL, leave_with_id },
  [SYS_fork] = { NULL, leave_with_id },
  [SYS_vfork] = { NULL, leave_with_id },
  [SYS_wait4] = { translate_ids, leave_wait },
  [SYS_waitid] = { translate_ids, leave_wait },
  [SYS_kill] = { enter_kill, leave_signal },
  [SYS_tkill] = { enter_kill, leave_signal },
  [SYS_tgkill] = { enter_kill, leave_signal },
  [SYS_prlimit64] = { translate_ids, leave_with_id },
  [SYS_setpgid] = { translate_ids, leave_with_id },
  [SYS_getpgid] = { translate_ids, leave_with_id },
  [SYS_getsid] = { translate_ids, leave_with_id },
  // Calls that may block in the kernel
  [SYS_read] = { enter_read },
  [SYS_write] = { enter_write },
  [SYS_writev] = { enter_writev },
  [SYS_readv] = { enter_receive },
  [SYS_recvfrom] = { enter_receive },
  [SYS_recvmsg] = { enter_receive },
  [SYS_sendto] = { enter_send },
  [SYS_sendmsg] = { enter_send },
  [SYS_accept] = { enter_accept, leave_accept },
  [SYS_accept4] = { enter_accept, leave_accept },
  [SYS_flock] = { enter_blocking },
  [SYS_pause] = { enter_blocking },
  [SYS_rt_sigsuspend] = { enter_blocking },
  // Sockets, for programs with a simulated network
  [SYS_socket] = { enter_socket, leave_socket, true },
  [SYS_bind] = { enter_bind, leave_bind, true },
  [SYS_listen] = { enter_listen, NULL, true },
  [SYS_connect] = { enter_connect, leave_as_is, true },
  [SYS_getsockname] = { get_own_address, NULL, true },
  [SYS_getpeername] = { get_peer_address, NULL, true },
  [SYS_getsockopt] = { get_option, NULL, true },
  [SYS_setsockopt] = { set_option, NULL, true },
  // Files, shared memory and users that a server sees
  [SYS_open] = { enter_open, leave_as_is, true },
  [SYS_openat] = { enter_open, leave_as_is, true },
  [SYS_unlink] = { enter_unlink, NULL, true },
  [SYS_chmod] = { enter_chmod, NULL, true },
  [SYS_shmget] = { create_segment, leave_as_is, true },
  [SYS_shmat] = { stop_at_exit, leave_attach, true },
  [SYS_getuid] = { get_user, NULL, true },
  [SYS_geteuid] = { get_user, NULL, true },
  [SYS_getgid] = { get_user, NULL, true },
  [SYS_getegid] = { get_user, NULL, true },
  [SYS_stat] = { stop_at_exit, leave_stat, true },
  [SYS_lstat] = { stop_at_exit, leave_stat, true },
  [SYS_fstat] = { stop_at_exit, leave_stat, true },
  [SYS_newfstatat] = { stop_at_exit, leave_stat, true },
  [SYS_statx] = { stop_at_exit, leave_stat, true },
};

/** A system call that the filter skips. It fails with `error`, or succeeds if `error` is 0. */
struct stub {
  int call, error;
};

/** Programs either fall back to an older call or are prepared for the result. */
static const struct stub stubs[] = {
  // Takes its arguments in memory, which a filter cannot read. C libraries fall back to `clone`.
  { SYS_clone3, ENOSYS },
  // These would do work in the background, or wait on several futexes.
  { SYS_io_uring_setup, ENOSYS },
  { 449 /* futex_waitv, which older headers lack */, ENOSYS },
  // Exposes the CPU that a thread runs on.
  { SYS_rseq, ENOSYS },
  { SYS_ptrace, EPERM },
  // No-ops: the real machine does not crash, so written data survives the program anyway.
  { SYS_fsync, 0 },
  { SYS_fdatasync, 0 },
  { SYS_sync_file_range, 0 },
  { SYS_syncfs, 0 },
  { SYS_sync, 0 },
  // Reached only without a simulated network. Keeps the program off the real one.
  { SYS_connect, ENETUNREACH },
  { SYS_bind, EADDRNOTAVAIL },
};

static struct sock_filter instructions[2 * CALL_TABLE_SIZE + 64];
static unsigned short instruction_count;

/** Appends a BPF instruction. A jump gives the number of instructions to skip. */
static void emit(uint16_t code, uint32_t value, uint8_t jump_if_true, uint8_t jump_if_false) {
  instructions[instruction_count++] = (struct sock_filter){ code, jump_if_true, jump_if_false, value };
}

/** Emits two instructions: if the loaded value equals `call`, the filter returns `action`. */
static void add_rule(uint32_t call, uint32_t action) {
  emit(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1);
  emit(BPF_RET | BPF_K, action, 0, 0);
}

/**
 * socket(family, …): allows AF_UNIX, intercepts AF_INET if there is a simulated network, and refuses the
 * rest.
 */
static void add_socket_rule(void) {
  uint32_t inet_action = !has_network() ? SECCOMP_RET_ERRNO | EAFNOSUPPORT : SECCOMP_RET_TRACE;
  const uint8_t rest_of_rule = 6;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, rest_of_rule);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0]), 0, 0);
  add_rule(AF_UNIX, SECCOMP_RET_ALLOW);
  add_rule(AF_INET, inet_action);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EAFNOSUPPORT, 0, 0);
}

/** Intercepts write(2), except to standard output: that is a pipe, which the tracer drains itself. */
static void add_output_rule(void) {
  const uint8_t rest_of_rule = 4;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_write, 0, rest_of_rule);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0]), 0, 0);
  add_rule(STDOUT_FILENO, SECCOMP_RET_ALLOW);
  emit(BPF_RET | BPF_K, SECCOMP_RET_TRACE, 0, 0);
}

void install_filter(void) {
  const uint32_t x32_syscall_bit = 0x40000000;
  // The 32-bit and x32 ABIs number their calls differently, and would slip past the rules below.
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch), 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0);
  emit(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS, 0, 0);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr), 0, 0);
  emit(BPF_JMP | BPF_JGE | BPF_K, x32_syscall_bit, 0, 1);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS, 0, 0);
  add_output_rule();
  add_socket_rule();
  for (uint32_t call = 0; call < CALL_TABLE_SIZE; call++)
    if (calls[call].enter != NULL && (has_network() || !calls[call].needs_network)) add_rule(call, SECCOMP_RET_TRACE);
  for (size_t i = 0; i < sizeof stubs / sizeof *stubs; i++)
    add_rule(stubs[i].call, SECCOMP_RET_ERRNO | stubs[i].error);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
  struct sock_fprog filter = { instruction_count, instructions };
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &filter) != 0) {
    perror("seccomp");
    _exit(126);
  }
}
