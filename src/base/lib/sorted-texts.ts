import { findPartitionPoint } from './lower-bound.ts';
import { compareText } from './order.ts';

/** A block is split when it grows beyond this size. New blocks start half full. */
const MAX_BLOCK_SIZE = 512;

/**
 * A set of strings sorted in code-unit order, used as the key index of a replica. It is stored as a list of
 * small sorted blocks, so that an insertion moves only a few hundred elements even in a set of millions.
 */
export class SortedTexts<Text extends string> {
  /** In ascending order. No block is empty. */
  readonly #blocks: Text[][] = [];

  constructor(texts: Iterable<Text>) {
    const sorted = [...new Set(texts)].sort(compareText);
    for (let start = 0; start < sorted.length; start += MAX_BLOCK_SIZE / 2)
      this.#blocks.push(sorted.slice(start, start + MAX_BLOCK_SIZE / 2));
  }

  add(text: Text): void {
    // A string above all others goes into the last block.
    const blockIndex = Math.min(this.#findBlock(text), this.#blocks.length - 1);
    const block = this.#blocks[blockIndex];
    if (block === undefined) {
      this.#blocks.push([text]);
      return;
    }
    const textIndex = findInBlock(block, text);
    if (block[textIndex] === text) return;
    block.splice(textIndex, 0, text);
    if (block.length > MAX_BLOCK_SIZE)
      this.#blocks.splice(blockIndex + 1, 0, block.splice(MAX_BLOCK_SIZE / 2));
  }

  delete(text: Text): void {
    const blockIndex = this.#findBlock(text);
    const block = this.#blocks[blockIndex];
    if (block === undefined) return;
    const textIndex = findInBlock(block, text);
    if (block[textIndex] !== text) return;
    block.splice(textIndex, 1);
    if (block.length === 0) this.#blocks.splice(blockIndex, 1);
  }

  clear(): void {
    this.#blocks.length = 0;
  }

  /** Returns a sorted copy. It is many times faster than `flat` or an iterator. */
  toArray(): readonly Text[] {
    const texts = new Array<Text>(this.#blocks.reduce((count, block) => count + block.length, 0));
    let index = 0;
    for (const block of this.#blocks) for (const text of block) texts[index++] = text;
    return texts;
  }

  /** Yields the strings at or after `start`. The set must not be modified during the iteration. */
  *from(start: string): Iterable<Text> {
    const blockIndex = this.#findBlock(start);
    const block = this.#blocks[blockIndex];
    if (block === undefined) return;
    yield* block.slice(findInBlock(block, start));
    for (let next = blockIndex + 1; next < this.#blocks.length; next += 1) yield* this.#blocks[next] ?? [];
  }

  /**
   * Yields the strings for which `isBelow` holds, in descending order. It must hold up to some string, and
   * for no later one. The set must not be modified during the iteration.
   */
  *descending(isBelow: (text: string) => boolean): Iterable<Text> {
    const blocks = this.#blocks;
    const blockCount = findPartitionPoint(blocks.length, (index) => isBelow(blocks[index]?.[0] ?? ''));
    yield* blocks[blockCount - 1]?.filter(isBelow).reverse() ?? [];
    for (let index = blockCount - 2; index >= 0; index -= 1) yield* blocks[index]?.toReversed() ?? [];
  }

  /** Returns the index of the first block whose last string is at or after `text`, or the block count. */
  #findBlock(text: string): number {
    return findPartitionPoint(this.#blocks.length, (index) => (this.#blocks[index]?.at(-1) ?? '') < text);
  }
}

/** Yields the union of two ascending sequences of distinct strings, in ascending order. */
export function* mergeSorted<Text extends string>(
  first: Iterable<Text>,
  second: Iterable<Text>,
): Iterable<Text> {
  const others = second[Symbol.iterator]();
  let other = others.next();
  for (const text of first) {
    for (; other.done !== true && other.value <= text; other = others.next())
      if (other.value !== text) yield other.value;
    yield text;
  }
  for (; other.done !== true; other = others.next()) yield other.value;
}

/** Returns the index of the first string in `block` that is at or after `text`, or the block's length. */
function findInBlock(block: readonly string[], text: string): number {
  return findPartitionPoint(block.length, (index) => (block[index] as string) < text);
}
