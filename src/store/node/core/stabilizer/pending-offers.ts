import { ChurnMap } from '../../../../base/lib/churn-map.ts';
import { compareText } from '../../../../base/lib/order.ts';
import { type Key, NO_NODES, type NodeId } from '../../../../base/model/ids.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../../base/model/version.ts';

/** A large value counts as one more offer for each this many characters. */
const CHARACTERS_PER_OFFER = 4_096;
/** A replica needs longer to work through a window that is at least half full, so retries wait longer too. */
const BUSY_RETRY_FACTOR = 8;
/** Fewer offers than this are little work, even if they fill a small window. A long wait would only stall it. */
const MIN_BUSY_WEIGHT = 256;
/** A key that has changed again before this many confirmations is written faster than it can be confirmed. */
const MAX_OUTDATED_CONFIRMATIONS = 8;

/** Returns how much of a window the offer of a record takes. */
export function weighOffer(record: StoredRecord | undefined): number {
  return 1 + Math.floor((record?.value?.length ?? 0) / CHARACTERS_PER_OFFER);
}

/** Returns by how much to lengthen the wait before a retry, while offers of this weight are open. */
export function getRetryFactor(openWeight: number, windowSize: number): number {
  return openWeight >= Math.max(MIN_BUSY_WEIGHT, windowSize / 2) ? BUSY_RETRY_FACTOR : 1;
}

interface Offer {
  readonly key: Key;
  dueAt: number;
  readonly weight: number;
  /** The version that the key had when the offer was last asked for; undefined if it had only a promise. */
  neededVersion: Version | undefined;
  outdatedCount: number;
}

/** The pending offers to one replica, and the sum of their weights. */
interface Window {
  readonly offers: ChurnMap<Key, Offer>;
  weight: number;
}

/**
 * The offers of a `Stabilizer` that are pending. An offer tells a replica that it should have a certain key,
 * and is resent until the replica confirms it. Each replica has a window: those who can wait with an offer ask
 * `hasRoom` first.
 */
export class PendingOffers {
  readonly #windowSize: number;
  readonly #windows = new Map<NodeId, Window>();
  #size = 0;
  /** The offers added since the last call to `keepOnly` or `filterNew`. */
  #newOffers: (readonly [replica: NodeId, key: Key])[] = [];

  /** @param windowSize in units of `weighOffer` */
  constructor(windowSize: number) {
    this.#windowSize = windowSize;
  }

  /** The number of pending offers. A key offered to two replicas counts twice. */
  get size(): number {
    return this.#size;
  }

  hasRoom(replica: NodeId): boolean {
    return (this.#windows.get(replica)?.weight ?? 0) < this.#windowSize;
  }

  /** Adds an offer that is first sent at tick `dueAt`. One that is already pending keeps its time. */
  add(replica: NodeId, key: Key, dueAt: number, record: StoredRecord | undefined): void {
    let window = this.#windows.get(replica);
    if (window === undefined) {
      window = { offers: new ChurnMap(), weight: 0 };
      this.#windows.set(replica, window);
    }
    const pendingOffer = window.offers.get(key);
    if (pendingOffer !== undefined) {
      pendingOffer.neededVersion = record?.version;
      return;
    }
    const weight = weighOffer(record);
    window.offers.set(key, { key, dueAt, weight, neededVersion: record?.version, outdatedCount: 0 });
    window.weight += weight;
    this.#size += 1;
    this.#newOffers.push([replica, key]);
  }

  /**
   * Counts the confirmation of a version that has been overwritten since. Returns whether to settle for it: the
   * replica has what it was to get, and waiting for it to confirm the newest version might never end.
   */
  addOutdatedConfirmation(replica: NodeId, key: Key, version: Version): boolean {
    const offer = this.#windows.get(replica)?.offers.get(key);
    if (offer === undefined) return false;
    if (offer.neededVersion !== undefined && compareVersion(version, offer.neededVersion) < 0) return false;
    offer.outdatedCount += 1;
    return offer.outdatedCount >= MAX_OUTDATED_CONFIRMATIONS;
  }

  /** Returns whether the offer was pending. */
  remove(replica: NodeId, key: Key): boolean {
    const window = this.#windows.get(replica);
    const offer = window?.offers.get(key);
    if (window === undefined || offer === undefined) return false;
    window.offers.delete(key);
    window.weight -= offer.weight;
    this.#size -= 1;
    return true;
  }

  /** Returns whether any replica but the `excused` ones has yet to confirm the key. */
  isPending(key: Key, excused = NO_NODES): boolean {
    for (const [replica, { offers }] of this.#windows)
      if (offers.get(key) !== undefined && !excused.includes(replica)) return true;
    return false;
  }

  /** Removes the offers for which `isNeeded` returns false. */
  keepOnly(isNeeded: (key: Key, replica: NodeId) => boolean): void {
    for (const [replica, { offers }] of this.#windows)
      for (const key of [...offers.keys()]) if (!isNeeded(key, replica)) this.remove(replica, key);
    this.#newOffers = [];
  }

  /** Like `keepOnly`, but checks only the new offers. Enough if `isNeeded` has not changed for the others. */
  filterNew(isNeeded: (key: Key, replica: NodeId) => boolean): void {
    for (const [replica, key] of this.#newOffers) if (!isNeeded(key, replica)) this.remove(replica, key);
    this.#newOffers = [];
  }

  some(condition: (key: Key, replica: NodeId) => boolean): boolean {
    for (const [replica, { offers }] of this.#windows)
      for (const key of offers.keys()) if (condition(key, replica)) return true;
    return false;
  }

  /** Returns the replicas that have yet to confirm each key. */
  replicasByKey(): ReadonlyMap<Key, readonly NodeId[]> {
    const replicasByKey = new Map<Key, NodeId[]>();
    for (const [replica, { offers }] of this.#windows)
      for (const key of offers.keys()) replicasByKey.set(key, [...(replicasByKey.get(key) ?? []), replica]);
    return replicasByKey;
  }

  /**
   * Returns the offers that are due as sorted `[replica, keys]` pairs, and reschedules them for at least
   * `retryAfter` ticks later. Each replica gets at most a window of keys, those that have waited longest.
   */
  takeDue(now: Tick, retryAfter: number): readonly (readonly [NodeId, readonly Key[]])[] {
    const batches: [NodeId, Key[]][] = [];
    for (const [replica, window] of this.#windows) {
      const keys = this.#takeDueOf(window, now, retryAfter);
      if (keys.length > 0) batches.push([replica, keys.sort(compareText)]);
    }
    return batches.sort(([a], [b]) => a - b);
  }

  #takeDueOf({ offers, weight }: Window, now: Tick, retryAfter: number): Key[] {
    const batch: Offer[] = [];
    let batchWeight = 0;
    let isBatchLast = true;
    for (const offer of offers.values()) {
      const isFull = batchWeight >= this.#windowSize;
      if (!isFull && offer.dueAt <= now) {
        batch.push(offer);
        batchWeight += offer.weight;
      } else if (batch.length > 0) isBatchLast = false;
      if (isFull) break;
    }
    // One large value can weigh several windows.
    const delay =
      retryAfter * getRetryFactor(weight, this.#windowSize) * Math.ceil(batchWeight / this.#windowSize);
    for (const offer of batch) {
      offer.dueAt = now + delay;
      // Move the batch to the end of the map's iteration order, where new offers are already.
      if (isBatchLast) continue;
      offers.delete(offer.key);
      offers.set(offer.key, offer);
    }
    return batch.map(({ key }) => key);
  }
}
