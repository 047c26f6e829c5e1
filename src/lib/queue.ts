/**
 * Removed items leave empty places at the front of the array. It is compacted when they outnumber the items by this.
 */
const MIN_FREED_PLACES = 512;

/** A first-in, first-out queue. Removing the first item rarely moves the others. */
export class Queue<T> {
  #items: (T | undefined)[] = [];
  /** The index of the first item. */
  #firstIndex = 0;

  get length(): number {
    return this.#items.length - this.#firstIndex;
  }

  get first(): T | undefined {
    return this.length === 0 ? undefined : this.#items[this.#firstIndex];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  shift(): T | undefined {
    const { first } = this;
    if (first === undefined) return undefined;
    this.#items[this.#firstIndex] = undefined;
    this.#firstIndex += 1;
    if (this.length === 0 || this.#firstIndex > MIN_FREED_PLACES + this.length) {
      this.#items = this.#items.slice(this.#firstIndex);
      this.#firstIndex = 0;
    }
    return first;
  }
}
