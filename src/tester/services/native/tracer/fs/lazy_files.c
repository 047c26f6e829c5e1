/**
 * Dependencies, modules and very large files are copied only when they change, since a copy at each first open would cost too much.
 * Whoever has the original open by then would miss the change, so the descriptors of the calling process are moved to the copy.
 * With a mapping, a lock or a reader in another process, the run becomes undecided.
 */
#include "fs.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/statvfs.h>

/** @param path of the view */
bool is_lazy(const char *path, const struct stat *status) {
  static const char *const folders[] = { "/node_modules/", "/site-packages/", "/vendor/", "/venv/", "/.venv/", "/home/user/." };
  // Scripts of other languages are missing here, since some lock their own file.
  static const char *const modules[] = { "*.so", "*.so.[0-9]*", "*.node", "*.jar", "*.class", "*.pyc", "*.[jt]s", "*.[cm][jt]s" };
  const off_t max_copied_size = 64 << 20;
  for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
    if (strstr(path, folders[i]) != NULL) return true;
  for (size_t i = 0; i < sizeof modules / sizeof *modules; i++)
    if (S_ISREG(status->st_mode) && fnmatch(modules[i], path, 0) == 0) return true;
  // Some machines forbid programs in their temporary folder.
  struct statvfs disk;
  if (S_ISREG(status->st_mode) && status->st_mode & S_IXUSR && statvfs(host_folder, &disk) == 0 && disk.f_flag & ST_NOEXEC) return true;
  return status->st_size > max_copied_size;
}

/** Reports a real file, unless it is private. */
static bool report_original(char *real) {
  if (skip_folder(real, host_folder) != NULL) return false;
  to_view(real);
  add_notice("early-reader", 0, real);
  return true;
}

static int64_t call_in_program(uint64_t number, int64_t arg1, int64_t arg2, int64_t arg3) {
  return make_extra_call(current_thread, &(struct registers){ .number = number, .arg1 = (uint64_t)arg1, .arg2 = (uint64_t)arg2, .arg3 = (uint64_t)arg3 });
}

/** Makes a descriptor of the current thread lead to the copy of its file. Returns false if that is not possible. */
static bool move_reader(int descriptor, const char *original, uint64_t number) {
  // Duplicates share their position. So the original is left at one that tells them which descriptor to follow.
  const off_t moved_mark = 1L << 40;
  char path[PATH_MAX], copy[PATH_MAX], name[32], info[512];
  struct stat status;
  off_t position;
  int flags;
  if (skip_folder(original, host_folder) != NULL) return true;
  to_view(strcpy(path, original));
  sprintf(name, "fdinfo/%d", descriptor);
  read_proc_file(current_thread, name, info, sizeof info);
  if (strstr(info, "lock:") != NULL || !to_real(path, copy) || lstat(copy, &status) != 0) return false;
  if (!S_ISREG(status.st_mode) || find_inode_number(&status) != number) return false;
  read_position(current_thread, descriptor, &position, &flags);
  if (position >= moved_mark) return call_in_program(SYS_dup3, position - moved_mark, descriptor, flags & O_CLOEXEC) >= 0;
  const int64_t opened = call_in_program(SYS_openat, AT_FDCWD, (int64_t)pass_path(copy, 0), flags);
  if (opened < 0) return false;
  const bool has_moved = call_in_program(SYS_lseek, opened, position, SEEK_SET) >= 0 &&
                        call_in_program(SYS_lseek, descriptor, moved_mark + descriptor, SEEK_SET) >= 0 &&
                        call_in_program(SYS_dup3, opened, descriptor, flags & O_CLOEXEC) >= 0;
  call_in_program(SYS_close, opened, 0, 0);
  return has_moved;
}

/** @param list a folder of the process in /proc that holds links to files */
static void find_readers(pid_t pid, const char *list, uint64_t number, bool may_move) {
  char link[PATH_MAX], real[PATH_MAX];
  struct stat status;
  const int length = sprintf(link, "/proc/%d/%s/", pid, list);
  DIR *links = opendir(link);
  if (links == NULL) return;
  for (const struct dirent *entry; (entry = readdir(links)) != NULL;) {
    strcpy(link + length, entry->d_name);
    if (!read_real_link(link, real) || stat(real, &status) != 0 || find_inode_number(&status) != number) continue;
    if (may_move && move_reader(atoi(entry->d_name), real, number)) continue;
    if (report_original(real)) break;
  }
  closedir(links);
}

/** Call this after `outdate_original`, and before a file is read, since another tracer may have called that. */
void report_early_readers(void) {
  for (uint64_t number; (number = take_outdated_number()) != 0;)
    for_each_thread(thread) {
      if (thread->tid != thread->pid) continue;
      find_readers(thread->pid, "fd", number, thread->pid == current_thread->pid);
      find_readers(thread->pid, "map_files", number, false);
    }
}

/** flock(file, operation). All hosts share an original, so it gets no exclusive lock. That of fcntl(2) needs a writable file. */
enum action before_flock(struct thread *thread) {
  char real[PATH_MAX];
  struct stat status;
  const int file = (int)thread->call.arg1;
  if (has_network() && thread->call.arg2 & LOCK_EX && stat_descriptor(thread, file, &status) && read_descriptor_path(thread, file, real)) {
    if ((is_in_project(real) || is_on_disk(real)) && report_original(real)) return finish_call(thread, 0);
    outdate_original(&status);
    report_early_readers();
  }
  return before_blocking_call(thread);
}
