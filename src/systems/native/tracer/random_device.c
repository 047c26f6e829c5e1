/**
 * std::random_device of libstdc++ prefers RDSEED and RDRAND. Where those cannot be hidden, its method _M_getval is
 * overwritten in memory with a call of getrandom(2), in each executable and library that defines it. See elf(5).
 */
#include "random_device.h"

#include <elf.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#include "fs/fs.h"
#include "runtimes.h"

/** Returns a part of a file, or NULL if a damaged header has pointed outside it. */
static const void *get_part(struct iovec file, uint64_t offset, uint64_t size) {
  return offset <= file.iov_len && size <= file.iov_len - offset ? (const char *)file.iov_base + offset : NULL;
}

static bool is_text_at(struct iovec file, uint64_t offset, const char *text) {
  const char *found = get_part(file, offset, strlen(text) + 1);
  return found != NULL && strcmp(found, text) == 0;
}

/** A missing or damaged section reads as empty. */
static Elf64_Shdr get_section(struct iovec file, uint64_t index) {
  const Elf64_Ehdr *header = file.iov_base;
  const Elf64_Shdr *all = get_part(file, header->e_shoff, header->e_shnum * sizeof *all);
  return all != NULL && index < header->e_shnum && get_part(file, all[index].sh_offset, all[index].sh_size) ? all[index] : (Elf64_Shdr){ 0 };
}

static Elf64_Shdr find_section(struct iovec file, const char *name) {
  const Elf64_Ehdr *header = file.iov_base;
  uint64_t index = 0, names = get_section(file, header->e_shstrndx).sh_offset;
  while (index < header->e_shnum && !is_text_at(file, names + get_section(file, index).sh_name, name)) index++;
  return get_section(file, index);
}

/** Saves the search of most large files: those without exceptions, and those that use the shared library. */
static bool may_contain_libstdcxx(struct iovec file) {
  const Elf64_Shdr table = find_section(file, ".dynamic"), names = get_section(file, table.sh_link);
  const Elf64_Dyn *entries = get_part(file, table.sh_offset, table.sh_size);
  for (size_t i = 0; entries != NULL && i < table.sh_size / sizeof *entries; i++)
    if (entries[i].d_tag == DT_NEEDED && is_text_at(file, names.sh_offset + entries[i].d_un.d_val, "libstdc++.so.6")) return false;
  return find_section(file, ".gcc_except_table").sh_size > 0;
}

static const Elf64_Sym *find_method(struct iovec file, const char *table_name) {
  const Elf64_Shdr table = find_section(file, table_name), names = get_section(file, table.sh_link);
  const Elf64_Sym *symbols = get_part(file, table.sh_offset, table.sh_size);
  for (size_t i = 0; symbols != NULL && i < table.sh_size / sizeof *symbols; i++)
    if (symbols[i].st_size > 0 && is_text_at(file, names.sh_offset + symbols[i].st_name, "_ZNSt13random_device9_M_getvalEv")) return &symbols[i];
  return NULL;
}

/** Where the method is, from the start of its file and from the entry point. Both are 0 if it is not found. */
struct distances {
  uint64_t from_start, from_entry;
};

static struct distances locate_method(struct iovec file) {
  const Elf64_Ehdr *header = get_part(file, 0, sizeof *header);
  if (header == NULL || memcmp(header, ELFMAG, SELFMAG) != 0 || !may_contain_libstdcxx(file)) return (struct distances){ 0 };
  const Elf64_Sym *method = find_method(file, ".dynsym") ?: find_method(file, ".symtab");
  const Elf64_Shdr section = method != NULL ? get_section(file, method->st_shndx) : find_section(file, ".rodata");
  if (method != NULL) return (struct distances){ method->st_value - section.sh_addr + section.sh_offset, method->st_value - header->e_entry };
  const char message[] = "random_device: rdrand failed";
  if (memmem((const char *)header + section.sh_offset, section.sh_size, message, sizeof message) != NULL)
    add_notice("warning", 0, "draws random numbers from the processor, so a seed may not repeat its run; "
                             "do not strip its symbols, or use a machine that has cpuid_fault in /proc/cpuinfo");
  return (struct distances){ 0 };
}

/** The filter reports a private mapping only if it holds code. Such a call takes no virtual time and no turn. */
bool is_library_mapping(const struct thread *thread) {
  return thread->call.number == SYS_mmap && !(thread->call.arg4 & MAP_SHARED);
}

/** After mmap(address, size, protection, flags, file, offset). */
enum action seed_library(const struct thread *thread, int64_t address) {
  if (address < 0) return CONTINUE;
  const struct iovec file = map_program_file(thread, (int)thread->call.arg5);
  const uint64_t offset = locate_method(file).from_start, distance = offset - thread->call.arg6;
  if (offset != 0 && distance < thread->call.arg2) plant_random_function(thread->tid, (uint64_t)address + distance);
  munmap(file.iov_base, file.iov_len);
  return CONTINUE;
}

void seed_executable(const struct thread *thread, uint64_t entry_address) {
  const struct iovec file = map_program_file(thread, NO_FD);
  const uint64_t distance = locate_method(file).from_entry;
  if (distance != 0) plant_random_function(thread->tid, entry_address + distance);
  munmap(file.iov_base, file.iov_len);
}
