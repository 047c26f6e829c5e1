/**
 * Stalls one thread at a time just before or after a system call, while the others go on.
 *
 * A place is a call together with the thread's previous one, such as "between write(socket) and write(log)". Unlike an
 * address, that also tells the paths of an interpreter apart, and stays the same when the program is built again.
 */
#include "preemption.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "call_policy.h"
#include "go.h"

enum { NAME_SIZE = 32, PLACE_SIZE = 96, PLACE_SLOTS = 1021 };

/** See `Preemption` in tester/services/kernel/preemption.ts. The times are milliseconds. */
static struct {
  long least, most, times, end;
  char place[PLACE_SIZE];
} plan;
/** When the last stall ends, and how long all stalls since the last rest have taken. */
static long stall_end, stalled_sum;
/** By the hash of a place. */
static uint32_t stall_counts[PLACE_SLOTS];

/** `RECEIVING` only names places, since a stall there would be the same as a slow network. */
enum call_kind { IGNORED, RECEIVING, WAITING, SENDING, STORING };

static struct history {
  int virtual_id;
  enum call_kind kind;
  char previous[NAME_SIZE], call[NAME_SIZE];
  bool repeats_call, stalls_after, has_extra_stop;
} histories[MAX_THREADS];

static struct history *get_history(const struct thread *thread) {
  struct history *history = &histories[thread - threads];
  if (history->virtual_id != thread->virtual_id) *history = (struct history){ .virtual_id = thread->virtual_id, .call = "start" };
  return history;
}

void plan_preemptions(const char *text, size_t size) {
  char line[2 * PLACE_SIZE];
  snprintf(line, sizeof line, "%.*s", (int)size, text);
  for_each_thread(thread) get_history(thread)->stalls_after = false;
  memset(&plan, 0, sizeof plan);
  sscanf(line, "%ld %ld %ld %ld %95[^\n]", &plan.least, &plan.most, &plan.times, &plan.end, plan.place);
}

/** Pipes and event files are ignored, since runtimes wake their own threads through them. */
static enum call_kind classify_transfer(struct thread *thread, bool is_write, const char **object) {
  struct stat status;
  if (!stat_descriptor(thread, (int)thread->call.arg1, &status)) return IGNORED;
  *object = S_ISSOCK(status.st_mode) ? "(socket)" : S_ISREG(status.st_mode) ? "(file)" : "(log)";
  if (S_ISSOCK(status.st_mode)) return is_write ? SENDING : RECEIVING;
  return S_ISREG(status.st_mode) || is_stdout(&status) || is_stderr(&status) ? STORING : IGNORED;
}

static enum call_kind classify_call(struct thread *thread, const char **object) {
  switch (thread->call.number) {
    case SYS_write: case SYS_writev: case SYS_pwrite64: case SYS_pwritev: case SYS_pwritev2:
    case SYS_sendto: case SYS_sendmsg: case SYS_sendfile:
      return classify_transfer(thread, true, object);
    case SYS_read: case SYS_readv: case SYS_pread64: case SYS_preadv: case SYS_preadv2: case SYS_recvfrom: case SYS_recvmsg:
      return classify_transfer(thread, false, object);
    case SYS_open: case SYS_openat: case SYS_creat: case SYS_stat: case SYS_lstat:
    case SYS_access: case SYS_faccessat: case SYS_faccessat2: case SYS_getdents64: case SYS_mkdir: case SYS_mkdirat:
    case SYS_rename: case SYS_renameat: case SYS_renameat2: case SYS_link: case SYS_linkat: case SYS_unlink: case SYS_unlinkat:
    case SYS_truncate: case SYS_ftruncate: case SYS_fallocate: case SYS_fsync: case SYS_fdatasync: case SYS_msync: case SYS_flock:
      return STORING;
    // Libraries ask about an open file before many other calls, which would all get the same previous call.
    case SYS_newfstatat: case SYS_statx:
      return (thread->call.number == SYS_statx ? thread->call.arg3 : thread->call.arg4) & AT_EMPTY_PATH ? IGNORED : STORING;
    case SYS_connect: case SYS_getrandom:
      return SENDING;
    // In Go only the runtime makes these calls, and its other threads would spin on its locks.
    case SYS_futex: case SYS_nanosleep: case SYS_clock_nanosleep: case SYS_sched_yield:
      return find_monitor(thread->pid) == NULL ? WAITING : IGNORED;
    default:
      return IGNORED;
  }
}

