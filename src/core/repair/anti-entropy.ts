import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message, SliceList, TreeHash } from '../message.ts';
import type { StoredRecord } from '../record.ts';
import type { Repropose } from '../replication/consensus-register.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { PurgeGuard } from '../replication/version-check.ts';
import type { VersionClock } from '../replication/version-clock.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { ticks } from '../time.ts';
import { timer } from '../timer.ts';
import type { KeyVersion, Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import { ComparisonRound } from './comparison-round.ts';
import { Expiry } from './expiry.ts';
import { FullMembership } from './full-membership.ts';
import { sliceOfLeaf } from './hash-tree.ts';
import { PurgeFloors } from './purge-floors.ts';
import { SharedTrees } from './shared-trees.ts';
import type { Stabilizer } from './stabilizer.ts';
import type { ComparisonResult } from './tombstone-purge.ts';
import { TombstonePurge } from './tombstone-purge.ts';

const ROUND_TIMER = timer('anti-entropy');
/** Maximum of keys and versions in one reply. The first differing slice is always sent whole. */
const MAX_ENTRIES_PER_REPLY = 1024;
/** Maximum of records requested in one message. */
const MAX_KEYS_PER_REQUEST = 256;

/** The parts of the node that anti-entropy uses. */
interface AntiEntropyParts {
  readonly view: RingView;
  readonly log: WriteAheadLog;
  readonly store: RecordStore;
  readonly clock: VersionClock;
  readonly stabilizer: Stabilizer;
  /** Returns the records that were not requested from any node yet, and marks them as requested. */
  readonly takeUnrequested: (entries: readonly KeyVersion[], now: Tick) => readonly KeyVersion[];
  readonly repropose: Repropose;
}

/**
 * Compares the records of this node with every other member in turn, each once within
 * `antiEntropyIntervalTicks`.
 *
 * The node that begins a round requests hashes; the peer replies from its present records and keeps no state.
 * Records that are older or missing here are requested, and records that are older or missing there are offered
 * until the peer holds them.
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.7.
 */
export class AntiEntropy {
  readonly #self: NodeId;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #log: WriteAheadLog;
  readonly #clock: VersionClock;
  readonly #stabilizer: Stabilizer;
  readonly #takeUnrequested: AntiEntropyParts['takeUnrequested'];
  readonly #trees: SharedTrees;
  readonly #fullMembership: FullMembership;
  readonly #floors: PurgeFloors;
  readonly #tombstonePurge: TombstonePurge;
  readonly #expiry: Expiry;
  readonly #rounds = new Map<NodeId, ComparisonRound>();
  /** The result of the last complete round with each member, on the present ring. */
  readonly #results = new Map<NodeId, ComparisonResult>();
  /** The highest counter that was appended to the log. */
  #loggedCounter = 0;
  #requestCount = 0;
  #lastPeer = 0;

  constructor(self: NodeId, settings: Settings, parts: AntiEntropyParts) {
    const { view, log, store, clock } = parts;
    this.#self = self;
    this.#settings = settings;
    this.#view = view;
    this.#log = log;
    this.#store = store;
    this.#clock = clock;
    this.#stabilizer = parts.stabilizer;
    this.#takeUnrequested = parts.takeUnrequested;
    this.#trees = new SharedTrees(self, view, store);
    this.#fullMembership = new FullMembership(view, log, settings.agreedRing);
    this.#floors = new PurgeFloors(self, settings, this.#fullMembership, log.state);
    this.#tombstonePurge = new TombstonePurge(settings, store, this.#floors);
    this.#expiry = new Expiry(self, settings, view, store, parts.stabilizer, parts.repropose);
    for (const key of store.keys()) this.#recordChanged(key, undefined, store.get(key));
    store.addListener((key, before, after) => this.#recordChanged(key, before, after));
  }

  start(effects: Effects): void {
    this.#fullMembership.add(this.#self, effects);
    this.#fullMembership.update();
    this.#scheduleNextRound(effects);
  }

  #recordChanged(key: Key, before: StoredRecord | undefined, after: StoredRecord | undefined): void {
    this.#trees.recordChanged(key, before, after);
    this.#tombstonePurge.recordChanged(key, after);
    this.#expiry.recordChanged(key, after);
  }

  /** Tells the replica which records it must refuse, because they were purged. */
  get purgeGuard(): PurgeGuard {
    return { getFloor: (entry) => this.#floors.findBlockingFloor(entry) };
  }

  /** A node joined, for the first time or again. */
  memberJoined(member: NodeId, effects: Effects): void {
    if (this.#fullMembership.add(member, effects)) this.#floors.clear();
  }

  /**
   * Whether a round with that member was completed on the present ring since this node started. After that this
   * node holds nothing that the member has purged.
   */
  hasCompared(member: NodeId): boolean {
    return this.#results.has(member);
  }

  /** Discards the results of all rounds, since each pair of nodes shares other keys now. */
  ringChanged(): void {
    this.#results.clear();
  }

  /** Keys have other owners now, which do not know the purge floors. */
  epochChanged(): void {
    this.#fullMembership.reset();
    this.#floors.clear();
    this.ringChanged();
  }

  /**
   * Repeats requests without a reply, and begins a round with the next member.
   * @param instance 0 for the timer of the rounds, 1 for that of `Expiry`
   */
  elapsed(instance: number, now: Tick, effects: Effects): void {
    if (instance !== 0) return this.#expiry.expireNext(now, effects);
    for (const round of [...this.#rounds.values()]) {
      const step = round.checkTimeout(now, this.#settings.offerRetryTicks);
      if (step === 'give up' || !this.#view.isMember(round.peer)) this.#rounds.delete(round.peer);
      else if (step === 'repeat') this.#sendComparison(round, now, effects);
    }
    this.#fullMembership.update();
    this.#expiry.elapsed(now, effects);
    this.#tombstonePurge.elapsed(
      () => (this.#isSettled ? this.#resultsOfAllMembers() : undefined),
      now,
      effects,
    );
    const peer = this.#nextPeer();
    if (peer !== undefined && !this.#rounds.has(peer)) {
      const round = new ComparisonRound(peer, now);
      this.#rounds.set(peer, round);
      this.#sendComparison(round, now, effects);
    }
    this.#scheduleNextRound(effects);
  }

  /** Replies to a peer's hashes: for each one that differs here, the hashes below it or the contents of its slice. */
  compare(from: NodeId, message: Extract<Message, { kind: 'compare' }>, effects: Effects): void {
    const { round, ring, counter } = message;
    this.#clock.observeCounter(counter);
    const nodes: TreeHash[] = [];
    const slices: SliceList[] = [];
    const omittedSlices: number[] = [];
    // Nodes that see different rings share different keys, so they compare nothing until their views agree.
    const isComparable = ring === this.#view.fingerprint;
    const tree = this.#trees.treeWith(from);
    let entryCount = 0;
    for (const hash of isComparable ? message.nodes : []) {
      if (tree.isSame(hash)) continue;
      const slice = sliceOfLeaf(hash.treeNode);
      if (slice === undefined) nodes.push(...tree.getChildren(hash.treeNode));
      else if (entryCount >= MAX_ENTRIES_PER_REPLY) omittedSlices.push(hash.treeNode);
      else {
        const entries = this.#trees.entries(slice, from);
        entryCount += entries.length;
        slices.push(withFloor({ slice, entries }, this.#floors.getFloor(slice)));
      }
    }
    const settled = this.#isSettled;
    const own = this.#ringAndCounter;
    this.#logCounter(effects);
    const reply: Message = { kind: 'compared', round, ...own, settled, nodes, slices, omittedSlices };
    this.#log.acknowledge({ to: from, message: reply }, effects);
  }

  /**
   * The peer purges tombstones by the counter in this reply, so a later incarnation of this node must not issue
   * a lower one. The counter is appended to the log, and the reply waits until it is durable.
   */
  #logCounter(effects: Effects): void {
    const { counter } = this.#clock;
    if (counter <= Math.max(this.#loggedCounter, this.#log.state.counter)) return;
    this.#loggedCounter = counter;
    this.#log.append({ kind: 'counter', counter }, effects);
  }

  /** Handles the peer's reply: repairs the slices that it lists, and asks about the hashes that differ. */
  compared(from: NodeId, message: Extract<Message, { kind: 'compared' }>, now: Tick, effects: Effects): void {
    this.#clock.observeCounter(message.counter);
    const round = this.#rounds.get(from);
    if (round === undefined || round.requestNumber !== message.round) return;
    if (message.ring !== this.#view.fingerprint) {
      this.#rounds.delete(from);
      return;
    }
    const tree = this.#trees.treeWith(from);
    const differing = message.nodes.filter((hash) => !tree.isSame(hash)).map(({ treeNode }) => treeNode);
    for (const list of message.slices)
      if (!this.#reconcile(from, list, now, effects)) round.differingSlices.add(list.slice);
    round.addReply([...differing, ...message.omittedSlices]);
    if (round.isOver) this.#finish(round, message.settled);
    else this.#sendComparison(round, now, effects);
  }

  #finish({ peer, begunAt, differingSlices }: ComparisonRound, isSettled: boolean): void {
    this.#rounds.delete(peer);
    this.#results.set(peer, { begunAt, isSettled, differingSlices });
  }

  /**
   * Compares one slice with that of the peer: requests records that are older or missing here, offers records that
   * are older or missing there, and drops what the peer has purged.
   * @returns whether the slices were equal
   */
  #reconcile(peer: NodeId, { slice, entries, floor }: SliceList, now: Tick, effects: Effects): boolean {
    const theirEntries = new Map(entries.map((entry) => [entry.key, entry]));
    const keysToOffer: Key[] = [];
    let isEqual = true;
    for (const { key, version } of this.#trees.entries(slice, peer)) {
      const theirEntry = theirEntries.get(key);
      const purged =
        theirEntry === undefined && isCovered(version, floor) && this.#floors.appliesTo(key, peer);
      if (purged) isEqual = this.#dropPurged(key, effects) && isEqual;
      else if (theirEntry === undefined || compareVersion(version, theirEntry.version) > 0)
        keysToOffer.push(key);
    }
    const entriesToRequest = entries.filter((entry) => {
      const record = this.#store.newest(entry.key);
      if (record === undefined) return this.#floors.findBlockingFloor(entry) === undefined;
      return compareVersion(record.version, entry.version) < 0;
    });
    this.#stabilizer.offer(peer, keysToOffer, now, effects);
    this.#requestRecords(peer, this.#takeUnrequested(entriesToRequest, now), effects);
    return isEqual && keysToOffer.length === 0 && entriesToRequest.length === 0;
  }

  /**
   * The peer has purged a key that this node still holds. A value is dropped, since it was deleted by the purged
   * tombstone; a tombstone stays until this node purges it itself.
   * @returns whether it is a tombstone
   */
  #dropPurged(key: Key, effects: Effects): boolean {
    const record = this.#store.get(key);
    if (record === undefined || record.value === null) return true;
    // A newer record is being written, and may be acknowledged as soon as it is durable: dropping the key would
    // remove that too.
    if (this.#store.newest(key) !== record) return false;
    effects.note({ kind: 'value-refuted', key, version: record.version });
    this.#store.drop(key, effects);
    return false;
  }

  /** Whether all nodes are present, and this one has no records to send and has lost none. Only then it may purge. */
  get #isSettled(): boolean {
    return this.#fullMembership.isComplete && this.#stabilizer.isIdle && this.#log.state.lostKeys.size === 0;
  }

  #resultsOfAllMembers(): ReadonlyMap<NodeId, ComparisonResult> | undefined {
    return this.#view.others.every((member) => this.#results.has(member)) ? this.#results : undefined;
  }

  /** What each comparison says about its sender: which ring it sees, and its highest version counter. */
  get #ringAndCounter(): { readonly ring: number; readonly counter: number } {
    return { ring: this.#view.fingerprint, counter: this.#clock.counter };
  }

  #requestRecords(peer: NodeId, entries: readonly KeyVersion[], effects: Effects): void {
    for (let first = 0; first < entries.length; first += MAX_KEYS_PER_REQUEST) {
      const wanted = entries.slice(first, first + MAX_KEYS_PER_REQUEST);
      effects.send(peer, { kind: 'offered', held: [], wanted });
    }
  }

  #sendComparison(round: ComparisonRound, now: Tick, effects: Effects): void {
    const tree = this.#trees.treeWith(round.peer);
    if (round.isAnswered) this.#requestCount += 1;
    const nodes = round.nextRequest(this.#requestCount, now).map((treeNode) => tree.hashAt(treeNode));
    const { ring, counter } = this.#ringAndCounter;
    effects.send(round.peer, { kind: 'compare', round: round.requestNumber, ring, counter, nodes });
  }

  /** The member with the next higher identity. */
  #nextPeer(): NodeId | undefined {
    const others = this.#view.others;
    const next = others.find((member) => member > this.#lastPeer) ?? others[0];
    this.#lastPeer = next ?? 0;
    return next;
  }

  /** Schedules the rounds so that every member is compared once within the interval. */
  #scheduleNextRound(effects: Effects): void {
    const { antiEntropyIntervalTicks, offerRetryTicks } = this.#settings;
    const pause = Math.floor(antiEntropyIntervalTicks / Math.max(1, this.#view.others.length));
    // A node that has lost records does not answer for them until it has compared, so it compares sooner.
    const delay = this.#log.state.lostKeys.size > 0 ? Math.min(pause, offerRetryTicks) : pause;
    effects.setTimer(ROUND_TIMER, ticks(Math.max(1, delay)));
  }
}

function isCovered(version: Version, floor: Version | undefined): boolean {
  return floor !== undefined && compareVersion(version, floor) <= 0;
}

function withFloor(list: SliceList, floor: Version | undefined): SliceList {
  return floor === undefined ? list : { floor, ...list };
}
