import { assert } from '../lib/assert.ts';
import { findPartitionPoint } from '../lib/lower-bound.ts';
import type { Row } from './column.ts';

const BLOCK_BITS = 9;
const BLOCK_ROWS = 1 << BLOCK_BITS;
/** An only block begins this small, and grows fourfold. */
const MIN_ROWS = 8;

/** The place before a row, or after the last of a block. It is valid until the next insertion or removal. */
export type Place = number;

/** The order of rows by their items, such as their keys. No two rows have equal items. */
export interface Ordering<Item> {
  readonly getItem: (row: Row) => Item;
  readonly isBelow: (a: Item, b: Item) => boolean;
  /** Like `isBelow(getItem(row), item)`, but faster. */
  readonly isRowBelow: (row: Row, item: Item) => boolean;
  /** Returns the length of the start that all items from `low` to `high` have. */
  readonly countCommon: (low: Item, high: Item) => number;
  /** Returns a number that is not lower for a higher item with the same common start. */
  readonly getHint: (item: Item, commonLength: number) => number;
}

interface Block<Item> {
  /** The block takes the items from this one up to the next block's. The first block takes lower ones too. */
  readonly fence: Item;
  commonLength: number;
  /** Twice the row, plus 1 if it is marked. */
  entries: Int32Array;
  hints: Float64Array;
  length: number;
  markedCount: number;
}

/**
 * Sorted rows, as a list of blocks, none of them empty. A row can be marked, and a walk over the marked rows passes a
 * block without any in one step.
 *
 * A search compares the hints in a block, and reads a row only if they are equal, since in a large table each row
 * misses the processor's caches. Source: Graefe and Larson, ICDE 2001 ("poor man's normalized keys").
 */
export class SortedRows<Item> {
  readonly #ordering: Ordering<Item>;
  #blocks: Block<Item>[] = [];
  /** Counts insertions and removals. */
  changeCount = 0;

  constructor(ordering: Ordering<Item>) {
    this.#ordering = ordering;
  }

  /** Returns the place of the item's row, or where that would be inserted. */
  search(item: Item): Place {
    const blocks = this.#blocks;
    const ordering = this.#ordering;
    let low = 0;
    for (let high = blocks.length - 1; low < high;) {
      const middle = (low + high + 1) >>> 1;
      if (ordering.isBelow(item, (blocks[middle] as Block<Item>).fence)) high = middle - 1;
      else low = middle;
    }
    const block = blocks[low];
    if (block === undefined) return 0;
    const hint = ordering.getHint(item, block.commonLength);
    let first = 0;
    for (let end = block.length; first < end;) {
      const middle = (first + end) >>> 1;
      const other = block.hints[middle] as number;
      if (other < hint || (other === hint && ordering.isRowBelow(getRow(block, middle), item)))
        first = middle + 1;
      else end = middle;
    }
    return toPlace(low, first);
  }

  /** Returns the place of the first row for which `isBefore` is false, for a `walk`. */
  find(isBefore: (row: Row) => boolean): Place {
    const blocks = this.#blocks;
    const count = findPartitionPoint(blocks.length, (index) =>
      isBefore(getRow(blocks[index] as Block<Item>, 0)),
    );
    if (count === 0) return 0;
    const block = blocks[count - 1] as Block<Item>;
    const offset = findPartitionPoint(block.length, (index) => isBefore(getRow(block, index)));
    return toPlace(count - 1, offset);
  }

  /** Returns undefined at the end of a block. */
  getRow(place: Place): Row | undefined {
    const block = this.#blocks[getBlockIndex(place)];
    return block === undefined || getOffset(place) === block.length
      ? undefined
      : getRow(block, getOffset(place));
  }

