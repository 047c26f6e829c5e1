import { ChurnMap } from '../../lib/churn-map.ts';
import { compareText } from '../../lib/order.ts';
import { SortedTexts } from '../../lib/sorted-texts.ts';
import type { RecordListener } from '../durability/durable-state.ts';
import type { Acknowledgement, WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Key } from '../ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { StoredRecord } from '../record.ts';
import type { Version } from '../version.ts';
import { MemoryEstimate } from './memory-estimate.ts';

/** How much a node stores. */
export interface StorageSize {
  /** The number of records, including tombstones and records that are not durable yet. */
  readonly keyCount: number;
  /** The number of hints for replicas that are away. */
  readonly hints: number;
  /** An estimate of the memory for all of it. */
  readonly bytes: number;
  /** An estimate of the further memory for log entries that are not durable yet. */
  readonly unsyncedBytes: number;
}

/**
 * With more keys than this, a sorted index is kept from the start, since sorting them for the first listing would
 * take too long in one step.
 */
const MAX_UNSORTED_KEYS = 200_000;

/**
 * The records of one replica, on top of its write-ahead log. Other nodes can read a record only when it is
 * durable, but writes are judged by it as soon as it is appended.
 */
export class RecordStore implements StorageSize {
  readonly #log: WriteAheadLog;
  /** The newest record of each key that was appended but is not durable yet. */
  readonly #unsynced = new ChurnMap<Key, StoredRecord>();
  /** The highest promised ballot of each key, as soon as it is appended. */
  readonly #promises: Map<Key, Version>;
  /** Keys whose removal is not durable yet. */
  readonly #dropping = new Set<Key>();
  /** How many records have been removed, by `drop` or `purge`. */
  removedCount = 0;
  /** Created when the size is first needed. */
  #bytes: MemoryEstimate | undefined;
  /** The keys of durable records in order. Created for the first listing, or for many keys. */
  #sortedKeys: SortedTexts<Key> | undefined;
  /** Called when a record is appended, before it is durable. */
  onAppended: ((record: StoredRecord) => void) | undefined;

  constructor(log: WriteAheadLog) {
    this.#log = log;
    this.#promises = new Map(log.state.promises);
    this.addListener((key, _, durable) => {
      if (durable !== undefined && this.#unsynced.get(key) === durable) this.#unsynced.delete(key);
      this.#sortIfLarge();
    });
    this.#sortIfLarge();
  }

  /** @param listener called after each change of a durable record */
  addListener(listener: RecordListener): void {
    this.#log.state.listeners.push(listener);
  }

  /** The durable record of a key, which may be a tombstone. */
  get(key: Key): StoredRecord | undefined {
    const isGone = this.#dropping.size > 0 && this.#dropping.has(key);
    return isGone ? undefined : this.#log.state.records.get(key);
  }

  /** The newest record of a key, even if it is not durable yet. */
  newest(key: Key): StoredRecord | undefined {
    return this.#unsynced.get(key) ?? this.get(key);
  }

  /** The highest ballot that was promised for a key, even if the promise is not durable yet. */
  promisedTo(key: Key): Version | undefined {
    return this.#promises.get(key);
  }

  get keyCount(): number {
    const { records } = this.#log.state;
    let size = records.size;
    for (const key of this.#dropping)
      if (records.has(key) && this.#unsynced.get(key) === undefined) size -= 1;
    for (const key of this.#unsynced.keys()) if (!records.has(key)) size += 1;
    return size;
  }

  get hints(): number {
    return this.#log.state.hints.size;
  }

  get bytes(): number {
    this.#bytes ??= new MemoryEstimate(this, this.#log.state);
    return this.#bytes.total;
  }

  get unsyncedBytes(): number {
    return this.#log.unsyncedBytes;
  }

  /** The keys of all records, including tombstones and records that are not durable yet, in code-unit order. */
  keys(): readonly Key[] {
    const { records } = this.#log.state;
    const durable = [...(this.#sortedKeys?.from('') ?? records.keys())].filter(
      (key) => !this.#dropping.has(key),
    );
    const others = [...this.#unsynced.keys()].filter((key) => this.get(key) === undefined);
    // With the index nearly all keys are in order already, and sorting takes linear time.
    return durable.concat(others).sort(compareText);
  }

  /** The keys of all records, and those that only have a promise, in code-unit order. */
  keysWithPromises(): readonly Key[] {
    const others = [...this.#promises.keys()].filter((key) => this.newest(key) === undefined);
    return this.keys().concat(others).sort(compareText);
  }

  /** All durable records, including tombstones, in no particular order. */
  *records(): Iterable<StoredRecord> {
    for (const [key, record] of this.#log.state.records) if (!this.#dropping.has(key)) yield record;
  }

  /** Durable records, including tombstones, in code-unit order from the first key on that is not before `start`. */
  *recordsFrom(start: string): Iterable<StoredRecord> {
    this.#sortedKeys ??= this.#createSortedKeys();
    for (const key of this.#sortedKeys.from(start)) {
      const record = this.get(key);
      if (record !== undefined) yield record;
    }
  }

  #sortIfLarge(): void {
    if (this.#sortedKeys === undefined && this.#log.state.records.size > MAX_UNSORTED_KEYS)
      this.#sortedKeys = this.#createSortedKeys();
  }

  #createSortedKeys(): SortedTexts<Key> {
    const sortedKeys = new SortedTexts(this.#log.state.records.keys());
    this.addListener((key, previousRecord, newRecord) => {
      if (newRecord === undefined) sortedKeys.delete(key);
      else if (previousRecord === undefined) sortedKeys.add(key);
    });
    return sortedKeys;
  }

  /** Whether there are neither records nor promises. */
  get isEmpty(): boolean {
    return this.#log.state.records.size === 0 && this.#unsynced.size === 0 && this.#promises.size === 0;
  }

  put(record: StoredRecord, effects: Effects): void {
    this.#unsynced.set(record.key, record);
    this.#log.append({ kind: 'put', record }, effects);
    this.onAppended?.(record);
  }

  promise(key: Key, ballot: Version, effects: Effects): void {
    this.#promises.set(key, ballot);
    this.#log.append({ kind: 'promise', key, ballot }, effects);
  }

  /**
   * Removes a record. Other nodes stop seeing it at once. If the node crashes before the removal is durable, the
   * record is there again after the restart.
   */
  drop(key: Key, effects: Effects): void {
    this.#dropping.add(key);
    this.removedCount += 1;
    this.#log.append({ kind: 'drop', key }, effects, () => this.#dropping.delete(key));
  }

  /** Removes tombstones, which other nodes stop seeing at once, as with `drop`. */
  purge(purge: Extract<LogEntry, { kind: 'purge' }>, effects: Effects): void {
    for (const key of purge.keys) this.#dropping.add(key);
    this.removedCount += purge.keys.length;
    this.#log.append(purge, effects, () => {
      for (const key of purge.keys) this.#dropping.delete(key);
    });
  }

  /**
   * Discards everything that is not durable. Called when an epoch takes effect for which this node must discard its
   * data.
   */
  clear(): void {
    this.#unsynced.clear();
    this.#promises.clear();
    this.#dropping.clear();
  }

  /** Replies at once, unless leases on the key are being revoked: then as soon as they have ended. */
  send(reply: Acknowledgement, effects: Effects): void {
    this.#log.send(reply, effects);
  }

  /** Replies when everything that was appended before is durable. */
  acknowledge(acknowledgement: Acknowledgement, effects: Effects): void {
    this.#log.acknowledge(acknowledgement, effects);
  }
}
