/** The array is compacted once the consumed slots at its front outnumber the remaining items by this many. */
const COMPACTION_SLACK = 512;

/** A FIFO queue with amortized constant-time `shift`. Items must not be `undefined`. */
export class Queue<T> {
  #items: (T | undefined)[] = [];
  #firstIndex = 0;
  /** The slots from here on are free. A queue that is often empty reuses them, and so allocates nothing. */
  #endIndex = 0;

  get length(): number {
    return this.#endIndex - this.#firstIndex;
  }

  get first(): T | undefined {
    return this.length === 0 ? undefined : this.#items[this.#firstIndex];
  }

  push(item: T): void {
    this.#items[this.#endIndex] = item;
    this.#endIndex += 1;
  }

  shift(): T | undefined {
    const { first } = this;
    if (first === undefined) return undefined;
    // Clear the slot, so that the item can be garbage-collected before the next compaction.
    this.#items[this.#firstIndex] = undefined;
    this.#firstIndex += 1;
    const isSparse = this.#firstIndex > COMPACTION_SLACK + this.length;
    if (isSparse) this.#items = this.#items.slice(this.#firstIndex, this.#endIndex);
    if (isSparse || this.length === 0) {
      this.#endIndex = this.length;
      this.#firstIndex = 0;
    }
    return first;
  }
}
