/** Turns the processes of the program into templates, and forks those for a run. */
#include "saved.h"

#include <sched.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>

/** Real ids are below this (pid_max in proc(5)), and virtual ones are above twice this. */
enum { GONE = 1 << 22 };

static const struct process *find_founder(pid_t group) {
  for_each(process, get_snapshot()->processes)
    if (process->founds_group && process->group == group) return process;
  return NULL;
}

/** The id of a thread that had ended becomes one that the kernel can never give to another, unless a group still has it. */
pid_t get_restored_id(pid_t tid) {
  if (tid == 0) return 0;
  for_each(process, get_snapshot()->processes)
    for_each(thread, process->threads)
      if (thread->tid == tid) return thread->new_tid;
  const struct process *founder = find_founder(tid);
  return founder != NULL ? founder->new_group : tid | GONE;
}

static const char *read_working_folder(pid_t pid) {
  char path[PATH_MAX];
  if (!read_descriptor_path(find_thread(pid), AT_FDCWD, path) || strstr(path, " (deleted)") != NULL)
    give_up("start it in a folder that stays", "it has deleted its working directory");
  return skip_folder(path, host_folder) == NULL ? NULL : keep_text(path);
}

void inspect_processes(void) {
  for_each_thread(leader) {
    if (leader->state == EXITED_LEADER) give_up(DO_WITHOUT, "one of its processes has lost its main thread");
    if (leader->vfork_child != 0) give_up(BE_READY_LATER, "it is just starting a process");
    if (leader->tid != leader->pid) continue;
    struct process *process = append(get_snapshot()->processes);
    process->pid = leader->pid;
    process->group = getpgid(leader->pid);
    process->session = getsid(leader->pid);
    process->virtual_session = to_virtual_id(process->session);
    process->founds_group = find_thread(process->group) == NULL && find_founder(process->group) == NULL;
    process->working_folder = read_working_folder(leader->pid);
    process->descriptors = inspect_descriptors(leader->pid);
    inspect_mappings(process);
    inspect_thread(process, leader);
    for_each_thread(thread)
      if (thread->pid == leader->pid && thread != leader) inspect_thread(process, thread);
  }
}

/** A fork has neither setting, and the kernel would not apply them between the processes that adopted.c connects. */
static void save_parent_settings(struct process *process) {
  int settings[2];
  const uint64_t address = add_data(NULL, sizeof settings);
  add_call(SYS_prctl, PR_GET_PDEATHSIG, address);
  add_call(SYS_prctl, PR_GET_CHILD_SUBREAPER, address + sizeof(int));
  run_calls(process->pid);
  read_memory(process->pid, address, settings, sizeof settings);
  process->parent_death_signal = settings[0];
  if (settings[1] != 0) give_up("start it without a supervisor such as tini", "it uses PR_SET_CHILD_SUBREAPER");
}

static void collect_zombies(struct process *process) {
  for (;;) {
    const uint64_t status = add_data(NULL, sizeof(int));
    const int call = add_optional_call(SYS_wait4, -1, status, WNOHANG | __WALL);
    run_calls(process->pid);
    if (get_call_result(call) <= 0) return;
    struct zombie *zombie = append(process->zombies);
    zombie->id = to_virtual_id(get_call_result(call));
    read_memory(process->pid, status, &zombie->status, sizeof(int));
  }
}

void freeze_processes(void) {
  for_each(process, get_snapshot()->processes) {
    for_each(thread, process->threads) freeze_thread(thread);
    add_call_area(process->pid);
    for_each(thread, process->threads) ask_thread(thread);
    save_parent_settings(process);
    collect_zombies(process);
    freeze_mappings(process);
    save_descriptors(process->pid, process->descriptors);
    replace_descriptors_by_channel(process);
  }
}

static int add_clone_call(int flags, const struct saved_thread *thread) {
  const struct registers call = { .CLONE_CHILD_ID_ARGUMENT = thread->clear_tid_address };
  return add_call(SYS_clone, flags | CLONE_CHILD_CLEARTID, 0, 0, call.arg4, call.arg5);
}

