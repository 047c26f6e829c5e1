import type { WatchOptions } from '../../../base/model/client-input.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { ChangeCursor, WatchPosition } from '../../../base/model/watch-event.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { OpenPolls } from './open-polls.ts';
import { countFitting, FULL_REPLY_CHARACTERS, type Peeked, type PeekWindows } from './peek-windows.ts';
import type { ConfirmedRecord } from './quorum-poll.ts';
import { Checkpoint, ReportedVersions } from './watch-progress.ts';

/** The maximum number of keys per `follow` reply, and the backlog at which the watch stops asking. */
const MAX_CHANGED_KEYS = 64;
/** The maximum number of keys per quorum poll. */
const MAX_POLLED_KEYS = 16;
/** Limit on the values that the client has not read yet. A larger value is delivered alone. */
const MAX_UNREAD_CHARACTERS = 2 * FULL_REPLY_CHARACTERS;
/**
 * How often an idle watch delivers its position. An old position becomes unusable once the members have
 * purged their tombstones, at the earliest after `minTombstoneTicks`.
 */
const CHECKPOINT_INTERVAL_TICKS = 60_000;
const NO_CHANGES_YET: ChangeCursor = { incarnation: 0, upTo: 0 };

/**
 * The coordinator side of one watch, which streams changes of the selected keys to a client.
 *
 * 1. Ask every member for the keys that have changed there since a cursor into its change log (`follow`,
 *    answered by `Followers`). The cursors of all members together are the watch's position.
 * 2. When the client has credit for more events, poll the replicas of those keys for their records (`peek`).
 * 3. Deliver a version once a quorum agrees on it. Keys without agreement are polled again later.
 * 4. Save a position as a checkpoint, and deliver it as `reached` once all earlier changes have been
 *    delivered. The client can resume from there. The first one waits until the members have named all their
 *    changes, so it also tells the client that its state is complete.
 *
 * Only keys are queued, so a slow client skips intermediate versions but never misses a key. Invariant: every
 * delivered version is durable on a quorum, so no older version can follow it.
 */
export class Watch {
  readonly #options: WatchOptions;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #reportedVersions: ReportedVersions;
  /** How far each member's change log has been read. */
  readonly #cursors: Map<NodeId, ChangeCursor>;
  /** The members to send `follow` to as soon as the backlog has room. */
  readonly #membersToFollow = new Set<NodeId>();
  /** The changed keys that are waiting to be polled. */
  #changedKeys = new Set<Key>();
  /** The keys whose last poll found no quorum. They are polled again in the next interval. */
  readonly #unconfirmedKeys = new Set<Key>();
  /** For each key, the oldest version that a member has announced since the key was last confirmed. */
  readonly #oldestChangeByKey = new Map<Key, Version>();
  readonly #polls: OpenPolls;
  /** The length of the largest value of late, which limits the keys of the next poll. */
  #expectedLength = 0;
  /** The lengths of the delivered values whose credit has not come back, oldest first. */
  readonly #unreadLengths: number[] = [];
  /** The number of events that the client is still ready to receive. */
  #credit: number;
  /** The members whose change logs have been read to their end once. Undefined after the start of the watch. */
  #caughtUpMembers: Set<NodeId> | undefined = new Set();
  #checkpoint: Checkpoint | undefined;
  #lastPollBeforeCheckpoint = 0;
  /** Whether a new position is due, because a change has arrived or `CHECKPOINT_INTERVAL_TICKS` have passed. */
  #needsCheckpoint = false;
  #ticksSinceCheckpoint = 0;

  constructor(
    options: WatchOptions,
    parts: { readonly settings: Settings; readonly view: RingView },
    windows: PeekWindows,
  ) {
    this.#polls = new OpenPolls(options.watch, parts.view, windows);
    this.#options = options;
    this.#settings = parts.settings;
    this.#view = parts.view;
    this.#credit = options.credit;
    this.#reportedVersions = new ReportedVersions(parts.settings.watchMemoryKeys, options.known ?? []);
    this.#cursors = new Map((options.after ?? []).map(({ member, ...cursor }) => [member, cursor]));
  }

