/**
 * The tables of intercepted and stubbed system calls, and the seccomp filter that is built from them. All
 * other calls go straight to the kernel.
 */
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

/** Servers get a machine of their own: network, shared memory and user. Other programs make these calls freely. */
#define SERVERS_ONLY .is_for_servers = true

/** By call number: the handler that runs before the kernel's call or in its place, and the one after it. */
const struct call_handlers calls[CALL_TABLE_SIZE] = {
  // Clocks
  [SYS_clock_gettime] = { emulate_clock_gettime },
  [SYS_gettimeofday] = { emulate_gettimeofday },
  [SYS_time] = { emulate_time },
  [SYS_getrusage] = { emulate_getrusage },
  [SYS_times] = { emulate_times },
  [SYS_sysinfo] = { emulate_sysinfo },
  // Sleeps and timers
  [SYS_nanosleep] = { emulate_nanosleep },
  [SYS_clock_nanosleep] = { emulate_clock_nanosleep },
  [SYS_sched_yield] = { emulate_sched_yield },
  [SYS_timerfd_create] = { emulate_timerfd_create, restore_arguments },
  [SYS_timerfd_settime] = { emulate_timerfd_settime },
  [SYS_timerfd_gettime] = { emulate_timerfd_gettime },
  [SYS_timer_create] = { emulate_timer_create },
  [SYS_timer_settime] = { emulate_timer_settime },
  [SYS_timer_gettime] = { emulate_timer_gettime },
  [SYS_timer_delete] = { emulate_timer_delete },
  [SYS_signalfd4] = { emulate_signalfd, restore_arguments },
  [SYS_alarm] = { emulate_alarm },
  [SYS_setitimer] = { emulate_setitimer },
  [SYS_getitimer] = { emulate_getitimer },
  // Waiting for files
  [SYS_poll] = { before_poll, after_poll },
  [SYS_ppoll] = { before_poll, after_poll },
  [SYS_select] = { before_poll, after_poll },
  [SYS_pselect6] = { before_poll, after_poll },
  [SYS_epoll_wait] = { before_epoll, after_poll },
  [SYS_epoll_pwait] = { before_epoll, after_poll },
  [SYS_epoll_pwait2] = { before_epoll, after_poll },
  // Threads
  [SYS_futex] = { emulate_futex },
  [SYS_exit] = { before_exit },
  [SYS_exit_group] = { before_exit_group },
  [SYS_sched_getaffinity] = { emulate_sched_getaffinity },
  // Randomness
  [SYS_getrandom] = { emulate_getrandom },
  // Process and thread ids
  [SYS_getpid] = { emulate_getpid },
  [SYS_gettid] = { emulate_gettid },
  [SYS_getppid] = { emulate_getppid },
  [SYS_set_tid_address] = { stop_after_call, return_virtual_id },
  // These need no `before` handler: ptrace reports a new child by itself.
  [SYS_clone] = { .after = return_virtual_id },
  [SYS_fork] = { .after = return_virtual_id },
  [SYS_vfork] = { .after = return_virtual_id },
  [SYS_wait4] = { translate_ids, after_wait },
  [SYS_waitid] = { translate_ids, after_wait },
  [SYS_kill] = { before_kill, after_kill },
  [SYS_tkill] = { before_kill, after_kill },
  [SYS_tgkill] = { before_kill, after_kill },
  [SYS_prlimit64] = { translate_ids, return_virtual_id },
  [SYS_setpgid] = { translate_ids, return_virtual_id },
  [SYS_getpgid] = { translate_ids, return_virtual_id },
  [SYS_getsid] = { translate_ids, return_virtual_id },
  // Calls that may block in the kernel
  [SYS_read] = { before_read },
  [SYS_write] = { before_write },
  [SYS_writev] = { before_writev },
  [SYS_readv] = { before_readv },
  [SYS_recvfrom] = { before_socket_receive },
  [SYS_recvmsg] = { before_socket_receive },
  [SYS_recvmmsg] = { before_socket_receive, restore_arguments },
  [SYS_sendto] = { before_socket_send, after_socket_send },
  [SYS_sendmsg] = { before_socket_send, after_socket_send },
  [SYS_sendmmsg] = { before_socket_send, after_socket_send },
  [SYS_accept] = { before_accept, after_accept },
  [SYS_accept4] = { before_accept, after_accept },
  [SYS_flock] = { before_blocking_call },
  [SYS_pause] = { before_blocking_call },
  [SYS_rt_sigsuspend] = { before_blocking_call },
  // Sockets
  [SYS_socket] = { before_socket, after_socket, SERVERS_ONLY },
  [SYS_bind] = { before_bind, after_bind, SERVERS_ONLY },
  [SYS_listen] = { before_listen, SERVERS_ONLY },
  [SYS_connect] = { before_connect, restore_arguments, SERVERS_ONLY },
  [SYS_getsockname] = { before_socket_name, SERVERS_ONLY },
  [SYS_getpeername] = { before_socket_name, SERVERS_ONLY },
  [SYS_getsockopt] = { before_getsockopt, SERVERS_ONLY },
  [SYS_setsockopt] = { before_setsockopt, SERVERS_ONLY },
  [SYS_socketpair] = { before_socketpair },
  [SYS_epoll_create] = { before_epoll_create },
  [SYS_epoll_create1] = { before_epoll_create },
  // Only for the commands that `add_command_rules` lists.
  [SYS_fcntl] = { before_owner_fcntl },
  [SYS_ioctl] = { before_socket_ioctl },
  // Files, shared memory and users
  [SYS_open] = { before_open, restore_arguments, SERVERS_ONLY },
  [SYS_openat] = { before_open, restore_arguments, SERVERS_ONLY },
  [SYS_unlink] = { before_unlink, SERVERS_ONLY },
  [SYS_chmod] = { before_chmod, SERVERS_ONLY },
  [SYS_shmget] = { before_shmget, restore_arguments, SERVERS_ONLY },
  [SYS_shmat] = { stop_after_call, after_shmat, SERVERS_ONLY },
  [SYS_getuid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_geteuid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_getgid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_getegid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_stat] = { stop_after_call, after_stat, SERVERS_ONLY },
  [SYS_lstat] = { stop_after_call, after_stat, SERVERS_ONLY },
  [SYS_fstat] = { stop_after_call, after_stat, SERVERS_ONLY },
  [SYS_newfstatat] = { stop_after_call, after_stat, SERVERS_ONLY },
  [SYS_statx] = { stop_after_call, after_stat, SERVERS_ONLY },
};

