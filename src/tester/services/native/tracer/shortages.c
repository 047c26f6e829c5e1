#include "fs/fs.h"

#include <sys/resource.h>
#include <sys/statvfs.h>

#include "shortages.h"

/** Linux's default. A program that uses up this many descriptors would do so on its own host too. */
enum { USUAL_DESCRIPTOR_LIMIT = 1024 };
/** Other workers write at the same time, and the file system needs blocks of its own. */
enum { SPARE_BYTES = 256 << 10 };

void check_real_error(int error) {
  struct rlimit limit;
  const bool lacks_descriptors = error == EMFILE && getrlimit(RLIMIT_NOFILE, &limit) == 0 && limit.rlim_cur < USUAL_DESCRIPTOR_LIMIT;
  if (lacks_descriptors || error == ENOSPC || error == EDQUOT || error == ENFILE || error == ENOMEM) end_program("shortage", error);
}

void check_room(uint64_t size) {
  struct statvfs disk;
  // Standard error is a file next to the program's folder. A file system without a size, such as ramfs, has no blocks.
  if ((has_network() ? statvfs(host_folder, &disk) : fstatvfs(STDERR_FILENO, &disk)) != 0 || disk.f_blocks == 0) return;
  if (disk.f_bavail * disk.f_frsize < size + SPARE_BYTES) end_program("shortage", ENOSPC);
}

/** The count includes the kills for the limit of a control group; see proc_vmstat(5). */
uint64_t count_new_oom_kills(void) {
  static uint64_t count;
  const uint64_t last_count = count;
  char line[128];
  FILE *file = fopen("/proc/vmstat", "re");
  while (file != NULL && fgets(line, sizeof line, file) != NULL && sscanf(line, "oom_kill %lu", &count) != 1) continue;
  if (file != NULL) fclose(file);
  return count - last_count;
}
