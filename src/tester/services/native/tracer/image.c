/**
 * Patches a program after execve. The kernel passes the vDSO (vdso(7)) and 16 random bytes through the
 * auxiliary vector (getauxval(3)). They are replaced by a vDSO that reads virtual time, and by seeded bytes.
 */
#include "fs/fs.h"

#include <elf.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "call_instruction.h"
#include "random_device.h"

/** Embeds the shared object built from vdso/, which is linked to run at VDSO_ADDRESS. */
__asm__(".section .rodata\n.balign 4096\n.globl vdso_start, vdso_end\nvdso_start: .incbin \"" VDSO "\"\nvdso_end: .byte 0\n.text");
extern const char vdso_start[], vdso_end[];

/** A memory file with the shared clock in its first page, followed by the vDSO. */
static int clock_fd;

/** Creates the virtual clock, in memory that every process of the program will map. */
void create_clock(nanoseconds epoch) {
  size_t size = vdso_end - vdso_start;
  clock_fd = create_memory_file("clock", CLOCK_SIZE, vdso_start, size);
  // At the same address as in the program, which passes a path in this page before its first execve too.
  virtual_clock = mmap((void *)CLOCK_ADDRESS, CLOCK_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, clock_fd, 0);
  if (virtual_clock == MAP_FAILED) end_program("memory-file-failed", errno);
  virtual_clock->epoch = epoch;
}

/** Resumes the thread with a ptrace request and returns the status of its next stop. SIGALRM may interrupt the wait. */
static int run_to_next_stop(struct thread *thread, int request) {
  int status;
  ptrace(request, thread->tid, 0, 0);
  while (waitpid(thread->tid, &status, __WALL) < 0 && errno == EINTR) continue;
  return status;
}

/** Makes a stopped thread execute a system call. No handler sees it. */
int64_t inject_call(struct thread *thread, int number, uint64_t arg1, uint64_t arg2, uint64_t arg3, uint64_t arg4,
                    uint64_t arg5, uint64_t arg6) {
  struct registers before, call;
  read_registers(thread->tid, &before);
  // Temporarily overwrite the next instruction with a system call, and single-step it.
  const long saved_instruction = plant_call_instruction(thread->tid, before.instruction_pointer);
  call = before;
  call.number = number;
  call.arg1 = arg1, call.arg2 = arg2, call.arg3 = arg3, call.arg4 = arg4, call.arg5 = arg5, call.arg6 = arg6;
  prepare_call(thread->tid, call);
  // A call that the filter intercepts, such as a server's `open`, stops once more on its way.
  while (run_to_next_stop(thread, PTRACE_SINGLESTEP) >> 16 == PTRACE_EVENT_SECCOMP) continue;
  read_registers(thread->tid, &call);
  ptrace(PTRACE_POKETEXT, thread->tid, before.instruction_pointer, saved_instruction);
  write_registers(thread->tid, &before);
  return call.result;
}

/** Maps the clock page and the vDSO into the program. Returns false on failure. */
static bool map_clock(struct thread *thread) {
  struct registers registers;
  read_registers(thread->tid, &registers);
  char path[64] = { 0 };
  snprintf(path, sizeof path, "/proc/%d/fd/%d", getpid(), clock_fd);
  // Scratch space below the stack and its red zone.
  uint64_t path_address = registers.stack_pointer - 512;
  write_memory(thread->tid, path_address, path, sizeof path);
  int64_t fd = inject_call(thread, SYS_openat, AT_FDCWD, path_address, O_RDWR, 0, 0, 0);
  if (fd < 0) return false;
  uint64_t size = vdso_end - vdso_start;
  const int shared = MAP_SHARED | MAP_FIXED_NOREPLACE, private = MAP_PRIVATE | MAP_FIXED_NOREPLACE;
  int64_t clock_address = inject_call(thread, SYS_mmap, CLOCK_ADDRESS, CLOCK_SIZE, PROT_READ | PROT_WRITE, shared, fd, 0);
  int64_t vdso_address = inject_call(thread, SYS_mmap, VDSO_ADDRESS, size, PROT_READ | PROT_EXEC, private, fd, CLOCK_SIZE);
  inject_call(thread, SYS_close, fd, 0, 0, 0, 0, 0);
  return clock_address == CLOCK_ADDRESS && vdso_address == VDSO_ADDRESS;
}

/** Finds the auxiliary vector. The initial stack holds argc, argv, NULL, envp, NULL, and then the vector. */
static uint64_t find_auxv(struct thread *thread) {
  struct registers registers;
  read_registers(thread->tid, &registers);
  uint64_t argc = 0, pointer, address = registers.stack_pointer;
  read_memory(thread->tid, address, &argc, sizeof argc);
  // The path of a script follows that of its interpreter, which may have an argument or be a script itself.
  for (uint64_t i = 1; i < argc && i <= 4; i++)
    if (read_memory(thread->tid, address + (i + 1) * sizeof pointer, &pointer, sizeof pointer)) hide_real_name(thread->tid, pointer);
  // Skip argc, argv and its NULL, then scan past the NULL that ends envp.
  address += (argc + 2) * sizeof pointer;
  do {
    if (!read_memory(thread->tid, address, &pointer, sizeof pointer)) return 0;
    address += sizeof pointer;
  } while (pointer != 0);
  return address;
}

/** Called after execve. Maps the virtual clock into the program, and seeds its AT_RANDOM bytes. */
void prepare_program(struct thread *thread) {
  // Advance from the exec event to the return of execve.
  run_to_next_stop(thread, PTRACE_SYSCALL);
  trap_instructions(thread);
  bool is_mapped = map_clock(thread);
  Elf64_auxv_t entry;
  for (uint64_t address = find_auxv(thread); address != 0; address += sizeof entry) {
    if (!read_memory(thread->tid, address, &entry, sizeof entry) || entry.a_type == AT_NULL) return;
    if (entry.a_type == AT_RANDOM) fill_randomly(thread, entry.a_un.a_val, 16);
    if (entry.a_type == AT_ENTRY && !is_processor_randomness_hidden()) seed_executable(thread, entry.a_un.a_val);
    if (entry.a_type == AT_EXECFN) hide_real_name(thread->tid, entry.a_un.a_val);
    Elf64_auxv_t shown = { entry.a_type, { hide_features(entry.a_type, entry.a_un.a_val) } };
    // Without a vDSO the program falls back to system calls, which are slower but return the same time.
    if (entry.a_type == AT_SYSINFO_EHDR)
      shown = is_mapped ? (Elf64_auxv_t){ AT_SYSINFO_EHDR, { VDSO_ADDRESS } } : (Elf64_auxv_t){ AT_IGNORE, { 0 } };
    if (memcmp(&shown, &entry, sizeof entry) != 0) write_memory(thread->tid, address, &shown, sizeof shown);
  }
}
