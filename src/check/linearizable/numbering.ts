/**
 * Assigns dense numbers 0, 1, 2, ... to integer keys. A fixed-size hash table with linear probing, used by
 * the linearizability search to renumber the few values of one key.
 */
export class Numbering {
  readonly #keys: Int32Array;
  /** The assigned number plus one. 0 marks an empty slot. */
  readonly #numbers: Int32Array;
  size = 0;

  /** @param maxKeys an upper bound on the number of distinct keys; the table does not grow */
  constructor(maxKeys: number) {
    // A power of two, so that a mask can wrap the index, and at most half full, so that probes stay short.
    let slotCount = 4;
    while (slotCount < 2 * maxKeys) slotCount *= 2;
    this.#keys = new Int32Array(slotCount);
    this.#numbers = new Int32Array(slotCount);
  }

  /** Returns the number of `key`, assigning the next unused number if the key is new. */
  findOrAdd(key: number): number {
    const slot = this.#findSlot(key);
    const numberPlusOne = this.#numbers[slot] ?? 0;
    if (numberPlusOne !== 0) return numberPlusOne - 1;
    this.#keys[slot] = key;
    this.#numbers[slot] = ++this.size;
    return this.size - 1;
  }

  has(key: number): boolean {
    return this.#numbers[this.#findSlot(key)] !== 0;
  }

  /** Returns the slot that holds `key`, or the empty slot where it belongs. */
  #findSlot(key: number): number {
    const keys = this.#keys;
    const numbers = this.#numbers;
    const mask = keys.length - 1;
    // Fibonacci hashing. The lowest bits of the product are the weakest, so drop them.
    let slot = (Math.imul(key, 0x9e3779b1) >>> 7) & mask;
    while (numbers[slot] !== 0 && keys[slot] !== key) slot = (slot + 1) & mask;
    return slot;
  }
}
