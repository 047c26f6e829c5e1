/** A word with all 32 bits set. */
const FULL_WORD = -1;

/**
 * The operations that the `Search` has linearized so far, as a bitset with an incremental hash.
 *
 * Required (completed) operations get the first bits, in call order. The search takes them roughly in that
 * order, so their words look like `full... mixed... empty...` and only the mixed range [#low, #high) is
 * stored or compared. Optional operations (unknown outcome) may never be taken, so they follow in separate
 * words that are always stored.
 */
export class LinearizedSet {
  readonly #words: Int32Array;
  readonly #requiredWords: number;
  /** All words below this index are full. */
  #low = 0;
  /** All required words at or above this index are empty. */
  #high = 0;
  hash = 0;

  constructor(requiredCount: number, optionalCount: number) {
    // A word has 32 bits: `>>> 5` divides by 32, and `& 31` gives the remainder.
    this.#requiredWords = (requiredCount + 31) >>> 5;
    this.#words = new Int32Array(this.#requiredWords + ((optionalCount + 31) >>> 5));
  }

  /** Index of the first bit for optional operations. */
  get optionalStart(): number {
    return this.#requiredWords << 5;
  }

  has(bit: number): boolean {
    return (((this.#words[bit >>> 5] ?? 0) >>> (bit & 31)) & 1) === 1;
  }

  add(bit: number): void {
    const word = bit >>> 5;
    this.#words[word] = (this.#words[word] ?? 0) | (1 << (bit & 31));
    this.hash ^= mixBit(bit);
    if (word >= this.#requiredWords) return;
    if (word >= this.#high) this.#high = word + 1;
    while (this.#low < this.#high && this.#words[this.#low] === FULL_WORD) this.#low++;
  }

  delete(bit: number): void {
    const word = bit >>> 5;
    this.#words[word] = (this.#words[word] ?? 0) & ~(1 << (bit & 31));
    this.hash ^= mixBit(bit);
    if (word >= this.#requiredWords) return;
    if (word < this.#low) this.#low = word;
    while (this.#high > 0 && this.#words[this.#high - 1] === 0) this.#high--;
    // Keep the range well-formed, so that equal sets serialize equally.
    if (this.#low > this.#high) this.#low = this.#high;
  }

  /** Upper bound on the words that `write` emits, not counting its two-word header. */
  get maxWords(): number {
    return this.#words.length;
  }

  /** Serializes the set into `target` at `start`, as `[low, high, ...words]`. Returns the end offset. */
  write(target: Int32Array, start: number): number {
    const words = this.#words;
    target[start] = this.#low;
    target[start + 1] = this.#high;
    let position = start + 2;
    for (let word = this.#low; word < this.#high; word++) target[position++] = words[word] ?? 0;
    for (let word = this.#requiredWords; word < words.length; word++) target[position++] = words[word] ?? 0;
    return position;
  }

  /** Returns true if this set equals the set that `write` serialized into `serialized` at `start`. */
  equals(serialized: Int32Array, start: number): boolean {
    if (serialized[start] !== this.#low || serialized[start + 1] !== this.#high) return false;
    const words = this.#words;
    let position = start + 2;
    for (let word = this.#low; word < this.#high; word++)
      if (serialized[position++] !== words[word]) return false;
    for (let word = this.#requiredWords; word < words.length; word++)
      if (serialized[position++] !== words[word]) return false;
    return true;
  }
}

/** Hashes a bit index with MurmurHash3-style mixing. A set's hash is the XOR over its bits. */
function mixBit(bit: number): number {
  let x = Math.imul(bit + 0x7f4a7c15, 0x9e3779b1);
  x = Math.imul(x ^ (x >>> 16), 0x85ebca6b);
  return x ^ (x >>> 13);
}
