/**
 * Reads and changes the registers of a stopped thread on arm64. ../processor.h describes the functions.
 *
 * The kernel hides more from a tracer here than on x86-64:
 *
 * - The result of a call overwrites its first argument.
 * - At the exit of a call, x7 reads as 1 and cannot be written (`report_syscall` in arch/arm64/kernel/ptrace.c).
 * - An interrupted call is rewound before the thread stops for a signal or for PTRACE_INTERRUPT, and the kernel remembers
 *   the error only in a local variable (`do_signal` in arch/arm64/kernel/signal.c).
 */
#include "../call_instruction.h"
#include "../signals.h"

#include <elf.h>
#include <errno.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>

bool read_registers(pid_t tid, struct registers *registers) {
  int number = NO_CALL;
  const bool was_read = ptrace(PTRACE_GETREGSET, tid, NT_PRSTATUS, &(struct iovec){ registers, sizeof(struct user_regs_struct) }) == 0 &&
                        ptrace(PTRACE_GETREGSET, tid, NT_ARM_SYSTEM_CALL, &(struct iovec){ &number, sizeof number }) == 0;
  registers->number = (uint64_t)number;
  return was_read;
}

void write_registers(pid_t tid, const struct registers *registers) {
  struct registers copy = *registers;
  int number = (int)registers->number;
  ptrace(PTRACE_SETREGSET, tid, NT_PRSTATUS, &(struct iovec){ &copy, sizeof(struct user_regs_struct) });
  ptrace(PTRACE_SETREGSET, tid, NT_ARM_SYSTEM_CALL, &(struct iovec){ &number, sizeof number });
}

void read_processor_state(pid_t tid, struct processor_state *state) {
  // Only N, Z, C and V are results. The kernel changes other bits when it steps or switches threads.
  const uint64_t condition_flags = 0xf0000000;
  *state = (struct processor_state){ 0 };
  read_registers(tid, &state->general);
  ptrace(PTRACE_GETREGSET, tid, NT_PRFPREG, &(struct iovec){ &state->floating, offsetof(struct user_fpsimd_struct, fpcr) + sizeof(uint32_t) });
  state->general.pstate &= condition_flags;
}

void prepare_call(pid_t tid, struct registers call) {
  call.x8 = call.number;
  // Keeps the kernel from making or restarting the call that the thread is stopped in.
  call.number = (uint64_t)NO_CALL;
  write_registers(tid, &call);
}

bool read_stopped_registers(const struct thread *thread, struct registers *registers, int64_t *restart_error) {
  siginfo_t stop;
  *restart_error = 0;
  if (!read_registers(thread->tid, registers) || ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &stop) != 0) return false;
  if (stop.si_code == (SIGTRAP | 0x80)) {
    registers->x7 = thread->call.x7;
    if (registers->number == (uint64_t)NO_CALL || !is_restart((int64_t)registers->result)) return true;
    *restart_error = (int64_t)registers->result;
    registers->arg1 = thread->call.arg1;
  } else if (stop.si_code >> 8 == PTRACE_EVENT_STOP && may_be_call_instruction(thread->tid, registers->instruction_pointer)) {
    // The calls with other errors are the sleeps and polls, which never block in the kernel, and sigsuspend(2).
    *restart_error = registers->x8 == SYS_rt_sigsuspend ? -KERNEL_ERESTARTNOHAND : -KERNEL_ERESTARTSYS;
    registers->number = registers->x8;
    registers->instruction_pointer += sizeof CALL_INSTRUCTION;
  }
  return true;
}

/** The kernel's `struct sigaction`, which differs from the C library's. */
struct signal_action {
  void (*handler)(int);
  uint64_t flags, restorer, mask;
};

/** The injected call ends with a stop for SIGTRAP, from which the tracer can deliver any signal. */
static struct signal_action read_signal_action(struct thread *thread, int signal) {
  const uint64_t all_but_trap = ~(1UL << (SIGTRAP - 1)), address = scratch_address(thread);
  struct signal_action action = { 0 };
  uint64_t mask = 0;
  ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof mask, &mask);
  ptrace(PTRACE_SETSIGMASK, thread->tid, sizeof mask, &all_but_trap);
  if (inject_call(thread, SYS_rt_sigaction, (uint64_t)signal, 0, address, sizeof mask, 0, 0) == 0)
    read_memory(thread->tid, address, &action, sizeof action);
  ptrace(PTRACE_SETSIGMASK, thread->tid, sizeof mask, &mask);
  return action;
}

void restart_or_interrupt(struct thread *thread, int signal) {
  const struct signal_action action = read_signal_action(thread, signal);
  // A signal without a handler leaves the decision to the next one.
  if (action.handler == SIG_DFL || action.handler == SIG_IGN) thread->is_restartable = true;
  else if (!(action.flags & SA_RESTART)) finish_call(thread, -EINTR);
}
