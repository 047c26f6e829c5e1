/** The memory of a snapshot, which lies outside of the heap and is freed as a whole, and the contents of files in it. */
#include "saved.h"

#include <stdarg.h>
#include <sys/mman.h>

struct storage_chunk {
  struct storage_chunk *next;
  size_t size, used;
};
enum { FIRST_CHUNK_BYTES = 1 << 20, CHUNK_BYTES = 16 << 20, ALIGNMENT = 32, READ_BYTES = 64 << 10, MIN_HOLE_BYTES = 32 << 10 };
/** A larger snapshot would cost more than it saves. */
static const uint64_t MAX_SNAPSHOT_BYTES = 2ull << 30;

static struct storage_chunk *add_chunk(struct storage_chunk *next, size_t room) {
  const size_t usual = next == NULL ? FIRST_CHUNK_BYTES : CHUNK_BYTES, size = ALIGNMENT + room > usual ? ALIGNMENT + room : usual;
  struct storage_chunk *chunk = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  require(chunk != MAP_FAILED, "allocate memory");
  // Page faults are most of the cost of saving. A small snapshot has only one chunk, and would waste a huge page.
  if (next != NULL) madvise(chunk, size, MADV_HUGEPAGE);
  *chunk = (struct storage_chunk){ next, size, ALIGNMENT };
  return chunk;
}

