/** The instructions of x86-64 that the tracer recognizes or emulates. ../processor.h describes the functions. */
#include "../tracer.h"

#include <cpuid.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>

/** Whether an instruction has the prefix LOCK, or is XCHG, perhaps after a prefix REX. */
bool is_atomic_instruction(pid_t tid, uint64_t address) {
  uint8_t code[2] = { 0 };
  read_memory(tid, address, code, sizeof code);
  return code[0] == 0xf0 || code[(code[0] & 0xf0) == 0x40] == 0x87;
}

bool emulate_step(pid_t tid, const struct registers *registers) {
  (void)tid, (void)registers;
  return false;
}

/** Programs ask `cpuid` for the features. */
uint64_t hide_features(uint64_t type, uint64_t value) {
  (void)type;
  return value;
}

static bool is_cpuid_trapped;

bool is_processor_randomness_hidden(void) {
  return is_cpuid_trapped;
}

/** 318 is getrandom. The code fills three words. */
__asm__(".pushsection .rodata\n.balign 8\nrandom_function: endbr64\n push %rax\n mov %rsp, %rdi\n mov $4, %esi\n xor %edx, %edx\n"
        " mov $318, %eax\n syscall\n pop %rax\n ret\n.popsection");

void plant_random_function(pid_t tid, uint64_t address) {
  extern const long random_function[3];
  for (int i = 0; i < 3; i++) ptrace(PTRACE_POKETEXT, tid, address + i * sizeof(long), random_function[i]);
}

/** Makes the instructions that reveal the real machine fault with SIGSEGV, where the processor can do that. */
void trap_instructions(struct thread *thread) {
  const int set_cpuid = 0x1012; // ARCH_SET_CPUID in arch_prctl(2)
  inject_call(thread, SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0, 0);
  is_cpuid_trapped = inject_call(thread, SYS_arch_prctl, set_cpuid, false, 0, 0, 0, 0) == 0;
}

struct cpuid_answer {
  uint32_t leaf, subleaf, eax, ebx, ecx, edx;
};

/** Keeps the answers, since `cpuid` is slow in a virtual machine, and the C library repeats its questions. */
static struct cpuid_answer ask_processor(uint32_t leaf, uint32_t subleaf) {
  enum { MAX_ANSWERS = 128 };
  static struct cpuid_answer answers[MAX_ANSWERS];
  static int count;
  for (int i = 0; i < count; i++)
    if (answers[i].leaf == leaf && answers[i].subleaf == subleaf) return answers[i];
  struct cpuid_answer answer = { .leaf = leaf, .subleaf = subleaf };
  __cpuid_count(leaf, subleaf, answer.eax, answer.ebx, answer.ecx, answer.edx);
  if (count < MAX_ANSWERS) answers[count++] = answer;
  return answer;
}

/**
 * Hides the features whose results no seed decides: random numbers, transactional memory, and which core runs the
 * thread. Source: Intel's Software Developer's Manual, volume 2, CPUID.
 */
static void emulate_cpuid(struct user_regs_struct *registers) {
  const uint32_t rdrand = 1 << 30, apic_id = 0xffu << 24, hle = 1 << 4, rtm = 1 << 11, rdseed = 1 << 18, rdpid = 1 << 22;
  struct cpuid_answer answer = ask_processor(registers->rax, registers->rcx);
  if (answer.leaf == 1) answer.ecx &= ~rdrand, answer.ebx &= ~apic_id;
  if (answer.leaf == 7 && answer.subleaf == 0) answer.ebx &= ~(hle | rtm | rdseed), answer.ecx &= ~rdpid;
  // A processor that refers to leaf 4 here makes the C library ask 50 more questions in each process. These descriptors
  // stand for caches of 32 KiB (data and code), 1 MiB and 8 MiB, with lines of 64 bytes.
  if (answer.leaf == 2 && answer.eax != 0) answer = (struct cpuid_answer){ .leaf = 2, .eax = 0x01, .ebx = 0x2c307ce4 };
  // The leaves of the topology have the id of the core in edx.
  if (answer.leaf == 0xb || answer.leaf == 0x1f) answer.edx = 0;
  registers->rax = answer.eax, registers->rbx = answer.ebx, registers->rcx = answer.ecx, registers->rdx = answer.edx;
}

/** rdtsc and rdtscp return the time stamp counter in edx:eax. */
static void emulate_rdtsc(struct user_regs_struct *registers) {
  const uint64_t count = virtual_clock->now += CALL_TIME;
  registers->rax = (uint32_t)count;
  registers->rdx = count >> 32;
}

bool emulate_instruction(struct thread *thread) {
  struct user_regs_struct registers;
  uint8_t code[3] = { 0 };
  ptrace(PTRACE_GETREGS, thread->tid, 0, &registers);
  read_memory(thread->tid, registers.rip, code, sizeof code);
  const bool is_cpuid = code[1] == 0xa2, is_rdtsc = code[1] == 0x31, is_rdtscp = code[1] == 0x01 && code[2] == 0xf9;
  if (code[0] != 0x0f || !(is_cpuid || is_rdtsc || is_rdtscp)) return false;
  if (is_cpuid) emulate_cpuid(&registers);
  else emulate_rdtsc(&registers);
  // rdtscp also returns the number of the CPU.
  if (is_rdtscp) registers.rcx = 0;
  registers.rip += is_rdtscp ? 3 : 2;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &registers);
  return true;
}
