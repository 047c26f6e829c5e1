/** What snapshots need on arm64. ../processor.h describes the functions. */
#include "../processor.h"

#include <elf.h>
#include <string.h>
#include <sys/ptrace.h>

/** x9 points to a `struct listed_call`. 172 is getpid. */
__asm__(".section .rodata\n.balign 4\n.globl call_loop_start, call_loop_end\n"
        "call_loop_start:\n"
        "1: ldp x8, x0, [x9]\n tbnz x8, #63, 2f\n"
        " ldp x1, x2, [x9, #16]\n ldp x3, x4, [x9, #32]\n ldr x5, [x9, #48]\n"
        " svc #0\n str x0, [x9, #56]\n add x9, x9, #64\n b 1b\n"
        "2: mov x8, #172\n svc #0\n"
        "call_loop_end: .byte 0\n.text");

void aim_at_call_loop(pid_t tid, uint64_t code, uint64_t list) {
  struct registers registers;
  read_registers(tid, &registers);
  registers.instruction_pointer = code;
  registers.x9_to_x30[0] = list;
  registers.number = (uint64_t)NO_CALL;
  write_registers(tid, &registers);
}

/** The state begins with this, and goes on with the vector registers. */
struct state_header {
  uint64_t thread_pointer;
  /** NT_ARM_SVE if the processor has scalable vectors, which a program may have been compiled for. Otherwise NT_PRFPREG. */
  uint64_t vector_set;
};

/** NT_ARM_SVE, which older headers lack. See "ptrace extensions" in Documentation/arch/arm64/sve.rst of Linux. */
enum { SCALABLE_VECTOR_SET = 0x405 };

static bool transfer(int request, pid_t tid, uint64_t set, void *bytes, size_t size) {
  return ptrace(request, tid, set, &(struct iovec){ bytes, size }) == 0;
}

bool read_extended_state(pid_t tid, struct iovec *state) {
  struct state_header header = { .vector_set = SCALABLE_VECTOR_SET };
  char *const vectors = (char *)state->iov_base + sizeof header;
  uint32_t size = sizeof(struct user_fpsimd_struct);
  // That set begins with its own size.
  if (transfer(PTRACE_GETREGSET, tid, SCALABLE_VECTOR_SET, vectors, state->iov_len - sizeof header)) memcpy(&size, vectors, sizeof size);
  else if (!transfer(PTRACE_GETREGSET, tid, header.vector_set = NT_PRFPREG, vectors, size)) return false;
  if (!transfer(PTRACE_GETREGSET, tid, NT_ARM_TLS, &header.thread_pointer, sizeof header.thread_pointer)) return false;
  memcpy(state->iov_base, &header, sizeof header);
  state->iov_len = sizeof header + size;
  return true;
}

bool write_extended_state(pid_t tid, struct iovec state) {
  struct state_header header;
  memcpy(&header, state.iov_base, sizeof header);
  return transfer(PTRACE_SETREGSET, tid, header.vector_set, (char *)state.iov_base + sizeof header, state.iov_len - sizeof header) &&
         transfer(PTRACE_SETREGSET, tid, NT_ARM_TLS, &header.thread_pointer, sizeof header.thread_pointer);
}
