/**
 * The tables of intercepted and stubbed system calls, and the seccomp filter that is built from them. All
 * other calls are passed to the kernel or refused, as call_policy.c says.
 */
#include "fs/async_io.h"
#include "fs/fs.h"
#include "go.h"
#include "sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "call_policy.h"
#include "signals.h"
#include "snapshot/snapshot.h"

/** Servers get a machine of their own: network, shared memory and user. Other programs make these calls freely. */
#define SERVERS_ONLY .is_for_servers = true

/** By call number: the handler that runs before the kernel's call or in its place, and the one after it. */
const struct call_handlers calls[CALL_TABLE_SIZE + ABSENT_CALL_COUNT] = {
  // Clocks
  [SYS_clock_gettime] = { emulate_clock_gettime },
  [SYS_gettimeofday] = { emulate_gettimeofday },
  [SYS_time] = { emulate_time },
  [SYS_getrusage] = { emulate_getrusage },
  [SYS_times] = { emulate_times },
  [SYS_sysinfo] = { emulate_sysinfo },
  [SYS_uname] = { emulate_uname },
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
  [SYS_timer_getoverrun] = { emulate_timer_getoverrun },
  [SYS_timer_delete] = { emulate_timer_delete },
  [SYS_signalfd] = { emulate_signalfd, restore_arguments },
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
  [SYS_sched_setaffinity] = { emulate_sched_setaffinity },
  [SYS_getcpu] = { emulate_getcpu },
  // Randomness
  [SYS_pread64] = { before_pread },
  [SYS_preadv] = { before_pread },
  [SYS_preadv2] = { before_pread },
  [SYS_getrandom] = { emulate_getrandom },
  // Process and thread ids
  [SYS_getpid] = { emulate_getpid },
  [SYS_gettid] = { emulate_gettid },
  [SYS_getppid] = { emulate_getppid },
  [SYS_set_tid_address] = { stop_after_call, return_virtual_id },
  [SYS_clone] = { stop_after_call, return_virtual_id },
  [SYS_fork] = { stop_after_call, return_virtual_id },
  [SYS_vfork] = { stop_after_call, return_virtual_id },
  [SYS_wait4] = { before_wait, after_wait },
  [SYS_waitid] = { before_wait, after_wait },
  [SYS_kill] = { before_kill, after_kill },
  [SYS_tkill] = { before_kill, after_kill },
  [SYS_tgkill] = { before_kill, after_kill },
  [SYS_rt_sigqueueinfo] = { before_kill, after_kill },
  [SYS_rt_tgsigqueueinfo] = { before_kill, after_kill },
  [SYS_rt_sigtimedwait] = { before_sigtimedwait, after_sigtimedwait },
  [SYS_prlimit64] = { before_call_on_process, restore_arguments },
  [SYS_getpriority] = { before_call_on_process, restore_arguments },
  [SYS_setpriority] = { before_call_on_process, restore_arguments },
  [SYS_ioprio_get] = { before_call_on_process, restore_arguments },
  [SYS_ioprio_set] = { before_call_on_process, restore_arguments },
  [SYS_sched_getparam] = { before_call_on_process, restore_arguments },
  [SYS_sched_setparam] = { before_call_on_process, restore_arguments },
  [SYS_sched_getscheduler] = { before_call_on_process, restore_arguments },
  [SYS_sched_setscheduler] = { before_call_on_process, restore_arguments },
  [SYS_sched_getattr] = { before_call_on_process, restore_arguments },
  [SYS_sched_setattr] = { before_call_on_process, restore_arguments },
  [SYS_sched_rr_get_interval] = { before_call_on_process, restore_arguments },
  [SYS_get_robust_list] = { before_call_on_process, restore_arguments },
  [SYS_getpgrp] = { stop_after_call, return_virtual_id },
  [SYS_setsid] = { stop_after_call, return_virtual_id },
  [SYS_setpgid] = { translate_ids, return_virtual_id },
  [SYS_getpgid] = { translate_ids, return_virtual_id },
  [SYS_getsid] = { translate_ids, return_virtual_id },
  // Calls that may block in the kernel
  [SYS_read] = { before_read },
  [SYS_write] = { before_write, after_write },
  [SYS_writev] = { before_writev, after_write },
  [SYS_readv] = { before_readv },
  [SYS_recvfrom] = { before_socket_receive },
  [SYS_recvmsg] = { before_socket_receive },
  [SYS_recvmmsg] = { before_socket_receive, restore_arguments },
  [SYS_sendto] = { before_socket_send, after_socket_send },
  [SYS_sendmsg] = { before_socket_send, after_socket_send },
  [SYS_sendmmsg] = { before_socket_send, after_socket_send },
  [SYS_accept] = { before_accept, after_accept },
  [SYS_accept4] = { before_accept, after_accept },
  [SYS_flock] = { before_flock },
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
  // Files
  [SYS_open] = { before_open, after_open, SERVERS_ONLY },
  [SYS_openat] = { before_open, after_open, SERVERS_ONLY },
  [SYS_creat] = { before_open, after_open, SERVERS_ONLY },
  [SYS_execve] = { before_exec, restore_arguments, SERVERS_ONLY },
  [SYS_execveat] = { before_exec, restore_arguments, SERVERS_ONLY },
  [SYS_chdir] = { before_chdir, restore_arguments, SERVERS_ONLY },
  [SYS_inotify_add_watch] = { before_inotify_add_watch, restore_arguments, SERVERS_ONLY },
  [SYS_getcwd] = { emulate_getcwd, SERVERS_ONLY },
  [SYS_readlink] = { emulate_readlink, SERVERS_ONLY },
  [SYS_readlinkat] = { emulate_readlink, SERVERS_ONLY },
  [SYS_access] = { emulate_access, SERVERS_ONLY },
  [SYS_faccessat] = { emulate_access, SERVERS_ONLY },
  [SYS_faccessat2] = { emulate_access, SERVERS_ONLY },
  [SYS_stat] = { emulate_stat, SERVERS_ONLY },
  [SYS_lstat] = { emulate_stat, SERVERS_ONLY },
  [SYS_fstat] = { emulate_stat, SERVERS_ONLY },
  [SYS_newfstatat] = { emulate_stat, SERVERS_ONLY },
  [SYS_statx] = { emulate_statx, SERVERS_ONLY },
  [SYS_statfs] = { emulate_statfs, SERVERS_ONLY },
  [SYS_fstatfs] = { emulate_statfs, SERVERS_ONLY },
  [SYS_getdents64] = { before_getdents, after_getdents, SERVERS_ONLY },
  [SYS_mkdir] = { emulate_mkdir, SERVERS_ONLY },
  [SYS_mkdirat] = { emulate_mkdir, SERVERS_ONLY },
  [SYS_mknod] = { emulate_mknod, SERVERS_ONLY },
  [SYS_mknodat] = { emulate_mknod, SERVERS_ONLY },
  [SYS_symlink] = { emulate_symlink, SERVERS_ONLY },
  [SYS_symlinkat] = { emulate_symlink, SERVERS_ONLY },
  [SYS_link] = { emulate_link, SERVERS_ONLY },
  [SYS_linkat] = { emulate_link, SERVERS_ONLY },
  [SYS_unlink] = { emulate_unlink, SERVERS_ONLY },
  [SYS_unlinkat] = { emulate_unlink, SERVERS_ONLY },
  [SYS_rmdir] = { emulate_unlink, SERVERS_ONLY },
  [SYS_rename] = { emulate_rename, SERVERS_ONLY },
  [SYS_renameat] = { emulate_rename, SERVERS_ONLY },
  [SYS_renameat2] = { emulate_rename, SERVERS_ONLY },
  [SYS_chmod] = { emulate_chmod, SERVERS_ONLY },
  [SYS_fchmod] = { emulate_chmod, SERVERS_ONLY },
  [SYS_fchmodat] = { emulate_chmod, SERVERS_ONLY },
  [SYS_chown] = { emulate_chown, SERVERS_ONLY },
  [SYS_lchown] = { emulate_chown, SERVERS_ONLY },
  [SYS_fchown] = { emulate_chown, SERVERS_ONLY },
  [SYS_fchownat] = { emulate_chown, SERVERS_ONLY },
  [SYS_utime] = { emulate_utimes, SERVERS_ONLY },
  [SYS_utimes] = { emulate_utimes, SERVERS_ONLY },
  [SYS_futimesat] = { emulate_utimes, SERVERS_ONLY },
  [SYS_utimensat] = { emulate_utimes, SERVERS_ONLY },
  [SYS_pwrite64] = { before_file_write, after_write, SERVERS_ONLY },
  [SYS_pwritev] = { before_file_write, after_write, SERVERS_ONLY },
  [SYS_pwritev2] = { before_file_write, after_write, SERVERS_ONLY },
  [SYS_sendfile] = { before_transfer, SERVERS_ONLY },
  [SYS_splice] = { before_transfer, SERVERS_ONLY },
  [SYS_copy_file_range] = { before_transfer, SERVERS_ONLY },
  [SYS_truncate] = { emulate_truncate, SERVERS_ONLY },
  [SYS_ftruncate] = { emulate_truncate, SERVERS_ONLY },
  [SYS_fallocate] = { before_fallocate, SERVERS_ONLY },
  // These two only with the flags that `install_filter` selects.
  [SYS_mmap] = { stop_after_call, after_mmap, SERVERS_ONLY },
  [SYS_mprotect] = { before_mprotect, after_mprotect, SERVERS_ONLY },
  [SYS_fsync] = { emulate_sync, SERVERS_ONLY },
  [SYS_fdatasync] = { emulate_sync, SERVERS_ONLY },
  [SYS_msync] = { emulate_msync, SERVERS_ONLY },
  [SYS_sync] = { emulate_sync, SERVERS_ONLY },
  [SYS_syncfs] = { emulate_sync, SERVERS_ONLY },
  [SYS_getxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_lgetxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_fgetxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_listxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_llistxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_flistxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_setxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_lsetxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_fsetxattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_removexattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_lremovexattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_fremovexattr] = { refuse_as_unsupported, SERVERS_ONLY },
  [SYS_getdents] = { refuse_as_missing, SERVERS_ONLY },
  // Asynchronous I/O
  [SYS_io_setup] = { before_io_setup, after_io_setup },
  [SYS_io_destroy] = { before_io_destroy, restore_arguments },
  [SYS_io_submit] = { emulate_io_submit },
  [SYS_io_getevents] = { emulate_io_getevents },
  [SYS_io_cancel] = { emulate_io_cancel },
  // Shared memory and users
  [SYS_shmget] = { before_shmget, after_shmget, SERVERS_ONLY },
  [SYS_shmat] = { before_shmat, after_shmat, SERVERS_ONLY },
  [SYS_shmctl] = { before_shmctl, SERVERS_ONLY },
  [SYS_getuid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_geteuid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_getgid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_getegid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_getresuid] = { emulate_getresuid, SERVERS_ONLY },
  [SYS_getresgid] = { emulate_getresuid, SERVERS_ONLY },
  [SYS_setfsuid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_setfsgid] = { emulate_getuid, SERVERS_ONLY },
  [SYS_setuid] = { emulate_setuid, SERVERS_ONLY },
  [SYS_setgid] = { emulate_setuid, SERVERS_ONLY },
  [SYS_setreuid] = { emulate_setreuid, SERVERS_ONLY },
  [SYS_setregid] = { emulate_setreuid, SERVERS_ONLY },
  [SYS_setresuid] = { emulate_setresuid, SERVERS_ONLY },
  [SYS_setresgid] = { emulate_setresuid, SERVERS_ONLY },
  [SYS_getgroups] = { emulate_getgroups, SERVERS_ONLY },
  [SYS_setgroups] = { emulate_setgroups, SERVERS_ONLY },
};

