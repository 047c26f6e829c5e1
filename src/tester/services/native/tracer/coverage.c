/**
 * Breakpoints for code coverage; see ../code-coverage/README.md. The tracer keeps no table of them. In the middle of a
 * step it sends the reply `code TID SIZE` with the text `EVENT ADDRESS`, and the simulator responds with the bytes of code
 * to change. That takes no virtual time, and no turn of a thread.
 */
#include "coverage.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ptrace.h>
#include <unistd.h>

/**
 * An invalid instruction of x86-64. With `int3`, the kernel would reset the program's handler of SIGTRAP whenever a
 * thread that blocks the signal hits a breakpoint, as that handler itself does. Must match ../code-coverage/breakpoints.ts.
 */
static const uint8_t BREAKPOINT = 0xd6;

bool measures_coverage;
/** The address of the latest breakpoint that was removed for a single step, or 0. */
static uint64_t stepped_address;

/** Each patch is a word with an address, and the new byte in its top 8 bits. Only ptrace can write to code. */
static void apply_patches(pid_t tid, const struct buffer *patches) {
  uint8_t page[4096];
  uint64_t page_address = 1, patch, word;
  for (size_t at = 0; at < patches->size; at += sizeof patch) {
    memcpy(&patch, patches->bytes + at, sizeof patch);
    const uint64_t address = patch << 8 >> 8, offset = address % sizeof page, word_offset = offset - offset % sizeof word;
    if (address - offset != page_address && !read_memory(tid, address - offset, page, sizeof page)) continue;
    page_address = address - offset;
    if (page[offset] == patch >> 56) continue;
    page[offset] = (uint8_t)(patch >> 56);
    memcpy(&word, page + word_offset, sizeof word);
    ptrace(PTRACE_POKETEXT, tid, page_address + word_offset, word);
  }
}

static void report_event(const char *event, pid_t tid, uint64_t address) {
  static struct buffer patches;
  char text[64], reply[128];
  nanoseconds unused;
  const int size = sprintf(text, "%s %lu", event, address);
  write_reply(reply, (size_t)sprintf(reply, "code %d %d\n%s", tid, size, text));
  if (!read_request(&unused, &patches)) _exit(0);
  apply_patches(tid, &patches);
}

/** The wait for the simulator may stop the checks of limits, and must not count as the program's time. */
static void report_in_step(const char *event, const struct thread *thread, uint64_t address) {
  if (!measures_coverage) return;
  report_event(event, thread->tid, address);
  begin_step();
}

/** Call this when the code of a library has been mapped, and with the address 0 after execve. */
void plant_breakpoints(const struct thread *thread, uint64_t library_address) {
  report_in_step("mapped", thread, library_address);
}

static bool has_breakpoint(const struct thread *thread, uint64_t address) {
  uint8_t byte;
  return measures_coverage && read_memory(thread->tid, address, &byte, 1) && byte == BREAKPOINT;
}

/** Returns whether the instruction at `address` had a breakpoint, which is then gone. */
static bool report_reached(const struct thread *thread, uint64_t address) {
  if (!has_breakpoint(thread, address)) return false;
  report_in_step("reached", thread, address);
  return !has_breakpoint(thread, address);
}

/** Call this before a single step of the instruction at `address`. */
void remove_breakpoint(const struct thread *thread, uint64_t address) {
  if (report_reached(thread, address)) stepped_address = address;
}

/** If the wait(2) status is that of a breakpoint, lets the thread go on as if it had not stopped, and returns true. */
bool pass_breakpoint(struct thread *thread, int status) {
  siginfo_t info;
  if (!measures_coverage || status >> 8 != SIGILL || ptrace(PTRACE_GETSIGINFO, thread->tid, 0, &info) != 0) return false;
  // The stop of PTRACE_INTERRUPT comes before pending signals, so a single step may have removed a breakpoint that was
  // already hit. An invalid instruction of the program's own raises the signal again.
  const uint64_t address = (uint64_t)info.si_addr;
  if (info.si_code != ILL_ILLOPN || !(report_reached(thread, address) || address == stepped_address)) return false;
  stepped_address = 0;
  // Any stop replaces the one that PTRACE_INTERRUPT would cause.
  thread->was_interrupted = thread->is_examined = false;
  ptrace(PTRACE_CONT, thread->tid, 0, 0);
  return true;
}

/** Updates the templates of a snapshot, so that their forks do not stop at lines that earlier runs have reached. */
void remove_reached_breakpoints(void) {
  for_each_thread(thread)
    if (measures_coverage && thread->tid == thread->pid) report_event("restored", thread->tid, 0);
}

/** Lets the simulator read the memory of a process that may be about to end. */
void report_ending(const struct thread *thread) {
  report_in_step("ending", thread, 0);
}

void report_endings(void) {
  for_each_thread(thread)
    if (thread->tid == thread->pid) report_ending(thread);
}