/** Fills in the name of the place, and returns how often it has been stalled. */
static uint32_t *find_place(const struct history *history, const char *side, char place[PLACE_SIZE]) {
  snprintf(place, PLACE_SIZE, "%s %s and %s", side, history->previous, history->call);
  uint32_t hash = 0;
  for (const char *letter = place; *letter != 0; letter++) hash = (hash * 31 + (uint8_t)*letter) % PLACE_SLOTS;
  return &stall_counts[hash];
}

/** The odds fall so steeply that a place which is passed a thousand times as often gets only ten times the stalls. */
static bool draw_stall(const struct history *history, const char *side) {
  char place[PLACE_SIZE];
  const uint64_t count = *find_place(history, side, place);
  if (plan.place[0] != 0) return strcmp(place, plan.place) == 0;
  return next_random(SCHEDULE_STREAM) % ((2 + 3 * count + count * count / 4) * (history->kind == WAITING ? 8 : 1)) == 0;
}

/** Returns false if the plan allows no stall now. */
static bool begin_stall(struct thread *thread, const char *side) {
  const long now = virtual_clock->now / MILLISECOND;
  if (now >= stall_end + (stalled_sum + 1) / 2) stalled_sum = 0;
  const long room = plan.most - stalled_sum < plan.end - now ? plan.most - stalled_sum : plan.end - now;
  if (plan.times == 0 || now < stall_end || room < plan.least) return false;
  long length = plan.least;
  while (length < room && next_random(SCHEDULE_STREAM) % 3 == 0) length = 2 * length < room ? 2 * length : room;
  plan.times--;
  stalled_sum += length;
  stall_end = now + length;
  thread->delay_end = stall_end * MILLISECOND;
  char place[PLACE_SIZE];
  const struct history *history = get_history(thread);
  ++*find_place(history, side, place);
  const char *kind = history->kind == STORING ? "preempted-at-file" : "preempted";
  memcpy(add_record(kind, thread->virtual_id, length, strlen(place)), place, strlen(place));
  return true;
}

/** Call this when a thread enters a call. If it returns true, the thread must make the call again later. */
bool preempt_before_call(struct thread *thread) {
  struct history *history = get_history(thread);
  if (thread->is_retry) return false;
  const bool is_repeated = history->repeats_call;
  history->repeats_call = history->stalls_after = false;
  const char *object = "";
  const enum call_kind kind = plan.times == 0 || is_repeated ? IGNORED : classify_call(thread, &object);
  if (kind == IGNORED) return false;
  // Whether a thread has had to wait for a lock says nothing about its path.
  if (history->kind != WAITING) memcpy(history->previous, history->call, NAME_SIZE);
  snprintf(history->call, NAME_SIZE, "%s%s", format_call(thread->call.number), object);
  history->kind = kind;
  if (kind == RECEIVING) return false;
  history->repeats_call = draw_stall(history, "between") && begin_stall(thread, "between");
  history->stalls_after = !history->repeats_call && draw_stall(history, "after");
  return history->repeats_call;
}

/** Takes the action of a call's `before` handler, and adds a stop at the return if the thread is to stall there. */
enum action await_return(struct thread *thread, enum action action) {
  struct history *history = get_history(thread);
  history->has_extra_stop = history->stalls_after && action == CONTINUE && !thread->may_block;
  return history->has_extra_stop ? STOP_AFTER_CALL : action;
}

/** Returns whether the thread has stopped at the return of its call only because of `await_return`. */
bool take_extra_stop(struct thread *thread) {
  const bool has_extra_stop = get_history(thread)->has_extra_stop;
  get_history(thread)->has_extra_stop = false;
  return has_extra_stop;
}

/** Call this when a call has its result. */
enum action preempt_after_call(struct thread *thread, enum action action) {
  if (action != CONTINUE || !get_history(thread)->stalls_after || !begin_stall(thread, "after")) return action;
  get_history(thread)->stalls_after = false;
  thread->state = READY;
  return STAY_STOPPED;
}
