/**
 * Threads that run on without a system call. One that waits in a loop for another thread to change memory would
 * wait forever, since no other runs meanwhile.
 *
 * Real time decides when the tracer looks at a thread, so looking must not change the run. A thread counts as
 * spinning only if all its registers repeat exactly. Then every round of the loop is the same, and the thread is
 * parked at a fixed point of it. Any other thread just goes on.
 */
#include "spins.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>

#include "call_instruction.h"
#include "call_policy.h"
#include "coverage.h"

enum { MAX_LOOP_INSTRUCTIONS = 512 };
/** A counter that stays in memory shows only in the flags, of which one changes at least every 16 rounds. */
enum { CONFIRMING_ROUNDS = 17 };

static int await_stop(const struct thread *thread) {
  int status = 0;
  while (waitpid(thread->tid, &status, __WALL) < 0 && errno == EINTR) continue;
  return status;
}

/** Whether the latest `step` has completed an atomic operation of several instructions; see `emulate_step`. */
static bool was_step_emulated;

/** Executes one instruction and updates `state`. Returns SPINS if the loop may go on, else as `examine_loop`. */
static int step(const struct thread *thread, struct processor_state *state) {
  remove_breakpoint(thread, state->general.instruction_pointer);
  if (may_be_call_instruction(thread->tid, state->general.instruction_pointer)) return COMPUTES;
  was_step_emulated = emulate_step(thread->tid, &state->general);
  if (!was_step_emulated) {
    ptrace(PTRACE_SINGLESTEP, thread->tid, 0, 0);
    const int status = await_stop(thread);
    if (!is_stop_status(status) || status >> 8 != SIGTRAP) return status;
  }
  read_processor_state(thread->tid, state);
  return SPINS;
}

/**
 * Single-steps a thread that is stopped outside a system call. Returns SPINS, COMPUTES, or the wait(2) status of
 * a stop that the caller has to handle.
 */
int examine_loop(struct thread *thread) {
  static struct processor_state loop[MAX_LOOP_INSTRUCTIONS];
  struct processor_state state;
  int length = 0, least = 0, outcome;
  bool follows_atomic[MAX_LOOP_INSTRUCTIONS + 1];
  read_processor_state(thread->tid, &state);
  if (state.general.number != (uint64_t)NO_CALL) return COMPUTES;
  do {
    if (length == MAX_LOOP_INSTRUCTIONS) return COMPUTES;
    loop[length++] = state;
    if ((outcome = step(thread, &state)) != SPINS) return outcome;
    follows_atomic[length] = was_step_emulated;
  } while (memcmp(&state, &loop[0], sizeof state) != 0);
  follows_atomic[0] = follows_atomic[length];
  // Other threads must not run in the middle of an atomic operation, so the states right after one count as less than all others.
  for (int i = 1; i < length; i++)
    if (follows_atomic[i] == follows_atomic[least] ? memcmp(&loop[i], &loop[least], sizeof state) < 0 : follows_atomic[i]) least = i;
  // Ends at the least state, which does not depend on where the thread was interrupted.
  for (int i = 1; i <= CONFIRMING_ROUNDS * length + least; i++) {
    if ((outcome = step(thread, &state)) != SPINS) return outcome;
    if (memcmp(&state, &loop[i % length], sizeof state) != 0) return COMPUTES;
  }
  return SPINS;
}

/** Single-steps a thread at the exit of a system call past its next atomic instruction, with which it unlocks a mutex. */
void leave_mutex(struct thread *thread) {
  const uint64_t all_but_trap = ~(1UL << (SIGTRAP - 1));
  uint64_t mask;
  struct processor_state state;
  bool has_sibling = false;
  for_each_thread(other) has_sibling |= other != thread && other->pid == thread->pid;
  read_processor_state(thread->tid, &state);
  if (!has_sibling || state.general.number == (uint64_t)NO_CALL || ptrace(PTRACE_GETSIGMASK, thread->tid, sizeof mask, &mask) != 0) return;
  ptrace(PTRACE_SETSIGMASK, thread->tid, sizeof mask, &all_but_trap);
  for (int count = 0; count < MAX_LOOP_INSTRUCTIONS; count++) {
    remove_breakpoint(thread, state.general.instruction_pointer);
    const bool is_atomic = is_atomic_instruction(thread->tid, state.general.instruction_pointer);
    if (step(thread, &state) != SPINS || is_atomic) break;
  }
  ptrace(PTRACE_SETSIGMASK, thread->tid, sizeof mask, &mask);
}

/** Formats an address of code as the name of its file and an offset in that; see proc_pid_maps(5). */
static void format_place(const struct thread *thread, uint64_t address, char *text, size_t capacity) {
  char path[64], line[512];
  snprintf(text, capacity, "0x%lx", address);
  snprintf(path, sizeof path, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(path, "re");
  if (maps == NULL) return;
  while (fgets(line, sizeof line, maps) != NULL) {
    uint64_t start, end, offset;
    const char *name = strrchr(line, '/');
    if (name == NULL || sscanf(line, "%lx-%lx %*s %lx", &start, &end, &offset) != 3) continue;
    if (start <= address && address < end)
      snprintf(text, capacity, "%.*s+0x%lx", (int)strcspn(name + 1, "\n"), name + 1, address - start + offset);
  }
  fclose(maps);
}

/** Tells the simulator where a stopped thread is: `thread 8388609 (worker) at libc.so.6+0x85f16`. */
static void report_place(const char *kind, const struct thread *thread) {
  char path[64], name[32] = "", place[128], text[256];
  struct registers registers = { 0 };
  snprintf(path, sizeof path, "/proc/%d/comm", thread->tid);
  FILE *file = fopen(path, "re");
  if (file != NULL) {
    if (fscanf(file, "%31[^\n]", name) != 1) name[0] = 0;
    fclose(file);
  }
  int64_t restart_error;
  if (!read_stopped_registers(thread, &registers, &restart_error)) return;
  format_place(thread, registers.instruction_pointer, place, sizeof place);
  const bool is_in_call = registers.number != (uint64_t)NO_CALL;
  snprintf(text, sizeof text, "thread %d (%s) %s%s at %s", thread->virtual_id, name,
           is_in_call ? "in the system call " : "outside any system call", is_in_call ? format_call(registers.number) : "", place);
  add_notice(kind, 0, text);
}

/** Parks a thread for which `examine_loop` returned SPINS, until another thread has done something. */
enum action park_spinning_thread(struct thread *thread) {
  static bool was_reported;
  if (!was_reported) report_place("spin", thread);
  was_reported = true;
  thread->is_spinning = true;
  thread->may_block = false;
  return park_and_retry(thread);
}

/** Says what the running thread is doing when the step has used up its time. Leaves the thread stopped. */
void report_hang(struct thread *thread) {
  if (!has_network() || thread->tid == 0 || thread->state != RUNNING) return;
  // The wait is bounded, since a thread in uninterruptible sleep does not stop.
  const struct timespec pause = { 0, 10 * MILLISECOND };
  ptrace(PTRACE_INTERRUPT, thread->tid, 0, 0);
  for (int i = 0; i < 200 && waitpid(thread->tid, NULL, __WALL | WNOHANG) == 0; i++) nanosleep(&pause, NULL);
  report_place("hang", thread);
}
