// A heap that is zeroed, and reused only much later. Some solutions read what they have deleted, or never wrote, and
// then depend on every earlier allocation, including those of bridge.cpp. With this heap, those do not matter.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <new>
#include <unordered_map>
#include <vector>

namespace {

// A deleted block is freed once later ones add up to this.
const size_t QUARANTINE_BYTES = 64 << 20;
const size_t BLOCK_OVERHEAD_BYTES = 32;
// `calloc` returns multiples of this.
const size_t ALIGNMENT = 16;
const size_t REGION_BYTES = 1 << 16;

struct Heap {
  // The size of the live block at each address, or 0. A map of single blocks would cost more than the student's code.
  std::unordered_map<uintptr_t, std::vector<uint32_t>> regions;
  std::deque<std::pair<void *, size_t>> quarantine;
  size_t quarantinedBytes = 0;

  uint32_t &findSize(void *block) {
    std::vector<uint32_t> &sizes = regions[(uintptr_t)block / REGION_BYTES];
    sizes.resize(REGION_BYTES / ALIGNMENT);
    return sizes[(uintptr_t)block % REGION_BYTES / ALIGNMENT];
  }
};

// The containers of `Heap` allocate too, and those blocks are not tracked.
bool isBookkeeping;

// It is never destroyed, since static destructors still delete.
Heap &getHeap() {
  static Heap *heap = new Heap;
  return *heap;
}

}  // namespace

// Solutions set only some bytes of a message. The linker's --wrap leads their calls here.
extern "C" void *__wrap_malloc(size_t size) { return calloc(size ? size : 1, 1); }

void *operator new(size_t size) {
  void *block = calloc(size ? size : 1, 1);
  if (!block) throw std::bad_alloc();
  if (isBookkeeping) return block;
  isBookkeeping = true;
  getHeap().findSize(block) = std::min(size, QUARANTINE_BYTES) + BLOCK_OVERHEAD_BYTES;
  isBookkeeping = false;
  return block;
}

// Ignores a block that did not come from `new`, or was deleted before.
void operator delete(void *block) noexcept {
  if (isBookkeeping) return free(block);
  if ((uintptr_t)block % ALIGNMENT != 0) return;
  isBookkeeping = true;
  Heap &heap = getHeap();
  uint32_t &size = heap.findSize(block);
  if (size > 0) heap.quarantine.push_back({block, size});
  heap.quarantinedBytes += size;
  size = 0;
  for (; heap.quarantinedBytes > QUARANTINE_BYTES; heap.quarantine.pop_front()) {
    free(heap.quarantine.front().first);
    heap.quarantinedBytes -= heap.quarantine.front().second;
  }
  isBookkeeping = false;
}

void operator delete(void *block, size_t) noexcept { operator delete(block); }
