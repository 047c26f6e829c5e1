import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { StoredRecord } from '../record.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { ReplicaPlacement } from '../ring/joint-ring.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { timer } from '../timer.ts';
import type { KeyVersion, Version } from '../version.ts';
import { compareVersion, listVersions } from '../version.ts';
import { PendingOffers } from './pending-offers.ts';
import type { OfferPlan } from './plan-offers.ts';
import { planHandOver, planOffers } from './plan-offers.ts';

const STABILIZE_TIMER = timer('stabilize');
/** Planning for more keys than this takes several steps, so that a large node goes on replying meanwhile. */
export const KEYS_PER_PLANNING_STEP = 20_000;

/** The planning of offers for a new ring, which yields after each step but the last. */
interface Planning {
  readonly ring: ReplicaPlacement;
  readonly steps: Iterator<void, void, Tick>;
}

/**
 * Stabilization (rebalancing): restores N replicas of every key after the ring has changed, and deletes surplus copies,
 * while it moves as few records as possible.
 *
 * Each holder of a key offers it to the new replicas: the first remaining replica at once, the others a little later,
 * so that normally one node sends the record and the others find it confirmed. A holder that is no longer a replica
 * offers the key to all replicas, and drops its copy when all have confirmed. Offers are repeated until they are
 * confirmed.
 */
export class Stabilizer {
  readonly #self: NodeId;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #offers = new PendingOffers();
  /** The ring for which the offers were planned; undefined while the node holds nothing to offer. */
  #stabilizedRing: ReplicaPlacement | undefined;
  #planning: Planning | undefined;
  #isScheduled = false;
  /** The ring, and the number of removed records, for which all open offers are known to be needed. */
  #checkedRing: ReplicaPlacement | undefined;
  #checkedRemovedCount = 0;

  constructor(self: NodeId, settings: Settings, view: RingView, store: RecordStore) {
    this.#self = self;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
  }

