import { type Key, NO_NODES, type NodeId } from '../../../../base/model/ids.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { compareVersion, type KeyVersion, listVersions } from '../../../../base/model/version.ts';
import type { CoreEffects } from '../effect.ts';
import type { CoreMessageOf } from '../message.ts';
import type { Records } from '../replica/records.ts';
import type { MemberRing } from '../ring/member-ring.ts';
import type { ReplicaPlacement } from '../ring/ring.ts';
import type { CoreSettings } from '../settings.ts';
import { STABILIZE_TIMER } from '../timer.ts';
import { getKeysPerStep, KeySweep } from './key-sweep.ts';
import { PendingOffers, weighOffer } from './pending-offers.ts';
import { hasTargets, type OfferPlan, planOffersAfterChange } from './plan-offers.ts';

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
 * Invariant: a node that is no longer a replica drops its copy only after all current replicas have confirmed
 * having that version or a newer one. A subclass may excuse some (`listExcused`).
 */
export class Stabilizer {
  protected readonly self: NodeId;
  readonly #settings: CoreSettings;
  protected readonly view: MemberRing;
  protected readonly store: Records;
  protected readonly offers: PendingOffers;
  /** The latest pass over the keys, which may be complete. Undefined while the node has nothing to offer. */
  protected sweep: KeySweep | undefined;
  protected isScheduled = false;
  /** The ring and `RecordStore.removedCount` when `#pruneOffers` last ran. */
  #checkedRing: ReplicaPlacement | undefined;
  #checkedRemovedCount = 0;

  constructor(self: NodeId, settings: CoreSettings, view: MemberRing, store: Records) {
    this.self = self;
    this.#settings = settings;
    this.view = view;
    this.store = store;
    this.offers = new PendingOffers(settings.offersAtOnce);
  }

  /** Replans the offers for all recovered records, because open offers are not persisted. */
  start(now: Tick, effects: CoreEffects): void {
    this.#advanceSweep(now);
    this.scheduleIfPending(effects);
  }

  /** Plans the offers for the new ring after a short delay. */
  onRingChanged(effects: CoreEffects): void {
    if (this.store.isEmpty) this.sweep = undefined;
    else this.schedule(effects);
  }

