/** Saves what the kernel knows of a thread, and gives it to a new one, down to the kind of its ptrace stop. */
#include "saved.h"

#include <sys/prctl.h>
#include <sys/ptrace.h>

enum signal_queue { OF_THREAD, OF_PROCESS };

static struct pending_signal *read_pending_signals(pid_t tid, enum signal_queue queue) {
  struct pending_signal *signals = NULL;
  siginfo_t info;
  // `struct ptrace_peeksiginfo_args`, which C libraries name differently.
  struct {
    uint64_t offset;
    uint32_t flags, count;
  } range = { 0, queue == OF_PROCESS, 1 };
  for (; ptrace(PTRACE_PEEKSIGINFO, tid, &range, &info) == 1; range.offset++) append(signals)->info = info;
  return signals;
}

void inspect_thread(struct process *process, const struct thread *thread) {
  char state[MAX_EXTENDED_STATE_SIZE];
  siginfo_t stop;
  struct saved_thread *saved = append(process->threads);
  const pid_t tid = saved->tid = thread->tid;
  saved->extended_state = (struct iovec){ state, sizeof state };
  require(read_stopped_registers(thread, &saved->registers, &saved->restart_error) && read_extended_state(tid, &saved->extended_state) &&
          ptrace(PTRACE_GETSIGINFO, tid, 0, &stop) == 0 && ptrace(PTRACE_GETSIGMASK, tid, sizeof(uint64_t), &saved->signal_mask) == 0,
          "read the state of a thread");
  saved->extended_state.iov_base = keep_copy(state, saved->extended_state.iov_len);
  saved->stop = stop.si_code >> 8 == PTRACE_EVENT_SECCOMP ? AT_CALL_ENTRY : stop.si_code == (SIGTRAP | 0x80) ? AT_CALL_EXIT : OUTSIDE_CALL;
  // Only the kernel knows how such a call goes on.
  if (saved->restart_error == -KERNEL_ERESTART_RESTARTBLOCK)
    give_up(BE_READY_LATER, "one of its threads sleeps in the kernel");
  saved->signals = read_pending_signals(tid, OF_THREAD);
  if (tid == process->pid) process->signals = read_pending_signals(tid, OF_PROCESS);
}

static void set_signal_mask(pid_t tid, uint64_t mask) {
  require(ptrace(PTRACE_SETSIGMASK, tid, sizeof mask, &mask) == 0, "set a signal mask");
}

/** Forks and their new threads inherit the mask. */
void freeze_thread(struct saved_thread *thread) {
  set_signal_mask(thread->tid, UINT64_MAX);
}

/** Reads what only the thread itself can find out. */
void ask_thread(struct saved_thread *thread) {
  struct answers {
    uint64_t clear_tid_address, robust_list, robust_list_size;
    stack_t signal_stack;
    char name[16];
  } answers;
  const uint64_t address = add_data(NULL, sizeof answers);
  add_call(SYS_prctl, PR_GET_TID_ADDRESS, address + offsetof(struct answers, clear_tid_address));
  add_call(SYS_get_robust_list, 0, address + offsetof(struct answers, robust_list), address + offsetof(struct answers, robust_list_size));
  add_call(SYS_sigaltstack, 0, address + offsetof(struct answers, signal_stack));
  add_call(SYS_prctl, PR_GET_NAME, address + offsetof(struct answers, name));
  run_calls(thread->tid);
  require(read_memory(thread->tid, address, &answers, sizeof answers), "read from a process");
  thread->clear_tid_address = answers.clear_tid_address;
  thread->robust_list = answers.robust_list;
  thread->robust_list_size = answers.robust_list_size;
  thread->signal_stack = answers.signal_stack;
  thread->signal_stack.ss_flags &= ~SS_ONSTACK;
  memcpy(thread->name, answers.name, sizeof thread->name);
}

/** A thread may send itself a signal with any `siginfo_t`; see rt_sigqueueinfo(2). */
static uint64_t add_signal_info(siginfo_t info) {
  if (names_sender(&info) && info.si_pid != getpid()) info.si_pid = get_restored_id(info.si_pid);
  return add_data(&info, sizeof info);
}

static void add_thread_calls(const struct process *process, const struct saved_thread *thread) {
  if (thread->robust_list != 0) add_call(SYS_set_robust_list, thread->robust_list, thread->robust_list_size);
  for_each(signal, thread->signals)
    add_call(SYS_rt_tgsigqueueinfo, process->new_pid, thread->new_tid, signal->info.si_signo, add_signal_info(signal->info));
  if (thread == process->threads) {
    for_each(signal, process->signals) add_call(SYS_rt_sigqueueinfo, process->new_pid, signal->info.si_signo, add_signal_info(signal->info));
    return;
  }
  add_call(SYS_prctl, PR_SET_NAME, add_data(thread->name, sizeof thread->name));
  if (!(thread->signal_stack.ss_flags & SS_DISABLE)) add_call(SYS_sigaltstack, add_data(&thread->signal_stack, sizeof(stack_t)));
}

/** Leads a thread from the entry of its saved call to the exit, as if the call had been interrupted. */
static void skip_to_restart(const struct saved_thread *thread) {
  struct registers registers = thread->registers;
  registers.number = SYS_getpid;
  run_to_call_exit(thread->new_tid, &registers);
  registers = thread->registers;
  registers.result = thread->restart_error;
  write_registers(thread->new_tid, &registers);
}

/** Gives a thread at the entry of some call its saved state. */
static void place_thread(const struct saved_thread *thread) {
  const pid_t tid = thread->new_tid;
  struct registers registers = thread->registers;
  const bool is_interrupted = thread->restart_error != 0;
  if (thread->stop != AT_CALL_ENTRY && !is_interrupted) registers.number = NO_CALL;
  if (registers.number == (uint64_t)NO_CALL) write_registers(tid, &registers);
  else enter_saved_call(tid, &registers);
  // sigsuspend(2) has replaced the signal mask for its duration, so the kernel has to make that call again.
  if (is_interrupted && registers.number != SYS_rt_sigsuspend) skip_to_restart(thread);
  set_signal_mask(tid, thread->signal_mask);
  if (thread->stop == OUTSIDE_CALL || is_interrupted) {
    // This stop comes before the kernel delivers signals and restarts calls.
    ptrace(PTRACE_INTERRUPT, tid, 0, 0);
    ptrace(PTRACE_CONT, tid, 0, 0);
    if (wait_for_ptrace_stop(tid) >> 16 != PTRACE_EVENT_STOP) give_up(REPORT_IT, "one of its threads could not be stopped");
    if (!is_interrupted) write_registers(tid, &thread->registers);
  }
  require(write_extended_state(tid, thread->extended_state), "restore the registers of a thread");
}

/** The main thread also makes the calls that have been added for its process. */
void start_threads(struct process *process) {
  for_each(thread, process->threads) {
    add_thread_calls(process, thread);
    run_calls(thread->new_tid);
  }
  remove_call_area(process->new_pid);
  for_each(thread, process->threads) place_thread(thread);
}
