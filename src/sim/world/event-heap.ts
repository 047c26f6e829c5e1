/** An event in object form. See `EVENT_KIND` for the fields. */
export interface QueuedEvent {
  readonly kind: number;
  readonly target: number;
  readonly arg1: number;
  readonly arg2: number;
  readonly reference: unknown;
}

interface Entry {
  readonly tick: number;
  /** Insertion sequence number, which breaks ties between events of the same tick. */
  readonly order: number;
  readonly event: QueuedEvent;
}

/**
 * Overflow storage for `EventQueue`: holds the events that are too far in the future for its buckets. A
 * binary min-heap ordered by tick, then by insertion order.
 */
export class EventHeap {
  readonly #heap: Entry[] = [];
  #insertionCount = 0;

  push(tick: number, event: QueuedEvent): void {
    const heap = this.#heap;
    const entry = { tick, order: this.#insertionCount, event };
    this.#insertionCount += 1;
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

  /** Removes and returns the earliest event if it is due at or before `tick`. */
  popDue(tick: number): QueuedEvent | undefined {
    const first = this.#heap[0];
    if (first === undefined || first.tick > tick) return undefined;
    const last = this.#heap.pop();
    if (last !== undefined && this.#heap.length > 0) this.#siftDown(last);
    return first.event;
  }

  /** Puts `entry` at the root and moves it down until the heap is ordered again. */
  #siftDown(entry: Entry): void {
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