/** A system call that the filter skips. It fails with `error`, or succeeds if `error` is 0. */
struct stub {
  int call, error;
};

/** Calls that would escape the tracer or waste time. Programs cope with their failure, or with a no-op. */
static const struct stub stubs[] = {
  // No-ops for a program without a simulated disk. sync_file_range makes nothing durable in any case.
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

/**
 * Intercepts fcntl(2) only for the owner of a file, and ioctl(2) only for the commands of sockets (0x89…). A server also
 * stops at locks, and at the two calls that can change O_NONBLOCK.
 */
static void add_command_rules(void) {
  const uint8_t fcntl_instructions = 16, ioctl_instructions = 16;
  const uint32_t for_servers = has_network() ? SECCOMP_RET_TRACE : SECCOMP_RET_ALLOW;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_fcntl, 0, fcntl_instructions);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1]), 0, 0);
  return_if_equal(F_SETLK, for_servers);
  return_if_equal(F_SETLKW, for_servers);
  return_if_equal(F_SETFL, for_servers);
  return_if_equal(F_SETOWN, SECCOMP_RET_TRACE);
  return_if_equal(F_GETOWN, SECCOMP_RET_TRACE);
  return_if_equal(F_SETOWN_EX, SECCOMP_RET_TRACE);
  return_if_equal(F_GETOWN_EX, SECCOMP_RET_TRACE);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_ioctl, 0, ioctl_instructions);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[1]), 0, 0);
  return_if_equal(FIONBIO, for_servers);
  emit(BPF_ALU | BPF_RSH | BPF_K, 8, 0, 0);
  return_if_equal(0x89, SECCOMP_RET_TRACE);
  // The commands of file systems (flags, extended flags, clones) would change files past the view and its undo log.
  emit(BPF_ALU | BPF_AND | BPF_K, 0xff, 0, 0);
  for (const char *type = "fX\x94"; *type != 0; type++) return_if_equal((uint8_t)*type, SECCOMP_RET_ERRNO | ENOTTY);
  return_if_equal('T', has_terminal ? SECCOMP_RET_TRACE : SECCOMP_RET_ALLOW);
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

