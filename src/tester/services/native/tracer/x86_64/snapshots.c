/** What snapshots need on x86-64. ../processor.h describes the functions. */
#include "../processor.h"

#include <elf.h>
#include <sys/ptrace.h>

/** rbx points to a `struct listed_call`. 39 is getpid. */
__asm__(".section .rodata\n.globl call_loop_start, call_loop_end\n"
        "call_loop_start:\n"
        "1: mov (%rbx), %rax\n test %rax, %rax\n js 2f\n"
        " mov 8(%rbx), %rdi\n mov 16(%rbx), %rsi\n mov 24(%rbx), %rdx\n"
        " mov 32(%rbx), %r10\n mov 40(%rbx), %r8\n mov 48(%rbx), %r9\n"
        " syscall\n mov %rax, 56(%rbx)\n add $64, %rbx\n jmp 1b\n"
        "2: mov $39, %eax\n syscall\n"
        "call_loop_end: .byte 0\n.text");

void aim_at_call_loop(pid_t tid, uint64_t code, uint64_t list) {
  struct registers registers;
  read_registers(tid, &registers);
  registers.instruction_pointer = code;
  registers.rbx = list;
  registers.number = NO_CALL;
  write_registers(tid, &registers);
}

bool read_extended_state(pid_t tid, struct iovec *state) {
  return ptrace(PTRACE_GETREGSET, tid, NT_X86_XSTATE, state) == 0;
}

bool write_extended_state(pid_t tid, struct iovec state) {
  return ptrace(PTRACE_SETREGSET, tid, NT_X86_XSTATE, &state) == 0;
}
