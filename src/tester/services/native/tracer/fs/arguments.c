/** Reads and replaces the arguments of calls that take a path. */
#include "fs.h"

/** Returns the arguments as those of the call's newest form, which is named at the right. */
struct arguments get_arguments(const struct thread *thread) {
  const uint64_t a1 = thread->call.arg1, a2 = thread->call.arg2, a3 = thread->call.arg3, a4 = thread->call.arg4;
  const uint64_t cwd = (uint64_t)AT_FDCWD;
  typedef struct arguments as;
  switch (thread->call.number) {
    case SYS_creat: return (as){ cwd, a1, O_CREAT | O_WRONLY | O_TRUNC, a2, 0 }; // openat
    case SYS_lstat: return (as){ cwd, a1, a2, AT_SYMLINK_NOFOLLOW, 0 };          // newfstatat
    case SYS_rmdir: return (as){ cwd, a1, AT_REMOVEDIR, 0, 0 };                  // unlinkat
    case SYS_symlink: return (as){ a1, cwd, a2, 0, 0 };                          // symlinkat
    case SYS_lchown: return (as){ cwd, a1, a2, a3, AT_SYMLINK_NOFOLLOW };        // fchownat
    case SYS_fchown: return (as){ a1, 0, a2, a3, AT_EMPTY_PATH };
    case SYS_renameat: return (as){ a1, a2, a3, a4, 0 };                         // renameat2
    case SYS_rename:
    case SYS_link: return (as){ cwd, a1, cwd, a2, 0 };
    // A descriptor in place of a path.
    case SYS_fstat:
    case SYS_fstatfs:
    case SYS_fchmod:
    case SYS_ftruncate: return (as){ a1, 0, a2, AT_EMPTY_PATH, 0 };
    // No flags.
    case SYS_faccessat:
    case SYS_fchmodat:
    case SYS_futimesat: return (as){ a1, a2, a3, 0, 0 };
    // A path, and then none, one or two more.
    case SYS_unlink:
    case SYS_chdir:
    case SYS_execve: return (as){ cwd, a1, 0, 0, 0 };
    case SYS_stat:
    case SYS_statfs:
    case SYS_access:
    case SYS_mkdir:
    case SYS_chmod:
    case SYS_truncate:
    case SYS_utime:
    case SYS_utimes: return (as){ cwd, a1, a2, 0, 0 };
    case SYS_open:
    case SYS_readlink:
    case SYS_mknod:
    case SYS_chown: return (as){ cwd, a1, a2, a3, 0 };
    default: return (as){ a1, a2, a3, a4, thread->call.arg5 };
  }
}

/** Returns the descriptor that a call works on. Of two, that is the one to which it writes. */
int get_target_descriptor(const struct thread *thread) {
  return thread->call.number == SYS_splice || thread->call.number == SYS_copy_file_range ? thread->call.arg3 : thread->call.arg1;
}

/** Paths are passed in the unused part of the clock's page. Some stacks, such as Go's, have no room for them. */
enum { PATH_OFFSET = 256 };

/** Returns where the program finds an absolute path, which slashes in front extend to `min_size`, or 0 if it is too long. */
uint64_t pass_path(const char *real, size_t min_size) {
  const size_t size = strlen(real), padding = size < min_size ? min_size - size : 0;
  if (PATH_OFFSET + size + padding >= CLOCK_SIZE) return 0;
  char *path = (char *)virtual_clock + PATH_OFFSET;
  memset(path, '/', padding);
  strcpy(path + padding, real);
  return CLOCK_ADDRESS + PATH_OFFSET;
}

/** Has the kernel make the call with such a path. */
enum action run_with_path(struct thread *thread, const char *real, size_t min_size) {
  const uint64_t address = pass_path(real, min_size);
  if (address == 0) return finish_call(thread, -ENAMETOOLONG);
  struct registers call = thread->call;
  const bool is_second = call.number == SYS_openat || call.number == SYS_execveat || call.number == SYS_inotify_add_watch;
  *(is_second ? &call.arg2 : &call.arg1) = address;
  return run_modified_call(thread, &call);
}

/** Looking for a missing file takes no virtual time, since how often a program does so depends on PATH. */
enum action finish_lookup(struct thread *thread, int64_t result) {
  if (result == -ENOENT && !thread->is_retry) virtual_clock->now -= CALL_TIME;
  return finish_call(thread, result);
}
