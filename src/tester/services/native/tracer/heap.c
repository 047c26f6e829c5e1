/**
 * Replaces the C library's allocator, which both musl and glibc allow. With it all of the tracer's state lies in its
 * variables and its heap, so a snapshot can copy that state without knowing any module.
 */
#include "heap.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

/** Has a size of 1 << `order` bytes, including this header. */
struct block {
  size_t order;
  struct block *next_free;
};
enum { MIN_ORDER = 6, MAX_ORDER = 46, GROWTH = 1 << 16 };

static struct block *free_blocks[MAX_ORDER + 1];
static char *heap_start, *heap_top, *heap_end;

static struct block *add_block(size_t size) {
  if (heap_start == NULL) heap_start = heap_top = heap_end = (char *)((syscall(SYS_brk, 0) + 15) & ~15l);
  if (size > (size_t)(heap_end - heap_top)) {
    char *const wanted = heap_top + size + GROWTH;
    // After a restore the break may be higher than `heap_end`. It never moves down, since later snapshots need it.
    if ((char *)syscall(SYS_brk, 0) < wanted && (char *)syscall(SYS_brk, wanted) < wanted) return NULL;
    heap_end = wanted;
  }
  heap_top += size;
  return (struct block *)(heap_top - size);
}

static size_t get_capacity(size_t order) {
  return ((size_t)1 << order) - sizeof(struct block);
}

static void *allocate(size_t size) {
  size_t order = MIN_ORDER;
  while (get_capacity(order) < size)
    if (++order > MAX_ORDER) return NULL;
  struct block *block = free_blocks[order];
  if (block != NULL) free_blocks[order] = block->next_free;
  else if ((block = add_block((size_t)1 << order)) == NULL) return NULL;
  block->order = order;
  return block + 1;
}

void *malloc(size_t size) {
  return allocate(size);
}

void *calloc(size_t count, size_t size) {
  // The compiler would turn `malloc` and `memset` into a call of this function.
  void *bytes = __builtin_mul_overflow(count, size, &size) ? NULL : allocate(size);
  return bytes == NULL ? NULL : memset(bytes, 0, size);
}

void free(void *bytes) {
  if (bytes == NULL) return;
  struct block *block = (struct block *)bytes - 1;
  block->next_free = free_blocks[block->order];
  free_blocks[block->order] = block;
}

void *realloc(void *bytes, size_t size) {
  if (bytes == NULL) return allocate(size);
  const size_t capacity = get_capacity(((struct block *)bytes - 1)->order);
  if (size <= capacity) return bytes;
  void *larger = allocate(size);
  if (larger == NULL) return NULL;
  memcpy(larger, bytes, capacity);
  free(bytes);
  return larger;
}

/** The bounds of the writable data. data_start.lds defines the first, and end(3) describes the others. */
extern char data_start_address[], _edata[], _end[];

struct range get_initialized_variables(void) {
  return (struct range){ data_start_address, _edata - data_start_address };
}

struct range get_zeroed_variables(void) {
  return (struct range){ _edata, _end - _edata };
}

struct range get_heap(void) {
  return (struct range){ heap_start, heap_top - heap_start };
}
