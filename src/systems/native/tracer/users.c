/**
 * Makes the program see a fixed non-root user as itself and as the owner of its files, no matter who runs the
 * simulation. Some servers refuse to run as root, which is common in containers, and others print the user
 * name. The real credentials do not change.
 */
#include "tracer.h"

#include <linux/stat.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/** The format is that of passwd(5). */
const char PASSWD_FILE[] = "root:x:0:0:root:/root:/bin/sh\n"
                     "user:x:1000:1000:user:/:/bin/sh\n"
                     "nobody:x:65534:65534:nobody:/:/bin/sh\n";
enum { VIRTUAL_USER_ID = 1000 };

/** getuid(), geteuid(), getgid() and getegid() */
enum action emulate_getuid(struct thread *thread) {
  return finish_call(thread, VIRTUAL_USER_ID);
}

/** In a stat result, replaces the real user and group of the simulation with the virtual ones. */
static void replace_owner(struct thread *thread, uint64_t user_address, uint64_t group_address) {
  const uint32_t virtual_id = VIRTUAL_USER_ID;
  uint32_t user, group;
  if (read_memory(thread->tid, user_address, &user, sizeof user) && user == geteuid())
    write_memory(thread->tid, user_address, &virtual_id, sizeof virtual_id);
  if (read_memory(thread->tid, group_address, &group, sizeof group) && group == getegid())
    write_memory(thread->tid, group_address, &virtual_id, sizeof virtual_id);
}

/**
 * After stat(path, status), lstat, fstat, newfstatat(folder, path, status, flags) or statx(folder, path,
 * flags, mask, status).
 */
enum action after_stat(struct thread *thread, int64_t result) {
  const struct registers *call = &thread->call;
  if (result == 0 && call->number == SYS_statx) {
    replace_owner(thread, call->arg5 + offsetof(struct statx, stx_uid), call->arg5 + offsetof(struct statx, stx_gid));
  } else if (result == 0) {
    uint64_t status = call->number == SYS_newfstatat ? call->arg3 : call->arg2;
    replace_owner(thread, status + offsetof(struct stat, st_uid), status + offsetof(struct stat, st_gid));
  }
  return finish_call(thread, result);
}
