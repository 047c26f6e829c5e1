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
 * Recovers a replica whose disk has lost log entries.
 *
 * The replica may have acknowledged writes that it no longer knows. So it answers neither reads nor writes of any key
 * that the lost entries may concern, as if it were down; it only stores copies that others send. Meanwhile the other
 * owners report which records it should hold. After N − W + 1 of them have reported on a key, each acknowledged write
 * is known to at least one of them, so the replica answers for the key again.
 *
 * Acknowledgements of its earlier incarnation may still be under way. `RelearningSource` makes sure that no
 * coordinator counts them together with a reply of an owner that has reported. The replica starts to ask only after
 * most coordinators have heard of its new incarnation, because owners that have reported ignore requests to the
 * earlier one.
 * Source: Michael et al., "Recovering shared objects without stable storage", DISC 2017.
 */
export class Relearning {
  readonly #self: NodeId;
  readonly #incarnation: number;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #log: WriteAheadLog;
  /** Whether this node has dropped everything that the member has purged. */
  readonly #hasCompared: (member: NodeId) => boolean;
  readonly #repropose: Repropose;
  /** Keys whose value was decided again since this node started. */
  readonly #reproposed = new Set<Key>();
  /** Members that have reported everything; this node holds all of it, durably. */
  readonly #finishedPeers = new Set<NodeId>();
  /** The members of the ring as each reporting member sees them. */
  readonly #membersByPeer = new Map<NodeId, readonly NodeId[]>();
  /** The last key up to which each member has reported. */
  readonly #progress = new Map<NodeId, Key>();
  /**
   * The latest page of each member while some of its records are missing here. Asking for a page again would
   * only find newer versions.
   */
  readonly #openPages = new Map<NodeId, Recalled & { readonly missing: number }>();
  #isFinished = false;

  constructor(options: {
    readonly id: NodeId;
    readonly incarnation: number;
    readonly settings: Settings;
    readonly view: RingView;
    readonly store: RecordStore;
    readonly log: WriteAheadLog;
    readonly hasCompared: (member: NodeId) => boolean;
    readonly repropose: Repropose;
  }) {
    this.#self = options.id;
    this.#incarnation = options.incarnation;
    this.#settings = options.settings;
    this.#view = options.view;
    this.#store = options.store;
    this.#log = options.log;
    this.#hasCompared = options.hasCompared;
    this.#repropose = options.repropose;
  }

