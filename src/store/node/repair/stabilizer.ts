import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion, listVersions, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { ReplicaPlacement } from '../ring/joint-ring.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { getKeysPerStep, KeySweep } from './key-sweep.ts';
import { PendingOffers, weighOffer } from './pending-offers.ts';
import { type OfferPlan, planOffersAfterChange, planOffersBeforeChange } from './plan-offers.ts';

/**
 * Rebalances records after a ring change ("stabilization"): restores N replicas of every key and drops
 * surplus copies, while moving as few records as possible.
 *
 * 1. Each node that stores a key plans offers to the key's new replicas. The offers are staggered, so that
 *    normally only the first node has to send the record.
 * 2. `offer` lists keys and versions. The receiver's `offered` says which it has and which it wants.
 * 3. The wanted records are sent in a `store`. Offers are retried until they are confirmed.
 *
 * The keys are visited range by range (`KeySweep`), and only as fast as the replicas confirm them, so neither
 * the time of a step nor the memory for offers grows with their number.
 *
 * While a change is pending, offers also carry "promises": the Paxos ballots that new replicas must honor.
 *
 * Invariant: a node that is no longer a replica drops its copy only after all current replicas have confirmed
 * having that version or a newer one.
 */
export class Stabilizer {
  readonly #self: NodeId;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #offers: PendingOffers;
  /** The latest pass over the keys, which may be complete. Undefined while the node has nothing to offer. */
  #sweep: KeySweep | undefined;
  #isScheduled = false;
  /** The ring and `RecordStore.removedCount` when `#pruneOffers` last ran. */
  #checkedRing: ReplicaPlacement | undefined;
  #checkedRemovedCount = 0;

  constructor(self: NodeId, settings: Settings, view: RingView, store: RecordStore) {
    this.#self = self;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
    this.#offers = new PendingOffers(settings.offersAtOnce);
  }

  /** Replans the offers for all recovered records, because open offers are not persisted. */
  start(now: Tick, effects: Effects): void {
    this.#advanceSweep(now);
    this.#scheduleIfPending(effects);
  }

  /** Whether there are no open offers and no ring change left to plan for. */
  get isIdle(): boolean {
    const sweep = this.#sweep;
    return (
      this.#offers.size === 0 && (sweep === undefined || (sweep.ring === this.#view.ring && sweep.isComplete))
    );
  }

  /** Whether a sweep is under way and has made progress since tick `since`. */
  isSweeping(since: number): boolean {
    return this.#sweep?.cursor !== undefined && this.#sweep.movedAt >= since;
  }

  /** Whether the replica has confirmed enough offers to be sent more. */
  hasRoom(replica: NodeId): boolean {
    return this.#offers.hasRoom(replica);
  }

