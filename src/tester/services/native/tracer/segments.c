/**
 * System V shared memory (sysvipc(7)). Keys are global to the machine and segments outlive their creator, so
 * these handlers make each segment private and temporary.
 */
#include "tracer.h"

#include <errno.h>
#include <string.h>
#include <sys/shm.h>
#include <sys/syscall.h>

/** A system call fails with a result from -MAX_ERRNO to -1. */
enum { MAX_ERRNO = 4095 };

/** The ids of the segments that the program has created. */
static struct buffer own_ids;

/** A restarted server may look for the segment of its predecessor, which lives on if that has a snapshot. */
static bool is_own_segment(int id) {
  for (size_t i = 0; i < own_ids.size / sizeof id; i++)
    if (((int *)own_ids.bytes)[i] == id) return true;
  return false;
}

/** shmget(key, size, flags): replaces the key with IPC_PRIVATE, so only the segment's id leads to it. */
enum action before_shmget(struct thread *thread) {
  struct registers call = thread->call;
  call.arg1 = IPC_PRIVATE;
  return run_modified_call(thread, &call);
}

enum action after_shmget(struct thread *thread, int64_t result) {
  const int id = (int)result;
  if (id >= 0) memcpy(extend_buffer(&own_ids, sizeof id), &id, sizeof id);
  return finish_call(thread, result);
}

/** shmat(id, address, flags) */
enum action before_shmat(struct thread *thread) {
  return is_own_segment((int)thread->call.arg1) ? STOP_AFTER_CALL : finish_call(thread, -EINVAL);
}

/** shmctl(id, command, status). Removing succeeds even if the last detach has done that already. */
enum action before_shmctl(struct thread *thread) {
  const int id = (int)thread->call.arg1;
  if (!is_own_segment(id)) return finish_call(thread, -EINVAL);
  if ((int)thread->call.arg2 != IPC_RMID) return CONTINUE;
  shmctl(id, IPC_RMID, NULL);
  return finish_call(thread, 0);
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
