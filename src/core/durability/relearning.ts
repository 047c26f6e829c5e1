import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Repropose } from '../replication/consensus-register.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { timer } from '../timer.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { WriteAheadLog } from './write-ahead-log.ts';

const RELEARN_TIMER = timer('relearn');

type Recalled = Extract<Message, { kind: 'recalled' }>;

/**
 * Recovers ("relearns") the records of a replica whose disk has lost log entries. `RelearningSource` is the
 * other side.
 *
 * 1. The replica stops answering reads and writes for any key that may be affected, because it may have
 *    acknowledged writes that it no longer has. It still stores records that other nodes send.
 * 2. It waits one operation timeout, so that most coordinators learn of its new incarnation (boot).
 * 3. It pages through each other owner's list of the keys that it should have (`recall`), and fetches the
 *    missing records and promises.
 * 4. It serves a key again once N − W + 1 of the key's replicas have reported, and logs the recovery as
 *    complete once all owners have.
 *
 * Invariant: every write quorum includes one of those N − W + 1 replicas, so no acknowledged write is missed.
 * Source: Michael et al., "Recovering shared objects without stable storage", DISC 2017.
 *
 * The setting `vouchForWhole`, on by default, enables step 1. With it off, the replica answers as if it had
 * lost nothing, which reproduces the bug that this class prevents.
 */
export class Relearning {
  readonly #self: NodeId;
  readonly #incarnation: number;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #log: WriteAheadLog;
  /**
   * Returns whether anti-entropy with `member` has completed, which drops any values that the member has
   * purged.
   */
  readonly #hasFinishedAntiEntropy: (member: NodeId) => boolean;
  readonly #repropose: Repropose;
  /** The keys that have been rewritten through consensus since startup. */
  readonly #reproposedKeys = new Set<Key>();
  /** The peers whose complete key lists are now durably stored here. */
  readonly #finishedPeers = new Set<NodeId>();
  /** Each reporting peer's view of the ring members. */
  readonly #membersByPeer = new Map<NodeId, readonly NodeId[]>();
  /** The paging cursor for each peer: the last key of its last completed page. */
  readonly #cursors = new Map<NodeId, Key>();
  /**
   * Each peer's current page, kept until all of its records have arrived. `missingCount` is the number of
   * records that were missing at the last request.
   */
  readonly #openPages = new Map<NodeId, Recalled & { readonly missingCount: number }>();
  #isFinished = false;

  constructor(options: {
    readonly id: NodeId;
    readonly incarnation: number;
    readonly settings: Settings;
    readonly view: RingView;
    readonly store: RecordStore;
    readonly log: WriteAheadLog;
    readonly hasFinishedAntiEntropy: (member: NodeId) => boolean;
    readonly repropose: Repropose;
  }) {
    this.#self = options.id;
    this.#incarnation = options.incarnation;
    this.#settings = options.settings;
    this.#view = options.view;
    this.#store = options.store;
    this.#log = options.log;
    this.#hasFinishedAntiEntropy = options.hasFinishedAntiEntropy;
    this.#repropose = options.repropose;
  }