/** A system call that the filter skips. It fails with `error`, or succeeds if `error` is 0. */
struct stub {
  int call, error;
};

/** Calls that would escape the tracer or waste time. Programs cope with their failure, or with a no-op. */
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

/** Two instructions for each call, and room for the special rules. */
static struct sock_filter instructions[2 * CALL_TABLE_SIZE + 64];
static unsigned short instruction_count;

/** Appends a BPF instruction. A jump gives the number of instructions to skip. */
static void emit(uint16_t code, uint32_t value, uint8_t jump_if_true, uint8_t jump_if_false) {
  instructions[instruction_count++] = (struct sock_filter){ code, jump_if_true, jump_if_false, value };
}

/** Emits two instructions: if the loaded value equals `value`, the filter returns `action`. */
static void return_if_equal(uint32_t value, uint32_t action) {
  emit(BPF_JMP | BPF_JEQ | BPF_K, value, 0, 1);
  emit(BPF_RET | BPF_K, action, 0, 0);
}

/** socket(family, …): allows AF_UNIX, intercepts AF_INET and AF_NETLINK for servers, and refuses the rest. */
static void add_socket_rule(void) {
  uint32_t inet_action = !has_network() ? SECCOMP_RET_ERRNO | EAFNOSUPPORT : SECCOMP_RET_TRACE;
  const uint8_t instructions_below = 8;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0]), 0, 0);
  return_if_equal(AF_UNIX, SECCOMP_RET_ALLOW);
  return_if_equal(AF_INET, inet_action);
  return_if_equal(AF_NETLINK, inet_action);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EAFNOSUPPORT, 0, 0);
}

/** Intercepts fcntl(2) only for the owner of a file, and ioctl(2) only for the commands of sockets (0x89…). */
static void add_command_rules(void) {
  const uint8_t fcntl_instructions = 10, ioctl_instructions = 5;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_fcntl, 0, fcntl_instructions);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1]), 0, 0);
  return_if_equal(F_SETOWN, SECCOMP_RET_TRACE);
  return_if_equal(F_GETOWN, SECCOMP_RET_TRACE);
  return_if_equal(F_SETOWN_EX, SECCOMP_RET_TRACE);
  return_if_equal(F_GETOWN_EX, SECCOMP_RET_TRACE);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_ioctl, 0, ioctl_instructions);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1]), 0, 0);
  emit(BPF_ALU | BPF_RSH | BPF_K, 8, 0, 0);
  return_if_equal(0x89, SECCOMP_RET_TRACE);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
}

/** Intercepts write(2), except to standard output: that is a pipe, which the tracer drains itself. */
static void add_output_rule(void) {
  const uint8_t instructions_below = 4;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_write, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[0]), 0, 0);
  return_if_equal(STDOUT_FILENO, SECCOMP_RET_ALLOW);
  emit(BPF_RET | BPF_K, SECCOMP_RET_TRACE, 0, 0);
}

/** Installs the seccomp(2) filter that reports calls to the tracer. Child processes inherit it. */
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
  add_command_rules();
  for (uint32_t call = 0; call < CALL_TABLE_SIZE; call++)
    if (calls[call].before != NULL && (has_network() || !calls[call].is_for_servers))
      return_if_equal(call, SECCOMP_RET_TRACE);
  for (size_t i = 0; i < sizeof stubs / sizeof *stubs; i++)
    return_if_equal(stubs[i].call, SECCOMP_RET_ERRNO | stubs[i].error);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
  struct sock_fprog filter = { instruction_count, instructions };
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &filter) != 0) {
    perror("seccomp");
    _exit(126); // What a shell returns for a command that cannot be run.
  }
}
