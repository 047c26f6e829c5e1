import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { type Tick, ticks } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { WallClock } from '../clock/wall-clock.ts';
import { getKeysPerStep } from '../core/stabilizer/key-sweep.ts';
import { disguise } from '../durability/disguised-entry.ts';
import type { TombstoneAges } from '../durability/tombstone-ages.ts';
import type { Effects } from '../effect.ts';
import { estimateBytes } from '../replication/memory-estimate.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { LOCK_CELLS } from '../transactions/cell.ts';
import { getSettlingTicks } from './comparison-cycle.ts';
import { sliceOfKey } from './hash-tree.ts';
import type { PurgeFloors } from './purge-floors.ts';
import { intersectHistories, type PurgeHistory } from './purge-history.ts';
import type { PurgeLedger } from './purge-ledger.ts';
import { getExcessBytes, type PurgePermit, PurgeSweep } from './purge-sweep.ts';
import { getDatingInterval, roundUpDate } from './tombstone-life.ts';

/** The result of an anti-entropy comparison with one member. */
export interface ComparisonResult {
  readonly startedAt: Tick;
  /** Whether, as the member saw it, no node was absent, and it had nothing to send or to recover. */
  readonly isSettled: boolean;
  /** The slices (hash buckets of the key space) in which the two nodes had different records. */
  readonly differingSlices: ReadonlySet<number>;
  /** What the member has logged of all purges. Undefined for a node of 0.14.0. */
  readonly history: PurgeHistory | undefined;
}

interface PurgeParts {
  readonly store: RecordStore;
  readonly floors: PurgeFloors;
  readonly ledger: PurgeLedger;
  readonly wall: WallClock;
  /** Whether all nodes are present, and this one has nothing to send or to recover. */
  readonly isSettled: () => boolean;
  /** Returns the last result for every other member, or undefined if some member has none. */
  readonly getResults: () => ReadonlyMap<NodeId, ComparisonResult> | undefined;
}

/**
 * Garbage-collects tombstones for `AntiEntropy`. A tombstone is purged once its life has ended (`PurgeSweep`), and later
 * comparisons have shown that all other owners have it too.
 */
export class TombstonePurge {
  readonly #settings: Settings;
  readonly #parts: PurgeParts;
  readonly #ages: TombstoneAges;
  /** When each tombstone of a lock was first seen since startup, oldest first. Their life is too short for dates. */
  readonly #lockSeenAt = new Map<Key, Tick>();
  /** Tombstones of locks that get their timestamp at the next call to `onTimer`. */
  readonly #newLocks = new Set<Key>();
  /** Since when this process has run without a leap of its date, and the offset of that date. */
  #steadySince: { readonly at: Tick; readonly offset: number } | undefined;
  /** The date that this process has logged last. */
  #loggedDate = 0;
  /** The memory that early purges are still to free. */
  #debtBytes = 0;
  /** Where the sweep goes on, if it needs more than one step. */
  #rest: { tombstones: ReturnType<TombstoneAges['listOldestFirst']>; excessBytes: number } | undefined;

