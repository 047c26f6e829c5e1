/**
 * A descriptor that was opened through a placeholder would miss all writes, which go to the copy. PostgreSQL would then send its
 * replica a log of zeros. Only a thread at a call can change its descriptors, so each one does that at its next call.
 */
#include "early_readers.h"

#include <dirent.h>
#include <stdlib.h>

#include "watch.h"

static struct copy {
  dev_t original_device;
  ino_t original_inode;
  const struct copy *older;
  char real[];
} *newest_copy;

void note_copy(const struct stat *original, const char *real) {
  if (!was_opened_for_reading(original)) return;
  struct copy *copy = malloc(sizeof *copy + strlen(real) + 1);
  if (copy == NULL) end_program("copy-failed", errno);
  *copy = (struct copy){ original->st_dev, original->st_ino, newest_copy };
  strcpy(copy->real, real);
  newest_copy = copy;
}

/** Returns the path of a file's copy, if that is new to the thread and still has its name. */
static const char *find_new_copy(const struct thread *thread, const struct stat *file) {
  struct stat status;
  for (const struct copy *copy = newest_copy; copy != thread->followed_copy; copy = copy->older) {
    if (copy->original_device != file->st_dev || copy->original_inode != file->st_ino) continue;
    // The program sees the inode number of the original in its copy.
    if (lstat(copy->real, &status) == 0 && find_inode_number(&status) == find_inode_number(file)) return copy->real;
  }
  return NULL;
}

/** A lock would not move with its descriptor, so the file is copied before it is locked. */
static void copy_file_to_lock(struct thread *thread) {
  const int descriptor = (int)thread->call.arg1;
  struct place place;
  struct stat status;
  if (!read_descriptor_path(thread, descriptor, place.real) || skip_folder(place.real, host_folder) != NULL) return;
  if (!stat_descriptor(thread, descriptor, &status) || !S_ISREG(status.st_mode)) return;
  if (resolve_name(thread, descriptor, "", AT_EMPTY_PATH, &place) == 0 && !place.is_descriptor && is_writable(place.path)) make_private(&place);
}

static int64_t call(struct thread *thread, uint64_t number, int64_t arg1, int64_t arg2, int64_t arg3) {
  return make_extra_call(thread, &(struct registers){ .number = number, .arg1 = (uint64_t)arg1, .arg2 = (uint64_t)arg2, .arg3 = (uint64_t)arg3 });
}

/** Opens a file in place of a descriptor, with the same position and flags. */
static void reopen(struct thread *thread, int descriptor, const char *real) {
  off_t position;
  int flags;
  read_position(thread, descriptor, &position, &flags);
  const int64_t opened = call(thread, SYS_openat, AT_FDCWD, (int64_t)pass_path(real, 0), flags);
  if (opened < 0) return;
  call(thread, SYS_lseek, opened, position, SEEK_SET);
  call(thread, SYS_dup3, opened, descriptor, flags & O_CLOEXEC);
  call(thread, SYS_close, opened, 0, 0);
}

void follow_copies(struct thread *thread) {
  if (has_network() && (thread->call.number == SYS_flock || is_range_lock(thread))) copy_file_to_lock(thread);
  if (thread->followed_copy == newest_copy) return;
  char folder[32];
  struct stat status;
  sprintf(folder, "/proc/%d/fd", thread->tid);
  DIR *descriptors = opendir(folder);
  if (descriptors == NULL) return;
  for (const struct dirent *entry; (entry = readdir(descriptors)) != NULL;) {
    const char *real = fstatat(dirfd(descriptors), entry->d_name, &status, 0) == 0 ? find_new_copy(thread, &status) : NULL;
    if (real != NULL) reopen(thread, atoi(entry->d_name), real);
  }
  closedir(descriptors);
  thread->followed_copy = newest_copy;
}
