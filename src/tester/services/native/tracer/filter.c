/** The seccomp filter, which stops a program at the calls that have a handler in calls.c. */
#include "coverage.h"
#include "tracer.h"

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

#include "go.h"

/** A system call that the filter skips. It fails with `error`, or succeeds if `error` is 0. */
struct stub {
  uint32_t call, error;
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
static void add_flag_rule(uint32_t call, size_t argument, uint32_t mask, uint32_t value) {
  const uint8_t instructions_below = 5;
  emit(BPF_JMP | BPF_JEQ | BPF_K, call, 0, instructions_below);
  emit(BPF_LD | BPF_W | BPF_ABS, (uint32_t)(offsetof(struct seccomp_data, args) + argument * sizeof(uint64_t)), 0, 0);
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

static uint32_t choose_action(uint32_t call) {
  if (find_handler(call) != NULL) return SECCOMP_RET_TRACE;
  for (size_t i = 0; i < sizeof stubs / sizeof *stubs; i++)
    if (stubs[i].call == call) return SECCOMP_RET_ERRNO | stubs[i].error;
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
  // On x86-64 this always holds here, since only the first exec shows whether CPUID can be trapped.
  if (!is_processor_randomness_hidden() || measures_coverage) add_library_rule();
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
