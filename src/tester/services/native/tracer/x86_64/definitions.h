/** The types and constants of ../processor.h for x86-64. */
#pragma once
#include <linux/audit.h>
#include <stdint.h>
#include <sys/user.h>

/** Named after their role in a system call (see syscall(2)), in the layout of the kernel's `struct user_regs_struct`. */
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
  uint64_t instruction_pointer, cs, eflags, stack_pointer, ss, fs_base, gs_base, ds, es, fs, gs;
};
_Static_assert(sizeof(struct registers) == sizeof(struct user_regs_struct), "ptrace copies all registers");

struct processor_state {
  struct registers general;
  struct user_fpregs_struct floating;
};

/** `syscall`, which is 0f 05. */
static const uint16_t CALL_INSTRUCTION = 0x050f;

static inline long call_kernel(long number, long arg1, long arg2, long arg3) {
  __asm__ volatile("syscall" : "+a"(number) : "D"(arg1), "S"(arg2), "d"(arg3) : "rcx", "r11", "memory");
  return number;
}

#define NATIVE_AUDIT_ARCH AUDIT_ARCH_X86_64
/** Calls from this number on belong to another convention, x32. */
enum { FIRST_FOREIGN_CALL = 0x40000000, ABSENT_CALL_COUNT = 0 };
#define CLONE_CHILD_ID_ARGUMENT arg4

/** Below anything that linkers or the kernel use. Must match vdso.lds. */
#define CLOCK_ADDRESS 0x100000L
enum { MAX_PAGE_SIZE = 4096, RED_ZONE_SIZE = 128 };

#define CLOCK_SOURCE "tsc"
#define SMAPS ""
/** Arguments of printf for one entry of /proc/cpuinfo, with the features that all processors have. Programs ask `cpuid` for more. */
#define CPUINFO(id) \
  "processor\t: %d\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 6\nmodel name\t: Simulated processor\n" \
  "cpu MHz\t\t: 1000.000\nphysical id\t: %d\nsiblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\n" \
  "flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm\n\n", id, id
