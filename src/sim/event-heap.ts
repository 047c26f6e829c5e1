/** An event that is too far in the future for the buckets of `EventQueue`. Its fields are those of the queue. */
interface QueuedEvent {
  readonly kind: number;
  readonly host: number;
  readonly a: number;
  readonly b: number;
  readonly reference: unknown;
}

interface Entry {
  readonly tick: number;
  readonly order: number;
  readonly event: QueuedEvent;
}

/**
 * The events that are too far in the future for the buckets of `EventQueue`, in a binary heap that is ordered by tick
 * and insertion. The children of entry i are the entries 2i + 1 and 2i + 2.
 */
export class EventHeap {
  readonly #heap: Entry[] = [];
  #order = 0;

  push(tick: number, event: QueuedEvent): void {
    const heap = this.#heap;
    const entry = { tick, order: this.#order, event };
    this.#order += 1;
    let child = heap.push(entry) - 1;
    while (child > 0) {
      const parent = (child - 1) >> 1;
      const parentEntry = heap[parent];
      if (parentEntry === undefined || !precedes(entry, parentEntry)) break;
      heap[child] = parentEntry;
      child = parent;
    }
    heap[child] = entry;
  }

  /** Removes the first event that is due by this tick. */
  takeUpTo(tick: number): QueuedEvent | undefined {
    const first = this.#heap[0];
    if (first === undefined || first.tick > tick) return undefined;
    const last = this.#heap.pop();
    if (last !== undefined && this.#heap.length > 0) this.#sink(last);
    return first.event;
  }

  #sink(entry: Entry): void {
    const heap = this.#heap;
    let parent = 0;
    for (;;) {
      let child = 2 * parent + 1;
      const left = heap[child];
      if (left === undefined) break;
      const right = heap[child + 1];
      if (right !== undefined && precedes(right, left)) child += 1;
      const earlierChild = heap[child];
      if (earlierChild === undefined || !precedes(earlierChild, entry)) break;
      heap[parent] = earlierChild;
      parent = child;
    }
    heap[parent] = entry;
  }
}

function precedes(a: Entry, b: Entry): boolean {
  return a.tick !== b.tick ? a.tick < b.tick : a.order < b.order;
}