  /** Whether this replica still knows every record of the key that it has acknowledged. */
  canAnswerFor(key: Key): boolean {
    const { lostKeys } = this.#log.state;
    if (lostKeys.size === 0 || !this.#settings.vouchForWhole) return true;
    if (!this.knowsRing) return false;
    if (!lostKeys.has(key)) return true;
    if (this.#mayHaveBrokenPromise(key)) return false;
    const replicas = this.#view.getReplicas(key);
    const finishedCount = replicas.filter((replica) => this.#finishedPeers.has(replica)).length;
    return finishedCount > replicas.length - this.#view.quorum;
  }

  /** Whether this replica still knows every record that it has acknowledged, of any key. */
  get canAnswerForAll(): boolean {
    return !this.#settings.vouchForWhole || this.#log.state.lostKeys.size === 0;
  }

  /**
   * Whether this node can rely on the ring that it has read from its disk. It cannot if it does not know what a lost
   * entry was about, since that may have been a member or an epoch.
   */
  get knowsRing(): boolean {
    const { lostKeys } = this.#log.state;
    return lostKeys.size === 0 || !this.#settings.vouchForWhole || !this.#log.state.hasUnidentifiedLoss;
  }

  start(effects: Effects): void {
    if (this.#log.state.lostKeys.size > 0)
      effects.setTimer(RELEARN_TIMER, this.#settings.operationTimeoutTicks);
  }

  /** Asks again every member that has not reported everything. */
  elapsed(now: Tick, effects: Effects): void {
    if (this.#log.state.lostKeys.size === 0) return;
    for (const key of this.#keysToRepropose)
      this.#repropose(key, now, effects, () => this.#reproposed.add(key));
    for (const member of this.#possibleOwners())
      if (!this.#finishedPeers.has(member)) this.#requestMissing(member, effects);
    this.#finishIfDone(effects);
    effects.setTimer(RELEARN_TIMER, this.#settings.offerRetryTicks);
  }

  /** An owner reports one page of the records that this node should hold. */
  recalled(from: NodeId, message: Recalled, effects: Effects): void {
    // An owner that does not see this node on its ring cannot know what it should hold.
    if (!message.members.includes(this.#self)) return;
    // An owner that has lost entries of the same key cannot report on it. An owner with any losses also has no
    // purge floors, by which this node would notice records that were purged; if this node does not know its
    // lost keys, it depends on them.
    const { lostKeys } = this.#log.state;
    const theirLostKeys = message.lostKeys;
    if (
      theirLostKeys !== undefined &&
      (this.#log.state.hasUnidentifiedLoss || theirLostKeys.some((key) => lostKeys.has(key)))
    )
      return;
    if (
      message.after !== this.#progress.get(from) ||
      this.#finishedPeers.has(from) ||
      this.#openPages.has(from)
    )
      return;
    this.#membersByPeer.set(from, message.members);
    for (const { key, version } of message.promises) this.#adoptPromise(key, version, effects);
    this.#openPages.set(from, { ...message, missing: message.entries.length + 1 });
    this.#requestMissing(from, effects);
  }

  /**
   * Takes over a promise that another owner reports. A ballot that counted was promised by a majority, so at least one
   * of the reporting owners knows each promise that this replica has lost.
   */
  #adoptPromise(key: Key, ballot: Version, effects: Effects): void {
    const promised = this.#store.promisedTo(key);
    if (!this.#mayHaveLost(key) || (promised !== undefined && compareVersion(promised, ballot) >= 0)) return;
    this.#store.promise(key, ballot, effects);
  }

  #mayHaveLost(key: Key): boolean {
    const { lostKeys } = this.#log.state;
    return lostKeys.has(key) || this.#log.state.hasUnidentifiedLoss;
  }

  /**
   * Whether the replica holds a record below a ballot that it may have promised. It may have forgotten the
   * promise and accepted the record afterwards, without the proposer of that ballot knowing. Reproposing the
   * value ends this: a majority of the others accepts it under a higher ballot, without the vote of this
   * replica.
   */
  #mayHaveBrokenPromise(key: Key): boolean {
    if (!this.#mayHaveLost(key) || this.#reproposed.has(key)) return false;
    const record = this.#store.newest(key);
    const promised = this.#store.promisedTo(key);
    return record !== undefined && promised !== undefined && compareVersion(record.version, promised) < 0;
  }

  /** Keys that this replica owns and that must be reproposed. */
  get #keysToRepropose(): readonly Key[] {
    return this.#store
      .keys()
      .filter((key) => this.#mayHaveBrokenPromise(key) && this.#view.getReplicas(key).includes(this.#self));
  }

  /** Requests the records of the page that are still missing, or the next page if there are none. */
  #requestMissing(from: NodeId, effects: Effects): void {
    const page = this.#openPages.get(from);
    const missingEntries = page?.entries.filter(({ key, version }) => {
      const record = this.#store.get(key);
      return record === undefined || compareVersion(record.version, version) < 0;
    });
    // No record has arrived since the last request: the missing ones may be gone at that member, so ask for the
    // page again.
    if (page === undefined || missingEntries === undefined || missingEntries.length === page.missing) {
      this.#openPages.delete(from);
      effects.send(from, { kind: 'recall', after: this.#progress.get(from), incarnation: this.#incarnation });
      return;
    }
    if (missingEntries.length > 0) {
      this.#openPages.set(from, { ...page, missing: missingEntries.length });
      effects.send(from, { kind: 'offered', held: [], wanted: missingEntries });
      return;
    }
    this.#openPages.delete(from);
    if (page.upTo !== undefined) {
      this.#progress.set(from, page.upTo);
      this.#requestMissing(from, effects);
    } else {
      this.#finishedPeers.add(from);
      this.#finishIfDone(effects);
    }
  }

  /** All members of the ring as this node or one of the reporting members sees it. */
  #possibleOwners(): readonly NodeId[] {
    const owners = new Set(this.#view.others);
    for (const members of this.#membersByPeer.values()) for (const member of members) owners.add(member);
    owners.delete(this.#self);
    return [...owners].sort((a, b) => a - b);
  }

  #finishIfDone(effects: Effects): void {
    // Each reporting member must be on this node's ring, or reads would look for its keys elsewhere.
    const isDone = (member: NodeId) =>
      this.#finishedPeers.has(member) && this.#view.isMember(member) && this.#hasCompared(member);
    if (this.#finishedPeers.size === 0 || this.#isFinished || !this.#possibleOwners().every(isDone)) return;
    if (this.#keysToRepropose.length > 0) return;
    this.#isFinished = true;
    effects.note({ kind: 'losses-relearned', members: this.#finishedPeers.size });
    this.#log.append({ kind: 'relearned', losses: this.#log.state.lostEntryCount }, effects);
  }
}
