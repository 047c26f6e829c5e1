/**
 * Dependencies, modules and very large files are copied only when they change, since a copy at each first open would cost too much.
 * Whoever has the original open by then would miss the change, so the run becomes undecided.
 */
#include "fs.h"

#include <dirent.h>
#include <fnmatch.h>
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

/** @param list a folder of the process in /proc that holds links to files */
static void find_readers(pid_t pid, const char *list, uint64_t number) {
  char link[PATH_MAX], real[PATH_MAX];
  struct stat status;
  const int length = sprintf(link, "/proc/%d/%s/", pid, list);
  DIR *links = opendir(link);
  if (links == NULL) return;
  for (const struct dirent *entry; (entry = readdir(links)) != NULL;) {
    strcpy(link + length, entry->d_name);
    if (read_real_link(link, real) && stat(real, &status) == 0 && find_inode_number(&status) == number && report_original(real)) break;
  }
  closedir(links);
}

/** Call this after `outdate_original`, and before a file is read, since another tracer may have called that. */
void report_early_readers(void) {
  for (uint64_t number; (number = take_outdated_number()) != 0;)
    for_each_thread(thread)
      if (thread->tid == thread->pid) find_readers(thread->pid, "fd", number), find_readers(thread->pid, "map_files", number);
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
