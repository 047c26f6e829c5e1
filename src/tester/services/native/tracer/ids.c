/**
 * Virtual process and thread ids, and the system calls that take or return them. The ids are derived from the
 * seed, and the program never sees the real ones.
 */
#include "proc_processes.h"
#include "retries.h"
#include "signals.h"
#include "snapshot/snapshot.h"

#include <errno.h>
#include <sys/resource.h>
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

void remember_id(pid_t tid, int id) {
  static unsigned count;
  recent_ids[count++ % MAX_RECENT_IDS] = (typeof(*recent_ids)){ tid, id };
}

void renumber_ids(void) {
  for (int i = 0; i < MAX_RECENT_IDS; i++) recent_ids[i].tid = get_restored_id(recent_ids[i].tid);
}

/** Assigns a virtual id to a new process or thread. */
int assign_virtual_id(pid_t tid) {
  static int last_id;
  if (last_id == 0) last_id = MIN_ID + next_random(ID_STREAM) % FIRST_ID_CHOICES * FIRST_ID_SPACING;
  remember_id(tid, ++last_id);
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
  return finish_call(thread, find_thread(thread->parent_pid) == NULL ? INIT_ID : to_virtual_id(thread->parent_pid));
}

/** Runs a call after replacing the virtual ids in its arguments with real ones. Negative ids are groups. */
enum action translate_ids(struct thread *thread) {
  struct registers call = thread->call;
  int sign = (int)call.arg1 < 0 ? -1 : 1;
  call.arg1 = sign * to_real_id(sign * (int)call.arg1);
  // These calls have an id in their second argument too.
  if (call.number == SYS_tgkill || call.number == SYS_rt_tgsigqueueinfo || call.number == SYS_waitid ||
      call.number == SYS_setpgid)
    call.arg2 = to_real_id((int)call.arg2);
  // Never block in the kernel. `after_wait` parks the thread instead.
  if (call.number == SYS_wait4) call.arg3 |= WNOHANG;
  if (call.number == SYS_waitid) call.arg4 |= WNOHANG;
  return run_modified_call(thread, &call);
}

/** For the calls that read or set the limits or the scheduling of a process, which must be a traced one. */
enum action before_call_on_process(struct thread *thread) {
  struct registers call = thread->call;
  // These take the kind of id first: a process, a group or a user. The kinds of ioprio_set(2) count from 1.
  const bool is_io = call.number == SYS_ioprio_get || call.number == SYS_ioprio_set;
  const bool has_kind = is_io || call.number == SYS_getpriority || call.number == SYS_setpriority;
  if (has_kind && (int)call.arg1 - is_io == PRIO_USER) return finish_call(thread, -EPERM);
  uint64_t *id = has_kind ? &call.arg2 : &call.arg1;
  if ((int)*id == 0) return CONTINUE;
  if ((int)*id < MIN_ID || find_thread(to_real_id((int)*id)) == NULL) return finish_call(thread, -ESRCH);
  *id = to_real_id((int)*id);
  return run_modified_call(thread, &call);
}

/**
 * After wait4(process, status, options, usage) or waitid(type, process, info, options, usage). If no child
 * has changed state, parks the thread and retries after other threads have run.
 */
enum action after_wait(struct thread *thread, int64_t result) {
  // The kernel's `struct rusage`. A child's real use of the machine would differ between runs.
  static const int64_t no_usage[18];
  const struct registers *call = &thread->call;
  const bool is_wait4 = call->number == SYS_wait4;
  const uint64_t options = is_wait4 ? call->arg3 : call->arg4, usage_address = is_wait4 ? call->arg4 : call->arg5;
  // wait4 returns the id of the child. waitid returns 0, and stores the id in `info`.
  siginfo_t info = { 0 };
  if (!is_wait4 && result == 0) read_memory(thread->tid, call->arg3, &info, sizeof info);
  if (result == -ECHILD && has_adopted_child(thread)) result = 0;
  if (result < 0) return finish_call(thread, result);
  if (usage_address != 0) write_memory(thread->tid, usage_address, no_usage, sizeof no_usage);
  const pid_t child = is_wait4 ? (pid_t)result : info.si_pid;
  if (child != 0 && !(options & WNOWAIT)) remove_zombie(to_virtual_id(child));
  if (info.si_pid != 0) {
    translate_signal_info(&info);
    write_memory(thread->tid, call->arg3, &info, sizeof info);
  }
  if (result != 0 || info.si_pid != 0) return return_virtual_id(thread, result);
  return report_job_change(thread, &result) || options & WNOHANG ? finish_call(thread, result) : park_and_retry(thread);
}

/** Replaces the real id that a call returns with the virtual id. */
enum action return_virtual_id(struct thread *thread, int64_t result) {
  process_change_count++;
  return finish_call(thread, result > 0 ? to_virtual_id((pid_t)result) : result);
}
