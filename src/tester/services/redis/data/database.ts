import { wrongType } from './command-error.ts';
import { List } from './list.ts';
import { ScanOrder } from './scan-order.ts';
import { SortedSet } from './sorted-set.ts';

/** The value of a key. All strings are binary, with one character per byte. */
export type Value = string | List | Map<string, string> | Set<string> | SortedSet;
export type ValueType = 'string' | 'list' | 'hash' | 'set' | 'zset';
type Entry = { readonly key: string; readonly value: Value; readonly expiry: number | undefined };

/** The start of the current command, in milliseconds since 1970. Frozen, so no key expires mid-command. */
export type CommandClock = { now: number };

/** Expired keys are swept whenever the number of keys with a TTL has doubled, but not below this count. */
const MIN_SWEEP_SIZE = 64;

/**
 * One of Redis's numbered databases: keys in insertion order, with their values and expiry times. Keys expire
 * lazily, on access. The typed getters throw WRONGTYPE if the key holds another type.
 */
export class Database {
  readonly index: number;
  readonly #clock: CommandClock;
  readonly #onChange: (database: Database, key: string) => void;
  readonly #values = new Map<string, Value>();
  /** The expiry time of each key that has a TTL, in milliseconds since 1970. */
  readonly #expiries = new Map<string, number>();
  readonly #scanOrder = new ScanOrder();
  #nextSweepSize = MIN_SWEEP_SIZE;

  /** @param onChange called after every change to a key's value or TTL */
  constructor(index: number, clock: CommandClock, onChange: (database: Database, key: string) => void) {
    this.index = index;
    this.#clock = clock;
    this.#onChange = onChange;
  }

  get size(): number {
    this.deleteExpired();
    return this.#values.size;
  }

  /** The number of keys that have a TTL. */
  get expiringSize(): number {
    return this.#expiries.size;
  }

  get(key: string): Value | undefined {
    const expiry = this.#expiries.get(key);
    if (expiry !== undefined && expiry < this.#clock.now) this.delete(key);
    return this.#values.get(key);
  }

  getString(key: string): string | undefined {
    const value = this.get(key);
    if (value === undefined || typeof value === 'string') return value;
    throw wrongType();
  }

  getList(key: string): List | undefined {
    const value = this.get(key);
    if (value === undefined || value instanceof List) return value;
    throw wrongType();
  }

  getHash(key: string): Map<string, string> | undefined {
    const value = this.get(key);
    if (value === undefined || value instanceof Map) return value;
    throw wrongType();
  }

  getSet(key: string): Set<string> | undefined {
    const value = this.get(key);
    if (value === undefined || value instanceof Set) return value;
    throw wrongType();
  }

  getSortedSet(key: string): SortedSet | undefined {
    const value = this.get(key);
    if (value === undefined || value instanceof SortedSet) return value;
    throw wrongType();
  }

  /**
   * Stores a value, keeping the key's TTL. An empty collection deletes the key. Must also be called after
   * changing a collection in place, to notify watching and blocked clients.
   */
  setKeepingTtl(key: string, value: Value): void {
    if (typeof value !== 'string' && value.size === 0) return void this.delete(key);
    if (!this.#values.has(key)) this.#scanOrder.invalidate();
    this.#values.set(key, value);
    this.#onChange(this, key);
  }

  /** Stores a value and clears the key's TTL, as SET does. An empty collection deletes the key. */
  setClearingTtl(key: string, value: Value): void {
    this.#expiries.delete(key);
    this.setKeepingTtl(key, value);
  }

  /** Stores a value with the given expiry time, or with none. */
  setWithExpiry(key: string, value: Value, expiry: number | undefined): void {
    this.setClearingTtl(key, value);
    if (expiry !== undefined) this.setExpiry(key, expiry);
  }

  delete(key: string): boolean {
    this.#expiries.delete(key);
    if (!this.#values.delete(key)) return false;
    this.#onChange(this, key);
    return true;
  }

  expiryOf(key: string): number | undefined {
    return this.#expiries.get(key);
  }

  /** Sets the expiry time of an existing key, or removes it if `expiry` is undefined. */
  setExpiry(key: string, expiry: number | undefined): void {
    if (expiry === undefined) this.#expiries.delete(key);
    else this.#expiries.set(key, expiry);
    this.#onChange(this, key);
    if (this.#expiries.size > this.#nextSweepSize) {
      this.deleteExpired();
      this.#nextSweepSize = Math.max(MIN_SWEEP_SIZE, 2 * this.#expiries.size);
    }
  }

  deleteExpired(): void {
    for (const [key, expiry] of this.#expiries) if (expiry < this.#clock.now) this.delete(key);
  }

  keys(): IterableIterator<string> {
    this.deleteExpired();
    return this.#values.keys();
  }

  /** Returns one page of keys for SCAN, and the cursor of the next page, which is 0 at the end. */
  scan(cursor: number, count: number): { readonly keys: readonly string[]; readonly cursor: number } {
    this.deleteExpired();
    return this.#scanOrder.page(this.#values, cursor, count);
  }

  clear(): void {
    for (const key of [...this.#values.keys()]) this.delete(key);
  }

  /** Exchanges all keys with another database. */
  swap(other: Database): void {
    const ownEntries = this.#takeAll();
    this.#addAll(other.#takeAll());
    other.#addAll(ownEntries);
  }

  #addAll(entries: readonly Entry[]): void {
    for (const { key, value, expiry } of entries) this.setWithExpiry(key, value, expiry);
  }

  #takeAll(): readonly Entry[] {
    const entries = [...this.keys()].flatMap((key) => {
      const value = this.#values.get(key);
      return value === undefined ? [] : [{ key, value, expiry: this.#expiries.get(key) }];
    });
    this.clear();
    return entries;
  }
}

export function getType(value: Value): ValueType {
  if (typeof value === 'string') return 'string';
  if (value instanceof List) return 'list';
  if (value instanceof Map) return 'hash';
  return value instanceof Set ? 'set' : 'zset';
}
