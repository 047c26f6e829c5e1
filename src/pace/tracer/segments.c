/**
 * System V shared memory (sysvipc(7)). Keys are global to the machine and segments outlive their creator, so
 * these handlers make each segment private and temporary.
 */
#define _GNU_SOURCE
#include "tracer.h"

#include <sys/ptrace.h>
#include <sys/shm.h>
#include <sys/syscall.h>

/**
 * shmget(key, size, flags): replaces the key with IPC_PRIVATE, so the segment is reachable only by its id.
 */
enum action create_segment(struct thread *thread) {
  struct registers call = thread->call;
  call.arg1 = IPC_PRIVATE;
  ptrace(PTRACE_SETREGS, thread->tid, 0, &call);
  return STOP_AT_EXIT;
}

/**
 * Exit of shmat(id, …): marks the segment for removal after its last detach. Linux still lets other processes
 * attach it by id; see shmctl(2).
 */
enum action leave_attach(struct thread *thread, int64_t result) {
  finish_call(thread, result);
  // Results from -4095 to -1 are errors. Anything else is an address.
  if (result < 0 && result > -4096) return CONTINUE;
  inject_call(thread, SYS_shmctl, thread->call.arg1, IPC_RMID, 0, 0, 0, 0);
  return CONTINUE;
}
