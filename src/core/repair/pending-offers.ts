import { compareText } from '../../lib/order.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';

/**
 * The unconfirmed offers of a `Stabilizer`. An offer tells a replica that it should have a certain key, and
 * is resent until the replica confirms it.
 */
export class PendingOffers {
  /** When each offer is next due, by receiver and key. */
  readonly #dueTicks = new Map<NodeId, Map<Key, number>>();
  #size = 0;
  /** The offers added since the last call to `keepOnly`. */
  #newOffers: (readonly [to: NodeId, key: Key])[] = [];

  /** The number of open offers. A key offered to two replicas counts twice. */
  get size(): number {
    return this.#size;
  }

  /** Adds an offer that is first sent at tick `dueAt`. A no-op if the offer is already open. */
  add(to: NodeId, key: Key, dueAt: number): void {
    let keys = this.#dueTicks.get(to);
    if (keys === undefined) {
      keys = new Map();
      this.#dueTicks.set(to, keys);
    }
    if (keys.has(key)) return;
    keys.set(key, dueAt);
    this.#size += 1;
    this.#newOffers.push([to, key]);
  }

  /** Closes an offer. Returns whether it was open. */
  confirm(to: NodeId, key: Key): boolean {
    const wasPending = this.#dueTicks.get(to)?.delete(key) ?? false;
    if (wasPending) this.#size -= 1;
    return wasPending;
  }

  /** Returns whether any replica has yet to confirm the key. */
  isPending(key: Key): boolean {
    for (const keys of this.#dueTicks.values()) if (keys.has(key)) return true;
    return false;
  }

  /**
   * Closes the offers for which `isNeeded` returns false.
   * @param scope `new` checks only the offers added since the last call
   */
  keepOnly(isNeeded: (key: Key, to: NodeId) => boolean, scope: 'all' | 'new' = 'all'): void {
    if (scope === 'new')
      for (const [to, key] of this.#newOffers) if (!isNeeded(key, to)) this.confirm(to, key);
    if (scope === 'all')
      for (const [to, keys] of this.#dueTicks)
        for (const key of [...keys.keys()]) if (!isNeeded(key, to)) this.confirm(to, key);
    this.#newOffers = [];
  }

  /** Returns whether any open offer satisfies `condition`. */
  some(condition: (key: Key, to: NodeId) => boolean): boolean {
    for (const [to, keys] of this.#dueTicks)
      for (const key of keys.keys()) if (condition(key, to)) return true;
    return false;
  }

  /** Groups the open offers by key: returns the replicas that have yet to confirm each key. */
  targetsByKey(): ReadonlyMap<Key, readonly NodeId[]> {
    const targets = new Map<Key, NodeId[]>();
    for (const [to, keys] of this.#dueTicks) {
      for (const key of keys.keys()) {
        const nodes = targets.get(key);
        if (nodes === undefined) targets.set(key, [to]);
        else nodes.push(to);
      }
    }
    return targets;
  }

  /**
   * Returns the offers that are due as sorted `[receiver, keys]` pairs, and reschedules them for `retryAfter`
   * ticks later. Each receiver gets at most `maxKeys` keys, those that have waited longest.
   */
  takeDue(now: Tick, retryAfter: number, maxKeys: number): readonly (readonly [NodeId, readonly Key[]])[] {
    const batches: [NodeId, Key[]][] = [];
    for (const [to, keys] of this.#dueTicks) {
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
      if (batch.length > 0) batches.push([to, batch.sort(compareText)]);
    }
    return batches.sort(([a], [b]) => a - b);
  }
}
