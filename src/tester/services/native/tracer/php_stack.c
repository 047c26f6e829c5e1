/**
 * Reads the stack of a PHP script from the memory of its process, since PHP gives a script no hook into its drivers.
 * The offsets are those of Zend/zend_compile.h, zend_execute.h and zend_types.h. Two fields move between versions, and are
 * found by their neighbours. If they are not found, there is no stack.
 */
#include "php_stack.h"

#include <elf.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { WORD = sizeof(uint64_t), USER_FUNCTION = 2, OP_LINE = 24, STRING_TEXT = 24, STACK_PAGE_END = 8, MAX_FRAMES = 10000 };

/** The start of `zend_execute_data`. */
struct frame {
  uint64_t op, call, return_value, function, this[2], previous;
};

static bool read_at(int fd, uint64_t offset, void *to, size_t size) {
  return pread(fd, to, size, (off_t)offset) == (ssize_t)size;
}

/** Returns the address of `executor_globals` if an ELF file that is loaded at `base` defines it, or 0; see elf(5). */
static uint64_t find_symbol(int fd, uint64_t base) {
  static const char wanted[] = "executor_globals";
  Elf64_Ehdr header;
  Elf64_Shdr table = { 0 }, names;
  if (!read_at(fd, 0, &header, sizeof header) || memcmp(header.e_ident, ELFMAG, SELFMAG) != 0) return 0;
  for (uint64_t i = 0; table.sh_type != SHT_DYNSYM; i++)
    if (i == header.e_shnum || !read_at(fd, header.e_shoff + i * sizeof table, &table, sizeof table)) return 0;
  if (!read_at(fd, header.e_shoff + table.sh_link * sizeof names, &names, sizeof names)) return 0;
  Elf64_Sym symbol;
  for (uint64_t at = 0; at < table.sh_size && read_at(fd, table.sh_offset + at, &symbol, sizeof symbol); at += sizeof symbol) {
    char name[sizeof wanted];
    if (ELF64_ST_TYPE(symbol.st_info) != STT_OBJECT || symbol.st_shndx == SHN_UNDEF) continue;
    if (read_at(fd, names.sh_offset + symbol.st_name, name, sizeof name) && memcmp(name, wanted, sizeof name) == 0)
      return symbol.st_value + (header.e_type == ET_DYN ? base : 0);
  }
  return 0;
}

/** Returns 0 unless the process has PHP, as its executable or as a module. A thread-safe build has no such variable. */
uint64_t find_php_globals(pid_t tid) {
  char line[PATH_MAX + 128];
  uint64_t found = 0, start, offset;
  sprintf(line, "/proc/%d/maps", tid);
  FILE *maps = fopen(line, "re");
  if (maps == NULL) return 0;
  while (found == 0 && fgets(line, sizeof line, maps) != NULL) {
    line[strcspn(line, "\n")] = 0;
    const char *path = strchr(line, '/'), *name = strrchr(line, '/');
    if (path == NULL || name == NULL || strstr(name, "php") == NULL) continue;
    const int fd = sscanf(line, "%lx-%*x %*s %lx", &start, &offset) == 2 && offset == 0 ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) continue;
    found = find_symbol(fd, start);
    close(fd);
  }
  fclose(maps);
  return found;
}

/** `current_execute_data` follows `vm_stack_top`, `vm_stack_end`, `vm_stack` and `vm_stack_page_size`. */
static uint64_t find_top_frame(pid_t tid, uint64_t globals) {
  uint64_t words[128], page_end;
  if (!read_memory(tid, globals, words, sizeof words)) return 0;
  for (size_t i = 0; i + 4 < sizeof words / WORD; i++) {
    const uint64_t top = words[i], end = words[i + 1], page = words[i + 2];
    if (page < top && top <= end && read_memory(tid, page + STACK_PAGE_END, &page_end, WORD) && page_end == end) return words[i + 4];
  }
  return 0;
}

/** In a `zend_op_array`, `filename` is followed by the first and the last line of the function. */
static void add_frame(pid_t tid, const struct frame *frame, struct buffer *text) {
  uint64_t words[26];
  uint32_t line;
  char place[PATH_MAX + 16];
  if (!read_memory(tid, frame->function, words, sizeof words) || (uint8_t)words[0] != USER_FUNCTION) return;
  if (!read_memory(tid, frame->op + OP_LINE, &line, sizeof line)) return;
  for (size_t i = 1; i + 1 < sizeof words / WORD; i++) {
    if (line < (uint32_t)words[i + 1] || line > words[i + 1] >> 32) continue;
    size_t size = read_string(tid, words[i] + STRING_TEXT, place, PATH_MAX);
    if (size == PATH_MAX || place[0] != '/') continue;
    size += (size_t)sprintf(place + size, ":%u\n", line);
    memcpy(extend_buffer(text, size), place, size);
    return;
  }
}

/** Appends a line `FILE:LINE` for each frame, from the inside out. */
void read_php_stack(pid_t tid, uint64_t globals, struct buffer *text) {
  struct frame frame = { .previous = find_top_frame(tid, globals) };
  for (int i = 0; i < MAX_FRAMES && read_memory(tid, frame.previous, &frame, sizeof frame); i++) add_frame(tid, &frame, text);
}
