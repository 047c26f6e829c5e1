import { compareText } from './order.ts';

/** The largest number of texts in a block; a larger block is split. New blocks are half full, with room for more. */
const MAX_BLOCK_SIZE = 512;

/**
 * A sorted set of texts, in code-unit order. It is stored in blocks, so that adding a text costs the same with a
 * million of them.
 */
export class SortedTexts<Text extends string> {
  /** No block is empty. */
  readonly #blocks: Text[][] = [];

  constructor(texts: Iterable<Text>) {
    const sorted = [...new Set(texts)].sort(compareText);
    for (let start = 0; start < sorted.length; start += MAX_BLOCK_SIZE / 2)
      this.#blocks.push(sorted.slice(start, start + MAX_BLOCK_SIZE / 2));
  }

  add(text: Text): void {
    const blockIndex = Math.min(this.#findBlock(text), this.#blocks.length - 1);
    const block = this.#blocks[blockIndex];
    if (block === undefined) return void this.#blocks.push([text]);
    const textIndex = findLowerBound(block.length, (index) => block[index], text);
    if (block[textIndex] === text) return;
    block.splice(textIndex, 0, text);
    if (block.length > MAX_BLOCK_SIZE)
      this.#blocks.splice(blockIndex + 1, 0, block.splice(MAX_BLOCK_SIZE / 2));
  }

  delete(text: Text): void {
    const blockIndex = this.#findBlock(text);
    const block = this.#blocks[blockIndex];
    if (block === undefined) return;
    const textIndex = findLowerBound(block.length, (index) => block[index], text);
    if (block[textIndex] !== text) return;
    block.splice(textIndex, 1);
    if (block.length === 0) this.#blocks.splice(blockIndex, 1);
  }

  /** Iterates from the first text that is not before `start`. The set must not change meanwhile. */
  *from(start: string): Iterable<Text> {
    const blockIndex = this.#findBlock(start);
    const block = this.#blocks[blockIndex];
    if (block === undefined) return;
    yield* block.slice(findLowerBound(block.length, (index) => block[index], start));
    for (let next = blockIndex + 1; next < this.#blocks.length; next += 1) yield* this.#blocks[next] ?? [];
  }

  /** The first block whose last text is not before this one; the number of blocks if there is none. */
  #findBlock(text: string): number {
    return findLowerBound(this.#blocks.length, (index) => this.#blocks[index]?.at(-1), text);
  }
}

/** The index of the first of `count` texts that is not before `text`, by binary search; `count` if there is none. */
function findLowerBound(count: number, textAt: (index: number) => string | undefined, text: string): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareText(textAt(middle) ?? '', text) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}
