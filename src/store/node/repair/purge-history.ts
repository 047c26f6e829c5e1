/** What a node knows of the purges of all owners. docs/internals/correctness.md argues why that is enough. */
import type { Key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { sliceOfKey } from './hash-tree.ts';

export interface PurgeHistory {
  /** No owner has purged a tombstone that it stored after this date, other than that of a lock. 0 before any purge. */
  readonly horizon: number;
  /** The highest version counter of a tombstone that is known to be purged. Unlike the floors, it outlasts epochs. */
  readonly maxCounter: number;
  readonly erasure?: Erasure | undefined;
}

/** The tombstones that were purged early, and that may have listed a write which a client can still retry. */
export interface Erasure {
  /** The date at which the last of them would have been purged anyway. */
  readonly until: number;
  /** The lowest counter of their versions. */
  readonly minCounter: number;
  /** Their slices, in ascending order. */
  readonly slices: readonly number[];
}

export const NO_PURGES: PurgeHistory = { horizon: 0, maxCounter: 0 };

/** Returns `own` itself if `other` adds nothing to it. An erasure that has ended by `date` counts as none. */
export function mergeHistories(own: PurgeHistory, other: PurgeHistory, date: number): PurgeHistory {
  const [a, b] = [own, other].map(({ erasure }) => (erasure && erasure.until > date ? erasure : undefined));
  const erasure = a === undefined || b === undefined ? (a ?? b) : mergeErasures(a, b);
  const horizon = Math.max(own.horizon, other.horizon);
  const maxCounter = Math.max(own.maxCounter, other.maxCounter);
  if (horizon === own.horizon && maxCounter === own.maxCounter && erasure === own.erasure) return own;
  return { horizon, maxCounter, erasure };
}

function mergeErasures(own: Erasure, other: Erasure): Erasure {
  const until = Math.max(own.until, other.until);
  const minCounter = Math.min(own.minCounter, other.minCounter);
  const slices = new Set([...own.slices, ...other.slices]);
  if (until === own.until && minCounter === own.minCounter && slices.size === own.slices.length) return own;
  return { until, minCounter, slices: [...slices].sort((a, b) => a - b) };
}

/** Returns the history that both include, apart from erasures that have ended. */
export function intersectHistories(a: PurgeHistory, b: PurgeHistory): PurgeHistory {
  const horizon = Math.min(a.horizon, b.horizon);
  const maxCounter = Math.min(a.maxCounter, b.maxCounter);
  if (a.erasure === undefined || b.erasure === undefined) return { horizon, maxCounter };
  const otherSlices = new Set(b.erasure.slices);
  const erasure = {
    until: Math.min(a.erasure.until, b.erasure.until),
    minCounter: Math.max(a.erasure.minCounter, b.erasure.minCounter),
    slices: a.erasure.slices.filter((slice) => otherSlices.has(slice)),
  };
  return { horizon, maxCounter, erasure };
}

/**
 * Returns whether an early purge may have erased writes of the key.
 * @param newest a record whose lineage has forgotten nothing. If it began before all that was purged, the key was not purged.
 */
export function mayHaveErased(
  { erasure }: PurgeHistory,
  key: Key,
  newest: StoredRecord | undefined,
  date: number,
): boolean {
  if (erasure === undefined || erasure.until <= date || !erasure.slices.includes(sliceOfKey(key)))
    return false;
  return (newest?.lineage?.recent[0]?.version.counter ?? Infinity) >= erasure.minCounter;
}
