/** The memory that a fork does not get a copy of: what is shared, and what madvise(2) keeps out of forks. */
#include "saved.h"

#include <stdlib.h>
#include <sys/file.h>
#include <sys/mman.h>

static bool starts_with(const char *text, const char *start) {
  return strncmp(text, start, strlen(start)) == 0;
}

/** Whether the path of a mapping is that of shared memory without a file, whose unused pages do not exist. */
static bool is_plain_memory(const char *path) {
  return starts_with(path, "/dev/zero") || starts_with(path, "/SYSV") || starts_with(path, "/memfd:") || starts_with(path, "[anon_shmem");
}

/** Decides about one mapping. `flags` is its line `VmFlags`; see proc_pid_smaps(5). */
static void add_mapping(struct process *process, struct mapping mapping, const char *path, const char *flags) {
  const bool is_in_folder = skip_folder(path, host_folder) != NULL;
  struct entry *entry = is_in_folder ? find_entry(mapping.inode) : NULL;
  if (is_in_folder && entry == NULL && strstr(path, " (deleted)") == NULL)
    give_up(REPORT_IT, "it has mapped a file that its tracer does not find");
  if (entry != NULL && !mapping.is_shared) entry->is_mapped_privately = true;
  if (entry != NULL && mapping.is_shared) mapping.entry = entry;
  // Without the flag `mw` nothing can be written through it.
  else mapping.is_shared &= strstr(flags, " mw") != NULL && mapping.start != CLOCK_ADDRESS;
  // MADV_REMOVE refuses locked memory, and may skip parts of huge pages.
  mapping.has_holes &= is_plain_memory(path) && strstr(flags, " lo") == NULL && strstr(flags, " ht") == NULL;
  mapping.is_left_out_of_forks = strstr(flags, " dc") != NULL;
  mapping.is_wiped_in_forks = strstr(flags, " wf") != NULL;
  if (mapping.is_shared || mapping.is_left_out_of_forks || mapping.is_wiped_in_forks) *append(process->mappings) = mapping;
}

/** A compiler such as Erlang's maps its code twice, to write it and to run it. Rolling back the one changes the other. */
static bool has_writable_twin(const struct process *process, const struct mapping *mapping) {
  for_each(other, process->mappings)
    if (other->is_shared && other->entry == NULL && other->protection & PROT_WRITE && other->inode == mapping->inode &&
        other->offset == mapping->offset && other->size == mapping->size)
      return true;
  return false;
}

void inspect_mappings(struct process *process) {
  struct mapping mapping = { 0 };
  const char *path = "";
  for (char *rest = read_text("/proc/%d/smaps", process->pid), *line; (line = strsep(&rest, "\n")) != NULL;) {
    char rights[5];
    uint64_t start, end, offset, inode;
    int path_offset;
    if (starts_with(line, "Pss:")) get_snapshot()->size += 1024 * atol(line + strlen("Pss:"));
    // A page in swap space is not in memory either.
    else if (starts_with(line, "Swap:")) mapping.has_holes = atol(line + strlen("Swap:")) == 0;
    else if (starts_with(line, "VmFlags:")) add_mapping(process, mapping, path, line);
    else if (!(*line >= 'A' && *line <= 'Z') && sscanf(line, "%lx-%lx %4s %lx %*s %lu %n", &start, &end, rights, &offset, &inode, &path_offset) == 5) {
      const int protection = (rights[0] == 'r' ? PROT_READ : 0) | (rights[1] == 'w' ? PROT_WRITE : 0) | (rights[2] == 'x' ? PROT_EXEC : 0);
      mapping = (struct mapping){ NULL, start, end - start, offset, inode, protection, .is_shared = rights[3] == 's' };
      path = line + path_offset;
    }
  }
  for_each(found, process->mappings) {
    if (!found->is_shared || found->entry != NULL || found->protection & PROT_WRITE) continue;
    if (!has_writable_twin(process, found)) give_up(DO_WITHOUT, "it has write-protected its shared memory");
    found->is_shared = false;
  }
}

static bool is_saved_already(const struct mapping *mapping) {
  for_each(process, get_snapshot()->processes)
    for_each(other, process->mappings)
      if (other->parts != NULL && other->inode == mapping->inode && other->start == mapping->start && other->size == mapping->size &&
          other->offset == mapping->offset)
        return true;
  return false;
}

static void save_present_pages(pid_t pid, struct mapping *mapping, uint64_t start, size_t size) {
  _Alignas(MAX_PAGE_SIZE) char block[512 << 10];
  for (size_t done = 0; done < size; done += sizeof block) {
    const size_t length = size - done < sizeof block ? size - done : sizeof block;
    require(read_memory(pid, start + done, block, length), "read its shared memory");
    save_memory(&mapping->parts, start + done, block, length, mapping->has_holes);
  }
}