  /** Returns whether this replica may serve the key: it has not lost it, or has recovered it. */
  canAnswerFor(key: Key): boolean {
    const { lostKeys } = this.#log.state;
    // With `vouchForWhole` off, losses are deliberately ignored.
    if (lostKeys.size === 0 || !this.#settings.vouchForWhole) return true;
    if (!this.knowsRing) return false;
    if (!lostKeys.has(key)) return true;
    if (this.#mayHaveBrokenPromise(key)) return false;
    const replicas = this.#view.getReplicas(key);
    const finishedCount = replicas.filter((replica) => this.#finishedPeers.has(replica)).length;
    // More than N − W replicas have reported, so one of them is in every write quorum.
    return finishedCount > replicas.length - this.#view.quorum;
  }

  /** Whether this replica may serve all keys: it has no unrecovered losses, or is set to ignore them. */
  get canAnswerForAll(): boolean {
    return !this.#settings.vouchForWhole || this.#log.state.lostKeys.size === 0;
  }

  /**
   * Whether the ring read from disk can be trusted. It cannot if an entry of unknown content was lost,
   * because that may have been a membership or epoch change.
   */
  get knowsRing(): boolean {
    const { lostKeys } = this.#log.state;
    return lostKeys.size === 0 || !this.#settings.vouchForWhole || !this.#log.state.hasUnidentifiedLoss;
  }

  start(effects: Effects): void {
    if (this.#log.state.lostKeys.size > 0)
      effects.setTimer(RELEARN_TIMER, this.#settings.operationTimeoutTicks);
  }

  /**
   * Called periodically during recovery. Retries the requests to all peers that have not finished reporting.
   */
  onTimer(now: Tick, effects: Effects): void {
    if (this.#log.state.lostKeys.size === 0) return;
    for (const key of this.#keysToRepropose)
      this.#repropose(key, now, effects, () => this.#reproposedKeys.add(key));
    for (const member of this.#possibleOwners())
      if (!this.#finishedPeers.has(member)) this.#requestMissing(member, effects);
    this.#finishIfDone(effects);
    effects.setTimer(RELEARN_TIMER, this.#settings.offerRetryTicks);
  }

  /** Handles one page of the keys that this node should have. */
  onRecalled(from: NodeId, message: Recalled, effects: Effects): void {
    // A peer whose ring does not include this node cannot know which keys belong here.
    if (!message.members.includes(this.#self)) return;
    // Ignore a peer that has lost one of the same keys. If our own lost keys are unknown, ignore a peer with
    // any losses: it has no purge floors, which we would need in order to detect purged records.
    const { lostKeys } = this.#log.state;
    const peerLostKeys = message.lostKeys;
    if (
      peerLostKeys !== undefined &&
      (this.#log.state.hasUnidentifiedLoss || peerLostKeys.some((key) => lostKeys.has(key)))
    )
      return;
    const isExpectedPage = message.after === this.#cursors.get(from);
    if (!isExpectedPage || this.#finishedPeers.has(from) || this.#openPages.has(from)) return;
    this.#membersByPeer.set(from, message.members);
    for (const { key, version } of message.promises) this.#adoptPromise(key, version, effects);
    // No records have been requested yet. Start above any real count, so that `#requestMissing` does not
    // take the page for stalled.
    const initialMissingCount = message.entries.length + 1;
    this.#openPages.set(from, { ...message, missingCount: initialMissingCount });
    this.#requestMissing(from, effects);
  }

  /**
   * Adopts a promise that a peer reports. Any ballot that took effect was promised by a majority, so at least
   * one reporting peer knows it.
   */
  #adoptPromise(key: Key, ballot: Version, effects: Effects): void {
    const promised = this.#store.getPromise(key);
    if (!this.#mayHaveLost(key) || (promised !== undefined && compareVersion(promised, ballot) >= 0)) return;
    this.#store.promise(key, ballot, effects);
  }

  #mayHaveLost(key: Key): boolean {
    const { lostKeys } = this.#log.state;
    return lostKeys.has(key) || this.#log.state.hasUnidentifiedLoss;
  }

  /**
   * Returns whether the key's record is below a promised ballot, and the key may have been lost. The replica
   * may then have forgotten the promise and accepted the record in violation of it. Reproposing fixes that: a
   * majority of the other replicas accepts the value under a higher ballot.
   */
  #mayHaveBrokenPromise(key: Key): boolean {
    if (!this.#mayHaveLost(key) || this.#reproposedKeys.has(key)) return false;
    const record = this.#store.newest(key);
    const promised = this.#store.getPromise(key);
    return record !== undefined && promised !== undefined && compareVersion(record.version, promised) < 0;
  }

  /** The keys owned by this replica that must be reproposed before it serves them. */
  get #keysToRepropose(): readonly Key[] {
    return this.#store
      .keys()
      .filter((key) => this.#mayHaveBrokenPromise(key) && this.#view.getReplicas(key).includes(this.#self));
  }

  /**
   * Requests the missing records of the peer's current page. If none are missing, moves on to the next page.
   */
  #requestMissing(from: NodeId, effects: Effects): void {
    const page = this.#openPages.get(from);
    const missingEntries = page?.entries.filter(({ key, version }) => {
      const record = this.#store.get(key);
      return record === undefined || compareVersion(record.version, version) < 0;
    });
    // Request a page if there is none, or if nothing has arrived since the last request: the peer may no
    // longer have the missing records.
    if (page === undefined || missingEntries === undefined || missingEntries.length === page.missingCount) {
      this.#openPages.delete(from);
      effects.send(from, { kind: 'recall', after: this.#cursors.get(from), incarnation: this.#incarnation });
      return;
    }
    if (missingEntries.length > 0) {
      this.#openPages.set(from, { ...page, missingCount: missingEntries.length });
      // An unsolicited `offered` makes the peer send the wanted records in a `store`.
      effects.send(from, { kind: 'offered', held: [], wanted: missingEntries });
      return;
    }
    this.#openPages.delete(from);
    if (page.upTo !== undefined) {
      this.#cursors.set(from, page.upTo);
      this.#requestMissing(from, effects);
    } else {
      this.#finishedPeers.add(from);
      this.#finishIfDone(effects);
    }
  }

  /** Returns the other nodes that are ring members in this node's view or in any reporting peer's view. */
  #possibleOwners(): readonly NodeId[] {
    const owners = new Set(this.#view.others);
    for (const members of this.#membersByPeer.values()) for (const member of members) owners.add(member);
    owners.delete(this.#self);
    return [...owners].sort((a, b) => a - b);
  }

  #finishIfDone(effects: Effects): void {
    // Every peer must also be in this node's ring, or this node would still route keys to the wrong replicas.
    const isDone = (member: NodeId) =>
      this.#finishedPeers.has(member) && this.#view.isMember(member) && this.#hasFinishedAntiEntropy(member);
    if (this.#finishedPeers.size === 0 || this.#isFinished || !this.#possibleOwners().every(isDone)) return;
    if (this.#keysToRepropose.length > 0) return;
    this.#isFinished = true;
    effects.note({ kind: 'losses-relearned', members: this.#finishedPeers.size });
    this.#log.append({ kind: 'relearned', losses: this.#log.state.lostEntryCount }, effects);
  }
}
