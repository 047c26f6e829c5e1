import type { Key, NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { ReplicaPlacement } from '../ring/ring.ts';
import type { CoreSettings } from '../settings.ts';
import type { OfferPlan } from './plan-offers.ts';

/** Looking at a key costs less than offering it, so a step looks at this many keys for each offer it may make. */
const KEYS_PER_OFFER = 4;

/** Returns how many keys one step of a pass over all keys may look at, so that the node stays responsive. */
export function getKeysPerStep({ offersAtOnce }: Pick<CoreSettings, 'offersAtOnce'>): number {
  return KEYS_PER_OFFER * offersAtOnce;
}

/**
 * The progress of `Stabilizer` through a node's keys, in their order, for one ring.
 *
 * Invariant: each key before the cursor has been offered to all replicas that need it, except the skipped
 * ones. A replica is skipped while it is down, and the cursor goes back for it when it returns.
 */
export class KeySweep {
  readonly ring: ReplicaPlacement;
  readonly startedAt: Tick;
  /** When the cursor last moved forward. */
  movedAt: Tick;
  /** The plans for the last record of each arc of `ring`. They hold for all with the same earlier replicas. */
  readonly plansByArc = new Map<
    number,
    { readonly earlierReplicas: readonly NodeId[]; readonly plans: readonly OfferPlan[] }
  >();
  /** The last ring whose sweep was completed, and the rings since whose sweeps were not. */
  readonly #earlierRings: readonly ReplicaPlacement[];
  /** The next key is the first at or after this text. Undefined at the end. */
  #cursor: string | undefined = '';
  /** The first key that each skipped replica was not offered. */
  readonly #firstSkippedKeys = new Map<NodeId, Key>();

  /** @param previous the sweep of the ring before, if the node had keys then */
  constructor(ring: ReplicaPlacement, previous: KeySweep | undefined, now: Tick) {
    this.ring = ring;
    this.startedAt = now;
    this.movedAt = now;
    if (previous === undefined) this.#earlierRings = [ring];
    else this.#earlierRings = [...(previous.isComplete ? [] : previous.#earlierRings), previous.ring];
  }

  get cursor(): string | undefined {
    return this.#cursor;
  }

  get isComplete(): boolean {
    return this.#cursor === undefined && this.#firstSkippedKeys.size === 0;
  }

  get skippedReplicas(): readonly NodeId[] {
    return [...this.#firstSkippedKeys.keys()];
  }

  /** Returns the nodes that were replicas of the key in all earlier rings, and so should have it. */
  getEarlierReplicas(key: Key, replicaCount: number): readonly NodeId[] {
    let common: readonly NodeId[] | undefined;
    for (const ring of this.#earlierRings) {
      const replicas = ring.preferenceList(key, replicaCount);
      common = common?.filter((replica) => replicas.includes(replica)) ?? replicas;
    }
    return common ?? [];
  }

  /** Whether the key has been offered to each of these replicas, if it needs it. */
  hasOffered(key: Key, replicas: readonly NodeId[]): boolean {
    if (this.#cursor !== undefined && key >= this.#cursor) return false;
    return !replicas.some((replica) => this.hasSkipped(replica, key));
  }

  /** @param cursor the first key that has not been looked at; undefined if there is none */
  moveTo(cursor: Key | undefined, now: Tick): void {
    if (cursor !== this.#cursor) this.movedAt = now;
    this.#cursor = cursor;
  }

  skip(replica: NodeId, key: Key): void {
    if (!this.hasSkipped(replica, key)) this.#firstSkippedKeys.set(replica, key);
  }

  /** Moves the cursor back to the first key that a skipped replica has missed, if that replica is up again. */
  rewindFor(isUp: (replica: NodeId) => boolean): void {
    for (const [replica, key] of this.#firstSkippedKeys) {
      if (!isUp(replica)) continue;
      this.#firstSkippedKeys.delete(replica);
      if (this.#cursor === undefined || key < this.#cursor) this.#cursor = key;
    }
  }

  hasSkipped(replica: NodeId, key: Key): boolean {
    const firstKey = this.#firstSkippedKeys.get(replica);
    return firstKey !== undefined && firstKey <= key;
  }
}
