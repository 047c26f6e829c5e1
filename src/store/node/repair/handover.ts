import { type Key, NO_NODES, type NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import { listVersions } from '../../../base/model/version.ts';
import type { KeySweep } from '../core/stabilizer/key-sweep.ts';
import { hasTargets, type OfferPlan } from '../core/stabilizer/plan-offers.ts';
import { Stabilizer } from '../core/stabilizer/stabilizer.ts';
import type { Effects } from '../effect.ts';
import { estimateUnusedPromiseBytes } from '../replication/memory-estimate.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';

/** From this fraction of its memory limit, a node keeps no surplus copy for the sake of a replica that is down. */
const SURPLUS_SHARE = 0.5;
/** From this fraction of `maxHeapBytes`, promises without a record hold a sweep up. */
const PROMISE_SHARE = 0.5;

/**
 * The core's `Stabilizer`, which also hands records over while a ring change is pending. Its offers then carry "promises":
 * the Paxos ballots that the new replicas must honor. Other repairs send their offers through it too.
 */
export class Handover extends Stabilizer {
  declare protected readonly view: RingView;
  declare protected readonly store: RecordStore;
  readonly #limitBytes: number | undefined;
  readonly #maxPromiseBytes: number;

  constructor(self: NodeId, settings: Settings, view: RingView, store: RecordStore) {
    super(self, settings, view, store);
    this.#limitBytes = settings.agreedRing ? settings.maxMemoryBytes : undefined;
    this.#maxPromiseBytes = PROMISE_SHARE * (settings.maxHeapBytes ?? Infinity);
  }

  /** Whether there are no open offers and no ring change left to plan for. */
  get isIdle(): boolean {
    const sweep = this.sweep;
    return (
      this.offers.size === 0 && (sweep === undefined || (sweep.ring === this.view.ring && sweep.isComplete))
    );
  }

  /** Whether a sweep is under way and has made progress since tick `since`. */
  isSweeping(since: number): boolean {
    return this.sweep?.cursor !== undefined && this.sweep.movedAt >= since;
  }

  /** Whether the replica has confirmed enough offers to be sent more. */
  hasRoom(replica: NodeId): boolean {
    return this.offers.hasRoom(replica);
  }

  /**
   * Whether this node has done its part of the pending ring change: each of its records has been confirmed by
   * a quorum of the new replicas, and by every new replica that is up.
   */
  get hasHandedOver(): boolean {
    const { view, sweep, offers } = this;
    // The offers for the current ring have not been planned yet.
    if (this.isScheduled && sweep?.ring !== view.ring) return false;
    if (sweep?.cursor !== undefined) return false;
    if (sweep?.skippedReplicas.some((replica) => view.isLiveMember(replica))) return false;
    const isAwaited = (key: Key, to: NodeId) =>
      view.isLiveMember(to) && view.getNextQuorum(key)?.replicas.includes(to) === true;
    if (offers.some(isAwaited)) return false;
    for (const [key, unconfirmedReplicas] of offers.replicasByKey()) {
      const skippedReplicas =
        sweep?.skippedReplicas.filter((replica) => sweep.hasSkipped(replica, key)) ?? [];
      if (view.getNextQuorum(key)?.isImpossibleWithout([...unconfirmedReplicas, ...skippedReplicas]))
        return false;
    }
    return true;
  }

  /** Forgets all offers. Called when the node discards its records. */
  reset(): void {
    this.offers.keepOnly(/* isNeeded */ () => false);
    this.sweep = undefined;
  }

  /** Keeps offering `keys` to a replica until it confirms them. */
  offer(to: NodeId, keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.addOffer(to, key, now);
    this.scheduleIfPending(effects);
  }

  override onTimer(now: Tick, effects: Effects): void {
    if (this.view.epoch?.paused !== true && !this.#awaitsRetirement) return super.onTimer(now, effects);
    // No records move while an operator has paused the ring change.
    this.isScheduled = false;
    this.schedule(effects);
  }

  /**
   * A surplus record that is dropped leaves its promise in the heap until `PromiseRetirement` frees it. That waits for
   * a pending ring change, which therefore must not wait for it.
   */
  get #awaitsRetirement(): boolean {
    if (this.sweep?.cursor === undefined || this.view.epoch?.target !== undefined) return false;
    return estimateUnusedPromiseBytes(this.store.log.state) >= this.#maxPromiseBytes;
  }

  /** Only current replicas hand over a promise without a record. Other nodes may have a stale one. */
  protected override listPlans(sweep: KeySweep, key: Key): readonly OfferPlan[] {
    const plans = super.listPlans(sweep, key);
    if (!hasTargets(plans) || this.store.getNewestVersion(key) !== undefined) return plans;
    return this.view.getCurrentReplicas(key).includes(this.self) ? this.#planHandover(key) : [];
  }

  protected override planOffers(key: Key, earlierReplicas: readonly NodeId[]): readonly OfferPlan[] {
    return [...super.planOffers(key, earlierReplicas), ...this.#planHandover(key)];
  }

  /** A quorum of the key's next replicas must remain. */
  protected override maySkip(key: Key, replicas: readonly NodeId[]): boolean {
    return (
      super.maySkip(key, replicas) && this.view.getNextQuorum(key)?.isImpossibleWithout(replicas) !== true
    );
  }

  /** Otherwise a join would free no memory while an owner is absent. The replicas that are up must be a quorum. */
  protected override listExcused(key: Key): readonly NodeId[] {
    if (this.#limitBytes === undefined || this.store.bytes < SURPLUS_SHARE * this.#limitBytes)
      return NO_NODES;
    const quorum = this.view.getNextQuorum(key) ?? this.view.getQuorum(key, 'majority');
    const absent = this.view.getReplicas(key).filter((replica) => !this.view.isLiveMember(replica));
    return quorum.isImpossibleWithout(absent) ? NO_NODES : absent;
  }

  /** After a ring change, the timer starts a sweep over the promises that came before any record. */
  protected override awaitsFirstSweep(): boolean {
    return this.isScheduled && this.store.hasPromises;
  }

  protected override sendOffer(
    to: NodeId,
    keys: readonly Key[],
    entries: readonly KeyVersion[],
    effects: Effects,
  ): void {
    const promises = listVersions(keys, (key) => this.#promiseToHandOver(key));
    if (promises.length > 0) effects.send(to, { kind: 'offer', entries, promises });
    else super.sendOffer(to, keys, entries, effects);
  }

  protected override hasDataToOffer(key: Key): boolean {
    return super.hasDataToOffer(key) || this.#promiseToHandOver(key) !== undefined;
  }

  #planHandover(key: Key): readonly OfferPlan[] {
    const next = this.view.getNextQuorum(key);
    return next === undefined
      ? []
      : [planOffersBeforeChange(this.self, this.view.getCurrentReplicas(key), next.replicas)];
  }

  /** Returns the key's promised ballot if a ring change is pending. */
  #promiseToHandOver(key: Key): Version | undefined {
    return this.view.epoch?.target === undefined ? undefined : this.store.getPromise(key);
  }
}

/**
 * Plans the offers of node `self` for one key while a ring change is pending. If the key's replicas change at
 * all, it is offered to all of the new replicas, because each must confirm having it.
 */
export function planOffersBeforeChange(
  self: NodeId,
  oldReplicas: readonly NodeId[],
  newReplicas: readonly NodeId[],
): OfferPlan {
  // The old replicas go in their order of preference. Any other node goes after them all.
  const rank = oldReplicas.indexOf(self);
  return {
    targets: isMoved(oldReplicas, newReplicas) ? newReplicas.filter((replica) => replica !== self) : [],
    rank: rank === -1 ? oldReplicas.length : rank,
  };
}

export function isMoved(oldReplicas: readonly NodeId[], newReplicas: readonly NodeId[]): boolean {
  return (
    oldReplicas.length !== newReplicas.length || oldReplicas.some((replica) => !newReplicas.includes(replica))
  );
}
