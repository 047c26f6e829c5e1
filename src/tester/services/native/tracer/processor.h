/**
 * All that the tracer has to know about the processor. Each processor has a folder that implements this header, and build.sh
 * puts that folder on the include path. No other file depends on the processor.
 *
 * The folder's definitions.h has the types and constants:
 *
 * - `struct registers`, of which shared code uses only `number`, `arg1` to `arg6`, `result`, `instruction_pointer` and
 *   `stack_pointer`. `number` is the call in progress, or NO_CALL. `result` may be the same register as `arg1`.
 * - `struct processor_state`: all that a thread computes with. Its member `general` is a `struct registers`.
 * - `CALL_INSTRUCTION`, and `call_kernel` for the code that runs inside a program without a C library.
 * - `NATIVE_AUDIT_ARCH` and `FIRST_FOREIGN_CALL`: the system calls that the seccomp filter accepts.
 * - A `SYS_…` number for every call that shared code names. A call that the processor lacks gets a foreign number, and
 *   `ABSENT_CALL_COUNT` counts those.
 * - `CLONE_CHILD_ID_ARGUMENT`: the member of `struct registers` in which clone(2) takes the address for the child's id.
 * - `CLOCK_ADDRESS`, where no program has memory of its own, and `MAX_PAGE_SIZE`.
 * - `RED_ZONE_SIZE`: how many bytes below its stack pointer a function may use.
 * - `CPUINFO`, `SMAPS` and `CLOCK_SOURCE`: what a program reads in /proc and /sys.
 *
 * The folder also has own_calls.h, with the rows of call_table.c for its own calls, and vdso.lds, with the names under
 * which programs look for the functions of the vDSO. Layouts such as `struct stat` come from the C library's headers.
 */
#pragma once
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
#include <sys/uio.h>

#include "definitions.h"

/** As the `number` of a call, makes the kernel skip the call and never restart it. */
enum { NO_CALL = -1 };

/** Each program finds the page with the virtual clock at CLOCK_ADDRESS, and then the vDSO that reads it. */
#define CLOCK_SIZE MAX_PAGE_SIZE
#define VDSO_ADDRESS (CLOCK_ADDRESS + CLOCK_SIZE)

struct thread;

/* registers.c */
bool read_registers(pid_t tid, struct registers *registers);
void write_registers(pid_t tid, const struct registers *registers);
/** Leaves out what tells how the thread was stopped, so that two states can be compared as bytes. */
void read_processor_state(pid_t tid, struct processor_state *state);
/** Sets the registers so that the call instruction at the instruction pointer makes `call`. */
void prepare_call(pid_t tid, struct registers call);
/**
 * Reads the registers of a thread at any kind of stop. If its call has been interrupted and waits to be restarted, they
 * describe that call, and `*restart_error` is the kernel's negated error, such as ERESTARTSYS. Otherwise it is 0.
 */
bool read_stopped_registers(const struct thread *thread, struct registers *registers, int64_t *restart_error);
/**
 * For a thread that is about to receive `signal`, and has been rewound to make `thread->call` again. Makes the call fail
 * with EINTR instead, unless the handler has SA_RESTART. May replace the `siginfo_t` of the stop.
 */
void restart_or_interrupt(struct thread *thread, int signal);

/* instructions.c */
/** Called after execve. Takes control of the instructions that reveal the real machine, where the machine allows that. */
void trap_instructions(struct thread *thread);
/** Emulates the instruction at which a thread has faulted with SIGSEGV. Returns false if it is none that was trapped. */
bool emulate_instruction(struct thread *thread);
/** Returns the value that a program gets for an entry of its auxiliary vector; see getauxval(3). */
uint64_t hide_features(uint64_t type, uint64_t value);
/** Whether programs believe that the processor has no instruction for random numbers. */
bool is_processor_randomness_hidden(void);
/** Overwrites a function with one that returns four bytes from getrandom(2). Needed only where that instruction is not hidden. */
void plant_random_function(pid_t tid, uint64_t address);
/** Whether an instruction changes memory atomically, as the one that unlocks a mutex does. */
bool is_atomic_instruction(pid_t tid, uint64_t address);
/** Does the work of the thread's next instruction if single-stepping would change its effect. Returns whether it did. */
bool emulate_step(pid_t tid, const struct registers *registers);

/* snapshots.c */
/** The loop ends at an entry whose `number` is NO_CALL. It then calls getpid(2), at which the tracer gets a stop. */
struct listed_call {
  int64_t number;
  uint64_t arguments[6];
  int64_t result;
};
/** Code that makes a list of system calls. It needs no stack, and runs at any address. */
extern const char call_loop_start[], call_loop_end[];
/** Makes a stopped thread run its copy of the loop, at `code`, when it is resumed. */
void aim_at_call_loop(pid_t tid, uint64_t code, uint64_t list);

/** The extended state is all of a thread that is not in `struct registers`, such as its vector registers. */
enum { MAX_EXTENDED_STATE_SIZE = 16384 };
/** Shortens `state` to the size that this processor needs. */
bool read_extended_state(pid_t tid, struct iovec *state);
bool write_extended_state(pid_t tid, struct iovec state);
