import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';
import { sliceOfKey } from './hash-tree.ts';
import type { PurgeFloors } from './purge-floors.ts';

/** The result of an anti-entropy comparison with one member. */
export interface ComparisonResult {
  readonly startedAt: Tick;
  /** Whether, as the member saw it, no node was absent, and it had nothing to send or to recover. */
  readonly isSettled: boolean;
  /** The slices (hash buckets of the key space) in which the two nodes had different records. */
  readonly differingSlices: ReadonlySet<number>;
}

/**
 * Garbage-collects tombstones for `AntiEntropy`. A tombstone is purged once it has outlived every hint that
 * could carry an older value, and later comparisons have shown that all other owners have it too.
 */
export class TombstonePurge {
  readonly #settings: Settings;
  readonly #store: RecordStore;
  readonly #floors: PurgeFloors;
  /** When each tombstone was first seen since startup, oldest first. */
  readonly #seenAt = new Map<Key, Tick>();
  /** The same for locks, whose tombstones have a shorter life. */
  readonly #lockSeenAt = new Map<Key, Tick>();
  /** Tombstones that get their timestamp at the next call to `onTimer`. */
  readonly #newTombstones = new Set<Key>();

  constructor(settings: Settings, store: RecordStore, floors: PurgeFloors) {
    this.#settings = settings;
    this.#store = store;
    this.#floors = floors;
    for (const record of store.findRecords(({ value }) => value === null))
      this.#newTombstones.add(record.key);
    store.addListener(
      (key, _, after) => this.#onRecordChanged(key, after),
      () => {
        this.#seenAt.clear();
        this.#lockSeenAt.clear();
        this.#newTombstones.clear();
      },
    );
  }

  /** Tracks the tombstones among the durable records. Any change of a key restarts its wait. */
  #onRecordChanged(key: Key, record: StoredRecord | undefined): void {
    // The size checks skip a hash lookup per write in the common case of no tombstones.
    if (this.#seenAt.size > 0) this.#seenAt.delete(key);
    if (this.#lockSeenAt.size > 0) this.#lockSeenAt.delete(key);
    if (record?.value === null) this.#newTombstones.add(key);
    else if (this.#newTombstones.size > 0) this.#newTombstones.delete(key);
  }

  /**
   * Purges the tombstones that were at least `hintLifeTicks` old when the last comparisons with all members
   * began, unless their slice differed.
   * @param getResults returns the last result for every other member, or undefined if this node may not purge
   */
  onTimer(
    getResults: () => ReadonlyMap<NodeId, ComparisonResult> | undefined,
    now: Tick,
    effects: Effects,
  ): void {
    for (const key of this.#newTombstones)
      (this.#store.log.state.isLock(key) ? this.#lockSeenAt : this.#seenAt).set(key, now);
    this.#newTombstones.clear();
    const { hintLifeTicks, purgeCompares, antiEntropyIntervalTicks } = this.#settings;
    // A `hintLifeTicks` of 0 turns purging off, along with hints.
    if (hintLifeTicks === 0 || this.#seenAt.size + this.#lockSeenAt.size === 0) return;
    const results = getResults();
    // `purgeCompares` is off only to reproduce the bug of purging by age alone.
    const comparedAt = purgeCompares ? findOldestComparisonTick(results, now) : now;
    const tombstonesBySlice = new Map<number, StoredRecord[]>();
    const lockIntervals = LOCK_LIFE_INTERVALS + LOCK_LIFE_CYCLES * (results?.size ?? 0);
    const lockLifeTicks = Math.min(hintLifeTicks, lockIntervals * antiEntropyIntervalTicks);
    const oldKeys = [
      ...listSeenBy(this.#seenAt, comparedAt - hintLifeTicks),
      ...listSeenBy(this.#lockSeenAt, comparedAt - lockLifeTicks),
    ];
    for (const key of oldKeys) {
      const slice = sliceOfKey(key);
      const record = this.#store.getDurable(key);
      // Skip the key if a newer record is waiting to become durable, because purging would lose that write.
      if (record === undefined || this.#store.getNewest(key) !== record) continue;
      if (purgeCompares && differsOnAnyMember(slice, results)) continue;
      if (!tombstonesBySlice.has(slice)) tombstonesBySlice.set(slice, []);
      tombstonesBySlice.get(slice)?.push(record);
    }
    for (const [slice, records] of tombstonesBySlice) this.#purgeSlice(slice, records, effects);
  }

  /** Removes the tombstones, and raises the slice's floor: the version up to which records are refused. */
  #purgeSlice(slice: number, records: readonly StoredRecord[], effects: Effects): void {
    const floor = records
      .map(({ version }) => version)
      .reduce((a, b) => (compareVersion(a, b) < 0 ? b : a), this.#floors.getFloor(slice) ?? LOWEST_VERSION);
    this.#floors.raise(slice, floor);
    for (const { key, version } of records) effects.note({ kind: 'tombstone-purged', key, version });
    const keys = records.map(({ key }) => key);
    this.#store.purge({ kind: 'purge', slice, floor, keys }, effects);
  }
}

/**
 * Locks have no hints, and their watches do not rely on tombstones. So these need only outlive a cycle of
 * anti-entropy and the longest operation, which on real nodes is ten of its intervals. Both have a margin.
 */
const LOCK_LIFE_CYCLES = 2;
const LOCK_LIFE_INTERVALS = 12;

/** @param seenAt ordered by age, oldest first */
function* listSeenBy(seenAt: ReadonlyMap<Key, Tick>, latest: number): Iterable<Key> {
  for (const [key, tick] of seenAt) {
    if (tick > latest) return;
    yield key;
  }
}

/** Earlier than every tick, so that no tombstone is old enough to purge. */
const NEVER_COMPARED = -1;
/** Sorts below the version of every record. */
const LOWEST_VERSION = { counter: -1, writer: 0 as NodeId, incarnation: 0 };

/** Returns when the oldest comparison began, or `NEVER_COMPARED` unless all were settled. Alone: `now`. */
function findOldestComparisonTick(
  results: ReadonlyMap<NodeId, ComparisonResult> | undefined,
  now: Tick,
): number {
  if (results === undefined) return NEVER_COMPARED;
  let oldest: number = now;
  for (const { startedAt, isSettled } of results.values())
    oldest = Math.min(oldest, isSettled ? startedAt : NEVER_COMPARED);
  return oldest;
}

function differsOnAnyMember(
  slice: number,
  results: ReadonlyMap<NodeId, ComparisonResult> | undefined,
): boolean {
  return [...(results?.values() ?? [])].some(({ differingSlices }) => differingSlices.has(slice));
}