/** Saves at most MAX_PAGES of shared memory. */
enum { MAX_PAGES = 65536 };
static void save_pages(pid_t pid, struct mapping *mapping, uint64_t start, size_t count) {
  const size_t page_size = getpagesize();
  unsigned char is_present[MAX_PAGES];
  memset(is_present, 1, count);
  if (mapping->has_holes) {
    const uint64_t address = add_data(NULL, count);
    add_call(SYS_mincore, start, count * page_size, address);
    run_calls(pid);
    require(read_memory(pid, address, is_present, count), "read from a process");
  }
  for (size_t first = 0, end = 0; first < count; first = end) {
    while (end < count && (is_present[end] & 1) == (is_present[first] & 1)) end++;
    const uint64_t address = start + first * page_size, size = (end - first) * page_size;
    if (is_present[first] & 1) save_present_pages(pid, mapping, address, size);
    else *append(mapping->parts) = (struct memory_part){ NULL, address, size, NULL };
  }
}

void freeze_mappings(struct process *process) {
  const size_t page_size = getpagesize();
  // V8 keeps its heap out of forks, and some libraries have a page wiped to notice one.
  for_each(mapping, process->mappings) {
    if (mapping->is_left_out_of_forks) add_call(SYS_madvise, mapping->start, mapping->size, MADV_DOFORK);
    if (mapping->is_wiped_in_forks) add_call(SYS_madvise, mapping->start, mapping->size, MADV_KEEPONFORK);
  }
  run_calls(process->pid);
  for_each(mapping, process->mappings) {
    if (!mapping->is_shared || mapping->entry != NULL || is_saved_already(mapping)) continue;
    for (size_t done = 0, count = mapping->size / page_size; done < count; done += MAX_PAGES)
      save_pages(process->pid, mapping, mapping->start + done * page_size, count - done < MAX_PAGES ? count - done : MAX_PAGES);
  }
}

/** Maps a file anew, in a process that has no descriptor but its channel, so the next one is 0. */
static void add_remapping_calls(const struct mapping *mapping, int lock) {
  const struct entry *entry = mapping->entry;
  const bool is_writable = entry->status.st_mode & S_IWUSR || mapping->protection & PROT_WRITE;
  add_call(SYS_openat, AT_FDCWD, add_data(entry->path, strlen(entry->path) + 1), is_writable ? O_RDWR : O_RDONLY);
  add_call(SYS_mmap, mapping->start, mapping->size, mapping->protection, MAP_SHARED | MAP_FIXED, 0, mapping->offset);
  // Of several mappings of one file, the first gets an exclusive lock.
  if (lock != 0) add_optional_call(SYS_flock, 0, lock | LOCK_NB);
  add_call(SYS_close, 0);
}

static int find_lock(const char *path) {
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return 0;
  const int lock = flock(fd, LOCK_EX | LOCK_NB) == 0 ? 0 : flock(fd, LOCK_SH | LOCK_NB) == 0 ? LOCK_SH : LOCK_EX;
  close(fd);
  return lock;
}

/** A template would keep such a lock after its fork is killed. Call this once the locks of all descriptors are released. */
void release_mapped_locks(void) {
  for_each(process, get_snapshot()->processes)
    for_each(mapping, process->mappings) mapping->lock = mapping->entry == NULL ? 0 : find_lock(mapping->entry->path);
  for_each(process, get_snapshot()->processes)
    for_each(mapping, process->mappings) {
      if (mapping->lock == 0) continue;
      add_remapping_calls(mapping, 0);
      run_calls(process->pid);
    }
}

/** For a template: rolls its shared memory back in place, which works because one run lives at a time. */
void add_rollback_calls(const struct process *process) {
  for_each(mapping, process->mappings)
    for_each(part, mapping->parts) {
      if (part->bytes == NULL) add_call(SYS_madvise, part->start, part->size, MADV_REMOVE);
      else require(write_memory(process->pid, part->start, part->bytes, part->size), "restore its shared memory");
    }
}

/** For a fork. */
void add_mapping_calls(const struct process *process) {
  for_each(mapping, process->mappings) {
    if (mapping->entry != NULL && (mapping->entry->was_replaced || mapping->lock != 0)) add_remapping_calls(mapping, mapping->lock);
    if (mapping->is_left_out_of_forks) add_call(SYS_madvise, mapping->start, mapping->size, MADV_DONTFORK);
    if (mapping->is_wiped_in_forks) add_call(SYS_madvise, mapping->start, mapping->size, MADV_WIPEONFORK);
  }
}
