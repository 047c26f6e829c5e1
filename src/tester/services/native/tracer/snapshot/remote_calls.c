/**
 * Has a stopped thread make a list of system calls, which costs one stop, and one more for each intercepted call. No
 * handler sees them. The list, its data and the loop that works through it lie in an area that templates have next to
 * the clock, and that a fork loses before it runs. The thread loses its registers, and must block all signals.
 */
#include "saved.h"

#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include "../call_instruction.h"
#include "../call_policy.h"

enum { MAX_CALLS = 8192, MAX_DATA_BYTES = 320 << 10 };
#define AREA (VDSO_ADDRESS + (64 << 10))
#define CALLS (AREA + PAGE_BYTES)
#define DATA (CALLS + MAX_CALLS * sizeof(struct listed_call))
#define AREA_END (DATA + MAX_DATA_BYTES)

static struct buffer list, data, optional_flags;
static bool has_run;

/** Returns the wait(2) status. */
int wait_for_ptrace_stop(pid_t tid) {
  int status;
  while (waitpid(tid, &status, __WALL) < 0) require(errno == EINTR, "wait for a process");
  if (!is_stop_status(status))
    give_up("if the machine is short of memory, lower --workers or ORRERY_SNAPSHOT_MB", "one of its saved processes was killed");
  return status;
}

/** Resumes the thread until it enters an intercepted call, and returns its registers there. */
static struct registers run_to_call(pid_t tid) {
  struct registers registers;
  for (int status = 0; status >> 16 != PTRACE_EVENT_SECCOMP;) {
    require(ptrace(PTRACE_CONT, tid, 0, 0) == 0, "resume a process");
    status = wait_for_ptrace_stop(tid);
    if (status >> 16 == 0) give_up(REPORT_IT, "one of its saved processes got signal %d", WSTOPSIG(status));
  }
  read_registers(tid, &registers);
  return registers;
}

/** All programs have the tracer's vDSO, at the same address. */
static uint64_t find_call_instruction(pid_t tid) {
  extern const char vdso_start[], vdso_end[];
  const char *found = find_call_in_code(vdso_start, vdso_end - vdso_start);
  char byte;
  if (found == NULL || !read_memory(tid, VDSO_ADDRESS, &byte, 1)) give_up(REPORT_IT, "it lacks the tracer's vDSO");
  return VDSO_ADDRESS + (found - vdso_start);
}

/** Leads a thread from any stop to the entry of a call. */
void enter_call(pid_t tid) {
  struct registers call;
  read_registers(tid, &call);
  call.instruction_pointer = find_call_instruction(tid);
  call.number = SYS_getpid;
  prepare_call(tid, call);
  run_to_call(tid);
}

/**
 * Leads a thread from the entry of some call to the entry of a saved one. Writing the registers is not enough, since the
 * kernel may keep its own copy of the first argument, with which it would restart the call.
 */
void enter_saved_call(pid_t tid, const struct registers *saved) {
  struct registers call = *saved;
  call.number = SYS_getpid;
  rewind_to_call(tid, call);
  run_to_call(tid);
  write_registers(tid, saved);
}

/** Has a thread at the entry of some call make `call` instead, and stop at its exit. Returns the result. */
int64_t run_to_call_exit(pid_t tid, const struct registers *call) {
  struct registers registers;
  write_registers(tid, call);
  ptrace(PTRACE_SYSCALL, tid, 0, 0);
  wait_for_ptrace_stop(tid);
  read_registers(tid, &registers);
  return registers.result;
}

/** Unlike `write_memory`, PTRACE_POKETEXT also updates the instruction cache, on processors that need that. */
static void write_call_loop(pid_t tid) {
  for (size_t size = call_loop_end - call_loop_start, done = 0; done < size; done += sizeof(long)) {
    long word = 0;
    memcpy(&word, call_loop_start + done, size - done < sizeof word ? size - done : sizeof word);
    require(ptrace(PTRACE_POKETEXT, tid, AREA + done, word) == 0, "write to a process");
  }
}

