import { hashText } from '../lib/hash.ts';
import { isReserved, RESERVED_PREFIX } from '../model/reserved-keys.ts';
import type { Row } from './column.ts';
import { Packer, Unpacker } from './packer.ts';
import { RowFinder } from './row-finder.ts';
import { RowStorage } from './row-storage.ts';
import { type Place, SortedRows } from './sorted-rows.ts';
import { countCommonUnits, getTextHint } from './text-hint.ts';

/** How the values of a `PackedMap` become bytes. `unpack` returns a value that equals the packed one. */
export interface Packing<K, V> {
  readonly pack: (packer: Packer, value: V) => void;
  readonly unpack: (unpacker: Unpacker, key: K) => V;
  /** Selects the entries that a walk can reach without passing the others. */
  readonly isMarked?: (value: V) => boolean;
}

/** A map of fewer keys remembers as many lookups, and hashes no key. A larger one remembers only the last. */
const SMALL_SIZE = 256;
/** A lookup keeps no value of more bytes. */
const MAX_KEPT_BYTES = 4_096;

interface Lookup<V> {
  readonly key: string;
  /** Undefined in a small map. */
  readonly hash: number | undefined;
  row: Row | undefined;
  /** Unless it is yet to be unpacked. */
  value: V | undefined;
  /** Where the key is or belongs, if that was searched, and the `changeCount` of the order for which it holds. */
  readonly place: Place | undefined;
  readonly changeCount: number;
}

/** All maps share these, since no call of a map runs within another. */
const packer = new Packer();
const unpacker = new Unpacker();

/**
 * A map from texts, in their code-unit order, whose keys and values lie outside the heap. Values are copied in and
 * out, so never compare them by identity.
 *
 * A row holds its mark, whether its key begins with the long `RESERVED_PREFIX`, the rest of the key, and the value.
 */
export class PackedMap<K extends string, V> {
  /** Only for reading. */
  readonly order = new SortedRows<string>({
    getItem: (row) => this.getKeyAt(row),
    isBelow: (a, b) => a < b,
    isRowBelow: (row, key) => this.#compareKey(row, key) < 0,
    countCommon: countCommonUnits,
    getHint: getTextHint,
  });
  readonly #packing: Packing<K, V>;
  #storage = new RowStorage();
  #finder = new RowFinder();
  #size = 0;
  /** A key is often used several times within a short time. */
  #recent = new Map<K, Lookup<V>>();
  #last: Lookup<V> | undefined;

  constructor(packing: Packing<K, V>) {
    this.#packing = packing;
  }

  get size(): number {
    return this.#size;
  }

  /** The bytes that are set aside for keys and values. */
  get allocatedBytes(): number {
    return this.#storage.allocatedBytes;
  }

  findRow(key: K): Row | undefined {
    return this.#size === 0 ? undefined : this.#lookUp(key).row;
  }

  has(key: K): boolean {
    return this.findRow(key) !== undefined;
  }