  /** @param place the result of `search(item)` */
  insert(place: Place, item: Item, row: Row, isMarked = false): void {
    const blockIndex = getBlockIndex(place);
    const offset = getOffset(place);
    const block = this.#blocks[blockIndex] ?? this.#addBlock(0, item, MIN_ROWS);
    if (block.length === BLOCK_ROWS) {
      // Rows that come in ascending order leave full blocks behind.
      if (offset === BLOCK_ROWS && block === this.#blocks.at(-1)) this.#split(blockIndex, BLOCK_ROWS, item);
      else this.#split(blockIndex, BLOCK_ROWS / 2, this.#ordering.getItem(getRow(block, BLOCK_ROWS / 2)));
      return this.insert(this.search(item), item, row, isMarked);
    }
    if (block.length === block.entries.length) {
      const short = { ...block };
      Object.assign(block, createBlock(block.fence, 4 * block.length));
      append(block, short, 0);
    }
    if (offset < block.length) shift(block, offset, offset + 1);
    block.entries[offset] = (row << 1) | Number(isMarked);
    block.hints[offset] = this.#ordering.getHint(item, block.commonLength);
    block.markedCount += Number(isMarked);
    block.length += 1;
    this.changeCount += 1;
  }

  remove(place: Place): void {
    this.mark(place, false);
    const blockIndex = getBlockIndex(place);
    const offset = getOffset(place);
    const block = this.#blocks[blockIndex] as Block<Item>;
    shift(block, offset + 1, offset);
    block.length -= 1;
    this.changeCount += 1;
    if (!this.#mergeWithNext(blockIndex) && !this.#mergeWithNext(blockIndex - 1) && block.length === 0)
      this.clear();
  }

  mark(place: Place, isMarked: boolean): void {
    const block = this.#blocks[getBlockIndex(place)] as Block<Item>;
    const entry = block.entries[getOffset(place)] as number;
    block.entries[getOffset(place)] = (entry & ~1) | Number(isMarked);
    block.markedCount += Number(isMarked) - (entry & 1);
  }

  clear(): void {
    this.#blocks = [];
    this.changeCount += 1;
  }

  /** Replaces the rows by those of `other`. `giveItem` is called for each in turn, and must give it a higher item. */
  copyFrom<Other>(other: SortedRows<Other>, giveItem: (row: Row) => Item): void {
    this.clear();
    for (const source of other.#blocks) {
      const fence = giveItem(getRow(source, 0));
      const block = this.#addBlock(this.#blocks.length, fence, source.entries.length);
      append(block, source, 0);
      for (let offset = 0; offset < block.length; offset += 1)
        block.hints[offset] = this.#ordering.getHint(
          offset === 0 ? fence : giveItem(getRow(block, offset)),
          0,
        );
    }
  }

  /** Yields the rows after a place, or with a `step` of −1 those before it. No row may come or go meanwhile. */
  *walk(place: Place, step: 1 | -1, which: 'all' | 'marked'): Generator<Row, undefined> {
    const { changeCount } = this;
    const requiredMark = Number(which === 'marked');
    const firstIndex = getBlockIndex(place);
    for (
      let blockIndex = firstIndex;
      blockIndex >= 0 && blockIndex < this.#blocks.length;
      blockIndex += step
    ) {
      const { entries, length, markedCount } = this.#blocks[blockIndex] as Block<Item>;
      if (markedCount < requiredMark) continue;
      const edge = blockIndex === firstIndex ? getOffset(place) : step === 1 ? 0 : length;
      for (let offset = step === 1 ? edge : edge - 1; offset >= 0 && offset < length; offset += step) {
        const entry = entries[offset] as number;
        if ((entry & 1) < requiredMark) continue;
        yield entry >> 1;
        assert(this.changeCount === changeCount, 'rows came or went during a walk');
      }
    }
  }

  #addBlock(blockIndex: number, fence: Item, capacity: number): Block<Item> {
    const block = createBlock(fence, capacity);
    this.#blocks.splice(blockIndex, 0, block);
    return block;
  }

  #split(blockIndex: number, keptCount: number, fence: Item): void {
    const block = this.#blocks[blockIndex] as Block<Item>;
    const upper = this.#addBlock(blockIndex + 1, fence, BLOCK_ROWS);
    append(upper, block, keptCount);
    const { commonLength } = block;
    upper.commonLength = commonLength;
    block.markedCount -= upper.markedCount;
    block.length = keptCount;
    for (const index of [blockIndex, blockIndex + 1])
      if (this.#countCommon(index) !== commonLength) this.#computeHints(index);
  }

  /** Does so if one of them is empty, or both together fill at most half a block. */
  #mergeWithNext(blockIndex: number): boolean {
    if (blockIndex < 0 || blockIndex + 1 >= this.#blocks.length) return false;
    const block = this.#blocks[blockIndex] as Block<Item>;
    const next = this.#blocks[blockIndex + 1] as Block<Item>;
    if (block.length > 0 && next.length > 0 && block.length + next.length > BLOCK_ROWS / 2) return false;
    append(block, next, 0);
    this.#blocks.splice(blockIndex + 1, 1);
    this.#computeHints(blockIndex);
    return true;
  }

  #countCommon(blockIndex: number): number {
    const block = this.#blocks[blockIndex] as Block<Item>;
    const next = this.#blocks[blockIndex + 1];
    return blockIndex === 0 || next === undefined ? 0 : this.#ordering.countCommon(block.fence, next.fence);
  }

  #computeHints(blockIndex: number): void {
    const block = this.#blocks[blockIndex] as Block<Item>;
    const { getHint, getItem } = this.#ordering;
    block.commonLength = this.#countCommon(blockIndex);
    for (let offset = 0; offset < block.length; offset += 1)
      block.hints[offset] = getHint(getItem(getRow(block, offset)), block.commonLength);
  }
}

function createBlock<Item>(fence: Item, capacity: number): Block<Item> {
  const entries = new Int32Array(capacity);
  const hints = new Float64Array(capacity);
  return { fence, commonLength: 0, entries, hints, length: 0, markedCount: 0 };
}

function getRow({ entries }: Block<unknown>, offset: number): Row {
  return (entries[offset] as number) >> 1;
}

/** Appends the rows of `source` from `start` on. */
function append(block: Block<unknown>, source: Block<unknown>, start: number): void {
  const entries = source.entries.subarray(start, source.length);
  block.entries.set(entries, block.length);
  block.hints.set(source.hints.subarray(start, source.length), block.length);
  block.length += entries.length;
  for (const entry of entries) block.markedCount += entry & 1;
}

function shift({ entries, hints, length }: Block<unknown>, from: number, to: number): void {
  entries.copyWithin(to, from, length);
  hints.copyWithin(to, from, length);
}

/** The offset may be `BLOCK_ROWS`, so it takes one more bit. */
function toPlace(blockIndex: number, offset: number): Place {
  return (blockIndex << (BLOCK_BITS + 1)) | offset;
}

function getBlockIndex(place: Place): number {
  return place >>> (BLOCK_BITS + 1);
}

function getOffset(place: Place): number {
  return place & (2 * BLOCK_ROWS - 1);
}
