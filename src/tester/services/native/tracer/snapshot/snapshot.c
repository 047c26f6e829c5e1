/**
 * Saves the stopped program, and starts runs from what was saved, one at a time.
 *
 * Saving has two stages. The first only looks, and if it finds something that cannot be restored, the program goes on.
 * The second turns the processes into templates. If that or a restore fails, the tracer ends with all its snapshots.
 */
#include "saved.h"

#include <setjmp.h>
#include <stdarg.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include "../coverage.h"
#include "../heap.h"

/** Sent in place of a time. Must match ../../traced-program.ts. */
enum command { SAVE = -1, RESTORE = -2, END_RUN = -3, DROP = -4 };

/** Lies outside of the memory that a restore overwrites. */
static struct registry {
  struct snapshot *snapshots, *current;
  /** Whether there is a run to clear away, alive or not. */
  bool has_run, can_go_on;
  jmp_buf on_refusal;
  char reason[PATH_MAX];
} *registry;

/** Call this before the program starts. */
void prepare_for_snapshots(void) {
  registry = mmap(NULL, sizeof *registry, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (registry == MAP_FAILED) _exit(1);
  registry->has_run = true;
  list_permanent_descriptors();
}

bool has_snapshots(void) {
  return registry != NULL && registry->snapshots != NULL;
}

struct snapshot *get_snapshot(void) {
  return registry->current;
}

static void reply(const char *kind, int64_t detail, const char *text, size_t size) {
  char header[64];
  write_reply(header, sprintf(header, "%s %ld %zu\n", kind, detail, size));
  write_reply(text, size);
}

/** The text says why the program cannot be saved or restored, with "it" for the program. */
_Noreturn void give_up(const char *remedy, const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(registry->reason, sizeof registry->reason, format, arguments);
  va_end(arguments);
  const size_t size = strlen(registry->reason);
  snprintf(registry->reason + size, sizeof registry->reason - size, "; %s", remedy);
  if (registry->can_go_on) longjmp(registry->on_refusal, 1);
  reply("failed", 0, registry->reason, strlen(registry->reason));
  _exit(0);
}

/** For a call that sets errno. */
void require(bool has_succeeded, const char *action) {
  if (!has_succeeded) give_up(CHECK_MACHINE, "its tracer could not %s: %s", action, strerror(errno));
}

/** Most of it is tables that are far from full. A page of the executable's data cannot be a hole. */
static void save_own_memory(struct snapshot *snapshot) {
  const struct range ranges[] = { get_initialized_variables(), get_zeroed_variables(), get_heap() };
  struct memory_part *parts = NULL;
  for (int i = 0; i < 3; i++) save_memory(&parts, (uint64_t)ranges[i].start, ranges[i].start, ranges[i].size, i > 0);
  snapshot->own_memory = parts;
}

static void restore_own_memory(const struct snapshot *snapshot) {
  for_each(part, snapshot->own_memory) {
    if (part->bytes != NULL) memcpy((void *)part->start, part->bytes, part->size);
    else if (madvise((void *)part->start, part->size, MADV_DONTNEED) != 0) memset((void *)part->start, 0, part->size);
  }
}

static void forget_run(void) {
  registry->has_run = false;
  thread_slot_count = 0;
  close_run_descriptors();
}

/** Kills the processes of the run, and waits until they hold no lock or name. Their files stay as they are. */
void kill_run(void) {
  int count = 0, status;
  stop_limit_checks();
  for_each_thread(thread) {
    if (kill(thread->pid, SIGKILL) == 0) count++;
    else thread->tid = 0;
  }
  while (count > 0) {
    const pid_t tid = waitpid(-1, &status, __WALL);
    if (tid < 0 && errno != EINTR) _exit(1);
    // A limit may have ended the run before a new process was in the table.
    if (tid > 0 && is_stop_status(status)) kill(tid, SIGKILL);
    else if (tid > 0 && find_thread(tid) != NULL) count--;
  }
  thread_slot_count = 0;
}

/** These are opened again when they are needed. */
static void close_cached_descriptors(void) {
  close_inbox();
  for_each_thread(thread) close_thread_files(thread);
}

static void inspect(struct snapshot *snapshot) {
  save_own_memory(snapshot);
  snapshot->clock = *virtual_clock;
  snapshot->error_file_size = lseek(STDERR_FILENO, 0, SEEK_END);
  snapshot->own_descriptors = inspect_descriptors(getpid());
  // Such a program would notice that its files were saved.
  if (watches_for_reads()) registry->can_go_on = false;
  save_folder();
  inspect_processes();
}

static void save(int number) {
  close_cached_descriptors();
  registry->current = create_snapshot();
  registry->can_go_on = true;
  if (setjmp(registry->on_refusal) != 0) {
    registry->can_go_on = false;
    restore_own_memory(registry->current);
    free_snapshot(registry->current);
    return reply("refused", 0, registry->reason, strlen(registry->reason));
  }
  struct snapshot *snapshot = registry->current;
  inspect(snapshot);
  registry->can_go_on = false;
  save_descriptors(getpid(), snapshot->own_descriptors);
  freeze_processes();
  release_mapped_locks();
  drain_open_files();
  forget_run();
  snapshot->number = number;
  snapshot->next = registry->snapshots;
  registry->snapshots = snapshot;
  reply("done", snapshot->size, "", 0);
}

static void renumber(void) {
  renumber_ids();
  renumber_timers();
  renumber_signal_files();
  renumber_streams();
  renumber_unix_names();
  first_pid = get_restored_id(first_pid);
  for_each_socket(socket) socket->inode = get_restored_inode(socket->inode);
  for_each_thread(thread) {
    thread->tid = get_restored_id(thread->tid);
    thread->pid = get_restored_id(thread->pid);
    thread->parent_pid = get_restored_id(thread->parent_pid);
    thread->sender_inode = get_restored_inode(thread->sender_inode);
  }
}

/** Replies with a line `OLD NEW` for each file that has another inode number than when it was saved. */
static void restore(struct snapshot *snapshot) {
  registry->current = snapshot;
  registry->has_run = true;
  restore_own_memory(snapshot);
  *virtual_clock = snapshot->clock;
  require(ftruncate(STDERR_FILENO, snapshot->error_file_size) == 0, "shorten the file of its standard error");
  // The table holds the templates now, and forks stay on their CPU.
  forget_pinned_cpu();
  pin_to_simulator_cpu();
  remove_reached_breakpoints();
  restore_folder();
  fork_processes();
  create_open_files();
  renumber();
  start_processes();
  restore_own_descriptors();
  for_each(file, snapshot->files)
    if (file->kind == INOTIFY) restore_watches(file);
  close_open_files();
  struct buffer text = { 0 };
  for (const struct entry *entry = snapshot->owners; entry != NULL; entry = entry->next_owner) {
    char line[64];
    const int size = entry->inode == entry->status.st_ino ? 0 : sprintf(line, "%lu %lu\n", entry->status.st_ino, entry->inode);
    if (size > 0) memcpy(extend_buffer(&text, size), line, size);
  }
  reply("done", 0, text.bytes, text.size);
}

static void drop(struct snapshot **link) {
  struct snapshot *snapshot = *link;
  *link = snapshot->next;
  kill_templates(snapshot);
  for_each(file, snapshot->files)
    if (file->reference != NO_FD) close(file->reference);
  free_snapshot(snapshot);
}

/** The reply is `done`, or `refused` or `failed` with the reason. After SAVE no run is alive until a RESTORE. */
void serve_snapshot_request(int command, int number) {
  stop_limit_checks();
  if (command == SAVE) return save(number);
  if (command != DROP && registry->has_run) {
    kill_run();
    forget_run();
  }
  struct snapshot **link = &registry->snapshots;
  while (*link != NULL && (*link)->number != number) link = &(*link)->next;
  if (command != END_RUN && *link == NULL) give_up(REPORT_IT, "its tracer has no snapshot %d", number);
  if (command == RESTORE) return restore(*link);
  if (command == DROP) drop(link);
  reply("done", 0, "", 0);
}
