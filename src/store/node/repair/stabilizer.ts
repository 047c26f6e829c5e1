import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion, listVersions, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { ReplicaPlacement } from '../ring/joint-ring.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { createTimerId } from '../timer.ts';
import { PendingOffers } from './pending-offers.ts';
import { type OfferPlan, planOffersAfterChange, planOffersBeforeChange } from './plan-offers.ts';

const STABILIZE_TIMER = createTimerId('stabilize');
/** Planning yields after this many keys, so that a node with many keys stays responsive. */
export const KEYS_PER_PLANNING_STEP = 20_000;

/** An incremental pass over all keys that plans the offers for `ring`. Each step gets the current time. */
interface Planning {
  readonly ring: ReplicaPlacement;
  readonly steps: Iterator<void, void, Tick>;
}

/**
 * Rebalances records after a ring change ("stabilization"): restores N replicas of every key and drops
 * surplus copies, while moving as few records as possible.
 *
 * 1. Each node that stores a key plans offers to the key's new replicas. The offers are staggered, so that
 *    normally only the first node has to send the record.
 * 2. `offer` lists keys and versions. The receiver's `offered` says which it has and which it wants.
 * 3. The wanted records are sent in a `store`. Offers are retried until they are confirmed.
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
  readonly #offers = new PendingOffers();
  /** The ring for which offers were last planned. Undefined while the node has nothing to offer. */
  #plannedRing: ReplicaPlacement | undefined;
  #planning: Planning | undefined;
  #isScheduled = false;
  /** The ring and `RecordStore.removedCount` when `#pruneOffers` last ran. */
  #checkedRing: ReplicaPlacement | undefined;
  #checkedRemovedCount = 0;

  constructor(self: NodeId, settings: Settings, view: RingView, store: RecordStore) {
    this.#self = self;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
  }

  /** Replans the offers for all recovered records, because open offers are not persisted. */
  start(now: Tick, effects: Effects): void {
    for (const key of this.#store.keys())
      this.onRecordArrived(key, this.#view.getReplicas(key), now, effects);
    for (const key of this.#listKeysToHandOver()) this.#offerToNextReplicas(key, now);
    this.#scheduleIfPending(effects);
  }

  /** Whether there are no open offers and no ring change left to plan for. */
  get isIdle(): boolean {
    return (
      this.#offers.size === 0 && (this.#plannedRing === undefined || this.#plannedRing === this.#view.ring)
    );
  }

  /**
   * Whether this node has done its part of the pending ring change: each of its records has been confirmed by
   * a quorum of the new replicas, and by every new replica that is up.
   */
  get hasHandedOver(): boolean {
    // The offers for the current ring have not been planned yet.
    if (this.#isScheduled && this.#plannedRing !== this.#view.ring) return false;
    const isAwaited = (key: Key, to: NodeId) =>
      this.#view.isLiveMember(to) && this.#view.getNextReplicas(key)?.includes(to) === true;
    if (this.#offers.some(isAwaited)) return false;
    for (const [key, unconfirmedReplicas] of this.#offers.replicasByKey()) {
      const nextReplicas = this.#view.getNextReplicas(key) ?? [];
      const holders = nextReplicas.filter((replica) => !unconfirmedReplicas.includes(replica));
      // The second set is that of the next ring. It is absent if no change is pending.
      const [, nextReplicaSet] = this.#view.getReplicaSets(key);
      if (holders.length < (nextReplicaSet?.quorum ?? 0)) return false;
    }
    return true;
  }

  /** Forgets all offers. Called when the node discards its records. */
  reset(): void {
    this.#offers.keepOnly(/* isNeeded */ () => false);
    this.#planning = undefined;
    this.#plannedRing = undefined;
  }

  /** Keeps offering `keys` to a replica until it confirms them. */
  offer(to: NodeId, keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.#offers.add(to, key, now);
    this.#scheduleIfPending(effects);
  }

  /** Plans the offers for the new ring after a short delay. */
  onRingChanged(effects: Effects): void {
    if (this.#store.isEmpty) this.#plannedRing = undefined;
    else this.#schedule(effects);
  }

  /**
   * Plans offers for a newly stored record, in case its sender had an outdated view of the ring.
   * @param replicas the replicas of the key according to the sender
   */
  onRecordArrived(key: Key, replicas: readonly NodeId[], now: Tick, effects: Effects): void {
    this.#plannedRing ??= this.#view.ring;
    this.#addOffers(key, planOffersAfterChange(this.#self, replicas, this.#view.getReplicas(key)), now);
    this.#scheduleIfPending(effects);
  }

  /** Called when the timer fires. Continues planning if necessary, and then sends the offers that are due. */
  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    // No records move while an operator has paused the ring change.
    if (this.#view.epoch?.paused === true) return this.#schedule(effects);
    const isPlanned = this.#planForNewRing(now);
    this.#pruneOffers();
    // Continue planning in the next tick, after other inputs have had their turn.
    if (!isPlanned) return this.#schedule(effects, 1 as Ticks);
    const { offerRetryTicks, offersAtOnce } = this.#settings;
    for (const [to, keys] of this.#offers.takeDue(now, offerRetryTicks, offersAtOnce)) {
      const entries = listVersions(keys, (key) => this.#store.getDurable(key)?.version);
      const promises = listVersions(keys, (key) => this.#promiseToHandOver(key));
      if (promises.length > 0) effects.send(to, { kind: 'offer', entries, promises });
      else if (entries.length > 0) effects.send(to, { kind: 'offer', entries });
    }
    this.#scheduleIfPending(effects);
  }

  /** Handles the reply to an offer: closes the confirmed offers, and sends the wanted records. */
  onOffered(from: NodeId, message: Extract<Message, { kind: 'offered' }>, effects: Effects): void {
    this.#confirmAndDropSurplus(from, message.held, effects);
    const records: StoredRecord[] = [];
    for (const { key } of message.wanted) {
      const record = this.#store.getDurable(key);
      if (record !== undefined) records.push(record);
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

  /** Runs one step of planning, starting over if the ring has changed again. Returns true when done. */
  #planForNewRing(now: Tick): boolean {
    const ring = this.#view.ring;
    if (ring !== this.#plannedRing && !this.#store.isEmpty) {
      if (this.#planning?.ring !== ring)
        this.#planning = { ring, steps: this.#planAllKeys(this.#plannedRing ?? ring, now) };
      if (this.#planning.steps.next(now).done !== true) return false;
      this.#plannedRing = ring;
    }
    this.#planning = undefined;
    return true;
  }

  /** Plans offers for the keys stored when planning starts. `onRecordArrived` covers keys that arrive later. */
  *#planAllKeys(previousRing: ReplicaPlacement, startedAt: Tick): Generator<void, void, Tick> {
    let now = startedAt;
    const keys = this.#store.keys();
    for (const [index, key] of keys.entries()) {
      if (index > 0 && index % KEYS_PER_PLANNING_STEP === 0) now = yield;
      const previousReplicas = previousRing.preferenceList(key, this.#settings.replicas);
      this.#addOffers(
        key,
        planOffersAfterChange(this.#self, previousReplicas, this.#view.getReplicas(key)),
        now,
      );
    }
    for (const [index, key] of this.#listKeysToHandOver().entries()) {
      if (index > 0 && index % KEYS_PER_PLANNING_STEP === 0) now = yield;
      this.#offerToNextReplicas(key, now);
    }
  }

  /** Returns the keys whose records or promises must reach their new replicas during a pending change. */
  #listKeysToHandOver(): readonly Key[] {
    return this.#view.epoch?.target === undefined ? [] : this.#store.keysWithRecordOrPromise();
  }

  /** Offers a key to its replicas in the target ring of the pending change. */
  #offerToNextReplicas(key: Key, now: Tick): void {
    const [currentSet, nextSet] = this.#view.getReplicaSets(key);
    if (currentSet === undefined || nextSet === undefined) return;
    // Only current replicas hand over a promise without a record. Other nodes may have a stale one.
    if (this.#store.getNewest(key) === undefined && !currentSet.replicas.includes(this.#self)) return;
    this.#addOffers(key, planOffersBeforeChange(this.#self, currentSet.replicas, nextSet.replicas), now);
  }

  #addOffers(key: Key, { targets, rank }: OfferPlan, now: Tick): void {
    for (const target of targets)
      this.#offers.add(target, key, now + rank * this.#settings.stabilizeStaggerTicks);
  }

  #hasDataToOffer(key: Key): boolean {
    return this.#store.getNewest(key) !== undefined || this.#promiseToHandOver(key) !== undefined;
  }

  /** Returns the key's promised ballot if a ring change is pending. */
  #promiseToHandOver(key: Key): Version | undefined {
    return this.#view.getNextReplicas(key) === undefined ? undefined : this.#store.getPromise(key);
  }

  /** Closes the offers that a replica has confirmed, and drops surplus copies that all replicas now have. */
  #confirmAndDropSurplus(from: NodeId, entries: readonly KeyVersion[], effects: Effects): void {
    for (const { key, version } of entries) {
      const record = this.#store.getNewest(key);
      // The record has changed since the offer, and the peer has not confirmed the newer version.
      if (record !== undefined && compareVersion(record.version, version) > 0) continue;
      // Drop the local copy only when the last open offer of the key has been confirmed.
      if (!this.#offers.remove(from, key) || this.#offers.isPending(key)) continue;
      // The ring has changed since the offer, so there may be replicas that have not been asked.
      if (this.#plannedRing !== this.#view.ring) continue;
      if (this.#view.getReplicas(key).includes(this.#self) || record === undefined) continue;
      effects.note({ kind: 'record-dropped', key });
      this.#store.drop(key, effects);
      // This key has no open offers left, so its removal need not trigger a full check in `#pruneOffers`.
      this.#checkedRemovedCount += 1;
    }
  }

  #scheduleIfPending(effects: Effects): void {
    if (this.#offers.size > 0) this.#schedule(effects);
  }

  #schedule(effects: Effects, after = this.#settings.stabilizeDelayTicks): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    effects.setTimer(STABILIZE_TIMER, after);
  }
}