void add_call_area(pid_t tid) {
  struct registers call;
  enter_call(tid);
  read_registers(tid, &call);
  call.number = SYS_mmap, call.arg1 = AREA, call.arg2 = AREA_END - AREA, call.arg3 = PROT_READ | PROT_WRITE | PROT_EXEC;
  call.arg4 = MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED_NOREPLACE, call.arg5 = -1, call.arg6 = 0;
  if (run_to_call_exit(tid, &call) != AREA) give_up(REPORT_IT, "it has no room for the tracer's code at address %#lx", AREA);
  write_call_loop(tid);
}

/** For a thread at the entry of a call, as after `run_calls`. It is at the entry of another afterwards. */
void remove_call_area(pid_t tid) {
  struct registers call;
  read_registers(tid, &call);
  call.number = SYS_munmap, call.arg1 = AREA, call.arg2 = AREA_END - AREA;
  run_to_call_exit(tid, &call);
  enter_call(tid);
}

static void begin_list(void) {
  if (has_run) list.size = data.size = optional_flags.size = 0;
  has_run = false;
}

/** Returns the address at which the calls of this list find a copy of the bytes, or zeros for NULL. */
uint64_t add_data(const void *bytes, size_t size) {
  begin_list();
  const size_t offset = data.size, padded_size = (size + 7) / 8 * 8;
  if (offset + padded_size > MAX_DATA_BYTES) give_up("give it smaller pools or fewer threads", "it has too many open files or mappings");
  char *copy = memset(extend_buffer(&data, padded_size), 0, padded_size);
  if (bytes != NULL) memcpy(copy, bytes, size);
  return DATA + offset;
}

/** Returns the index of the call. */
int list_call(bool may_fail, int number, const uint64_t arguments[6]) {
  begin_list();
  if (optional_flags.size == MAX_CALLS) give_up("give it smaller pools or fewer threads", "it has too many open files or mappings");
  struct listed_call *call = (struct listed_call *)extend_buffer(&list, sizeof *call);
  *call = (struct listed_call){ .number = number };
  memcpy(call->arguments, arguments, sizeof call->arguments);
  *extend_buffer(&optional_flags, 1) = may_fail;
  return optional_flags.size - 1;
}

/** Makes the calls that were added since the last time. Leaves the thread at the entry of a call. */
void run_calls(pid_t tid) {
  const int count = add_call(NO_CALL, 0);
  has_run = true;
  require(write_memory(tid, CALLS, list.bytes, list.size) && (data.size == 0 || write_memory(tid, DATA, data.bytes, data.size)), "write to a process");
  aim_at_call_loop(tid, AREA, CALLS);
  while (run_to_call(tid).instruction_pointer != (uint64_t)(AREA + (call_loop_end - call_loop_start))) continue;
  require(read_memory(tid, CALLS, list.bytes, list.size), "read from a process");
  for (int i = 0; i < count; i++) {
    const struct listed_call *call = (struct listed_call *)list.bytes + i;
    if (call->result < 0 && !optional_flags.bytes[i])
      give_up(REPORT_IT, "%s failed in its copy: %s", format_call(call->number), strerror(-call->result));
  }
}

/** Only between `run_calls` and the next list. */
int64_t get_call_result(int index) {
  return ((struct listed_call *)list.bytes)[index].result;
}

/** Returns a duplicate of a descriptor of a template, whose main thread is at the entry of a call. */
int take_descriptor(pid_t pid, int number) {
  struct thread *thread = find_thread(pid);
  thread->call.stack_pointer = AREA_END;
  // The socket through which it sends descriptors cannot send itself.
  if (thread->sender == number) thread->sender = NO_FD;
  const int fd = duplicate_descriptor(thread, number);
  if (fd == NO_FD) give_up(CHECK_MACHINE, "its tracer could not duplicate its descriptor %d", number);
  return raise_fd(fd);
}
