/**
 * The inode numbers that programs see, and the blocks that their files have. The real ones depend on the machine.
 *
 * This table belongs to the disk: it outlives a tracer, and the tracers of one host share it. So each change is a fact that
 * is appended to a file in the host's folder, and each tracer reads the new facts once in a step. Files that last have
 * odd numbers. Pipes, sockets and files in memory have even ones, which only this tracer knows.
 */
#include "fs.h"

#include <search.h>
#include <stdlib.h>

enum { NUMBERED = 0, COPIED_LATE = 16, OUTDATED = 32 };

/** ../../undo-log.ts appends one too. */
struct fact {
  uint64_t device, real_number;
  /** One of the above, or a mark for the blocks from `first` up to `end`. For NUMBERED, `first` is the number. */
  uint64_t kind, first, end;
};

/** Found by the real device and number, or by 0 and the number that programs see. A snapshot keeps only the latter. */
struct inode {
  uint64_t key[2], number;
  bool may_have_early_readers;
  /** The facts about its blocks, in order. */
  struct buffer marks;
};

static uint64_t last_numbers[2] = { 100, 101 };
static off_t read_size;
static struct buffer outdated_numbers;

static int compare_inodes(const void *a, const void *b) {
  return memcmp(a, b, offsetof(struct inode, number));
}

static struct inode *find_inode(uint64_t device, uint64_t number) {
  static void *inodes;
  struct inode key = { .key = { device, number } }, **found = tfind(&key, &inodes, compare_inodes);
  if (found != NULL) return *found;
  struct buffer added = { malloc(sizeof key), 0, sizeof key };
  return *(struct inode **)tsearch(memcpy(extend_buffer(&added, sizeof key), &key, sizeof key), &inodes, compare_inodes);
}

static void add_mark(struct buffer *marks, const struct fact *fact) {
  struct fact *last = marks->size == 0 ? NULL : (struct fact *)(marks->bytes + marks->size) - 1;
  if (fact->kind == FREED && fact->first == 0) marks->size = 0;
  else if (last != NULL && last->kind == fact->kind && last->first <= fact->first && fact->first <= last->end && last->end <= fact->end)
    last->end = fact->end;
  else memcpy(extend_buffer(marks, sizeof *fact), fact, sizeof *fact);
}

static void apply_fact(const struct fact *fact) {
  uint64_t *number = &find_inode(fact->device, fact->real_number)->number;
  if (fact->kind == NUMBERED) *number = fact->first;
  else if (fact->kind < COPIED_LATE) add_mark(&find_inode(0, *number)->marks, fact);
  else find_inode(0, *number)->may_have_early_readers = fact->kind == COPIED_LATE;
  if (fact->kind == OUTDATED) memcpy(extend_buffer(&outdated_numbers, sizeof *number), number, sizeof *number);
  if (*number > last_numbers[*number % 2]) last_numbers[*number % 2] = *number;
}

/** The path must match ../../host-folder.ts. */
static int open_table(void) {
  char path[PATH_MAX];
  const int fd = join_path(path, host_folder, "/etc/.inodes") ? open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600) : -1;
  if (fd < 0) end_program("copy-failed", errno);
  return fd;
}

static bool is_current;

/** Call this at the start of a step, since other tracers of the host may have run. */
void expire_inode_table(void) {
  is_current = false;
}

static void read_new_facts(void) {
  if (is_current || host_folder == NULL) return;
  struct fact facts[256];
  const int fd = open_table();
  for (ssize_t size; (size = pread(fd, facts, sizeof facts, read_size)) > 0; read_size += size)
    for (size_t i = 0; i < (size_t)size / sizeof *facts; i++) apply_fact(&facts[i]);
  close(fd);
  is_current = true;
}

/** Returns 0 for a file that no program has met. */
uint64_t find_inode_number(const struct stat *status) {
  read_new_facts();
  return find_inode(status->st_dev, status->st_ino)->number;
}

static void add_fact(const struct stat *status, uint64_t kind, uint64_t first, uint64_t end) {
  struct fact fact = { status->st_dev, status->st_ino, kind, first, end };
  const uint64_t old_number = find_inode_number(status);
  apply_fact(&fact);
  if (old_number % 2 == 0 && find_inode_number(status) % 2 == 0) return;
  // Other tracers learn only that the old number is void. The new one would tell them that the machine has reused an inode.
  if (kind == NUMBERED && first % 2 == 0) fact.first = 0;
  const int fd = open_table();
  if (write(fd, &fact, sizeof fact) != sizeof fact) end_program("shortage", ENOSPC);
  read_size += (off_t)sizeof fact;
  close(fd);
}

/** For a new file, which may have the real number of a deleted one. With 0 it gets the next number. */
void renumber_inode(const struct stat *status, uint64_t number) {
  add_fact(status, NUMBERED, number, 0);
}

/** Files are numbered in the order in which programs meet them. A number of the other kind was that of a deleted file. */
uint64_t get_inode_number(const struct stat *status, enum lifetime lifetime) {
  const uint64_t number = find_inode_number(status);
  if (number == 0 || number % 2 != lifetime) renumber_inode(status, last_numbers[lifetime] + 2);
  return find_inode_number(status);
}

/** Marks the blocks that hold these bytes. SKIPPED and FREED leave out a block that begins before `start`. */
void mark_blocks(const struct stat *status, enum block_mark mark, off_t start, off_t end) {
  const uint64_t first = ((uint64_t)start + (mark & (SKIPPED | FREED) ? BLOCK_BYTES - 1 : 0)) / BLOCK_BYTES;
  const uint64_t end_block = ((uint64_t)end + BLOCK_BYTES - 1) / BLOCK_BYTES;
  if (first >= end_block) return;
  if (find_inode(0, get_inode_number(status, LASTING))->marks.size > 0 || mark != FREED) add_fact(status, mark, first, end_block);
}

/** Returns all marks of the block at an offset. One without any was written, if the file reaches it. */
unsigned get_block_marks(const struct stat *status, off_t offset) {
  const struct buffer *all = &find_inode(0, find_inode_number(status))->marks;
  const uint64_t block = (uint64_t)offset / BLOCK_BYTES;
  unsigned marks = 0;
  for (size_t i = all->size / sizeof(struct fact); i > 0 && !(marks & FREED); i--) {
    const struct fact *fact = (struct fact *)all->bytes + i - 1;
    if (fact->first <= block && block < fact->end) marks |= (unsigned)fact->kind;
  }
  return marks & ~(unsigned)FREED;
}

/** For the copy of a file whose original may be open. */
void record_late_copy(const struct stat *copy) {
  add_fact(copy, COPIED_LATE, 0, 0);
}

/** Call this before a file is opened for writing, truncated or locked. */
void outdate_original(const struct stat *copy) {
  if (find_inode(0, find_inode_number(copy))->may_have_early_readers) add_fact(copy, OUTDATED, 0, 0);
}

/** Returns the number of each original that any tracer has outdated once, and then 0. */
uint64_t take_outdated_number(void) {
  read_new_facts();
  return outdated_numbers.size == 0 ? 0 : *(uint64_t *)(outdated_numbers.bytes + (outdated_numbers.size -= sizeof(uint64_t)));
}