  /**
   * Plans offers for a newly stored record, in case its sender had an outdated view of the ring.
   * @param replicas the replicas of the key according to the sender
   */
  onRecordArrived(key: Key, replicas: readonly NodeId[], now: Tick, effects: CoreEffects): void {
    if (this.sweep === undefined && !this.awaitsFirstSweep()) {
      // The node had no keys, so there are none to visit in this ring.
      this.sweep = new KeySweep(this.view.ring, undefined, now);
      this.sweep.moveTo(undefined, now);
    }
    const { targets, rank } = planOffersAfterChange(this.self, replicas, this.view.getReplicas(key));
    for (const target of targets)
      this.addOffer(target, key, now + rank * this.#settings.stabilizeStaggerTicks);
    this.scheduleIfPending(effects);
  }

  /** Called when the timer fires. Continues planning if necessary, and then sends the offers that are due. */
  onTimer(now: Tick, effects: CoreEffects): void {
    this.isScheduled = false;
    this.#advanceSweep(now);
    this.#pruneOffers();
    for (const [to, keys] of this.offers.takeDue(now, this.#settings.offerRetryTicks)) {
      const entries = listVersions(keys, (key) => this.store.getOutline(key)?.version);
      this.sendOffer(to, keys, entries, effects);
      // The replica may have gone down after all others had confirmed.
      if (!this.view.isLiveMember(to)) for (const key of keys) this.#dropIfSurplus(key, effects);
    }
    this.scheduleIfPending(effects);
  }

  /** Handles the reply to an offer: closes the confirmed offers, and sends a window of the wanted records. */
  onOffered(from: NodeId, message: CoreMessageOf<'offered'>, effects: CoreEffects): void {
    this.#confirmAndDropSurplus(from, message.held, effects);
    const records: StoredRecord[] = [];
    let weight = 0;
    for (const { key } of message.wanted) {
      // The replica asks again for the rest.
      if (weight >= this.#settings.offersAtOnce) break;
      const record = this.store.getDurable(key);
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
    const { ring } = this.view;
    const { removedCount } = this.store;
    const isUnchanged = ring === this.#checkedRing && removedCount === this.#checkedRemovedCount;
    const isNeeded = (key: Key, to: NodeId) =>
      this.hasDataToOffer(key) && this.view.getReplicas(key).includes(to);
    if (isUnchanged) this.offers.filterNew(isNeeded);
    else this.offers.keepOnly(isNeeded);
    this.#checkedRing = ring;
    this.#checkedRemovedCount = removedCount;
  }

  /**
   * Plans the offers of the next range of keys, starting over if the ring has changed. `onRecordArrived` covers
   * keys that arrive behind the cursor.
   */
  #advanceSweep(now: Tick): void {
    if (this.store.isEmpty) this.sweep?.moveTo(undefined, now);
    else if (this.sweep?.ring !== this.view.ring) this.sweep = new KeySweep(this.view.ring, this.sweep, now);
    const sweep = this.sweep;
    sweep?.rewindFor((replica) => this.view.isLiveMember(replica));
    if (sweep?.cursor === undefined) return;
    let keysLeft = getKeysPerStep(this.#settings);
    for (const key of this.store.keysFrom(sweep.cursor)) {
      if (keysLeft === 0 || !this.#planKey(sweep, key)) return sweep.moveTo(key, now);
      keysLeft -= 1;
    }
    sweep.moveTo(undefined, now);
  }

  /** Adds the offers of one key. Returns false, and adds none, if the sweep must wait for room in a window. */
  #planKey(sweep: KeySweep, key: Key): boolean {
    const plans = this.listPlans(sweep, key);
    if (!hasTargets(plans)) return true;
    const fullTargets: NodeId[] = [];
    for (const { targets } of plans)
      for (const target of targets) if (!this.offers.hasRoom(target)) fullTargets.push(target);
    if (fullTargets.length > 0 && !this.maySkip(key, fullTargets)) return false;
    for (const { targets, rank } of plans) {
      // The head start of the earlier replicas counts once for the sweep, not for each window.
      const dueAt = sweep.startedAt + rank * this.#settings.stabilizeStaggerTicks;
      for (const target of targets)
        if (fullTargets.includes(target)) sweep.skip(target, key);
        else this.addOffer(target, key, dueAt);
    }
    return true;
  }

  /** Returns the offers that a key needs. All keys of an arc with the same earlier replicas need the same. */
  protected listPlans(sweep: KeySweep, key: Key): readonly OfferPlan[] {
    const earlierReplicas = sweep.getEarlierReplicas(key, this.#settings.replicas);
    const arc = sweep.ring.findArc(key);
    const cached = sweep.plansByArc.get(arc);
    if (cached?.earlierReplicas === earlierReplicas) return cached.plans;
    const plans = this.planOffers(key, earlierReplicas);
    sweep.plansByArc.set(arc, { earlierReplicas, plans });
    return plans;
  }

  protected planOffers(key: Key, earlierReplicas: readonly NodeId[]): readonly OfferPlan[] {
    return [planOffersAfterChange(this.self, earlierReplicas, this.view.getReplicas(key))];
  }

  /** The sweep does not wait for replicas that are down. */
  protected maySkip(_key: Key, replicas: readonly NodeId[]): boolean {
    return !replicas.some((replica) => this.view.isLiveMember(replica));
  }

  /** Whether the timer will start a sweep although the node has had no record so far. */
  protected awaitsFirstSweep(): boolean {
    return false;
  }

  protected sendOffer(
    to: NodeId,
    _keys: readonly Key[],
    entries: readonly KeyVersion[],
    effects: CoreEffects,
  ): void {
    if (entries.length > 0) effects.send(to, { kind: 'offer', entries });
  }

  protected addOffer(to: NodeId, key: Key, dueAt: number): void {
    this.offers.add(to, key, dueAt, this.store.getNewest(key));
  }

  protected hasDataToOffer(key: Key): boolean {
    return this.store.getNewestVersion(key) !== undefined;
  }

  /** Closes the offers that a replica has confirmed, and drops surplus copies that all replicas now have. */
  #confirmAndDropSurplus(from: NodeId, entries: readonly KeyVersion[], effects: CoreEffects): void {
    for (const { key, version } of entries) {
      const newest = this.store.getNewestVersion(key);
      // The record has changed since the offer, and the peer has not confirmed the newer version.
      if (newest !== undefined && compareVersion(newest, version) > 0) {
        // A replica need not wait for that: the coordinators of the later writes have sent them to the peer too.
        const isReplica = this.view.getReplicas(key).includes(this.self);
        if (!isReplica || !this.offers.addOutdatedConfirmation(from, key, version)) continue;
      }
      if (this.offers.remove(from, key)) this.#dropIfSurplus(key, effects);
    }
  }

  #dropIfSurplus(key: Key, effects: CoreEffects): void {
    const replicas = this.view.getReplicas(key);
    if (replicas.includes(this.self) || this.store.getNewestVersion(key) === undefined) return;
    const excused = this.listExcused(key);
    // Drop the local copy only when the last open offer of the key has been confirmed.
    if (this.offers.isPending(key, excused)) return;
    // The ring has changed since the offer, so there may be replicas that have not been asked.
    if (this.sweep?.ring !== this.view.ring) return;
    const awaited = replicas.filter((replica) => !excused.includes(replica));
    if (this.sweep?.hasOffered(key, awaited) !== true) return;
    effects.note({ kind: 'record-dropped', key });
    this.store.drop(key, effects);
    // The key's offers end here, so its removal need not trigger a full check in `#pruneOffers`.
    for (const replica of excused) this.offers.remove(replica, key);
    this.#checkedRemovedCount += 1;
  }

  /** Returns the replicas whose confirmation this node does not wait for before it drops its copy. */
  protected listExcused(_key: Key): readonly NodeId[] {
    return NO_NODES;
  }

  protected scheduleIfPending(effects: CoreEffects): void {
    if (this.offers.size > 0 || this.sweep?.isComplete === false) this.schedule(effects);
  }

  protected schedule(effects: CoreEffects): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    effects.setTimer(STABILIZE_TIMER, this.#settings.stabilizeDelayTicks);
  }
}
