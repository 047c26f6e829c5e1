import type { Key, NodeId } from '../../../base/model/ids.ts';
import { compareVersion, type KeyVersion, listVersions, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';

/** Fewer retired promises than this are not worth a snapshot. */
const MIN_RETIRED_FOR_SNAPSHOT = 1_000;

/** A batch of promises about which the other owners are being asked. */
interface Round {
  readonly request: Extract<Message, { kind: 'retire' }>;
  readonly promises: readonly KeyVersion[];
  readonly awaitedOwners: Set<NodeId>;
  readonly heldKeys: Set<Key>;
}

/**
 * Frees the promises of keys that have no record: their tombstone was purged, or nothing was ever written.
 *
 * 1. This node sends a batch of such keys to all owners (`retire`), with a ballot floor above their promises.
 * 2. Each owner makes that floor durable, and replies with the keys of which it has a record (`retired`).
 * 3. When all have replied in one epoch, this node drops the promises of the keys that nobody has.
 *
 * Invariant: once a promise is dropped, no owner has a record that it would refuse, and none accepts a proposal up to
 * its ballot. Time only keeps the floor below the ballots that are in use. See docs/internals/correctness.md.
 */
export class PromiseRetirement {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #incarnation: number;
  /** The promises that had no record at the end of the last pass. The next pass retires those that are unchanged. */
  #due: KeyVersion[] = [];
  #round: Round | undefined;
  #roundCount = 0;
  #retiredSinceSnapshot = 0;

  constructor(incarnation: number, settings: Settings, view: RingView, store: RecordStore) {
    this.#incarnation = incarnation;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
  }

  /** Whether the members that are up have this node's floor, which a pending ring change waits for. */
  get hasHandedOver(): boolean {
    return ![...(this.#round?.awaitedOwners ?? [])].some((owner) => this.#view.isUp(owner));
  }

  /** Called at startup and in each new epoch. Replies of two epochs are never combined. */
  start(effects: Effects): void {
    this.#round = undefined;
    const { ballotFloor } = this.#store;
    if (ballotFloor !== undefined) this.#startRound(ballotFloor, [], effects);
    this.#setTimer(effects);
  }

  onTimer(effects: Effects): void {
    if (this.#store.unusedPromiseCount === 0) this.#compactIfShrunk(effects);
    if (this.#round !== undefined) this.#sendRequest(this.#round, effects);
    else this.#continuePass(effects);
    this.#setTimer(effects);
  }

  onRetire(from: NodeId, message: Extract<Message, { kind: 'retire' }>, effects: Effects): void {
    const { incarnation, round, floor, keys } = message;
    const store = this.#store;
    store.raiseBallotFloor(floor, effects);
    // A node that has lost entries cannot tell which records it should have.
    const hasLosses = store.log.state.lostKeys.size > 0;
    const held = keys.filter((key) => hasLosses || store.getNewestVersion(key) !== undefined);
    store.log.sendWhenDurable({ to: from, message: { kind: 'retired', incarnation, round, held } }, effects);
  }

  onRetired(from: NodeId, message: Extract<Message, { kind: 'retired' }>, effects: Effects): void {
    const round = this.#round;
    if (round?.request.round !== message.round || message.incarnation !== this.#incarnation) return;
    for (const key of message.held) round.heldKeys.add(key);
    round.awaitedOwners.delete(from);
    if (round.awaitedOwners.size > 0) return;
    this.#round = undefined;
    for (const promise of round.promises) {
      if (round.heldKeys.has(promise.key) || !this.#isUnchanged(promise)) continue;
      this.#store.retirePromise(promise, effects);
      this.#retiredSinceSnapshot += 1;
    }
    this.#continuePass(effects);
  }

  #continuePass(effects: Effects): void {
    if (!this.#view.isStableAndAllUp) return;
    while (this.#due.length > 0) {
      const promises = this.#due.splice(-this.#settings.offersAtOnce).filter((one) => this.#isUnchanged(one));
      if (promises.length === 0) continue;
      const highest = promises
        .map(({ version }) => version)
        .reduce((a, b) => (a.counter < b.counter ? b : a));
      return this.#startRound({ ...highest, counter: highest.counter + 1 }, promises, effects);
    }
    const store = this.#store;
    this.#due = [...listVersions(store.listPromisedKeysWithoutRecord(), (key) => store.getPromise(key))];
    this.#setTimer(effects);
  }

  #startRound(floor: Version, promises: readonly KeyVersion[], effects: Effects): void {
    const { self, others } = this.#view;
    // No quorum counts the promise of a former replica, so it may go even if the key lives on.
    const keys = promises.map(({ key }) => key).filter((key) => this.#view.getReplicas(key).includes(self));
    this.#roundCount += 1;
    this.#round = {
      request: { kind: 'retire', incarnation: this.#incarnation, round: this.#roundCount, floor, keys },
      promises,
      awaitedOwners: new Set([self, ...others]),
      heldKeys: new Set(),
    };
    this.#sendRequest(this.#round, effects);
  }

  #sendRequest({ request, awaitedOwners }: Round, effects: Effects): void {
    for (const owner of awaitedOwners) effects.send(owner, request);
  }

  #isUnchanged({ key, version }: KeyVersion): boolean {
    const promised = this.#store.getPromise(key);
    if (promised === undefined || this.#store.getNewestVersion(key) !== undefined) return false;
    return compareVersion(promised, version) === 0;
  }

  /** The log of an idle node would otherwise keep the space of the keys that are gone. */
  #compactIfShrunk(effects: Effects): void {
    const { log } = this.#store;
    if (this.#retiredSinceSnapshot < Math.max(MIN_RETIRED_FOR_SNAPSHOT, log.state.entryCount)) return;
    if (log.startSnapshot(effects)) this.#retiredSinceSnapshot = 0;
  }

  #setTimer(effects: Effects): void {
    const { retireIntervalTicks, ringIntervalTicks } = this.#settings;
    const isRingChanging = this.#view.epoch?.target !== undefined;
    effects.setTimer(TIMERS.retire, isRingChanging ? ringIntervalTicks : retireIntervalTicks);
  }
}