/** Intercepts a call only if, of the bits in `mask`, an argument has just those in `value`. */
static void add_flag_rule(uint32_t call, int argument, uint32_t mask, uint32_t value) {
  const uint8_t instructions_below = 5;
  emit(BPF_JMP | BPF_JEQ | BPF_K, call, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args) + argument * sizeof(uint64_t), 0, 0);
  emit(BPF_ALU | BPF_AND | BPF_K, mask, 0, 0);
  return_if_equal(value, SECCOMP_RET_TRACE);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ALLOW, 0, 0);
}

/** Intercepts the mmap(2) with which a dynamic loader maps the code of a library. Other calls go on to the next rule. */
static void add_library_rule(void) {
  const uint8_t instructions_below = 6;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_mmap, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[3]), 0, 0);
  emit(BPF_JMP | BPF_JSET | BPF_K, MAP_SHARED | MAP_ANONYMOUS, instructions_below - 3, 0);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2]), 0, 0);
  return_if_equal(PROT_READ | PROT_EXEC, SECCOMP_RET_TRACE);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr), 0, 0);
}

/**
 * Allows the epoll_pwait(2) with a timeout of 0 that Go makes before each real wait. It cannot block, and Go reads the clock
 * between two of them, so time passes. A C library is told apart by the size of the signal mask, which Go does not set.
 */
