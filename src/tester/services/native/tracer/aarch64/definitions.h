/** The types and constants of ../processor.h for arm64. */
#pragma once
#include <linux/audit.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/user.h>

/** Named after their role in a system call (see syscall(2)). All but `number` have the layout of `struct user_regs_struct`. */
struct registers {
  /** x0 has the first argument at the entry of a call. At the exit it has the return value, or a negated errno. */
  union {
    uint64_t arg1, result;
  };
  uint64_t arg2, arg3, arg4, arg5, arg6, x6, x7;
  /** The `svc` instruction reads the call's number from it. */
  uint64_t x8;
  uint64_t x9_to_x30[22];
  uint64_t stack_pointer, instruction_pointer, pstate;
  /** The number of the call in progress, or NO_CALL. The kernel keeps it apart from the registers. */
  uint64_t number;
};
_Static_assert(offsetof(struct registers, number) == sizeof(struct user_regs_struct), "ptrace copies all registers");

struct processor_state {
  struct registers general;
  struct user_fpsimd_struct floating;
};

/** `svc #0`. */
static const uint32_t CALL_INSTRUCTION = 0xd4000001;

static inline long call_kernel(long number, long arg1, long arg2, long arg3) {
  register long x0 __asm__("x0") = arg1, x1 __asm__("x1") = arg2, x2 __asm__("x2") = arg3, x8 __asm__("x8") = number;
  __asm__ volatile("svc #0" : "+r"(x0) : "r"(x1), "r"(x2), "r"(x8) : "memory");
  return x0;
}

#define NATIVE_AUDIT_ARCH AUDIT_ARCH_AARCH64
enum { FIRST_FOREIGN_CALL = 512 };
/** The C library makes newer calls in place of these, such as `openat` for `open` and `ppoll` for `poll`. */
enum absent_call {
  SYS_access = FIRST_FOREIGN_CALL, SYS_alarm, SYS_chmod, SYS_chown, SYS_creat, SYS_epoll_create, SYS_epoll_wait, SYS_fork,
  SYS_futimesat, SYS_getdents, SYS_getpgrp, SYS_lchown, SYS_link, SYS_lstat, SYS_mkdir, SYS_mknod, SYS_open, SYS_pause, SYS_poll,
  SYS_readlink, SYS_rename, SYS_rmdir, SYS_select, SYS_signalfd, SYS_stat, SYS_symlink, SYS_time, SYS_unlink, SYS_utime,
  SYS_utimes, SYS_vfork, ABSENT_CALLS_END,
};
enum { ABSENT_CALL_COUNT = ABSENT_CALLS_END - SYS_access };
/** The fourth argument is the thread pointer here. */
#define CLONE_CHILD_ID_ARGUMENT arg5

/**
 * Go links its executables at 0x10000, so there is no room below them. This lies under Go's heap, which starts at 256 GiB,
 * and within the smallest usual address space, of 39 bits. Must match vdso.lds.
 */
#define CLOCK_ADDRESS 0x3f00000000L
/** Kernels are built for pages of 4, 16 or 64 KiB. The ABI has no red zone, but Go keeps a frame pointer below its stack pointer. */
enum { MAX_PAGE_SIZE = 65536, RED_ZONE_SIZE = 128 };

#define CLOCK_SOURCE "arch_sys_counter"
/**
 * /proc/…/smaps: all memory as one mapping. On arm64, Redis tests the kernel for a bug of fork(2), and exits unless it finds
 * dirty shared pages here (`checkLinuxMadvFreeForkBug` in its syscheck.c).
 */
#define SMAPS "00000000-ffffffffffff rw-p 00000000 00:00 0\nShared_Dirty:         64 kB\n"
/** Arguments of printf for one entry of /proc/cpuinfo, with the features that all processors have. The auxiliary vector has more. */
#define CPUINFO(id) \
  "processor\t: %d\nBogoMIPS\t: 2000.00\nFeatures\t: fp asimd\nCPU implementer\t: 0x00\nCPU architecture: 8\n" \
  "CPU variant\t: 0x0\nCPU part\t: 0x000\nCPU revision\t: 0\n\n", id
