/**
 * Describes processes and threads in /proc, from the tracer's own table. To the kernel all of them are stopped, and their ids
 * and times are the real ones. All ids here are virtual.
 */
#include "proc_processes.h"

#include <signal.h>
#include <time.h>

#include "fs/fs.h"

struct task {
  int id, process_id, parent_id, thread_count;
  /** As in proc_pid_status(5). Its first letter is the state in proc_pid_stat(5). */
  const char *state;
  nanoseconds start_time;
  /** In the format of wait(2). */
  int exit_status;
};

/** The processes that have ended last, until their parents wait for them. */
enum { MAX_ZOMBIES = 256 };
static struct task zombies[MAX_ZOMBIES];

static const char ZOMBIE[] = "Z (zombie)";

static const char *get_state(const struct thread *thread) {
  if (thread->state == EXITED_LEADER) return ZOMBIE;
  if (thread->is_suspended) return "T (stopped)";
  if (thread->state != PARKED || thread->is_spinning) return "R (running)";
  return thread->wait.is_for_disk ? "D (disk sleep)" : "S (sleeping)";
}

static struct task describe_thread(const struct thread *thread) {
  const struct thread *parent = find_thread(thread->parent_pid);
  struct task task = { .id = thread->virtual_id, .process_id = to_virtual_id(thread->pid), .state = get_state(thread),
                       .parent_id = parent == NULL ? INIT_ID : parent->virtual_id, .start_time = thread->start_time };
  for_each_thread(other) task.thread_count += other->pid == thread->pid;
  return task;
}

/** Call this when a process has ended, with its main thread. */
void add_zombie(const struct thread *thread, int status) {
  static unsigned count;
  struct task *zombie = &zombies[count++ % MAX_ZOMBIES];
  *zombie = describe_thread(thread);
  zombie->state = ZOMBIE;
  zombie->exit_status = status;
}

/** Call this when a parent has waited for its child, whose real id may then go to any process of the machine. */
void remove_zombie(int id) {
  for (struct task *zombie = zombies; zombie < zombies + MAX_ZOMBIES; zombie++)
    if (zombie->id == id) *zombie = (struct task){ 0 };
}

/** An orphan is gone as soon as it ends. The machine's init collects it at some real time, or in a container perhaps never. */
static bool find_task(int id, struct task *task) {
  const struct thread *thread = find_thread(to_real_id(id));
  if (thread != NULL && thread->virtual_id == id) {
    *task = describe_thread(thread);
    return true;
  }
  for (const struct task *zombie = zombies; zombie < zombies + MAX_ZOMBIES; zombie++) {
    if (zombie->id != id) continue;
    *task = *zombie;
    return find_thread(to_real_id(zombie->parent_id)) != NULL;
  }
  return false;
}

/** Whether the program may see the kernel's folder for this id. */
bool is_listed_in_proc(int id) {
  struct task task;
  return find_task(id, &task);
}

/** See proc_pid_stat(5). Addresses, counters and the obsolete masks of signals are 0. Returns the length of the text. */
int format_process_stat(int id, char *text, size_t capacity) {
  struct task task;
  char name[32];
  if (!find_task(id, &task)) return 0;
  const pid_t tid = to_real_id(id);
  read_proc_file(&(struct thread){ .tid = tid }, "comm", name, sizeof name);
  const nanoseconds tick = SECOND / 100, now = virtual_clock->now, start = read_clock(CLOCK_BOOTTIME) - now + task.start_time;
  return snprintf(text, capacity,
                  "%d (%.*s) %c %d %d %d 0 -1 0 0 0 0 0 "  // Fields 1 to 13: ids, terminal, flags and page faults.
                  "%ld 0 0 0 20 0 %d 0 %ld "               // 14 to 22: times, priority, threads and start.
                  "%d %d 18446744073709551615 "            // 23 to 25: mapped bytes, resident pages and their limit.
                  "0 0 0 0 0 0 0 0 0 0 0 0 %d "            // 26 to 38, which is the signal for the parent.
                  "0 0 0 0 0 0 0 0 0 0 0 0 0 %d\n",        // 39 to 52, which is the exit status.
                  id, (int)strcspn(name, "\n"), name, task.state[0], task.parent_id, to_virtual_id(getpgid(tid)),
                  to_virtual_id(getsid(tid)), now / tick, task.thread_count, start / tick, MAPPED_BYTES,
                  RESIDENT_BYTES / getpagesize(), id == task.process_id ? SIGCHLD : -1, task.exit_status);
}

/** See proc_pid_status(5). The names and the signals are the real ones. Returns the length of the text. */
int format_process_status(int id, char *text, size_t capacity) {
  struct task task;
  char real[4096];
  if (!find_task(id, &task)) return 0;
  read_proc_file(&(struct thread){ .tid = to_real_id(id) }, "status", real, sizeof real);
  const char *signals = strstr(real, "SigPnd:"), *signals_end = strstr(real, "CapInh:");
  if (signals == NULL || signals_end == NULL) signals = signals_end = "";
  const int user = has_network() ? VIRTUAL_USER_ID : (int)getuid(), group = has_network() ? VIRTUAL_USER_ID : (int)getgid();
  const int mapped = MAPPED_BYTES / 1024, resident = RESIDENT_BYTES / 1024;
  return snprintf(text, capacity,
                  "%.*s\nState:\t%s\nTgid:\t%d\nPid:\t%d\nPPid:\t%d\nTracerPid:\t0\nUid:\t%d\t%d\t%d\t%d\n"
                  "Gid:\t%d\t%d\t%d\t%d\nVmPeak:\t%8d kB\nVmSize:\t%8d kB\nVmHWM:\t%8d kB\nVmRSS:\t%8d kB\n"
                  "VmSwap:\t       0 kB\nThreads:\t%d\n%.*sCapEff:\t0000000000000000\nCpus_allowed:\t%x\nCpus_allowed_list:\t%s%d\n"
                  "Mems_allowed:\t1\nMems_allowed_list:\t0\nvoluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n",
                  (int)strcspn(real, "\n"), real, task.state, task.process_id, id, task.parent_id, user, user, user, user, group, group,
                  group, group, mapped, mapped, resident, resident, task.thread_count, (int)(signals_end - signals), signals,
                  (1 << processor_count) - 1, processor_count == 1 ? "" : "0-", processor_count - 1);
}
