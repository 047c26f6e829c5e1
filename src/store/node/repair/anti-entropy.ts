import type { Key, NodeId } from '../../../base/model/ids.ts';
import { type Tick, ticks } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion, type Version } from '../../../base/model/version.ts';
import { getKeysPerStep } from '../core/stabilizer/key-sweep.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Message, SliceList } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { PurgeGuard } from '../replication/version-check.ts';
import type { VersionClock } from '../replication/version-clock.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { ComparisonRound } from './comparison-round.ts';
import { ComparisonSchedule } from './comparison-schedule.ts';
import { FullMembership } from './full-membership.ts';
import type { Handover } from './handover.ts';
import { leafOfSlice, sliceOfLeaf, type TreeHash } from './hash-tree.ts';
import { PurgeFloors } from './purge-floors.ts';
import type { PurgeHistory } from './purge-history.ts';
import type { PurgeLedger } from './purge-ledger.ts';
import { SharedTrees } from './shared-trees.ts';
import { type ComparisonResult, TombstonePurge } from './tombstone-purge.ts';

/** A soft limit on the keys in a reply: slices are never split, and none is added beyond the limit. */
const MAX_ENTRIES_PER_REPLY = 1024;
/** The maximum number of records requested in one message. */
const MAX_KEYS_PER_REQUEST = 256;
/** The requests of comparisons count from 1. */
const NO_ROUND = 0;

/** The components of the node that anti-entropy depends on. */
interface AntiEntropyParts {
  readonly view: RingView;
  readonly log: WriteAheadLog;
  readonly store: RecordStore;
  readonly clock: VersionClock;
  readonly stabilizer: Handover;
  readonly purgeLedger: PurgeLedger;
  /** Returns the entries that have not been requested from any node recently, and marks them as requested. */
  readonly takeUnrequested: (entries: readonly KeyVersion[], now: Tick) => readonly KeyVersion[];
}

/**
 * Background repair: compares this node's records with each other member's in turn, once per cycle
 * (`ComparisonSchedule`). Keys are hashed into 1,024 slices, which are the leaves of a Merkle tree.
 *
 * 1. This node sends its root hash in a `compare` message.
 * 2. For each hash that differs, the peer returns the child hashes or, for a leaf, the slice's keys and
 *    versions. The peer keeps no state between requests.
 * 3. This node descends into the children that differ. In each differing slice it requests the records that
 *    are newer on the peer, and offers the records that are newer here.
 *
 * The same timer drives the purging of tombstones. Invariant: a tombstone is purged
 * only after a comparison with every member has found its slice identical. The highest purged version of a
 * slice is its "purge floor"; a record at or below it that a node lacks has been deleted (`PurgeFloors`).
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.7.
 */