  constructor(settings: Settings, parts: PurgeParts) {
    const { store } = parts;
    const { state } = store.log;
    this.#settings = settings;
    this.#parts = parts;
    this.#ages = state.tombstoneAges;
    const isLockTombstone = (record: StoredRecord): boolean =>
      record.value === null && state.isLock(record.key);
    for (const { key, valueLength } of store.recordsFrom(state.cellPrefix + LOCK_CELLS)) {
      if (!state.isLock(key)) break;
      if (valueLength === null) this.#newLocks.add(key);
    }
    store.addListener(
      (key, before, after) => {
        // Any change of a key restarts its wait.
        if (before?.value === null && !this.#lockSeenAt.delete(key)) this.#newLocks.delete(key);
        if (after !== undefined && isLockTombstone(after)) this.#newLocks.add(key);
      },
      () => {
        this.#lockSeenAt.clear();
        this.#newLocks.clear();
      },
    );
  }

  /** Dates the new tombstones, and begins a sweep over the old ones. */
  onTimer(now: Tick, effects: Effects): void {
    const { store, wall } = this.#parts;
    const leap = wall.offset - (this.#steadySince?.offset ?? -Infinity);
    if (leap >= getDatingInterval(this.#settings)) this.#steadySince = { at: now, offset: wall.offset };
    // A `hintLifeTicks` of 0 turns purging off, along with hints.
    if (this.#settings.hintLifeTicks === 0 || wall.isSuspect) return;
    for (const key of this.#newLocks) this.#lockSeenAt.set(key, now);
    this.#newLocks.clear();
    if (this.#lockSeenAt.size > 0) this.#purgeLocks(now, effects);
    this.#debtBytes = this.#ages.isEmpty ? 0 : getExcessBytes(store.bytes, this.#debtBytes, this.#settings);
    if (this.#ages.isEmpty || wall.status !== 'confirmed') return;
    this.#logDate(wall.read(now), effects);
    if (this.#rest !== undefined) return;
    this.#rest = { tombstones: this.#ages.listOldestFirst(), excessBytes: this.#debtBytes };
    this.continueSweep(now, effects);
  }

  #logDate(exactDate: number, effects: Effects): void {
    const date = roundUpDate(exactDate, this.#settings);
    // A short simulation ends within the first interval, and so is spared these entries.
    if (date === this.#loggedDate || exactDate < getDatingInterval(this.#settings)) return;
    if (!this.#ages.hasUndated && date >= this.#ages.lastDate) return;
    this.#loggedDate = date;
    this.#parts.store.log.append(disguise({ kind: 'tombstone-date', date }), effects);
  }

  /** Takes one step of the sweep. Called when `TIMERS.purge` fires. */
  continueSweep(now: Tick, effects: Effects): void {
    const { ledger, wall, isSettled } = this.#parts;
    const rest = this.#rest;
    this.#rest = undefined;
    // Without this, an announcement would end watches although nothing can be purged.
    if (rest === undefined || (this.#settings.purgeCompares && !isSettled()) || wall.status !== 'confirmed')
      return;
    const date = wall.read(now);
    const state = { date, history: ledger.history, excessBytes: rest.excessBytes };
    const sweep = new PurgeSweep(this.#settings, state, this.#findPermit(now));
    const purged: StoredRecord[] = [];
    let keysLeft = getKeysPerStep(this.#settings);
    for (; keysLeft > 0; keysLeft -= 1) {
      const tombstone = rest.tombstones.next().value;
      const life = tombstone && sweep.findEndedLife(tombstone.date);
      if (tombstone === undefined || life === undefined) break;
      const record = this.#parts.store.getRemovable(tombstone.key);
      if (record !== undefined && sweep.judge(record, sliceOfKey(record.key), tombstone.date, life))
        purged.push(record);
    }
    ledger.add(sweep.announcement, date, effects);
    this.#purge(purged, now, effects);
    for (const record of purged) this.#debtBytes -= estimateBytes(record);
    if (keysLeft > 0) return;
    this.#rest = { ...rest, excessBytes: sweep.excessBytes };
    effects.setTimer(TIMERS.purge, ticks(1));
  }

  /** A date from before this process, or before a leap, says nothing about the writes that were in flight meanwhile. */
  #findPermit(now: Tick): PurgePermit | undefined {
    const { ledger, wall } = this.#parts;
    const comparisons = this.#summarizeComparisons(now);
    if (comparisons === undefined) return undefined;
    const { startedAt, results, differs } = comparisons;
    const settlingTicks = getSettlingTicks(this.#settings, results.length);
    if (startedAt - (this.#steadySince?.at ?? now) < settlingTicks) return undefined;
    const histories = results.flatMap(({ history }) => history ?? []);
    return {
      comparedAt: wall.readUnconfirmed(startedAt),
      settlingTicks,
      confirmed: histories.reduce(intersectHistories, ledger.history),
      areAllUpgraded: histories.length === results.length,
      differs,
    };
  }

  #purgeLocks(now: Tick, effects: Effects): void {
    const comparisons = this.#summarizeComparisons(now);
    if (comparisons === undefined) return;
    const latest = comparisons.startedAt - getSettlingTicks(this.#settings, comparisons.results.length);
    const purged: StoredRecord[] = [];
    for (const [key, seenAt] of this.#lockSeenAt) {
      if (seenAt > latest) break;
      const record = this.#parts.store.getRemovable(key);
      if (record !== undefined && !comparisons.differs(sliceOfKey(key))) purged.push(record);
    }
    this.#purge(purged, now, effects);
  }

  /** Returns undefined unless this node and all members are settled. A node that is alone has compared just now. */
  #summarizeComparisons(now: Tick): Comparisons | undefined {
    // `purgeCompares` is off only to reproduce the bug of purging by age alone.
    if (!this.#settings.purgeCompares) return { startedAt: now, results: [], differs: () => false };
    const resultsByMember = this.#parts.isSettled() ? this.#parts.getResults() : undefined;
    const results = [...(resultsByMember?.values() ?? [])];
    if (resultsByMember === undefined || results.some(({ isSettled }) => !isSettled)) return undefined;
    const differingSlices = new Set(results.flatMap((result) => [...result.differingSlices]));
    const startedAt = Math.min(now, ...results.map((result) => result.startedAt)) as Tick;
    return { startedAt, results, differs: (slice) => differingSlices.has(slice) };
  }

  /** Removes the tombstones, and raises the floors of their slices: the versions up to which records are refused. */
  #purge(tombstones: readonly StoredRecord[], now: Tick, effects: Effects): void {
    const { store, floors, ledger, wall } = this.#parts;
    const maxCounter = tombstones.reduce((max, { version }) => Math.max(max, version.counter), 0);
    ledger.add({ horizon: 0, maxCounter }, wall.read(now), effects);
    for (const [slice, records] of Map.groupBy(tombstones, ({ key }) => sliceOfKey(key))) {
      const floor = records
        .map(({ version }) => version)
        .reduce((a, b) => (compareVersion(a, b) < 0 ? b : a), floors.getFloor(slice) ?? LOWEST_VERSION);
      floors.raise(slice, floor);
      for (const { key, version } of records) effects.note({ kind: 'tombstone-purged', key, version });
      store.purge({ kind: 'purge', slice, floor, keys: records.map(({ key }) => key) }, effects);
    }
  }
}

/** The last comparisons with all other members. */
interface Comparisons extends Pick<PurgePermit, 'differs'> {
  /** When the oldest began. */
  readonly startedAt: Tick;
  readonly results: readonly ComparisonResult[];
}

/** Sorts below the version of every record. */
const LOWEST_VERSION = { counter: -1, writer: 0 as NodeId, incarnation: 0 };
