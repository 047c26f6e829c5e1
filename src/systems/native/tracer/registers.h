/** The registers of a stopped thread, named after their role in a system call on x86-64; see syscall(2). */
#pragma once
#include <stdint.h>
#include <sys/user.h>

/** Has the layout of the kernel's `struct user_regs_struct`, so ptrace(2) reads and writes it directly. */
struct registers {
  uint64_t r15, r14, r13, r12, rbp, rbx, r11;
  /** r10, r9 and r8. Arguments count from 1, in the order of the call's signature. */
  uint64_t arg4, arg6, arg5;
  /** rax: the return value, or a negated errno. The `syscall` instruction reads the call's number from it. */
  uint64_t result;
  uint64_t rcx;
  /** rdx, rsi and rdi. */
  uint64_t arg3, arg2, arg1;
  /** orig_rax: the number of the call in progress, or NO_CALL. */
  uint64_t number;
  uint64_t rip, cs, eflags, rsp, ss, fs_base, gs_base, ds, es, fs, gs;
};
_Static_assert(sizeof(struct registers) == sizeof(struct user_regs_struct), "ptrace copies all registers");

/** As the `number` of a call, makes the kernel skip the call and never restart it. */
enum { NO_CALL = -1 };
