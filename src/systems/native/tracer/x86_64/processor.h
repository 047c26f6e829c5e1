/** What the tracer has to know about x86-64. The rest of it uses only the names that are not those of registers. */
#pragma once
#include <linux/audit.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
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

/** As the `number` of a call, makes the kernel skip the call and never restart it. */
enum { NO_CALL = -1 };

/** All that a thread computes with. */
struct processor_state {
  struct registers general;
  struct user_fpregs_struct floating;
};

/** The convention of system calls, as a seccomp filter sees it. */
#define NATIVE_AUDIT_ARCH AUDIT_ARCH_X86_64
/** Calls from this number on belong to another convention, x32. */
enum { FIRST_FOREIGN_CALL = 0x40000000 };
/** How many bytes below its stack pointer a function may use. */
enum { RED_ZONE_SIZE = 128 };

/** /proc/cpuinfo: one processor, with the features that all have. Programs ask the `cpuid` instruction for more. */
#define CPUINFO \
  "processor\t: 0\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 6\nmodel name\t: Simulated processor\n" \
  "cpu MHz\t\t: 1000.000\nphysical id\t: 0\nsiblings\t: 1\ncore id\t\t: 0\ncpu cores\t: 1\n" \
  "flags\t\t: fpu tsc cx8 cmov mmx fxsr sse sse2 syscall lm\n\n"

bool read_registers(pid_t tid, struct registers *registers);
void write_registers(pid_t tid, const struct registers *registers);
void read_processor_state(pid_t tid, struct processor_state *state);
void prepare_call(pid_t tid, struct registers call);
void rewind_to_call(pid_t tid, struct registers call);
long plant_call_instruction(pid_t tid, uint64_t address);
const char *find_call_in_code(const char *code, size_t size);
bool may_be_call_instruction(pid_t tid, uint64_t address);
bool is_atomic_instruction(pid_t tid, uint64_t address);

struct thread;
bool is_processor_randomness_hidden(void);
void trap_instructions(struct thread *thread);
bool emulate_instruction(struct thread *thread);