/** A group can only get the id of a living process, so one more fork leads it until its members have joined; see setpgid(2). */
static void start_group_leader(struct process *founder) {
  const int call = add_call(SYS_clone, 0);
  run_calls(founder->pid);
  wait_for_ptrace_stop(founder->new_group = get_call_result(call));
  add_call(SYS_setpgid, founder->new_group, 0);
  run_calls(founder->pid);
}

static void wait_for_end(pid_t tid) {
  for (int status; waitpid(tid, &status, __WALL) < 0 ? errno == EINTR : is_stop_status(status);) continue;
}

/** As a zombie, it would keep the group alive after its last member. */
static void end_group_leader(const struct process *founder) {
  kill(founder->new_group, SIGKILL);
  wait_for_end(founder->new_group);
  add_call(SYS_wait4, founder->new_group, 0, __WALL);
  run_calls(founder->pid);
}

/** Gives each template a fork with one thread and no files. The other threads get their ids too. */
void fork_processes(void) {
  const int thread_flags = CLONE_VM | CLONE_FS | CLONE_FILES | CLONE_SIGHAND | CLONE_THREAD | CLONE_SYSVSEM;
  for_each(process, get_snapshot()->processes) {
    // Collects the fork of the last run, and in time those that were templates of later snapshots.
    for (int i = 0; i < 2; i++) add_optional_call(SYS_wait4, -1, 0, WNOHANG | __WALL);
    add_rollback_calls(process);
    int call = add_clone_call(0, process->threads);
    run_calls(process->pid);
    process->new_pid = process->threads->new_tid = get_call_result(call);
    wait_for_ptrace_stop(process->new_pid);
    if (process->founds_group) start_group_leader(process);
    if (process->threads->next == NULL) continue;
    for_each(thread, process->threads->next) add_clone_call(thread_flags, thread);
    run_calls(process->new_pid);
    call = 0;
    for_each(thread, process->threads->next) wait_for_ptrace_stop(thread->new_tid = get_call_result(call++));
  }
}

static bool is_alone_in_session(const struct process *process) {
  for_each(other, get_snapshot()->processes)
    if (other != process && other->session == process->session) return false;
  return true;
}

/** A signal to a group must not reach the templates. Only the members of a session can share a group. */
static void add_group_call(const struct process *process) {
  if (process->session == process->pid && is_alone_in_session(process)) return (void)add_call(SYS_setsid, 0);
  add_call(SYS_setpgid, 0, get_restored_id(process->group));
  remember_id(process->session, process->virtual_session);
}

static void start_process(struct process *process) {
  const struct thread *leader = find_thread(process->new_pid), *parent = find_thread(leader->parent_pid);
  if (parent != NULL) adopt_child(leader->virtual_id, parent->virtual_id, process->parent_death_signal);
  for_each(zombie, process->zombies) adopt_zombie(zombie->id, leader->virtual_id, zombie->status);
  add_group_call(process);
  // The rollback may have replaced the folder.
  const char *folder = process->working_folder;
  if (folder != NULL) add_call(SYS_chdir, add_data(folder, strlen(folder) + 1));
  add_mapping_calls(process);
  add_descriptor_calls(process);
  start_threads(process);
}

/** Completes the forks, once the table of threads has their ids. The leaders of groups come first. */
void start_processes(void) {
  for_each(process, get_snapshot()->processes)
    if (process->group == process->pid) start_process(process);
  for_each(process, get_snapshot()->processes)
    if (process->group != process->pid) start_process(process);
  for_each(process, get_snapshot()->processes)
    if (process->founds_group) end_group_leader(process);
}

void kill_templates(const struct snapshot *snapshot) {
  for_each(process, snapshot->processes) {
    close(process->tracer_channel);
    // If something else has killed it, its id may belong to a stranger by now.
    if (waitpid(process->pid, NULL, __WALL | WNOHANG) != 0) continue;
    kill(process->pid, SIGKILL);
    // The kernel reports a main thread only after its siblings.
    for_each(thread, process->threads->next) wait_for_end(thread->tid);
    wait_for_end(process->pid);
  }
}
