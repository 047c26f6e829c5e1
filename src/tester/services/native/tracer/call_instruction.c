/** Finds and plants the instruction that makes a system call. */
#include "call_instruction.h"

#include <string.h>
#include <sys/ptrace.h>

/** Makes a thread that is stopped in a system call execute its call instruction again, for `call`. */
void rewind_to_call(pid_t tid, struct registers call) {
  call.instruction_pointer -= sizeof CALL_INSTRUCTION;
  prepare_call(tid, call);
}

/** Overwrites the code at an address with a call instruction. Returns the word that PTRACE_POKETEXT must put back. */
long plant_call_instruction(pid_t tid, uint64_t address) {
  const long saved = ptrace(PTRACE_PEEKTEXT, tid, address, 0);
  long planted = saved;
  memcpy(&planted, &CALL_INSTRUCTION, sizeof CALL_INSTRUCTION);
  ptrace(PTRACE_POKETEXT, tid, address, planted);
  return saved;
}

/** Returns where the bytes of a call instruction are in some code, or NULL. */
const char *find_call_in_code(const char *code, size_t size) {
  return memmem(code, size, &CALL_INSTRUCTION, sizeof CALL_INSTRUCTION);
}

/** Also true for code that cannot be read. */
bool may_be_call_instruction(pid_t tid, uint64_t address) {
  char code[sizeof CALL_INSTRUCTION];
  return !read_memory(tid, address, code, sizeof code) || find_call_in_code(code, sizeof code) != NULL;
}