  /** Open offers are not in the log, so they are planned anew for all recovered records. */
  start(now: Tick, effects: Effects): void {
    for (const key of this.#store.keys()) this.recordArrived(key, this.#view.getReplicas(key), now, effects);
    for (const key of this.#listKeysToHandOver()) this.#offerToNext(key, now);
    if (this.#offers.size > 0) this.#schedule(effects);
  }

  /** Whether no replica still needs a record of this node, as far as the node knows. */
  get isIdle(): boolean {
    return (
      this.#offers.size === 0 &&
      (this.#stabilizedRing === undefined || this.#stabilizedRing === this.#view.ring)
    );
  }

  /**
   * Whether all records that this node held when the pending ring change began have reached their new replicas:
   * a quorum of them, and every one that is up.
   */
  get hasHandedOver(): boolean {
    // The offers for the present ring are not planned yet.
    if (this.#isScheduled && this.#stabilizedRing !== this.#view.ring) return false;
    const isAwaited = (key: Key, to: NodeId) =>
      this.#view.isPresentMember(to) && this.#view.getNextReplicas(key)?.includes(to) === true;
    if (this.#offers.some(isAwaited)) return false;
    for (const [key, unconfirmed] of this.#offers.targetsByKey()) {
      const nextReplicas = this.#view.getNextReplicas(key) ?? [];
      const missingReplicas = nextReplicas.filter((replica) => unconfirmed.includes(replica));
      const holders = nextReplicas.filter((replica) => !missingReplicas.includes(replica));
      const [, nextReplicaSet] = this.#view.getReplicaSets(key);
      if (holders.length < (nextReplicaSet?.quorum ?? 0)) return false;
    }
    return true;
  }

  /** Forgets all offers, because the node has discarded its records. */
  reset(): void {
    this.#offers.keepOnly(() => false);
    this.#planning = undefined;
    this.#stabilizedRing = undefined;
  }

  /** Offers keys to a replica that lacks them, until it confirms them. */
  offer(to: NodeId, keys: readonly Key[], now: Tick, effects: Effects): void {
    for (const key of keys) this.#offers.add(to, key, now);
    if (this.#offers.size > 0) this.#schedule(effects);
  }

  /** Plans the offers for the new ring after a short delay. */
  ringChanged(effects: Effects): void {
    if (this.#store.isEmpty) this.#stabilizedRing = undefined;
    else this.#schedule(effects);
  }

  /**
   * Plans offers for a record that arrived from a node that takes `replicas` for the owners of the key. This node may
   * know a newer ring.
   */
  recordArrived(key: Key, replicas: readonly NodeId[], now: Tick, effects: Effects): void {
    this.#stabilizedRing ??= this.#view.ring;
    this.#planOffers(key, replicas, this.#view.getReplicas(key), now);
    if (this.#offers.size > 0) this.#schedule(effects);
  }

  elapsed(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    // While an operator has paused the ring change, no records move.
    if (this.#view.epoch?.paused === true) return this.#schedule(effects);
    const isPlanned = this.#planForNewRing(now);
    this.#keepNeededOffers();
    if (!isPlanned) return this.#schedule(effects, 1 as Ticks);
    const { offerRetryTicks, offersAtOnce } = this.#settings;
    for (const [to, keys] of this.#offers.takeDue(now, offerRetryTicks, offersAtOnce)) {
      const entries = listVersions(keys, (key) => this.#store.get(key)?.version);
      const promises = listVersions(keys, (key) => this.#promiseToHandOver(key));
      if (promises.length > 0) effects.send(to, { kind: 'offer', entries, promises });
      else if (entries.length > 0) effects.send(to, { kind: 'offer', entries });
    }
    if (this.#offers.size > 0) this.#schedule(effects);
  }

  /** A replica replies to an offer: it confirms some records, and is sent those that it wants. */
  offered(from: NodeId, message: Extract<Message, { kind: 'offered' }>, effects: Effects): void {
    this.#confirm(from, message.held, effects);
    const records: StoredRecord[] = [];
    for (const { key } of message.wanted) {
      const record = this.#store.get(key);
      if (record !== undefined) records.push(record);
    }
    if (records.length === 0) return;
    effects.note({ kind: 'records-sent', target: from, records: records.length });
    effects.send(from, { kind: 'store', request: undefined, records });
  }

  /**
   * Removes offers that are no longer needed. Checking all of them in each step would be slow, so older ones are only
   * checked after the ring has changed or a record was removed.
   */
  #keepNeededOffers(): void {
    const { ring } = this.#view;
    const { removedCount } = this.#store;
    const isUnchanged = ring === this.#checkedRing && removedCount === this.#checkedRemovedCount;
    this.#offers.keepOnly(
      (key, to) => this.#isOffered(key) && this.#view.getReplicas(key).includes(to),
      isUnchanged ? 'new' : 'all',
    );
    this.#checkedRing = ring;
    this.#checkedRemovedCount = removedCount;
  }

  /** Takes one step of planning, which begins anew if the ring has changed again. @returns whether all is planned */
  #planForNewRing(now: Tick): boolean {
    const ring = this.#view.ring;
    if (ring !== this.#stabilizedRing && !this.#store.isEmpty) {
      if (this.#planning?.ring !== ring)
        this.#planning = { ring, steps: this.#plan(this.#stabilizedRing ?? ring, now) };
      if (this.#planning.steps.next(now).done !== true) return false;
      this.#stabilizedRing = ring;
    }
    this.#planning = undefined;
    return true;
  }

  /** Plans for the keys that the node holds at first. `recordArrived` plans for those that come later. */
  *#plan(previousRing: ReplicaPlacement, start: Tick): Generator<void, void, Tick> {
    let now = start;
    const keys = this.#store.keys();
    for (const [index, key] of keys.entries()) {
      if (index > 0 && index % KEYS_PER_PLANNING_STEP === 0) now = yield;
      const previousReplicas = previousRing.preferenceList(key, this.#settings.replicas);
      this.#planOffers(key, previousReplicas, this.#view.getReplicas(key), now);
    }
    for (const [index, key] of this.#listKeysToHandOver().entries()) {
      if (index > 0 && index % KEYS_PER_PLANNING_STEP === 0) now = yield;
      this.#offerToNext(key, now);
    }
  }

  #planOffers(
    key: Key,
    previousReplicas: readonly NodeId[],
    newReplicas: readonly NodeId[],
    now: Tick,
  ): void {
    this.#addOffers(key, planOffers(this.#self, previousReplicas, newReplicas), now);
  }

  /** Before a pending ring change takes effect, the new replicas must hold every record and promise. */
  #listKeysToHandOver(): readonly Key[] {
    return this.#view.epoch?.target === undefined ? [] : this.#store.keysWithPromises();
  }

  #offerToNext(key: Key, now: Tick): void {
    const [inEffect, next] = this.#view.getReplicaSets(key);
    if (inEffect === undefined || next === undefined) return;
    // Only the owners of a key hand over a promise without a record. This node may have made it long ago, as an
    // owner.
    if (this.#store.newest(key) === undefined && !inEffect.replicas.includes(this.#self)) return;
    this.#addOffers(key, planHandOver(this.#self, inEffect.replicas, next.replicas), now);
  }

  #addOffers(key: Key, { targets, rank }: OfferPlan, now: Tick): void {
    for (const target of targets)
      this.#offers.add(target, key, now + rank * this.#settings.stabilizeStaggerTicks);
  }

  #isOffered(key: Key): boolean {
    return this.#store.newest(key) !== undefined || this.#promiseToHandOver(key) !== undefined;
  }

  /** The new replicas must know each promise, because they have to refuse lower ballots. */
  #promiseToHandOver(key: Key): Version | undefined {
    return this.#view.getNextReplicas(key) === undefined ? undefined : this.#store.promisedTo(key);
  }

  /** Closes the offers that a replica has confirmed, and drops surplus copies that all replicas now hold. */
  #confirm(from: NodeId, entries: readonly KeyVersion[], effects: Effects): void {
    for (const { key, version } of entries) {
      const record = this.#store.newest(key);
      // This node holds a newer version by now, which the peer has not confirmed.
      if (record !== undefined && compareVersion(record.version, version) > 0) continue;
      if (!this.#offers.confirm(from, key) || this.#offers.isPending(key)) continue;
      // The ring has changed since the offer: not all of its replicas have been asked yet.
      if (this.#stabilizedRing !== this.#view.ring) continue;
      if (this.#view.getReplicas(key).includes(this.#self) || record === undefined) continue;
      effects.note({ kind: 'record-dropped', key });
      this.#store.drop(key, effects);
      // This removal ends no open offer, so `#keepNeededOffers` need not check them all because of it.
      this.#checkedRemovedCount += 1;
    }
  }

  #schedule(effects: Effects, after = this.#settings.stabilizeDelayTicks): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    effects.setTimer(STABILIZE_TIMER, after);
  }
}
