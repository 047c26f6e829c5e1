import { Column, type Row } from './column.ts';
import type { Packer, Unpacker } from './packer.ts';

/** A page has at most 2^18 bytes, unless one slot is larger. */
const PAGE_BITS = 18;
/** A slot begins with its row, so that it can be moved. */
const ROW_BYTES = 4;
/** The address of a slot is `index * CLASS_COUNT + class`. No class has the number 0. */
const CLASS_COUNT = 256;

/** The slots of one size. Those below `count` are in use. */
interface SizeClass {
  readonly slotBytes: number;
  /** A page has 2^`slotBits` slots. The first grows to that, so that a small table is small. */
  readonly slotBits: number;
  readonly pages: Uint8Array[];
  count: number;
}

/**
 * The bytes of each row, in slots of eight sizes for each power of two, so that at most a ninth of a large slot is unused.
 *
 * Invariant: the slots of a size have no gaps, since the last one moves into a slot that is freed. So nothing is ever
 * compacted, and the pages that one size gives up can serve another.
 */
export class RowStorage {
  readonly #classes: SizeClass[] = [];
  /** Of a row in use, its address. Of a free row, the negated value of `#nextFree` before it was freed. */
  readonly #addresses = new Column();
  /** One more than the row that was freed last, or 0. */
  #nextFree = 0;
  #rowLimit = 0;

  /** All rows are below this number. */
  get rowLimit(): number {
    return this.#rowLimit;
  }

  /** The bytes of all pages. */
  get allocatedBytes(): number {
    return this.#classes.flatMap(({ pages }) => pages).reduce((sum, page) => sum + page.length, 0);
  }

  has(row: Row): boolean {
    return this.#addresses.get(row) > 0;
  }

  add(content: Packer): Row {
    const row = this.#nextFree === 0 ? this.#rowLimit++ : this.#nextFree - 1;
    this.#nextFree = -this.#addresses.get(row) | 0;
    this.#addresses.set(row, 0);
    this.replace(row, content);
    return row;
  }

  replace(row: Row, { bytes, length }: Packer): void {
    const shift = Math.max(3, 28 - Math.clz32(ROW_BYTES + length - 1));
    const steps = ((ROW_BYTES + length - 1) >>> shift) + 1;
    const classNumber = 8 * (shift - 3) + steps;
    let address = this.#addresses.get(row);
    if (address % CLASS_COUNT !== classNumber) {
      if (address > 0) this.#freeSlot(address);
      this.#classes[classNumber] ??= createClass(steps << shift);
      address = addSlot(this.#getClass(classNumber)) * CLASS_COUNT + classNumber;
      this.#addresses.set(row, address);
    }
    const sizeClass = this.#getClass(address);
    const index = getIndex(address);
    const page = getPage(sizeClass, index);
    const start = getStart(sizeClass, index);
    for (let byte = 0; byte < ROW_BYTES; byte += 1) page[start + byte] = row >>> (8 * byte);
    page.set(bytes.subarray(0, length), start + ROW_BYTES);
  }

  delete(row: Row): void {
    this.#freeSlot(this.#addresses.get(row));
    this.#addresses.set(row, -this.#nextFree);
    this.#nextFree = row + 1;
  }

  /** Moves `unpacker` to the bytes of a row. They stay there until the next change. */
  open(row: Row, unpacker: Unpacker): void {
    const address = this.#addresses.get(row);
    const sizeClass = this.#getClass(address);
    const index = getIndex(address);
    unpacker.bytes = getPage(sizeClass, index);
    unpacker.position = getStart(sizeClass, index) + ROW_BYTES;
  }

  #getClass(address: number): SizeClass {
    return this.#classes[address & (CLASS_COUNT - 1)] as SizeClass;
  }

  #freeSlot(address: number): void {
    const sizeClass = this.#getClass(address);
    const index = getIndex(address);
    const last = --sizeClass.count;
    if (index < last) {
      const start = getStart(sizeClass, last);
      const slot = getPage(sizeClass, last).subarray(start, start + sizeClass.slotBytes);
      getPage(sizeClass, index).set(slot, getStart(sizeClass, index));
      let movedRow = 0;
      for (let byte = 0; byte < ROW_BYTES; byte += 1) movedRow |= (slot[byte] as number) << (8 * byte);
      this.#addresses.set(movedRow, address);
    }
    // The page of the next slot stays, or else a row that comes and goes would allocate one each time.
    if (sizeClass.pages.length > (last >>> sizeClass.slotBits) + 1) sizeClass.pages.pop();
  }
}

function createClass(slotBytes: number): SizeClass {
  const slotBits = Math.max(0, PAGE_BITS - 32 + Math.clz32(slotBytes - 1));
  return { slotBytes, slotBits, pages: [], count: 0 };
}

/** Returns the index of a new slot. */
function addSlot(sizeClass: SizeClass): number {
  const { slotBytes, slotBits, pages } = sizeClass;
  const index = sizeClass.count++;
  const page = pages[index >>> slotBits];
  if (page === undefined || getStart(sizeClass, index) === page.length) {
    const larger = new Uint8Array(slotBytes * Math.min(1 << slotBits, 4 * (index + 1)));
    if (page !== undefined) larger.set(page);
    pages[index >>> slotBits] = larger;
  }
  return index;
}

function getIndex(address: number): number {
  return (address / CLASS_COUNT) >>> 0;
}

function getPage({ pages, slotBits }: SizeClass, index: number): Uint8Array {
  return pages[index >>> slotBits] as Uint8Array;
}

function getStart({ slotBytes, slotBits }: SizeClass, index: number): number {
  return (index & ((1 << slotBits) - 1)) * slotBytes;
}
