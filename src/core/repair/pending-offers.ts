import { compareText } from '../../lib/order.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';

/**
 * An offer names a record that its receiver should hold. These are the offers that were not confirmed yet: which key to
 * which replica, and the tick at which the offer is sent next.
 */
export class PendingOffers {
  readonly #dueTicks = new Map<NodeId, Map<Key, number>>();
  #size = 0;
  /** Offers that were added since the last call of `keepOnly`. */
  #newOffers: (readonly [to: NodeId, key: Key])[] = [];

  /** Number of open offers; a key that is offered to two replicas counts twice. */
  get size(): number {
    return this.#size;
  }

  /** Adds an offer. One that is already open keeps its time. */
  add(to: NodeId, key: Key, due: number): void {
    let keys = this.#dueTicks.get(to);
    if (keys === undefined) {
      keys = new Map();
      this.#dueTicks.set(to, keys);
    }
    if (keys.has(key)) return;
    keys.set(key, due);
    this.#size += 1;
    this.#newOffers.push([to, key]);
  }

  /** @returns whether that offer was open */
  confirm(to: NodeId, key: Key): boolean {
    const wasPending = this.#dueTicks.get(to)?.delete(key) ?? false;
    if (wasPending) this.#size -= 1;
    return wasPending;
  }

  /** Whether any replica has yet to confirm the key. */
  isPending(key: Key): boolean {
    for (const keys of this.#dueTicks.values()) if (keys.has(key)) return true;
    return false;
  }

  /**
   * Removes offers that are not needed.
   * @param which `new`: only those added since the last call, if nothing has changed for the others
   */
  keepOnly(isNeeded: (key: Key, to: NodeId) => boolean, which: 'all' | 'new' = 'all'): void {
    if (which === 'new')
      for (const [to, key] of this.#newOffers) if (!isNeeded(key, to)) this.confirm(to, key);
    if (which === 'all')
      for (const [to, keys] of this.#dueTicks)
        for (const key of [...keys.keys()]) if (!isNeeded(key, to)) this.confirm(to, key);
    this.#newOffers = [];
  }

  /** Whether some offer is open that meets the condition; ends at the first one. */
  some(condition: (key: Key, to: NodeId) => boolean): boolean {
    for (const [to, keys] of this.#dueTicks)
      for (const key of keys.keys()) if (condition(key, to)) return true;
    return false;
  }

  /** For each key the replicas that have yet to confirm it. */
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
   * The offers to send now, by receiver and key in ascending order, with up to `maxKeys` keys for each receiver:
   * those that have waited longest. Each offer is due again after `retryAfter` ticks.
   */
  takeDue(now: Tick, retryAfter: number, maxKeys: number): readonly (readonly [NodeId, readonly Key[]])[] {
    const batches: [NodeId, Key[]][] = [];
    for (const [to, keys] of this.#dueTicks) {
      const batch: Key[] = [];
      for (const [key, due] of keys) {
        if (batch.length >= maxKeys) break;
        if (due <= now) batch.push(key);
      }
      for (const key of batch) {
        // Deleted first, so that the key moves behind those that were not sent yet.
        keys.delete(key);
        keys.set(key, now + retryAfter);
      }
      if (batch.length > 0) batches.push([to, batch.sort(compareText)]);
    }
    return batches.sort(([a], [b]) => a - b);
  }
}
