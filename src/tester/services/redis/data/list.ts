import { assert } from '../../../../base/lib/assert.ts';

/**
 * The value of a Redis list: a deque with amortized O(1) access to both ends and by index. It is stored as
 * two arrays, with the front part reversed: `a b c d` could be `#front = [b, a]` and `#back = [c, d]`.
 */
export class List {
  #front: string[] = [];
  #back: string[];

  constructor(items: readonly string[] = []) {
    this.#back = [...items];
  }

  get size(): number {
    return this.#front.length + this.#back.length;
  }

  /** Returns the item at `index`, or undefined if it is out of range, as any negative index is. */
  at(index: number): string | undefined {
    const { length } = this.#front;
    return index < length ? this.#front[length - 1 - index] : this.#back[index - length];
  }

  replace(index: number, item: string): void {
    assert(index >= 0 && index < this.size, 'an index within the list, not', index);
    const { length } = this.#front;
    if (index < length) this.#front[length - 1 - index] = item;
    else this.#back[index - length] = item;
  }

  push(item: string, end: ListEnd): void {
    this.#arrayAt(end).push(item);
  }

  pop(end: ListEnd): string | undefined {
    if (this.#arrayAt(end).length === 0) this.#rebalance(end);
    return this.#arrayAt(end).pop();
  }

  /** Returns the items from `start` to `stop`, inclusive. */
  slice(start: number, stop: number): string[] {
    const items: string[] = [];
    for (let index = start; index <= stop; index += 1) items.push(this.at(index) ?? '');
    return items;
  }

  toArray(): string[] {
    return [...this.#front.toReversed(), ...this.#back];
  }

  #arrayAt(end: ListEnd): string[] {
    return end === 'left' ? this.#front : this.#back;
  }

  /** Refills the empty array at `end` with half of the other array's items. */
  #rebalance(end: ListEnd): void {
    const oppositeItems = end === 'left' ? this.#back : this.#front;
    const moved = oppositeItems.splice(0, Math.ceil(oppositeItems.length / 2)).reverse();
    if (end === 'left') this.#front = moved;
    else this.#back = moved;
  }
}

export type ListEnd = 'left' | 'right';
