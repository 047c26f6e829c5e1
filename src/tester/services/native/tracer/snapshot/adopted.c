/**
 * The fork of a saved child is a child of its template, and not of its parent's fork. So the tracer stands in for the
 * kernel between the two: it sends the signals about their ends, and answers wait4(2) and waitid(2).
 */
#include "../proc_processes.h"
#include "saved.h"

#include <stdlib.h>
#include <sys/wait.h>

/** In the order of their creation, in which the kernel would report them. The ids are virtual. */
static struct child {
  struct child *next;
  int id, parent_id;
  /** See PR_SET_PDEATHSIG in prctl(2). */
  int parent_death_signal;
  bool has_ended;
  int status;
} *children;

/** Only the kernel may send a signal with a positive code such as CLD_EXITED, so that travels as this minus the code. */
enum { DISGUISED_CODE = -100 };

static struct child *add_adopted(int id, int parent_id) {
  struct child **link = &children;
  while (*link != NULL && (*link)->id < id) link = &(*link)->next;
  if (*link != NULL && (*link)->id == id) return *link;
  struct child *child = malloc(sizeof *child);
  *child = (struct child){ .next = *link, .id = id, .parent_id = parent_id };
  return *link = child;
}

void adopt_child(int id, int parent_id, int parent_death_signal) {
  struct child *child = add_adopted(id, parent_id);
  // A fork that is saved in turn no longer has the setting itself.
  if (parent_death_signal != 0) child->parent_death_signal = parent_death_signal;
}

void adopt_zombie(int id, int parent_id, int status) {
  struct child *child = add_adopted(id, parent_id);
  child->has_ended = true;
  child->status = status;
}

static void forget_child(const struct child *child) {
  struct child **link = &children;
  while (*link != child) link = &(*link)->next;
  *link = child->next;
  remove_zombie(child->id);
}

static siginfo_t describe_end(const struct child *child) {
  siginfo_t info = { .si_signo = SIGCHLD, .si_code = WIFEXITED(child->status) ? CLD_EXITED : WCOREDUMP(child->status) ? CLD_DUMPED : CLD_KILLED };
  info.si_pid = child->id;
  info.si_uid = getuid();
  info.si_status = WIFEXITED(child->status) ? WEXITSTATUS(child->status) : WTERMSIG(child->status);
  return info;
}

/** Call this for each signal that is delivered. */
void restore_child_signal(siginfo_t *info) {
  if (info->si_signo == SIGCHLD && info->si_code < DISGUISED_CODE) info->si_code = DISGUISED_CODE - info->si_code;
}

static bool ignores_children(pid_t pid) {
  const char *line = strstr(read_text("/proc/%d/status", pid), "SigIgn:");
  return strtoull(line + strlen("SigIgn:"), NULL, 16) >> (SIGCHLD - 1) & 1;
}

/** Call this when a process has ended, with its main thread. */
void end_adopted_child(const struct thread *thread, int status) {
  for_each(orphan, children)
    if (orphan->parent_id == thread->virtual_id && !orphan->has_ended && orphan->parent_death_signal != 0)
      kill(to_real_id(orphan->id), orphan->parent_death_signal);
  struct child *child = children;
  while (child != NULL && child->id != thread->virtual_id) child = child->next;
  if (child == NULL) return;
  if (find_thread(thread->parent_pid) == NULL || ignores_children(thread->parent_pid)) return forget_child(child);
  child->has_ended = true;
  child->status = status;
  siginfo_t info = describe_end(child);
  info.si_code = DISGUISED_CODE - info.si_code;
  syscall(SYS_rt_sigqueueinfo, thread->parent_pid, SIGCHLD, &info);
}

static bool is_match(const struct child *child, const struct thread *parent) {
  return child->parent_id == to_virtual_id(parent->pid) && waits_for(parent, child->id, to_real_id(child->id));
}

/** Whether the thread's wait4 or waitid is for a child that the kernel does not know as such. */
bool has_adopted_child(const struct thread *parent) {
  for_each(child, children)
    if (is_match(child, parent)) return true;
  return false;
}

/** wait4(process, status, options, usage) and waitid(type, process, info, options, usage) */
enum action before_wait(struct thread *thread) {
  static const int64_t no_usage[18];
  const struct registers *call = &thread->call;
  const bool is_wait4 = call->number == SYS_wait4;
  const uint64_t options = is_wait4 ? call->arg3 | WEXITED : call->arg4, usage_address = is_wait4 ? call->arg4 : call->arg5;
  for_each(child, children) {
    if (!child->has_ended || !(options & WEXITED) || !is_match(child, thread)) continue;
    const siginfo_t info = describe_end(child);
    if (is_wait4) write_memory(thread->tid, call->arg2, &child->status, sizeof child->status);
    else write_memory(thread->tid, call->arg3, &info, sizeof info);
    if (usage_address != 0) write_memory(thread->tid, usage_address, no_usage, sizeof no_usage);
    if (!(options & WNOWAIT)) forget_child(child);
    return finish_call(thread, is_wait4 ? child->id : 0);
  }
  return translate_ids(thread);
}
