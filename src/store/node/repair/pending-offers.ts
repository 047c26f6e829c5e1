import { compareText } from '../../../base/lib/order.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';

/**
 * The offers of a `Stabilizer` that are pending. An offer tells a replica that it should have a certain key,
 * and is resent until the replica confirms it.
 */
export class PendingOffers {
  /** When each offer is next due, by replica and key. */
  readonly #dueTicks = new Map<NodeId, Map<Key, number>>();
  #size = 0;
  /** The offers added since the last call to `keepOnly` or `filterNew`. */
  #newOffers: (readonly [replica: NodeId, key: Key])[] = [];

  /** The number of pending offers. A key offered to two replicas counts twice. */
  get size(): number {
    return this.#size;
  }

  /** Adds an offer that is first sent at tick `dueAt`. A no-op if the offer is already pending. */
  add(replica: NodeId, key: Key, dueAt: number): void {
    let keys = this.#dueTicks.get(replica);
    if (keys === undefined) {
      keys = new Map();
      this.#dueTicks.set(replica, keys);
    }
    if (keys.has(key)) return;
    keys.set(key, dueAt);
    this.#size += 1;
    this.#newOffers.push([replica, key]);
  }

  /** Returns whether the offer was pending. */
  remove(replica: NodeId, key: Key): boolean {
    const wasPending = this.#dueTicks.get(replica)?.delete(key) ?? false;
    if (wasPending) this.#size -= 1;
    return wasPending;
  }

  /** Returns whether any replica has yet to confirm the key. */
  isPending(key: Key): boolean {
    for (const keys of this.#dueTicks.values()) if (keys.has(key)) return true;
    return false;
  }

  /** Removes the offers for which `isNeeded` returns false. */
  keepOnly(isNeeded: (key: Key, replica: NodeId) => boolean): void {
    for (const [replica, keys] of this.#dueTicks)
      for (const key of [...keys.keys()]) if (!isNeeded(key, replica)) this.remove(replica, key);
    this.#newOffers = [];
  }

  /** Like `keepOnly`, but checks only the new offers. Enough if `isNeeded` has not changed for the others. */
  filterNew(isNeeded: (key: Key, replica: NodeId) => boolean): void {
    for (const [replica, key] of this.#newOffers) if (!isNeeded(key, replica)) this.remove(replica, key);
    this.#newOffers = [];
  }

  some(condition: (key: Key, replica: NodeId) => boolean): boolean {
    for (const [replica, keys] of this.#dueTicks)
      for (const key of keys.keys()) if (condition(key, replica)) return true;
    return false;
  }

  /** Returns the replicas that have yet to confirm each key. */
  replicasByKey(): ReadonlyMap<Key, readonly NodeId[]> {
    const replicasByKey = new Map<Key, NodeId[]>();
    for (const [replica, keys] of this.#dueTicks)
      for (const key of keys.keys()) replicasByKey.set(key, [...(replicasByKey.get(key) ?? []), replica]);
    return replicasByKey;
  }

  /**
   * Returns the offers that are due as sorted `[replica, keys]` pairs, and reschedules them for `retryAfter`
   * ticks later. Each replica gets at most `maxKeys` keys, those that have waited longest.
   */
  takeDue(now: Tick, retryAfter: number, maxKeys: number): readonly (readonly [NodeId, readonly Key[]])[] {
    const batches: [NodeId, Key[]][] = [];
    for (const [replica, keys] of this.#dueTicks) {
      const batch: Key[] = [];
      for (const [key, dueAt] of keys) {
        if (batch.length >= maxKeys) break;
        if (dueAt <= now) batch.push(key);
      }
      for (const key of batch) {
        // Reinsert the key to move it to the end of the map's iteration order.
        keys.delete(key);
        keys.set(key, now + retryAfter);
      }
      if (batch.length > 0) batches.push([replica, batch.sort(compareText)]);
    }
    return batches.sort(([a], [b]) => a - b);
  }
}
