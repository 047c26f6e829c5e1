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

static const char METHOD_NAME[] = "_ZNSt13random_device9_M_getvalEv";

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

static bool needs_shared_libstdcxx(struct iovec file) {
  const Elf64_Shdr table = find_section(file, ".dynamic"), names = get_section(file, table.sh_link);
  const Elf64_Dyn *entries = get_part(file, table.sh_offset, table.sh_size);
  for (size_t i = 0; entries != NULL && i < table.sh_size / sizeof *entries; i++)
    if (entries[i].d_tag == DT_NEEDED && is_text_at(file, names.sh_offset + entries[i].d_un.d_val, "libstdc++.so.6")) return true;
  return false;
}

static bool has_bytes(struct iovec file, const char *section_name, const void *bytes, size_t size) {
  const Elf64_Shdr section = find_section(file, section_name);
  return memmem((const char *)file.iov_base + section.sh_offset, section.sh_size, bytes, size) != NULL;
}

/** The section .gnu.hash has the hash of each exported name, except for its lowest bit. */
static bool may_export_method(struct iovec file) {
  uint32_t hash = 5381;
  for (const char *letter = METHOD_NAME; *letter != 0; letter++) hash = hash * 33 + (uint8_t)*letter;
  return has_bytes(file, ".gnu.hash", (const char *)&hash + 1, sizeof hash - 1);
}

/** The error message of RDRAND gives away a stripped copy. Its wording depends on the version of GCC. */
static bool has_stripped_copy(struct iovec file) {
  const char newer[] = "random_device: rdrand failed", older[] = "random_device::__x86_rdrand(void)";
  return has_bytes(file, ".rodata", newer, sizeof newer) || has_bytes(file, ".rodata", older, sizeof older);
}

static const Elf64_Sym *find_method(struct iovec file, const char *table_name) {
  const Elf64_Shdr table = find_section(file, table_name), names = get_section(file, table.sh_link);
  const Elf64_Sym *symbols = get_part(file, table.sh_offset, table.sh_size);
  for (size_t i = 0; symbols != NULL && i < table.sh_size / sizeof *symbols; i++)
    if (symbols[i].st_size > 0 && is_text_at(file, names.sh_offset + symbols[i].st_name, METHOD_NAME)) return &symbols[i];
  return NULL;
}

/** Where the method is, from the start of its file and from the entry point. Both are 0 if it is not found. */
struct distances {
  uint64_t from_start, from_entry;
};

static struct distances locate_method(struct iovec file) {
  const Elf64_Ehdr *header = get_part(file, 0, sizeof *header);
  if (header == NULL || memcmp(header, ELFMAG, SELFMAG) != 0) return (struct distances){ 0 };
  // A file without exceptions has no copy of libstdc++, which saves the search of most files.
  if (find_section(file, ".gcc_except_table").sh_size == 0) return (struct distances){ 0 };
  // A file that also uses the shared library exports any copy of its own. A search of Node's symbols would slow each start.
  if (needs_shared_libstdcxx(file) && !may_export_method(file)) return (struct distances){ 0 };
  const Elf64_Sym *method = find_method(file, ".dynsym") ?: find_method(file, ".symtab");
  if (method == NULL && has_stripped_copy(file))
    add_notice("warning", 0, "has a stripped copy of libstdc++, so a seed may not repeat its run if it uses std::random_device; "
                             "do not strip its symbols, or use a machine that has cpuid_fault in /proc/cpuinfo");
  if (method == NULL) return (struct distances){ 0 };
  const Elf64_Shdr section = get_section(file, method->st_shndx);
  return (struct distances){ method->st_value - section.sh_addr + section.sh_offset, method->st_value - header->e_entry };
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
