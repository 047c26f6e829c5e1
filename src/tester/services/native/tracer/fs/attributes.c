/** The calls that change modes, owners and times. These changes always survive a power failure. */
#include "fs.h"

#include <sys/time.h>
#include <time.h>

/** Resolves a file whose attributes are to change. Those of a pipe, or the like, stay as they are. */
static int resolve_private(struct thread *thread, int folder, uint64_t address, int flags, struct place *place) {
  struct stat status;
  int error = resolve_existing(thread, folder, address, flags, place);
  if (error != 0 || !place->is_descriptor) return error ?: make_private(place);
  // The undo log has kept a file whose name is gone.
  if (skip_folder(place->path, host_folder) != NULL && stat(place->real, &status) == 0 && is_kept(&status))
    format_kept_path(&status, place->real), place->is_descriptor = false;
  return 0;
}

/** fchmodat(folder, path, mode) */
enum action emulate_chmod(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  struct stat status;
  int error = resolve_private(thread, call.a1, call.a2, call.a4, &place);
  if (error != 0 || place.is_descriptor) return finish_call(thread, error);
  if (lstat(place.real, &status) == 0 && S_ISLNK(status.st_mode)) return finish_call(thread, -EOPNOTSUPP);
  // The real owner may be root, so no file gets the bits that would lend out its rights.
  return finish_call(thread, to_result(chmod(place.real, call.a3 & ~(S_ISUID | S_ISGID | get_unchanged_bit(status.st_mode)))));
}

static bool keeps_owner(uint32_t id) {
  return id == (uint32_t)-1 || id == VIRTUAL_USER_ID;
}

/** fchownat(folder, path, user, group, flags): an ordinary user cannot give files away. */
enum action emulate_chown(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  int error = resolve_existing(thread, call.a1, call.a2, call.a5, &place);
  return finish_call(thread, error != 0 || (keeps_owner(call.a3) && keeps_owner(call.a4)) ? error : -EPERM);
}

/** Reads the modification time, which follows the access time in all forms of the call. */
static bool read_modification_time(struct thread *thread, uint64_t address, struct timespec *time) {
  *time = (struct timespec){ 0, address == 0 ? UTIME_NOW : 0 };
  if (address == 0) return true;
  if (thread->call.number == SYS_utime) return read_memory(thread->tid, address + sizeof(time_t), time, sizeof(time_t));
  if (!read_memory(thread->tid, address + sizeof *time, time, sizeof *time)) return false;
  if (thread->call.number != SYS_utimensat) time->tv_nsec *= MICROSECOND;
  return true;
}

/** utimensat(folder, path, times, flags). Without a path it applies to the descriptor. */
enum action emulate_utimes(struct thread *thread) {
  const struct arguments call = get_arguments(thread);
  struct place place;
  struct timespec times[2] = { { 0, UTIME_OMIT } };
  int error = resolve_private(thread, call.a1, call.a2, call.a2 == 0 ? AT_EMPTY_PATH : call.a4, &place);
  if (error != 0 || place.is_descriptor) return finish_call(thread, error);
  if (!read_modification_time(thread, call.a3, &times[1])) return finish_call(thread, -EFAULT);
  const nanoseconds now = read_clock(CLOCK_REALTIME);
  if (times[1].tv_nsec == UTIME_NOW) times[1] = (struct timespec){ now / SECOND, now % SECOND };
  times[1].tv_sec -= date_shift;
  set_pending_time();
  return finish_call(thread, to_result(utimensat(AT_FDCWD, place.real, times, AT_SYMLINK_NOFOLLOW)));
}

/** Refuses what ext4 can do, and tells the simulator that the program goes on with its fallback. */
enum action refuse_feature(struct thread *thread, const char *name, int error) {
  add_notice("fallback", error, name);
  return finish_call(thread, -error);
}

/** Tools that copy files set the attributes of the system in passing, but those of the user hold data. */
enum action refuse_setxattr(struct thread *thread) {
  char start[5];
  const bool is_data = read_memory(thread->tid, thread->call.arg2, start, sizeof start) && memcmp(start, "user.", sizeof start) == 0;
  return is_data ? refuse_feature(thread, "setxattr", EOPNOTSUPP) : refuse_as_unsupported(thread);
}

/** For extended attributes, which many file systems lack. */
enum action refuse_as_unsupported(struct thread *thread) {
  return finish_call(thread, -EOPNOTSUPP);
}

/** For newer calls, which programs replace by older ones. */
enum action refuse_as_missing(struct thread *thread) {
  return finish_call(thread, -ENOSYS);
}