  /**
   * Whether this node has done its part of the pending ring change: each of its records has been confirmed by
   * a quorum of the new replicas, and by every new replica that is up.
   */
  get hasHandedOver(): boolean {
    // The offers for the current ring have not been planned yet.
    if (this.#isScheduled && this.#sweep?.ring !== this.#view.ring) return false;
    if (this.#sweep?.cursor !== undefined) return false;
    const skippedReplicas = this.#sweep?.skippedReplicas ?? [];
    if (skippedReplicas.some((replica) => this.#view.isLiveMember(replica))) return false;
    const isAwaited = (key: Key, to: NodeId) =>
      this.#view.isLiveMember(to) && this.#view.getNextReplicas(key)?.includes(to) === true;
    if (this.#offers.some(isAwaited)) return false;
    for (const [key, unconfirmedReplicas] of this.#offers.replicasByKey()) {
      const nextReplicas = this.#view.getNextReplicas(key) ?? [];
      const holders = nextReplicas.filter(
        (replica) => !unconfirmedReplicas.includes(replica) && this.#sweep?.hasSkipped(replica, key) !== true,
      );
      // The second set is that of the next ring. It is absent if no change is pending.
      const [, nextReplicaSet] = this.#view.getReplicaSets(key);
      if (holders.length < (nextReplicaSet?.quorum ?? 0)) return false;
    }
    return true;
  }

  /** Forgets all offers. Called when the node discards its records. */
  reset(): void {
    this.#offers.keepOnly(/* isNeeded */ () => false);
    this.#sweep = undefined;
  }

  /** Keeps offering `keys` to a replica until it confirms them. */
  offer(to: NodeId, keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.#addOffer(to, key, now);
    this.#scheduleIfPending(effects);
  }

  /** Plans the offers for the new ring after a short delay. */
  onRingChanged(effects: Effects): void {
    if (this.#store.isEmpty) this.#sweep = undefined;
    else this.#schedule(effects);
  }

  /**
   * Plans offers for a newly stored record, in case its sender had an outdated view of the ring.
   * @param replicas the replicas of the key according to the sender
   */
  onRecordArrived(key: Key, replicas: readonly NodeId[], now: Tick, effects: Effects): void {
    // After a ring change, the timer starts a sweep over the promises that came before any record.
    const mustVisitPromises = this.#isScheduled && this.#store.hasPromises;
    if (this.#sweep === undefined && !mustVisitPromises) {
      // The node had no keys, so there are none to visit in this ring.
      this.#sweep = new KeySweep(this.#view.ring, undefined, now);
      this.#sweep.moveTo(undefined, now);
    }
    const { targets, rank } = planOffersAfterChange(this.#self, replicas, this.#view.getReplicas(key));
    for (const target of targets)
      this.#addOffer(target, key, now + rank * this.#settings.stabilizeStaggerTicks);
    this.#scheduleIfPending(effects);
  }

  /** Called when the timer fires. Continues planning if necessary, and then sends the offers that are due. */
  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    // No records move while an operator has paused the ring change.
    if (this.#view.epoch?.paused === true) return this.#schedule(effects);
    this.#advanceSweep(now);
    this.#pruneOffers();
    for (const [to, keys] of this.#offers.takeDue(now, this.#settings.offerRetryTicks)) {
      const entries = listVersions(keys, (key) => this.#store.getDurable(key)?.version);
      const promises = listVersions(keys, (key) => this.#promiseToHandOver(key));
      if (promises.length > 0) effects.send(to, { kind: 'offer', entries, promises });
      else if (entries.length > 0) effects.send(to, { kind: 'offer', entries });
    }
    this.#scheduleIfPending(effects);
  }

  /** Handles the reply to an offer: closes the confirmed offers, and sends a window of the wanted records. */
  onOffered(from: NodeId, message: Extract<Message, { kind: 'offered' }>, effects: Effects): void {
    this.#confirmAndDropSurplus(from, message.held, effects);
    const records: StoredRecord[] = [];
    let weight = 0;
    for (const { key } of message.wanted) {
      // The replica asks again for the rest.
      if (weight >= this.#settings.offersAtOnce) break;
      const record = this.#store.getDurable(key);
      if (record !== undefined) records.push(record);
      weight += weighOffer(record);
    }
    if (records.length === 0) return;
    effects.note({ kind: 'records-sent', target: from, records: records.length });
    effects.send(from, { kind: 'store', request: undefined, records });
  }

  /**
   * Removes offers that are no longer needed. Checking them all is slow, so only new offers are checked
   * unless the ring has changed or a record has been removed.
   */
  #pruneOffers(): void {
    const { ring } = this.#view;
    const { removedCount } = this.#store;
    const isUnchanged = ring === this.#checkedRing && removedCount === this.#checkedRemovedCount;
    const isNeeded = (key: Key, to: NodeId) =>
      this.#hasDataToOffer(key) && this.#view.getReplicas(key).includes(to);
    if (isUnchanged) this.#offers.filterNew(isNeeded);
    else this.#offers.keepOnly(isNeeded);
    this.#checkedRing = ring;
    this.#checkedRemovedCount = removedCount;
  }

  /**
   * Plans the offers of the next range of keys, starting over if the ring has changed. `onRecordArrived` covers
   * keys that arrive behind the cursor.
   */
  #advanceSweep(now: Tick): void {
    if (this.#store.isEmpty) this.#sweep?.moveTo(undefined, now);
    else if (this.#sweep?.ring !== this.#view.ring)
      this.#sweep = new KeySweep(this.#view.ring, this.#sweep, now);
    const sweep = this.#sweep;
    sweep?.rewindFor((replica) => this.#view.isLiveMember(replica));
    if (sweep?.cursor === undefined) return;
    let keysLeft = getKeysPerStep(this.#settings);
    for (const key of this.#store.keysWithRecordOrPromise(sweep.cursor)) {
      if (keysLeft === 0 || !this.#planKey(sweep, key)) return sweep.moveTo(key, now);
      keysLeft -= 1;
    }
    sweep.moveTo(undefined, now);
  }

  /** Adds the offers of one key. Returns false, and adds none, if the sweep must wait for room in a window. */
  #planKey(sweep: KeySweep, key: Key): boolean {
    const record = this.#store.getNewest(key);
    const plans = record === undefined ? this.#listPromisePlans(key) : this.#listRecordPlans(sweep, key);
    const fullTargets: NodeId[] = [];
    for (const { targets } of plans)
      for (const target of targets) if (!this.#offers.hasRoom(target)) fullTargets.push(target);
    if (fullTargets.length > 0 && !this.#maySkip(key, fullTargets)) return false;
    for (const { targets, rank } of plans) {
      // The head start of the earlier replicas counts once for the sweep, not for each window.
      const dueAt = sweep.startedAt + rank * this.#settings.stabilizeStaggerTicks;
      for (const target of targets)
        if (fullTargets.includes(target)) sweep.skip(target, key);
        else this.#offers.add(target, key, dueAt, record);
    }
    return true;
  }

  /** Returns the offers that a record needs because the ring has changed, and because a change is pending. */
  #listRecordPlans(sweep: KeySweep, key: Key): readonly OfferPlan[] {
    const earlierReplicas = sweep.getEarlierReplicas(key, this.#settings.replicas);
    const arc = sweep.ring.findArc(key);
    const cached = sweep.plansByArc.get(arc);
    if (cached?.earlierReplicas === earlierReplicas) return cached.plans;
    const plans = [planOffersAfterChange(this.#self, earlierReplicas, this.#view.getReplicas(key))];
    const [currentSet, nextSet] = this.#view.getReplicaSets(key);
    if (currentSet !== undefined && nextSet !== undefined)
      plans.push(planOffersBeforeChange(this.#self, currentSet.replicas, nextSet.replicas));
    sweep.plansByArc.set(arc, { earlierReplicas, plans });
    return plans;
  }

  /** Only current replicas hand over a promise without a record. Other nodes may have a stale one. */
  #listPromisePlans(key: Key): readonly OfferPlan[] {
    const [currentSet, nextSet] = this.#view.getReplicaSets(key);
    if (nextSet === undefined || currentSet?.replicas.includes(this.#self) !== true) return [];
    return [planOffersBeforeChange(this.#self, currentSet.replicas, nextSet.replicas)];
  }

  /** Replicas may be left out if they are down, and a quorum of the key's next replicas remains. */
  #maySkip(key: Key, replicas: readonly NodeId[]): boolean {
    if (replicas.some((replica) => this.#view.isLiveMember(replica))) return false;
    const [, nextSet] = this.#view.getReplicaSets(key);
    if (nextSet === undefined) return true;
    return nextSet.replicas.filter((replica) => !replicas.includes(replica)).length >= nextSet.quorum;
  }

  #addOffer(to: NodeId, key: Key, dueAt: number): void {
    this.#offers.add(to, key, dueAt, this.#store.getNewest(key));
  }

  #hasDataToOffer(key: Key): boolean {
    return this.#store.getNewest(key) !== undefined || this.#promiseToHandOver(key) !== undefined;
  }

  /** Returns the key's promised ballot if a ring change is pending. */
  #promiseToHandOver(key: Key): Version | undefined {
    return this.#view.epoch?.target === undefined ? undefined : this.#store.getPromise(key);
  }

  /** Closes the offers that a replica has confirmed, and drops surplus copies that all replicas now have. */
  #confirmAndDropSurplus(from: NodeId, entries: readonly KeyVersion[], effects: Effects): void {
    for (const { key, version } of entries) {
      const record = this.#store.getNewest(key);
      // The record has changed since the offer, and the peer has not confirmed the newer version.
      if (record !== undefined && compareVersion(record.version, version) > 0) {
        // A replica need not wait for that: the coordinators of the later writes have sent them to the peer too.
        const isReplica = this.#view.getReplicas(key).includes(this.#self);
        if (!isReplica || !this.#offers.addOutdatedConfirmation(from, key, version)) continue;
      }
      // Drop the local copy only when the last open offer of the key has been confirmed.
      if (!this.#offers.remove(from, key) || this.#offers.isPending(key)) continue;
      // The ring has changed since the offer, so there may be replicas that have not been asked.
      if (this.#sweep?.ring !== this.#view.ring) continue;
      if (this.#view.getReplicas(key).includes(this.#self) || record === undefined) continue;
      if (this.#sweep?.hasOffered(key, this.#view.getReplicas(key)) !== true) continue;
      effects.note({ kind: 'record-dropped', key });
      this.#store.drop(key, effects);
      // This key has no open offers left, so its removal need not trigger a full check in `#pruneOffers`.
      this.#checkedRemovedCount += 1;
    }
  }

  #scheduleIfPending(effects: Effects): void {
    if (this.#offers.size > 0 || this.#sweep?.isComplete === false) this.#schedule(effects);
  }

  #schedule(effects: Effects): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    effects.setTimer(TIMERS.stabilize, this.#settings.stabilizeDelayTicks);
  }
}
