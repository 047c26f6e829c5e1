/**
 * System V shared memory (sysvipc(7)). Keys are global to the machine and segments outlive their creator, so
 * these handlers make each segment private and temporary.
 */
#include "tracer.h"

#include <sys/shm.h>
#include <sys/syscall.h>

/** A system call fails with a result from -MAX_ERRNO to -1. */
enum { MAX_ERRNO = 4095 };

/** shmget(key, size, flags): replaces the key with IPC_PRIVATE, so only the segment's id leads to it. */
enum action before_shmget(struct thread *thread) {
  struct registers call = thread->call;
  call.arg1 = IPC_PRIVATE;
  return run_modified_call(thread, &call);
}

/**
 * After shmat(id, …): marks the segment for removal after its last detach. Linux still lets other processes
 * attach it by id; see shmctl(2).
 */
enum action after_shmat(struct thread *thread, int64_t result) {
  // Sets the registers for the return to the program, which `inject_call` preserves.
  finish_call(thread, result);
  const bool has_failed = result < 0 && result >= -MAX_ERRNO;
  if (!has_failed) inject_call(thread, SYS_shmctl, thread->call.arg1, IPC_RMID, 0, 0, 0, 0);
  return CONTINUE;
}
