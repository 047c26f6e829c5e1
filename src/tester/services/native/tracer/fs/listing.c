/**
 * Lists a folder in the order of a fixed hash of the names, as ext4 does with a hash of its own. The position of
 * the open folder is the last hash that was returned, so deleting entries during a listing skips no others.
 */
#include "../proc_processes.h"
#include "fs.h"

#include <dirent.h>
#include <stdlib.h>

struct entry {
  uint32_t hash;
  char name[NAME_MAX + 1];
};

/** The head of `struct linux_dirent64`; see getdents(2). */
struct __attribute__((packed)) record {
  uint64_t inode;
  int64_t position;
  uint16_t size;
  uint8_t type;
};

/** FNV-1a. `.` and `..` come first, and all file systems accept positions of 30 bits. */
static uint32_t hash_name(const char *name) {
  if (strcmp(name, ".") == 0 || strcmp(name, "..") == 0) return strlen(name);
  uint32_t hash = 2166136261;
  for (; *name != 0; name++) hash = (hash ^ (uint8_t)*name) * 16777619;
  return 3 + (hash >> 2);
}

static int compare_entries(const void *a, const void *b) {
  const struct entry *first = a, *second = b;
  return first->hash != second->hash ? (first->hash < second->hash ? -1 : 1) : strcmp(first->name, second->name);
}

/** Reads the entries after a position, in order. The caller frees the buffer. */
static struct buffer read_entries(const struct place *folder, DIR *stream, off_t position) {
  struct buffer entries = { 0 };
  const bool has_ids = strcmp(folder->path, "/proc") == 0 || (skip_folder(folder->path, "/proc") != NULL && strcmp(strrchr(folder->path, '/'), "/task") == 0);
  for (struct dirent *found; (found = readdir(stream)) != NULL;) {
    struct entry entry;
    strcpy(entry.name, found->d_name);
    const int id = has_ids ? atoi(entry.name) : 0;
    // The processes of the machine are left out.
    if (id != 0 && !is_listed_in_proc(to_virtual_id(id))) continue;
    if (id != 0) sprintf(entry.name, "%d", to_virtual_id(id));
    entry.hash = hash_name(entry.name);
    if (entry.hash > position) memcpy(extend_buffer(&entries, sizeof entry), &entry, sizeof entry);
  }
  if (entries.size > 0) qsort(entries.bytes, entries.size / sizeof(struct entry), sizeof(struct entry), compare_entries);
  return entries;
}

static size_t get_record_size(const struct entry *entry) {
  return (sizeof(struct record) + strlen(entry->name) + 8) & ~7;
}

static void append_record(struct thread *thread, const struct place *folder, const struct entry *entry, struct buffer *output) {
  struct place place;
  place.is_translated = false, place.real[0] = 0;
  struct stat status = { 0 };
  char target[PATH_MAX];
  if (join_path(place.path, folder->path, folder->path[1] == 0 ? "" : "/") && join_path(place.path, place.path, entry->name) &&
      read_link(thread, &place, target) >= 0)
    lstat(place.real, &status);
  const struct record record = { get_inode_number(&status, get_lifetime(place.real)), entry->hash, get_record_size(entry), IFTODT(status.st_mode) };
  char *bytes = memset(extend_buffer(output, record.size), 0, record.size);
  memcpy(bytes, &record, sizeof record);
  strcpy(bytes + sizeof record, entry->name);
}

/** What the current call returns. It does not block, so no other comes between. */
static int64_t listed_size;

/** getdents64(folder, buffer, size): fills the buffer, and has the kernel move the position instead. */
enum action before_getdents(struct thread *thread) {
  struct place folder;
  off_t position;
  int flags, error = resolve_name(thread, thread->call.arg1, ".", 0, &folder);
  if (error != 0) return finish_call(thread, error);
  DIR *stream = opendir(folder.real);
  if (stream == NULL) return finish_call(thread, -errno);
  read_position(thread, thread->call.arg1, &position, &flags);
  struct buffer entries = read_entries(&folder, stream, position), output = { 0 };
  closedir(stream);
  const struct entry *next = (struct entry *)entries.bytes, *end = next + entries.size / sizeof *next;
  while (next < end) {
    // Names with the same hash have one position, so they must be returned together.
    const struct entry *after = next;
    size_t size = 0;
    for (; after < end && after->hash == next->hash; after++) size += get_record_size(after);
    if (output.size + size > (uint32_t)thread->call.arg3) break;
    for (position = next->hash; next < after; next++) append_record(thread, &folder, next, &output);
  }
  listed_size = output.size;
  if (output.size == 0 && next < end) listed_size = -EINVAL;
  if (output.size > 0 && !write_memory(thread->tid, thread->call.arg2, output.bytes, output.size)) listed_size = -EFAULT;
  free(entries.bytes);
  free(output.bytes);
  if (listed_size <= 0) return finish_call(thread, listed_size);
  struct registers call = thread->call;
  call.number = SYS_lseek, call.arg2 = position, call.arg3 = SEEK_SET;
  return run_modified_call(thread, &call);
}

enum action after_getdents(struct thread *thread, int64_t result) {
  return finish_call(thread, result < 0 ? result : listed_size);
}
