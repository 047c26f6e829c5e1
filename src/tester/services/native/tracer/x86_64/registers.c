/** Reads and changes the registers of a stopped thread on x86-64. ../processor.h describes the functions. */
#include "../signals.h"

#include <sys/ptrace.h>

bool read_registers(pid_t tid, struct registers *registers) {
  return ptrace(PTRACE_GETREGS, tid, 0, registers) == 0;
}

void write_registers(pid_t tid, const struct registers *registers) {
  ptrace(PTRACE_SETREGS, tid, 0, registers);
}

void read_processor_state(pid_t tid, struct processor_state *state) {
  const uint64_t resume_flag = 1 << 16;
  read_registers(tid, &state->general);
  ptrace(PTRACE_GETFPREGS, tid, 0, &state->floating);
  state->general.eflags &= ~resume_flag;
}

void prepare_call(pid_t tid, struct registers call) {
  // `syscall` reads the number from the register that later holds the result.
  call.result = call.number;
  // Keeps the kernel from making or restarting the call that the thread is stopped in.
  call.number = (uint64_t)NO_CALL;
  write_registers(tid, &call);
}

bool read_stopped_registers(const struct thread *thread, struct registers *registers, int64_t *restart_error) {
  *restart_error = 0;
  if (!read_registers(thread->tid, registers)) return false;
  if (registers->number != (uint64_t)NO_CALL && is_restart((int64_t)registers->result)) *restart_error = (int64_t)registers->result;
  return true;
}

void restart_or_interrupt(struct thread *thread, int signal) {
  (void)signal;
  // The kernel knows the flags of the handler. It turns this result into EINTR, or restarts the call.
  struct registers registers = thread->call;
  registers.result = (uint64_t)-KERNEL_ERESTARTSYS;
  write_registers(thread->tid, &registers);
}
