// A heap that is zeroed, and reused only much later. Some solutions read what they have deleted, or never wrote, and
// then depend on every earlier allocation, including those of bridge.cpp. With this heap, those do not matter.
#include <cstdlib>
#include <deque>
#include <new>
#include <unordered_map>

namespace {

// A deleted block is freed once later ones add up to this.
const size_t QUARANTINE_BYTES = 64 << 20;
const size_t BLOCK_OVERHEAD_BYTES = 32;

struct Heap {
  std::unordered_map<void *, size_t> sizes;
  std::deque<std::pair<void *, size_t>> quarantine;
  size_t quarantinedBytes = 0;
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
  getHeap().sizes[block] = size + BLOCK_OVERHEAD_BYTES;
  isBookkeeping = false;
  return block;
}

// Ignores a block that did not come from `new`, or was deleted before.
void operator delete(void *block) noexcept {
  if (isBookkeeping) return free(block);
  isBookkeeping = true;
  Heap &heap = getHeap();
  const auto found = heap.sizes.find(block);
  if (found != heap.sizes.end()) {
    heap.quarantine.push_back(*found);
    heap.quarantinedBytes += found->second;
    heap.sizes.erase(found);
  }
  for (; heap.quarantinedBytes > QUARANTINE_BYTES; heap.quarantine.pop_front()) {
    free(heap.quarantine.front().first);
    heap.quarantinedBytes -= heap.quarantine.front().second;
  }
  isBookkeeping = false;
}

void operator delete(void *block, size_t) noexcept { operator delete(block); }
