/** The calls that wait for the simulator's disk: syncs, and those that let a mapping change a file (../../mapped-file.ts). */
#include "async_io.h"
#include "fs.h"

#include <sys/mman.h>

/** `kind` is `sync` or `map`. The answer has the same id. */
void ask_disk(const char *kind, int id, struct file_range range) {
  char text[64];
  if (range.to_sync == 0) pass_point(kind, "/", "");
  else pass_point_of_file(kind);
  if (is_halted) return;
  const size_t size = (size_t)sprintf(text, "%d %ld %ld", range.is_data_only, range.offset, range.size);
  memcpy(add_record(kind, id, (int64_t)range.to_sync, size), text, size);
}

static enum action await_answers(struct thread *thread, int count, int64_t result) {
  if (count == 0) return finish_call(thread, result);
  park_until(thread, NEVER, result);
  thread->wait.is_for_disk = true;
  thread->wait.answer_count = count;
  return STAY_STOPPED;
}

enum action finish_when_durable(struct thread *thread, struct file_range range, int64_t result) {
  if (range.to_sync != 0) ask_disk("sync", thread->virtual_id, range);
  return await_answers(thread, range.to_sync != 0, result);
}

void finish_sync(int thread_id, int error) {
  if (finish_async_sync(thread_id, error)) return;
  struct thread *thread = find_thread(to_real_id(thread_id));
  if (thread == NULL || thread->state != PARKED || !thread->wait.is_for_disk) return;
  if (error != 0) thread->wait.timeout_result = -error;
  if (--thread->wait.answer_count == 0) wake_thread(thread, thread->wait.timeout_result);
}

/** Sets what fsync or fdatasync of a descriptor makes durable, if that is on the disk. Returns 0, or a negated errno. */
int find_synced_file(struct thread *thread, uint64_t call, int descriptor, struct file_range *range) {
  struct stat status;
  struct place place;
  if (!stat_descriptor(thread, descriptor, &status)) return -EBADF;
  if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) return -EINVAL;
  set_current_file("");
  // A dependency may have been opened before it was copied.
  if (resolve_name(thread, descriptor, "", AT_EMPTY_PATH, &place) == 0 && !place.is_descriptor) {
    if (!is_on_disk(place.path) || lstat(place.real, &status) != 0) return 0;
    set_current_file(place.real);
  }
  *range = (struct file_range){ .to_sync = status.st_ino, .is_data_only = call == SYS_fdatasync && S_ISREG(status.st_mode) };
  return 0;
}

/** fsync(file), fdatasync, sync() and syncfs. No real disk has to store anything. */
enum action emulate_sync(struct thread *thread) {
  const uint64_t number = thread->call.number;
  struct file_range range = { 0 };
  if (number == SYS_sync || number == SYS_syncfs) return ask_disk("sync", thread->virtual_id, range), await_answers(thread, 1, 0);
  const int error = find_synced_file(thread, number, (int)thread->call.arg1, &range);
  return finish_when_durable(thread, range, error);
}

/** Asks the disk about each shared mapping of a file within the call's (address, size); see proc_pid_maps(5). */
static enum action ask_about_mappings(struct thread *thread, const char *kind) {
  char line[PATH_MAX + 128], sharing;
  sprintf(line, "/proc/%d/maps", thread->tid);
  FILE *maps = fopen(line, "re");
  if (maps == NULL) end_program("tracer-failed", errno);
  const uint64_t first = thread->call.arg1, last = first + thread->call.arg2 + -thread->call.arg2 % (uint64_t)getpagesize();
  uint64_t start = 0, end, offset, inode, mapped_size = 0;
  int count = 0, path_offset;
  while (start < last && fgets(line, sizeof line, maps) != NULL) {
    if (sscanf(line, "%lx-%lx %*3c%c %lx %*s %lu %n", &start, &end, &sharing, &offset, &inode, &path_offset) != 5) continue;
    const uint64_t from = start > first ? start : first, to = end < last ? end : last;
    if (from >= to) continue;
    mapped_size += to - from;
    if (sharing != 's' || skip_folder(line + path_offset, host_folder) == NULL || !is_kept(&(struct stat){ .st_ino = inode })) continue;
    set_current_file(line + path_offset);
    ask_disk(kind, thread->virtual_id, (struct file_range){ (off_t)(offset + from - start), (off_t)(to - from), inode, true });
    count++;
  }
  fclose(maps);
  return await_answers(thread, count, mapped_size == last - first ? 0 : -ENOMEM);
}

/** msync(address, size, flags). Source: Linux, mm/msync.c. */
enum action emulate_msync(struct thread *thread) {
  // The kernel refuses a wrong address or wrong flags, and writes nothing without MS_SYNC.
  if (thread->call.arg1 % (uint64_t)getpagesize() != 0 || ((int)thread->call.arg3 & ~MS_INVALIDATE) != MS_SYNC) return CONTINUE;
  return ask_about_mappings(thread, "sync");
}

/** Spans the shared mappings of files that mprotect(2) could make writable, in any process. */
static uint64_t protected_start = UINT64_MAX, protected_end;

/** These calls are intercepted only to find such mappings, so they take no virtual time and no turn. */
bool is_protection_call(const struct thread *thread) {
  return thread->call.number == SYS_mprotect || (thread->call.number == SYS_mmap && !(thread->call.arg3 & PROT_WRITE));
}

/** After a shared mmap(address, size, protection, flags, file, offset). */
enum action after_mmap(struct thread *thread, int64_t result) {
  struct stat status;
  if (result < 0 || !find_written_file(thread, (int)thread->call.arg5, &status)) return finish_call(thread, result);
  if (is_protection_call(thread)) {
    if ((uint64_t)result < protected_start) protected_start = (uint64_t)result;
    if ((uint64_t)result + thread->call.arg2 > protected_end) protected_end = (uint64_t)result + thread->call.arg2;
    return finish_call(thread, result);
  }
  ask_disk("map", thread->virtual_id, (struct file_range){ .to_sync = status.st_ino });
  return await_answers(thread, 1, result);
}

/** mprotect(address, size, protection), with PROT_WRITE */
enum action before_mprotect(struct thread *thread) {
  return thread->call.arg1 < protected_end && thread->call.arg1 + thread->call.arg2 > protected_start ? STOP_AFTER_CALL : CONTINUE;
}

enum action after_mprotect(struct thread *thread, int64_t result) {
  return result < 0 ? finish_call(thread, result) : ask_about_mappings(thread, "map");
}
