/**
 * The instructions of arm64 that the tracer recognizes or emulates. ../processor.h describes the functions.
 *
 * These things could differ between two runs; see Documentation/arch/arm64 of Linux:
 *
 * | source | what the tracer does |
 * | the virtual counter | traps it, which Linux can do since 6.12, and warns otherwise |
 * | the keys of pointer authentication | turns them off, which Linux can do since 5.13, and warns otherwise |
 * | RNDR, PACGA, memory tags, the feature registers | cannot trap them, so it tells programs that they are not there |
 */
#include "../sockets.h"

#include <elf.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

/** Bits of AT_HWCAP, and entries of the auxiliary vector that older headers lack. */
enum { EVENT_STREAM = 1 << 2, FEATURE_REGISTERS = 1 << 11, SCALABLE_VECTORS = 1 << 22, POINTER_AUTHENTICATION = 1 << 30 };
enum { HWCAP3 = 29, HWCAP4 = 30 };

/** Leaves the features up to Armv8.4 whose results depend on nothing but their operands. */
uint64_t hide_features(uint64_t type, uint64_t value) {
  if (type == AT_HWCAP) return value & (POINTER_AUTHENTICATION - 1) & ~(uint64_t)(EVENT_STREAM | FEATURE_REGISTERS | SCALABLE_VECTORS);
  return type == AT_HWCAP2 || type == HWCAP3 || type == HWCAP4 ? 0 : value;
}

bool is_processor_randomness_hidden(void) {
  return true;
}

void plant_random_function(pid_t tid, uint64_t address) {
  (void)tid, (void)address;
}

void trap_instructions(struct thread *thread) {
  // PR_PAC_SET_ENABLED_KEYS, and the keys IA, IB, DA and DB. No pointer has been signed yet.
  const uint64_t set_enabled_keys = 60, all_keys = 0xf;
  static bool has_warned;
  const bool is_counter_trapped = inject_call(thread, SYS_prctl, PR_SET_TSC, PR_TSC_SIGSEGV, 0, 0, 0, 0) == 0;
  const bool has_random_keys = getauxval(AT_HWCAP) & POINTER_AUTHENTICATION &&
                               inject_call(thread, SYS_prctl, set_enabled_keys, all_keys, 0, 0, 0, 0) != 0;
  if (has_warned || (is_counter_trapped && !has_random_keys)) return;
  has_warned = true;
  add_text_record("warning", 0, 0, "%s, so a seed may not repeat its run; use Linux 6.12 or later",
                  has_random_keys ? "signs its pointers with random keys" : "can read the processor's counter");
}

static uint32_t read_instruction(pid_t tid, uint64_t address) {
  uint32_t instruction = 0;
  read_memory(tid, address, &instruction, sizeof instruction);
  return instruction;
}

/** An instruction names a register with five bits, and reads zero from the last one. */
enum { REGISTER_BITS = 31, ZERO_REGISTER = 31 };

/** The registers by their numbers. The last is the stack pointer, which is what 31 means as the base of an address. */
union register_file {
  struct registers named;
  uint64_t x[32];
};

/** Writes the result of an emulated instruction, and moves on to the next one. */
static void complete_instruction(pid_t tid, union register_file *registers, uint32_t target, uint64_t value) {
  if (target != ZERO_REGISTER) registers->x[target] = value;
  registers->named.instruction_pointer += sizeof(uint32_t);
  write_registers(tid, &registers->named);
}

/** The counter counts virtual nanoseconds. */
bool emulate_instruction(struct thread *thread) {
  // `mrs` from CNTFRQ_EL0, CNTVCT_EL0 and CNTVCTSS_EL0.
  const uint32_t frequency = 0xd53be000, count = 0xd53be040, ordered_count = 0xd53be0c0;
  union register_file registers;
  if (!read_registers(thread->tid, &registers.named)) return false;
  const uint32_t instruction = read_instruction(thread->tid, registers.named.instruction_pointer);
  const uint32_t target = instruction & REGISTER_BITS, source = instruction - target;
  if (source != frequency && source != count && source != ordered_count) return false;
  complete_instruction(thread->tid, &registers, target, (uint64_t)(source == frequency ? SECOND : (virtual_clock->now += CALL_TIME)));
  return true;
}

/* The encodings are from the Arm Architecture Reference Manual, "Loads and Stores". */
static bool is_store_exclusive_pair(uint32_t instruction) {
  return (instruction & 0xbfe00000) == 0x88200000;
}

static bool is_store_exclusive(uint32_t instruction) {
  return (instruction & 0x3fe00000) == 0x08000000 || is_store_exclusive_pair(instruction);
}

bool is_atomic_instruction(pid_t tid, uint64_t address) {
  const uint32_t instruction = read_instruction(tid, address);
  const bool is_compare_and_swap = (instruction & 0x3fa07c00) == 0x08a07c00;
  // SWP, LDADD and their like. The same group has LDAPR, which only reads.
  const bool is_read_modify_write = (instruction & 0x3f200c00) == 0x38200000 && (instruction & 0xf000) != 0xc000;
  return is_compare_and_swap || is_read_modify_write || is_store_exclusive(instruction);
}

/**
 * A store-exclusive fails after every stop, so a loop around one would never end, and would look like a spin. No other
 * thread has run since the load, because spins.c parks no thread between the two. So the tracer makes the store succeed.
 */
bool emulate_step(pid_t tid, const struct registers *named) {
  const uint32_t instruction = read_instruction(tid, named->instruction_pointer);
  union register_file registers;
  // `named` lacks some flags, so it must not be written back.
  if (!is_store_exclusive(instruction) || !read_registers(tid, &registers.named)) return false;
  const size_t size = 1u << (instruction >> 30);
  const uint64_t address = registers.x[instruction >> 5 & REGISTER_BITS];
  const uint32_t sources[] = { instruction & REGISTER_BITS, instruction >> 10 & REGISTER_BITS };
  for (size_t i = 0; i < (is_store_exclusive_pair(instruction) ? 2u : 1u); i++) {
    const uint64_t value = sources[i] == ZERO_REGISTER ? 0 : registers.x[sources[i]];
    // The real instruction then raises the fault.
    if (!write_memory(tid, address + i * size, &value, size)) return false;
  }
  const uint64_t success = 0;
  complete_instruction(tid, &registers, instruction >> 16 & REGISTER_BITS, success);
  return true;
}