export class AntiEntropy {
  readonly #self: NodeId;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #log: WriteAheadLog;
  readonly #clock: VersionClock;
  readonly #stabilizer: Handover;
  readonly #takeUnrequested: AntiEntropyParts['takeUnrequested'];
  /** One Merkle tree per peer with shared keys, over the keys that both nodes own. */
  readonly #trees: SharedTrees;
  /** Knows whether every node that might store an old value is present. */
  readonly #fullMembership: FullMembership;
  readonly #purgeFloors: PurgeFloors;
  readonly #purgeLedger: PurgeLedger;
  readonly #tombstonePurge: TombstonePurge;
  readonly #schedule: ComparisonSchedule;
  /** The comparisons in progress, by peer. */
  readonly #comparisons = new Map<NodeId, ComparisonRound>();
  /** The result of the last completed comparison with each peer. Cleared when the ring changes. */
  readonly #resultsByPeer = new Map<NodeId, ComparisonResult>();
  /** The highest version counter that this class has appended to the log. */
  #loggedCounter = 0;
  #requestCount = 0;
  #isBuildScheduled = false;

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
    this.#schedule = new ComparisonSchedule(settings, view);
    this.#fullMembership = new FullMembership(view, log, settings.agreedRing);
    this.#purgeFloors = new PurgeFloors(self, settings, this.#fullMembership, log.state);
    this.#purgeLedger = parts.purgeLedger;
    this.#tombstonePurge = new TombstonePurge(settings, {
      store,
      floors: this.#purgeFloors,
      ledger: parts.purgeLedger,
      wall: clock.wall,
      isSettled: () => this.#isSettled,
      getResults: () => this.#resultsOfAllMembers(),
    });
  }

  start(effects: Effects): void {
    this.#fullMembership.add(this.#self, effects);
    this.#fullMembership.rememberRingIfComplete();
    this.#scheduleTimer(effects);
  }

  /** Lets the replica refuse records that would resurrect a purged key. */
  get purgeGuard(): PurgeGuard {
    return { getFloor: (entry) => this.#purgeFloors.findBlockingFloor(entry) };
  }

  /** Called when a node joins or rejoins. A node that was never seen before invalidates the purge floors. */
  onMemberJoined(member: NodeId, effects: Effects): void {
    if (this.#fullMembership.add(member, effects)) this.#purgeFloors.clear();
  }

  /**
   * Returns whether a comparison with `member` has completed on the current ring since startup. If so, this
   * node has dropped the values that the member has purged.
   */
  hasCompared(member: NodeId): boolean {
    return this.#resultsByPeer.has(member);
  }

  /** Discards all comparison results, because each pair of nodes now shares different keys. */
  onRingChanged(): void {
    this.#resultsByPeer.clear();
  }

  /** Like `onRingChanged`, but also clears the purge floors, which the new owners of the keys do not know. */
  onEpochChanged(): void {
    this.#fullMembership.forgetRing();
    this.#purgeFloors.clear();
    this.#purgeLedger.onEpochChanged();
    this.onRingChanged();
  }

  /** Sends the purge history to the joining nodes, in a comparison of nothing. Returns whether all have it. */
  handOverPurges(effects: Effects): boolean {
    const uninformed = this.#purgeLedger.listUninformed();
    for (const node of uninformed)
      effects.send(node, { kind: 'compare', round: NO_ROUND, ...this.#ownState, nodes: [] });
    return uninformed.length === 0;
  }

  /** Called when `TIMERS.purge` fires. */
  continuePurging(now: Tick, effects: Effects): void {
    this.#tombstonePurge.continueSweep(now, effects);
  }

  /** Called when `TIMERS.buildTrees` fires. */
  continueBuilding(now: Tick, effects: Effects): void {
    this.#isBuildScheduled = false;
    this.#prepareToCompare(now, effects);
  }

  /** Does the periodic work. */
  onTimer(now: Tick, effects: Effects): void {
    this.#retryComparisons(now, effects);
    this.#fullMembership.rememberRingIfComplete();
    this.#tombstonePurge.onTimer(now, effects);
    this.#startComparison(this.#schedule.takeRegularTurn(), now, effects);
    if (this.#schedule.hasExtraTurns && this.#prepareToCompare(now, effects)) {
      const peer = this.#schedule.takeExtraTurn(this.#trees.listPeers(), (id) => this.#comparisons.has(id));
      this.#startComparison(peer, now, effects);
    }
    this.#scheduleTimer(effects);
  }

  /**
   * Returns whether this node can compare now. It cannot while it builds its trees, which takes several steps
   * with many keys. Nor does it while it hands over records: it would only find what is about to be sent.
   */
  #prepareToCompare(now: Tick, effects: Effects): boolean {
    if (this.#stabilizer.isSweeping(now - this.#settings.antiEntropyIntervalTicks) || this.#isBuildScheduled)
      return false;
    if (this.#trees.build(getKeysPerStep(this.#settings))) return true;
    this.#isBuildScheduled = true;
    effects.setTimer(TIMERS.buildTrees, ticks(1));
    return false;
  }

  #retryComparisons(now: Tick, effects: Effects): void {
    for (const comparison of [...this.#comparisons.values()]) {
      const action = comparison.checkTimeout(now, this.#settings.offerRetryTicks);
      if (action === 'give up' || !this.#view.isMember(comparison.peer)) this.#abandon(comparison.peer);
      else if (action === 'repeat') this.#sendComparison(comparison, now, effects);
    }
  }

  #abandon(peer: NodeId): void {
    this.#comparisons.delete(peer);
    this.#schedule.prefer(peer);
  }

  #startComparison(peer: NodeId | undefined, now: Tick, effects: Effects): void {
    if (peer === undefined || this.#comparisons.has(peer)) return;
    const comparison = new ComparisonRound(peer, now);
    this.#comparisons.set(peer, comparison);
    this.#sendComparison(comparison, now, effects);
  }

  /** Handles a peer's `compare`, and replies with the differences. */
  onCompare(from: NodeId, message: Extract<Message, { kind: 'compare' }>, now: Tick, effects: Effects): void {
    const { round: requestNumber, ring: ringFingerprint, counter, nodes: treeHashes } = message;
    this.#clock.observeCounter(counter);
    this.#purgeLedger.onCompare(from, message.purges, this.#clock.readDate(now), effects);
    // The peer asks again, or gives up until its next turn.
    if (!this.#prepareToCompare(now, effects)) return;
    // Nodes with different views of the ring disagree on which keys they share, so they compare nothing.
    const peerHashes = ringFingerprint === this.#view.fingerprint ? treeHashes : [];
    const differences = this.#describeDifferences(from, peerHashes);
    const reply: Message = {
      kind: 'compared',
      round: requestNumber,
      ...this.#ownState,
      settled: this.#isSettled,
      ...differences,
    };
    this.#persistCounter(effects);
    this.#log.sendWhenDurable({ to: from, message: reply }, effects);
  }

  /** For each of the peer's hashes that differs here, lists the child hashes or, for a leaf, the slice's keys. */
  #describeDifferences(peer: NodeId, peerHashes: readonly TreeHash[]) {
    const childHashes: TreeHash[] = [];
    const slices: SliceList[] = [];
    const omittedLeaves: number[] = [];
    const tree = this.#trees.treeWith(peer);
    let entryCount = 0;
    for (const hash of peerHashes) {
      if (tree.isSame(hash)) continue;
      const slice = sliceOfLeaf(hash.treeNode);
      if (slice === undefined) childHashes.push(...tree.getChildren(hash.treeNode));
      else if (entryCount >= MAX_ENTRIES_PER_REPLY) omittedLeaves.push(hash.treeNode);
      else {
        const entries = this.#trees.entries(slice, peer);
        const floor = this.#purgeFloors.getFloor(slice);
        entryCount += entries.length;
        slices.push(floor === undefined ? { slice, entries } : { floor, slice, entries });
      }
    }
    return { nodes: childHashes, slices, omittedSlices: omittedLeaves };
  }

  /**
   * Makes the clock's counter durable before it is reported. The peer relies on it when purging tombstones,
   * so this node must not issue a lower counter even after a restart.
   */
  #persistCounter(effects: Effects): void {
    const { counter } = this.#clock;
    if (counter <= Math.max(this.#loggedCounter, this.#log.state.maxVersionCounter)) return;
    this.#loggedCounter = counter;
    this.#log.append({ kind: 'counter', counter }, effects);
  }

  /** Handles a peer's reply: repairs the slices that it lists, and descends where the trees differ. */
  onCompared(
    from: NodeId,
    message: Extract<Message, { kind: 'compared' }>,
    now: Tick,
    effects: Effects,
  ): void {
    this.#clock.observeCounter(message.counter);
    this.#purgeLedger.onCompared(from, message.purges, this.#clock.readDate(now), effects);
    const comparison = this.#comparisons.get(from);
    if (comparison === undefined || comparison.requestNumber !== message.round) return;
    if (message.ring !== this.#view.fingerprint || !this.#prepareToCompare(now, effects))
      return this.#abandon(from);
    const { startedAt, differingSlices } = comparison;
    const tree = this.#trees.treeWith(from);
    const differingNodes = message.nodes.filter((hash) => !tree.isSame(hash)).map(({ treeNode }) => treeNode);
    let keysLeft = getKeysPerStep(this.#settings);
    for (const sliceList of message.slices) {
      // A peer with few keys lists more slices than this node can check in one step. It is asked for them again.
      if (keysLeft <= 0) differingNodes.push(leafOfSlice(sliceList.slice));
      else if (!this.#reconcile(from, sliceList, now, effects)) differingSlices.add(sliceList.slice);
      keysLeft -= this.#trees.countKeys(sliceList.slice);
    }
    comparison.addReply([...differingNodes, ...message.omittedSlices]);
    if (!comparison.isFinished) return this.#sendComparison(comparison, now, effects);
    this.#comparisons.delete(from);
    this.#resultsByPeer.set(from, {
      startedAt,
      isSettled: message.settled,
      differingSlices,
      history: message.purges,
    });
  }

  /**
   * Reconciles one slice with the peer's listing: requests records that are older or missing here, offers
   * records that are older or missing there, and drops values that the peer has purged.
   * @returns whether the slices were already equal
   */
  #reconcile(peer: NodeId, { slice, entries, floor }: SliceList, now: Tick, effects: Effects): boolean {
    const peerEntries = new Map(entries.map((entry) => [entry.key, entry]));
    const keysToOffer: Key[] = [];
    let hadDeletedValue = false;
    for (const { key, version } of this.#trees.entries(slice, peer)) {
      const peerEntry = peerEntries.get(key);
      if (peerEntry !== undefined && compareVersion(version, peerEntry.version) >= 0) peerEntries.delete(key);
      const isPurgedByPeer =
        peerEntry === undefined && isAtOrBelowFloor(version, floor) && this.#purgeFloors.appliesTo(key, peer);
      if (isPurgedByPeer) hadDeletedValue = this.#dropDeletedValue(key, effects) || hadDeletedValue;
      else if (peerEntry === undefined || compareVersion(version, peerEntry.version) > 0)
        keysToOffer.push(key);
    }
    // These are newer there, or missing here.
    const entriesToRequest = [...peerEntries.values()].filter((entry) => {
      const version = this.#store.getNewestVersion(entry.key);
      // A missing record is not requested if this node has purged its tombstone.
      if (version === undefined) return this.#purgeFloors.findBlockingFloor(entry) === undefined;
      return compareVersion(version, entry.version) < 0;
    });
    // What does not fit into the window is found again by the next comparison, of either node.
    if (this.#stabilizer.hasRoom(peer)) this.#stabilizer.offer(peer, keysToOffer, now, effects);
    else if (keysToOffer.length > 0) this.#schedule.prefer(peer);
    this.#requestRecords(peer, this.#takeUnrequested(entriesToRequest, now), effects);
    return !hadDeletedValue && keysToOffer.length === 0 && entriesToRequest.length === 0;
  }

  /**
   * Handles a key that the peer has purged but this node still stores. A value is dropped, because the purged
   * tombstone had deleted it. A tombstone is kept until this node purges it too.
   * @returns whether there was such a value, even if it cannot be dropped yet
   */
  #dropDeletedValue(key: Key, effects: Effects): boolean {
    const record = this.#store.getDurable(key);
    if (record === undefined || record.value === null) return false;
    if (this.#store.getRemovable(key) === undefined) return true;
    effects.note({ kind: 'value-refuted', key, version: record.version });
    this.#store.drop(key, effects);
    return true;
  }

  /** Whether this node may purge: all nodes are present, and it has nothing to send, to deliver or to recover. */
  get #isSettled(): boolean {
    const { hints, lostKeys } = this.#log.state;
    // `purgeFloor` is off only to show how an old record returns, so it turns off this defence too.
    if (hints.size > 0 && this.#settings.purgeFloor) return false;
    return this.#fullMembership.isComplete && this.#stabilizer.isIdle && lostKeys.size === 0;
  }

  /** Returns the comparison results, or undefined if some member has none yet. */
  #resultsOfAllMembers(): ReadonlyMap<NodeId, ComparisonResult> | undefined {
    return this.#view.others.every((member) => this.#resultsByPeer.has(member))
      ? this.#resultsByPeer
      : undefined;
  }

  /** What every `compare` and `compared` message carries. */
  get #ownState(): { readonly ring: number; readonly counter: number; readonly purges: PurgeHistory } {
    return { ring: this.#view.fingerprint, counter: this.#clock.counter, purges: this.#purgeLedger.history };
  }

  /** Requests records by sending an unsolicited `offered`, which the peer answers with `store`. */
  #requestRecords(peer: NodeId, entries: readonly KeyVersion[], effects: Effects): void {
    for (let start = 0; start < entries.length; start += MAX_KEYS_PER_REQUEST) {
      const wanted = entries.slice(start, start + MAX_KEYS_PER_REQUEST);
      effects.send(peer, { kind: 'offered', held: [], wanted });
    }
  }

  #sendComparison(comparison: ComparisonRound, now: Tick, effects: Effects): void {
    if (!this.#prepareToCompare(now, effects)) return this.#abandon(comparison.peer);
    const tree = this.#trees.treeWith(comparison.peer);
    // A retry keeps the number of its request, so that a late reply to the first attempt still counts.
    if (comparison.isAnswered) this.#requestCount += 1;
    const treeHashes = comparison
      .nextRequest(this.#requestCount, now)
      .map((treeNode) => tree.hashAt(treeNode));
    const { peer, requestNumber } = comparison;
    effects.send(peer, { kind: 'compare', round: requestNumber, ...this.#ownState, nodes: treeHashes });
  }

  #scheduleTimer(effects: Effects): void {
    const hasLostKeys = this.#log.state.lostKeys.size > 0;
    effects.setTimer(TIMERS.compare, this.#schedule.getDelay({ hasLostKeys }));
  }
}

function isAtOrBelowFloor(version: Version, floor: Version | undefined): boolean {
  return floor !== undefined && compareVersion(version, floor) <= 0;
}