static void add_go_poll_rule(void) {
  const uint8_t instructions_below = 8;
  emit(BPF_JMP | BPF_JEQ | BPF_K, SYS_epoll_pwait, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2]), 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, NETPOLL_EVENT_COUNT, 0, instructions_below - 3);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[5]), 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, sizeof(uint64_t), instructions_below - 5, 0);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[3]), 0, 0);
  return_if_equal(0, SECCOMP_RET_ALLOW);
  emit(BPF_RET | BPF_K, SECCOMP_RET_TRACE, 0, 0);
}

/** Returns the handler that runs when a thread enters a call, or NULL if the call goes to the kernel. */
before_handler *find_handler(uint64_t number) {
  if (number < CALL_TABLE_SIZE && calls[number].before != NULL && (has_network() || !calls[number].is_for_servers))
    return calls[number].before;
  return is_allowed_call(number) ? NULL : refuse_call;
}

static uint32_t choose_action(uint32_t call) {
  if (find_handler(call) != NULL) return SECCOMP_RET_TRACE;
  for (size_t i = 0; i < sizeof stubs / sizeof *stubs; i++)
    if (stubs[i].call == (int)call) return SECCOMP_RET_ERRNO | stubs[i].error;
  return SECCOMP_RET_ALLOW;
}

/** Installs the seccomp(2) filter that reports calls to the tracer. Child processes inherit it. */
void install_filter(void) {
  // Other conventions, such as that of 32 bits, number their calls differently, and would slip past the rules below.
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch), 0, 0);
  emit(BPF_JMP | BPF_JEQ | BPF_K, NATIVE_AUDIT_ARCH, 1, 0);
  emit(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS, 0, 0);
  emit(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr), 0, 0);
  emit(BPF_JMP | BPF_JGE | BPF_K, FIRST_FOREIGN_CALL, 0, 1);
  emit(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS, 0, 0);
  // A shell may have made a server's standard output a file on its disk, or its standard error.
  if (!has_network()) add_output_rule();
  if (!is_processor_randomness_hidden()) add_library_rule();
  if (has_network()) add_flag_rule(SYS_mmap, 3, MAP_SHARED | MAP_ANONYMOUS, MAP_SHARED);
  if (has_network()) add_flag_rule(SYS_mprotect, 2, PROT_WRITE | PROT_EXEC, PROT_WRITE);
  if (has_network()) add_go_poll_rule();
  add_socket_rule();
  add_command_rules();
  // One rule for each range of calls with the same action. The tracer refuses all beyond the last range.
  for (uint32_t call = 0; call < CALL_TABLE_SIZE; call++) {
    if (choose_action(call) == choose_action(call + 1)) continue;
    emit(BPF_JMP | BPF_JGT | BPF_K, call, 1, 0);
    emit(BPF_RET | BPF_K, choose_action(call), 0, 0);
  }
  emit(BPF_RET | BPF_K, SECCOMP_RET_TRACE, 0, 0);
  struct sock_fprog filter = { instruction_count, instructions };
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &filter) != 0) {
    perror("seccomp");
    _exit(126); // What a shell returns for a command that cannot be run.
  }
}