  get(key: K): V | undefined {
    if (this.#size === 0) return undefined;
    const lookup = this.#lookUp(key);
    if (lookup.row === undefined || lookup.value !== undefined) return lookup.value;
    const start = this.openValue(lookup.row).position;
    const value = this.#packing.unpack(unpacker, key);
    if (unpacker.position - start <= MAX_KEPT_BYTES) lookup.value = value;
    return value;
  }

  set(key: K, value: V): Row {
    const hasPrefix = isReserved(key);
    const isMarked = this.#packing.isMarked?.(value) ?? false;
    packer.length = 0;
    packer.flag(isMarked);
    packer.flag(hasPrefix);
    packer.comparableText(hasPrefix ? key.slice(RESERVED_PREFIX.length) : key);
    this.#packing.pack(packer, value);
    const lookup = this.#lookUp(key);
    lookup.value = undefined;
    if (lookup.row !== undefined) {
      if (this.#open(lookup.row) !== isMarked) this.order.mark(this.#findPlace(key, lookup), isMarked);
      this.#storage.replace(lookup.row, packer);
      return lookup.row;
    }
    lookup.row = this.#storage.add(packer);
    this.order.insert(this.#findPlace(key, lookup), key, lookup.row, isMarked);
    if (lookup.hash !== undefined) this.#finder.add(lookup.hash, lookup.row);
    this.#size += 1;
    return lookup.row;
  }

  /** Returns the row that the key had. */
  delete(key: K): Row | undefined {
    const lookup = this.#lookUp(key);
    const { row } = lookup;
    if (row === undefined) return undefined;
    this.order.remove(this.#findPlace(key, lookup));
    this.#finder.delete(lookup.hash ?? hashKey(key), row);
    this.#storage.delete(row);
    this.#size -= 1;
    lookup.row = undefined;
    lookup.value = undefined;
    return row;
  }

  clear(): void {
    this.order.clear();
    this.#storage = new RowStorage();
    this.#finder = new RowFinder();
    this.#size = 0;
    this.#recent = new Map();
    this.#last = undefined;
  }

  getKeyAt(row: Row): K {
    this.#open(row);
    return (unpacker.flag() ? RESERVED_PREFIX + unpacker.text() : unpacker.text()) as K;
  }

  getValueAt(row: Row): V {
    return this.#packing.unpack(unpacker, this.getKeyAt(row));
  }

  /**
   * Yields the rows in the order of their numbers. The map may change meanwhile: each entry that stays is yielded
   * once, and the iteration ends however many are added.
   */
  *rows(): Generator<Row, undefined> {
    const { rowLimit } = this.#storage;
    for (let row = 0; row < rowLimit; row += 1) if (this.#storage.has(row)) yield row;
  }

  /**
   * Takes one step of a pass over all rows, which reads memory in its order.
   * @returns where the next step begins, or Infinity after the last row
   */
  visitRows(firstRow: Row, maxCount: number, visit: (row: Row) => void): Row {
    let row = firstRow;
    for (let count = 0; row < this.#storage.rowLimit && count < maxCount; row += 1) {
      if (!this.#storage.has(row)) continue;
      visit(row);
      count += 1;
    }
    return row < this.#storage.rowLimit ? row : Infinity;
  }

  /** In the order of `rows`. */
  *values(): Generator<V, undefined> {
    for (const row of this.rows()) yield this.getValueAt(row);
  }

  /** In the order of `rows`. */
  *keys(): Generator<K, undefined> {
    for (const row of this.rows()) yield this.getKeyAt(row);
  }

  /** Yields the rows whose keys are at or after `start`, in their order. No key may come or go meanwhile. */
  rowsFrom(start: string, which: 'all' | 'marked' = 'all'): Iterable<Row> {
    return this.order.walk(this.order.search(start), 1, which);
  }

  /** Like `rowsFrom`, but descends through the keys for which `isBelow` holds. It must hold up to some key. */
  rowsDescending(isBelow: (key: K) => boolean, which: 'all' | 'marked' = 'all'): Iterable<Row> {
    const end = this.order.find((row) => isBelow(this.getKeyAt(row)));
    return this.order.walk(end, -1, which);
  }

  *keysFrom(start: string): Generator<K, undefined> {
    for (const row of this.rowsFrom(start)) yield this.getKeyAt(row);
  }

  /** Returns an unpacker at the value of a row, for reading only its start. */
  protected openValue(row: Row): Unpacker {
    this.#open(row);
    unpacker.flag();
    unpacker.skipText();
    return unpacker;
  }

  /** Moves the unpacker to the key of a row. Returns the row's mark. */
  #open(row: Row): boolean {
    this.#storage.open(row, unpacker);
    return unpacker.flag();
  }

  #lookUp(key: K): Lookup<V> {
    if (this.#last?.key === key) return this.#last;
    const isSmall = this.#size < SMALL_SIZE;
    // A new map, since one that is cleared keeps its old tables until a full collection. See `ChurnMap`.
    if (this.#recent.size > (isSmall ? SMALL_SIZE : 0)) this.#recent = new Map();
    this.#last = isSmall ? this.#recent.get(key) : undefined;
    if (this.#last !== undefined) return this.#last;
    this.#last = this.#search(key, isSmall ? undefined : hashKey(key));
    if (isSmall) this.#recent.set(key, this.#last);
    return this.#last;
  }

  #search(key: K, hash: number | undefined): Lookup<V> {
    let row = hash === undefined ? undefined : this.#finder.find(hash);
    if (row !== undefined && this.#compareKey(row, key) !== 0) row = undefined;
    const place = row === undefined ? this.order.search(key) : undefined;
    const next = place === undefined ? undefined : this.order.getRow(place);
    if (next !== undefined && this.#compareKey(next, key) === 0) {
      row = next;
      if (hash !== undefined) this.#finder.add(hash, row);
    }
    return { key, hash, row, value: undefined, place, changeCount: this.order.changeCount };
  }

  #findPlace(key: K, { place, changeCount }: Lookup<V>): Place {
    return place !== undefined && changeCount === this.order.changeCount ? place : this.order.search(key);
  }

  #compareKey(row: Row, key: string): number {
    const prefixFlag = Number(isReserved(key));
    this.#open(row);
    // No key sorts after those with the prefix.
    return unpacker.number() - prefixFlag || unpacker.compareText(key, prefixFlag * RESERVED_PREFIX.length);
  }
}

function hashKey(key: string): number {
  return hashText(isReserved(key) ? key.slice(RESERVED_PREFIX.length) : key, 0);
}