  /**
   * Called at the start, once in each interval, and when the ring has changed. Asks all members for changes
   * again, in case a request was lost. Polls stay open.
   */
  refresh(effects: Effects): void {
    effects.setTimer(createTimerId('operation', this.#options.watch), this.#settings.watchIntervalTicks);
    // A ring change counts as a whole interval too, which only brings the next checkpoint forward.
    this.#ticksSinceCheckpoint += this.#settings.watchIntervalTicks;
    if (this.#ticksSinceCheckpoint >= CHECKPOINT_INTERVAL_TICKS) this.#needsCheckpoint = true;
    this.#polls.markOverdue();
    this.#closeUndecided();
    for (const key of this.#unconfirmedKeys) this.#changedKeys.add(key);
    this.#unconfirmedKeys.clear();
    for (const member of this.#view.members) this.#membersToFollow.add(member as NodeId);
    this.#advance(effects);
  }

  /** Called when the watch ends, and when the ring has changed: replies from two rings must not be combined. */
  closePolls(): void {
    for (const key of this.#polls.closeAll()) this.#unconfirmedKeys.add(key);
  }

  /** Allows `more` additional events to be delivered. */
  addCredit(more: number, effects: Effects): void {
    this.#credit += more;
    this.#unreadLengths.splice(0, more);
    this.#advance(effects);
  }

  /** Handles a member's list of changed keys. */
  onFollowed(from: NodeId, message: Extract<Message, { kind: 'followed' }>, effects: Effects): void {
    const { incarnation, after, upTo, changed } = message;
    const cursor = this.#getCursor(from);
    // Ignore duplicate and outdated replies. Within an incarnation, a reply must continue from the cursor.
    // After a restart of the member, it must begin at the start of the new log, unless only its end is
    // wanted.
    const continuesCursor =
      incarnation === cursor.incarnation
        ? after === cursor.upTo
        : incarnation > cursor.incarnation && (after === 0 || this.#isFindingLogEnds);
    if (!continuesCursor) return;
    this.#cursors.set(from, { incarnation, upTo });
    if (changed.length < MAX_CHANGED_KEYS) this.#caughtUpMembers?.add(from);
    for (const { key, version } of changed) {
      this.#needsCheckpoint = true;
      if (this.#reportedVersions.has(key, version)) continue;
      const oldestChange = this.#oldestChangeByKey.get(key);
      if (oldestChange === undefined || compareVersion(version, oldestChange) < 0)
        this.#oldestChangeByKey.set(key, version);
      this.#changedKeys.add(key);
      this.#unconfirmedKeys.delete(key);
    }
    this.#membersToFollow.add(from);
    this.#advance(effects);
  }

  /** Handles a replica's reply to a poll, however late. */
  onPeeked(from: NodeId, reply: Peeked, effects: Effects): void {
    if (reply.records.length > 0) this.#expectedLength >>= 1;
    for (const { value } of reply.records)
      this.#expectedLength = Math.max(this.#expectedLength, value?.length ?? 0);
    const { confirmed, cutKeys } = this.#polls.addReply(from, reply);
    const deferredKeys: Key[] = [];
    for (const one of confirmed) {
      if (this.#hasRoomFor(one.record?.value?.length ?? 0)) this.#deliverRecord(one, reply.poll, effects);
      else deferredKeys.push(one.key);
    }
    deferredKeys.push(...cutKeys);
    // They go first, so that keys which always change cannot starve them.
    if (deferredKeys.length > 0) this.#changedKeys = new Set([...deferredKeys, ...this.#changedKeys]);
    this.#closeUndecided();
    this.#advance(effects);
  }

  #hasRoomFor(characters: number): boolean {
    const unread = this.#unreadLengths.reduce((sum, length) => sum + length, 0);
    return this.#credit > 0 && (unread === 0 || unread + characters <= MAX_UNREAD_CHARACTERS);
  }

  /** Sends `follow` requests while the backlog has room. */
  #sendFollowRequests(effects: Effects): void {
    const { watch, selection } = this.#options;
    const overlap = [...this.#polls.polled.keys()].filter((key) => this.#changedKeys.has(key)).length;
    for (const member of this.#membersToFollow) {
      if (
        this.#changedKeys.size + this.#unconfirmedKeys.size + this.#polls.polled.size - overlap >=
        MAX_CHANGED_KEYS
      )
        return;
      this.#membersToFollow.delete(member);
      const { incarnation, upTo } = this.#getCursor(member);
      // A limit of 0 asks only where the member's change log ends.
      const limit = this.#isFindingLogEnds && !this.#cursors.has(member) ? 0 : MAX_CHANGED_KEYS;
      // A member without further changes holds the request, so it is also asked for the end of its log.
      if (this.#cursors.has(member) && this.#caughtUpMembers?.has(member) === false)
        effects.send(member, { kind: 'follow', watch, selection, incarnation: 0, after: 0, limit: 0 });
      effects.send(member, { kind: 'follow', watch, selection, incarnation, after: upTo, limit });
    }
  }

  /** True during the start of a `fromNow` watch, while members are only asked where their change logs end. */
  get #isFindingLogEnds(): boolean {
    return this.#options.fromNow === true && this.#caughtUpMembers !== undefined;
  }

  #getCursor(member: NodeId): ChangeCursor {
    return this.#cursors.get(member) ?? NO_CHANGES_YET;
  }

  #closeUndecided(): void {
    for (const key of this.#polls.closeUndecided(this.#changedKeys))
      if (!this.#changedKeys.has(key)) this.#unconfirmedKeys.add(key);
  }

  /** Delivers a confirmed record, unless the client does not need it. */
  #deliverRecord({ key, record }: ConfirmedRecord, poll: number, effects: Effects): void {
    const version = record?.version;
    const shouldDeliver = this.#shouldDeliver(key, version);
    this.#unconfirmedKeys.delete(key);
    // If the key has changed again during the poll, it stays open for the next one.
    const isOpen = this.#changedKeys.has(key);
    if (!isOpen) this.#oldestChangeByKey.delete(key);
    // A poll that began after the checkpoint covers it, so a key that always changes does not hold it back.
    if (!isOpen || poll > this.#lastPollBeforeCheckpoint) this.#checkpoint?.markReported(key);
    if (!shouldDeliver) return;
    if (version === undefined) this.#reportedVersions.delete(key);
    else this.#reportedVersions.add(key, version, record?.value === null);
    this.#credit -= 1;
    const value = record?.value ?? null;
    this.#unreadLengths.push(value?.length ?? 0);
    effects.deliver(this.#options.watch, { kind: 'changed', key, value, version });
  }

  /**
   * Returns whether to deliver a confirmed version.
   *
   * A version older than every announced change is skipped: the change has not reached a quorum yet, and the
   * replica that completes the quorum will announce the key again. A missing record is delivered only if the
   * client last saw a value.
   */
  #shouldDeliver(key: Key, version: Version | undefined): boolean {
    if (version === undefined) return this.#reportedVersions.hasValue(key);
    const oldestChange = this.#oldestChangeByKey.get(key);
    return (
      !this.#reportedVersions.has(key, version) &&
      (oldestChange === undefined || compareVersion(version, oldestChange) >= 0)
    );
  }

  #advance(effects: Effects): void {
    this.#beginPoll(effects);
    this.#sendFollowRequests(effects);
    if (this.#caughtUpMembers !== undefined) {
      if (!this.#coversAllKeys(this.#caughtUpMembers)) return;
      this.#caughtUpMembers = undefined;
      this.#needsCheckpoint = true;
    }
    this.#deliverPosition(effects);
  }

  /**
   * Returns whether these members include a quorum of the replicas of every key, and so know of every
   * acknowledged write. Members that are up are awaited even then, so that the position covers them.
   */
  #coversAllKeys(members: ReadonlySet<NodeId>): boolean {
    const view = this.#view;
    const missingMembers = [...view.members].filter((member) => !members.has(member as NodeId));
    if (missingMembers.length === 0) return members.size > 0;
    if (missingMembers.some((member) => view.isUp(member as NodeId))) return false;
    const ring = view.currentRing;
    const quorum = view.countNeeded('read');
    for (let arc = 0; arc < ring.arcCount; arc += 1) {
      const replicas = ring.preferenceListOfArc(arc, this.#settings.replicas);
      if (replicas.filter((replica) => members.has(replica)).length < quorum) return false;
    }
    return true;
  }

  /** Starts a poll unless one is running. It covers at most as many keys as the client probably has room for. */
  #beginPoll(effects: Effects): void {
    if (this.#changedKeys.size === 0 || this.#polls.isBusy) return;
    const count = Math.min(this.#credit, MAX_POLLED_KEYS, countFitting(this.#expectedLength));
    const keys = [...this.#changedKeys].filter((key) => !this.#polls.polled.has(key)).slice(0, count);
    if (keys.length === 0 || !this.#hasRoomFor(keys.length * this.#expectedLength)) return;
    for (const key of keys) this.#changedKeys.delete(key);
    this.#polls.begin(keys, effects);
  }

  /** Delivers the current checkpoint if it has been reached, and starts a new one if due. */
  #deliverPosition(effects: Effects): void {
    if (this.#checkpoint?.isReached === true) {
      const { position } = this.#checkpoint;
      effects.deliver(this.#options.watch, { kind: 'reached', position });
      this.#checkpoint = undefined;
    }
    if (this.#checkpoint !== undefined || !this.#needsCheckpoint) return;
    this.#needsCheckpoint = false;
    this.#ticksSinceCheckpoint = 0;
    this.#lastPollBeforeCheckpoint = this.#polls.lastPoll;
    const unreportedKeys = [...this.#changedKeys, ...this.#unconfirmedKeys, ...this.#polls.polled.keys()];
    this.#checkpoint = new Checkpoint(this.#position, unreportedKeys);
    // A checkpoint with nothing left to report is reached at once.
    if (unreportedKeys.length === 0) this.#deliverPosition(effects);
  }

  get #position(): WatchPosition {
    return Array.from(this.#cursors, ([member, cursor]) => ({ member, ...cursor }))
      .filter(({ member }) => this.#view.isMember(member))
      .sort((a, b) => a.member - b.member);
  }
}
