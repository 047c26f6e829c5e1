/**
 * Virtual process and thread ids, and the system calls that take or return them. The ids are derived from the
 * seed, and the program never sees the real ones.
 */
#include "tracer.h"

#include <signal.h>
#include <sys/syscall.h>
#include <sys/wait.h>

/** Virtual ids are above the kernel's maximum (pid_max in proc(5)), so they never collide with real ids. */
enum { MIN_ID = 1 << 23 };
/** The first id is a random one of this many, which lie this far apart. Later ids count up from it. */
enum { FIRST_ID_CHOICES = 1 << 18, FIRST_ID_SPACING = 1024 };
enum { MAX_RECENT_IDS = 4096 };

/** A ring of recent assignments. An entry outlives its process, for which the parent may still wait. */
static struct {
  pid_t tid;
  int id;
} recent_ids[MAX_RECENT_IDS];

/** Assigns a virtual id to a new process or thread. */
int assign_virtual_id(pid_t tid) {
  static int last_id, count;
  if (last_id == 0) last_id = MIN_ID + next_random(ID_STREAM) % FIRST_ID_CHOICES * FIRST_ID_SPACING;
  recent_ids[count++ % MAX_RECENT_IDS] = (typeof(*recent_ids)){ tid, ++last_id };
  return last_id;
}

/** Maps a real id to the virtual id that the program sees. Unknown ids map to themselves. */
int to_virtual_id(pid_t tid) {
  struct thread *thread = find_thread(tid);
  if (thread != NULL) return thread->virtual_id;
  // The kernel reuses real ids, so take the latest assignment, which has the highest virtual id.
  int id = tid;
  for (int i = 0; i < MAX_RECENT_IDS; i++)
    if (recent_ids[i].tid == tid && recent_ids[i].id > id) id = recent_ids[i].id;
  return id;
}

/** Maps a virtual id to the real id. Unknown ids map to themselves. */
pid_t to_real_id(int id) {
  for_each_thread(thread)
    if (thread->virtual_id == id) return thread->tid;
  for (int i = 0; i < MAX_RECENT_IDS; i++)
    if (recent_ids[i].id == id) return recent_ids[i].tid;
  return id;
}

enum action emulate_getpid(struct thread *thread) {
  return finish_call(thread, to_virtual_id(thread->pid));
}

enum action emulate_gettid(struct thread *thread) {
  return finish_call(thread, thread->virtual_id);
}

enum action emulate_getppid(struct thread *thread) {
  // The first process has no traced parent, and appears to be a child of init.
  const int init_id = 1;
  return finish_call(thread, thread->parent_pid == 0 ? init_id : to_virtual_id(thread->parent_pid));
}

/** Runs a call after replacing the virtual ids in its arguments with real ones. Negative ids are groups. */
enum action translate_ids(struct thread *thread) {
  struct registers call = thread->call;
  int sign = (int)call.arg1 < 0 ? -1 : 1;
  call.arg1 = sign * to_real_id(sign * (int)call.arg1);
  // These calls have an id in their second argument too.
  if (call.number == SYS_tgkill || call.number == SYS_waitid || call.number == SYS_setpgid)
    call.arg2 = to_real_id((int)call.arg2);
  // Never block in the kernel. `after_wait` parks the thread instead.
  if (call.number == SYS_wait4) call.arg3 |= WNOHANG;
  if (call.number == SYS_waitid) call.arg4 |= WNOHANG;
  return run_modified_call(thread, &call);
}

/**
 * After wait4(process, status, options, usage) or waitid(type, process, info, options, usage). If no child
 * has changed state, parks the thread and retries after other threads have run.
 */
enum action after_wait(struct thread *thread, int64_t result) {
  pid_t pid = 0;
  bool is_wait4 = thread->call.number == SYS_wait4;
  int options = (int)(is_wait4 ? thread->call.arg3 : thread->call.arg4);
  // wait4 returns the id of the child. waitid returns 0, and stores the id in `info`.
  if (!is_wait4) read_memory(thread->tid, thread->call.arg3 + offsetof(siginfo_t, si_pid), &pid, sizeof pid);
  if (result != 0 || pid != 0 || options & WNOHANG) return return_virtual_id(thread, result);
  return park_and_retry(thread);
}

/** Replaces the real id that a call returns with the virtual id. */
enum action return_virtual_id(struct thread *thread, int64_t result) {
  pid_t pid;
  uint64_t field = thread->call.arg3 + offsetof(siginfo_t, si_pid);
  if (thread->call.number == SYS_waitid && result == 0 && read_memory(thread->tid, field, &pid, sizeof pid)) {
    int id = pid == 0 ? 0 : to_virtual_id(pid);
    write_memory(thread->tid, field, &id, sizeof id);
  }
  return finish_call(thread, result > 0 ? to_virtual_id((pid_t)result) : result);
}