static void *take(struct storage_chunk **chunks, size_t size) {
  size = (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
  if (*chunks == NULL || size > (*chunks)->size - (*chunks)->used) *chunks = add_chunk(*chunks, size);
  (*chunks)->used += size;
  return (char *)*chunks + (*chunks)->used - size;
}

struct snapshot *create_snapshot(void) {
  struct storage_chunk *storage = NULL;
  struct snapshot *snapshot = take(&storage, sizeof *snapshot);
  snapshot->storage = storage;
  return snapshot;
}

void free_snapshot(struct snapshot *snapshot) {
  for (struct storage_chunk *chunk = snapshot->storage, *next; chunk != NULL; chunk = next) {
    next = chunk->next;
    munmap(chunk, chunk->size);
  }
}

/** Returns zeroed memory that lives as long as the snapshot that is being saved. */
void *keep(size_t size) {
  struct snapshot *snapshot = get_snapshot();
  snapshot->size += size;
  if (snapshot->size > MAX_SNAPSHOT_BYTES)
    give_up("give it smaller caches or less data", "its memory and its changed files take more than %lu GiB", MAX_SNAPSHOT_BYTES >> 30);
  return take(&snapshot->storage, size);
}

void *keep_copy(const void *bytes, size_t size) {
  return memcpy(keep(size), bytes, size);
}

char *keep_text(const char *text) {
  return keep_copy(text, strlen(text) + 1);
}

/** Reads a file of /proc into a buffer that the next call reuses. */
char *read_text(const char *path_format, ...) {
  static struct buffer text;
  char path[64];
  va_list arguments;
  va_start(arguments, path_format);
  vsnprintf(path, sizeof path, path_format, arguments);
  va_end(arguments);
  const int fd = open(path, O_RDONLY | O_CLOEXEC);
  require(fd >= 0, "read /proc");
  text.size = 0;
  for (ssize_t size = 1; size > 0; text.size -= READ_BYTES - (size > 0 ? size : 0))
    size = read(fd, extend_buffer(&text, READ_BYTES), READ_BYTES);
  close(fd);
  *extend_buffer(&text, 1) = 0;
  return text.bytes;
}

static _Alignas(ALIGNMENT) const char zeros[PAGE_BYTES];

/** musl's memcmp compares single bytes. */
static bool are_pages_equal(const char *a, const char *b) {
  typedef uint64_t __attribute__((vector_size(16), may_alias)) vector;
  vector difference = { 0 };
  for (size_t i = 0; i < PAGE_BYTES / sizeof(vector); i += 2)
    difference |= (((const vector *)a)[i] ^ ((const vector *)b)[i]) | (((const vector *)a)[i + 1] ^ ((const vector *)b)[i + 1]);
  return (difference[0] | difference[1]) == 0;
}

/** Returns the size of the whole pages of zeros at the start of some bytes, or 0 if copying them is cheaper than a call. */
static size_t measure_hole(const char *bytes, size_t size) {
  const size_t page_size = getpagesize();
  size_t length = 0;
  while ((uintptr_t)bytes % page_size == 0 && size - length >= PAGE_BYTES && are_pages_equal(bytes + length, zeros)) length += PAGE_BYTES;
  length -= length % page_size;
  return length < MIN_HOLE_BYTES ? 0 : length;
}

/** Adds the memory at `start`, of which `bytes` is a copy with the same offset in its page, to a list. */
void save_memory(struct memory_part **parts, uint64_t start, const char *bytes, size_t size, bool may_have_holes) {
  const size_t page_size = getpagesize();
  for (size_t first = 0, end; first < size; first = end) {
    const size_t hole = may_have_holes ? measure_hole(bytes + first, size - first) : 0;
    end = may_have_holes ? first + hole : size;
    while (hole == 0 && end < size && measure_hole(bytes + end, size - end) == 0) end += page_size - (start + end) % page_size;
    if (end > size) end = size;
    *append(*parts) = (struct memory_part){ NULL, start + first, end - first, hole > 0 ? NULL : keep_copy(bytes + first, end - first) };
  }
}

/** Reads up to READ_BYTES of a file that has `size` bytes, and fills the last page with zeros. */
static size_t read_block(int fd, char *block, size_t offset, size_t size) {
  const size_t length = size - offset < READ_BYTES ? size - offset : READ_BYTES;
  require(pread(fd, block, length, offset) == (ssize_t)length, "read one of its files");
  memset(block + length, 0, -length % PAGE_BYTES);
  return length;
}

/** Returns the first block from `offset` on that is not wholly in a hole, or `size`. */
static size_t skip_holes(int fd, size_t offset, size_t size) {
  const off_t data = lseek(fd, offset, SEEK_DATA);
  if (data < 0) return errno == ENXIO ? size : offset;
  return data - data % READ_BYTES;
}

/** Returns the first block from `offset` on in which the file or the saved contents have data. */
static size_t skip_shared_holes(int fd, size_t offset, struct contents contents) {
  const size_t end = skip_holes(fd, offset, contents.size);
  while (offset < end && contents.pages[offset / PAGE_BYTES] == NULL) offset += PAGE_BYTES;
  return offset < end ? offset - offset % READ_BYTES : end;
}

struct contents save_contents(int fd) {
  _Alignas(ALIGNMENT) char block[READ_BYTES];
  const size_t size = lseek(fd, 0, SEEK_END);
  const struct contents contents = { size, keep((size / PAGE_BYTES + 1) * sizeof(char *)) };
  for (size_t offset = 0; (offset = skip_holes(fd, offset, size)) < size; offset += READ_BYTES)
    for (size_t at = 0, length = read_block(fd, block, offset, size); at < length; at += PAGE_BYTES)
      if (!are_pages_equal(block + at, zeros)) contents.pages[(offset + at) / PAGE_BYTES] = keep_copy(block + at, PAGE_BYTES);
  return contents;
}

/** Writes the pages that differ. Returns whether anything did. */
bool restore_contents(int fd, struct contents contents) {
  _Alignas(ALIGNMENT) char block[READ_BYTES];
  bool has_differed = (size_t)lseek(fd, 0, SEEK_END) != contents.size;
  if (has_differed) require(ftruncate(fd, contents.size) == 0, "restore the size of a file");
  for (size_t offset = 0; (offset = skip_shared_holes(fd, offset, contents)) < contents.size; offset += READ_BYTES)
    for (size_t at = 0, length = read_block(fd, block, offset, contents.size); at < length; at += PAGE_BYTES) {
      const char *page = contents.pages[(offset + at) / PAGE_BYTES] ?: zeros;
      if (are_pages_equal(block + at, page)) continue;
      const ssize_t size = length - at < PAGE_BYTES ? length - at : PAGE_BYTES;
      require(pwrite(fd, page, size, offset + at) == size, "restore a file");
      has_differed = true;
    }
  return has_differed;
}
