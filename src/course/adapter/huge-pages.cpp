// The framework's `EmulNet` clears 29 MB, and the page faults of that took a fifth of a run. The linker's --wrap leads the
// student's calls of `operator new` here. All blocks stay where they would be, and the usual call is only a jump.
#include <sys/mman.h>

#include <cstddef>
#include <cstdint>

extern "C" void *__real__Znwm(size_t);

namespace {

const size_t HUGE_PAGE_BYTES = 2 << 20;

__attribute__((noinline)) void *allocateLarge(size_t size) {
  char *block = (char *)__real__Znwm(size);
  const size_t skipped = -(uintptr_t)block % HUGE_PAGE_BYTES;
  madvise(block + skipped, size - skipped, MADV_HUGEPAGE);
  return block;
}

}  // namespace

extern "C" void *__wrap__Znwm(size_t size) { return size < HUGE_PAGE_BYTES ? __real__Znwm(size) : allocateLarge(size); }
