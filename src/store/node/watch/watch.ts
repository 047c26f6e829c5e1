import type { WatchOptions } from '../../../base/model/client-input.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { ChangeCursor, WatchPosition } from '../../../base/model/watch-event.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import { buildQuorum } from '../replication/key-quorum.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { createTimerId } from '../timer.ts';
import { type ConfirmedRecord, QuorumPoll } from './quorum-poll.ts';
import { Checkpoint, ReportedVersions } from './watch-progress.ts';

/** The maximum number of keys per `follow` reply, and the backlog at which the watch stops asking. */
const MAX_CHANGED_KEYS = 64;
/** The maximum number of keys per quorum poll. */
const MAX_POLLED_KEYS = 16;
/**
 * How often an idle watch delivers its position. An old position becomes unusable once the members have
 * purged their tombstones, after `hintLifeTicks`.
 */
const CHECKPOINT_INTERVAL_TICKS = 600_000;
const NO_CHANGES_YET: ChangeCursor = { incarnation: 0, upTo: 0 };

/**
 * The coordinator side of one watch, which streams changes of the selected keys to a client.
 *
 * 1. Ask every member for the keys that have changed there since a cursor into its change log (`follow`,
 *    answered by `Followers`). The cursors of all members together are the watch's position.
 * 2. When the client has credit for more events, poll the replicas of those keys for their records (`peek`).
 * 3. Deliver a version once a quorum agrees on it. Keys without agreement are polled again later.
 * 4. Save a position as a checkpoint, and deliver it as `reached` once all earlier changes have been
 *    delivered. The client can resume from there.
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
  readonly #changedKeys = new Set<Key>();
  /** The keys whose last poll found no quorum. They are polled again in the next interval. */
  readonly #unconfirmedKeys = new Set<Key>();
  /** For each key, the oldest version that a member has announced since the key was last confirmed. */
  readonly #oldestChangeByKey = new Map<Key, Version>();
  #poll: QuorumPoll | undefined;
  /** Identifies the latest poll in messages, so that replies to an earlier one can be dropped. */
  #pollNumber = 0;
  /** The number of events that the client is still ready to receive. */
  #credit: number;
  /** True during the start of a `fromNow` watch, while members are only asked where their change logs end. */
  #isFindingLogEnds: boolean;
  #checkpoint: Checkpoint | undefined;
  /** Whether a new position is due, because a change has arrived or `CHECKPOINT_INTERVAL_TICKS` have passed. */
  #needsCheckpoint = false;
  #ticksSinceCheckpoint = 0;

  constructor(options: WatchOptions, parts: { readonly settings: Settings; readonly view: RingView }) {
    this.#options = options;
    this.#settings = parts.settings;
    this.#view = parts.view;
    this.#credit = options.credit;
    this.#isFindingLogEnds = options.fromNow === true;
    this.#reportedVersions = new ReportedVersions(parts.settings.watchMemoryKeys, options.known ?? []);
    this.#cursors = new Map((options.after ?? []).map(({ member, ...cursor }) => [member, cursor]));
  }

  /**
   * Called at the start, once in each interval, and when the ring has changed. Asks all members for changes
   * and repeats unanswered requests, so anything that was lost is recovered within an interval.
   */
  refresh(effects: Effects): void {
    effects.setTimer(createTimerId('operation', this.#options.watch), this.#settings.watchIntervalTicks);
    // A ring change counts as a whole interval too, which only brings the next checkpoint forward.
    this.#ticksSinceCheckpoint += this.#settings.watchIntervalTicks;
    if (this.#ticksSinceCheckpoint >= CHECKPOINT_INTERVAL_TICKS) this.#needsCheckpoint = true;
    this.#endPoll();
    for (const key of this.#unconfirmedKeys) this.#changedKeys.add(key);
    this.#unconfirmedKeys.clear();
    for (const member of this.#view.members) this.#membersToFollow.add(member as NodeId);
    this.#advance(effects);
  }

  /** Allows `more` additional events to be delivered. */
  addCredit(more: number, effects: Effects): void {
    this.#credit += more;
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

  /** Handles a replica's reply to the current poll. */
  onPeeked(from: NodeId, message: Extract<Message, { kind: 'peeked' }>, effects: Effects): void {
    if (this.#poll === undefined || message.poll !== this.#pollNumber) return;
    for (const confirmedRecord of this.#poll.addReply(from, message.records, message.absentKeys))
      this.#deliverRecord(confirmedRecord, effects);
    if (!this.#poll.hasAllReplies((replica) => this.#view.isSuspected(replica))) return;
    this.#endPoll();
    this.#advance(effects);
  }

  /** Sends `follow` requests while the backlog has room. */
  #sendFollowRequests(effects: Effects): void {
    const { watch, selection } = this.#options;
    for (const member of this.#membersToFollow) {
      if (this.#changedKeys.size + this.#unconfirmedKeys.size >= MAX_CHANGED_KEYS) return;
      this.#membersToFollow.delete(member);
      const { incarnation, upTo } = this.#getCursor(member);
      // A limit of 0 asks only where the member's change log ends.
      const limit = this.#isFindingLogEnds && !this.#cursors.has(member) ? 0 : MAX_CHANGED_KEYS;
      effects.send(member, { kind: 'follow', watch, selection, incarnation, after: upTo, limit });
    }
  }

  #getCursor(member: NodeId): ChangeCursor {
    return this.#cursors.get(member) ?? NO_CHANGES_YET;
  }

  #endPoll(): void {
    for (const key of this.#poll?.unconfirmedKeys ?? []) this.#unconfirmedKeys.add(key);
    this.#poll = undefined;
  }

  /** Delivers a confirmed record, unless the client does not need it. */
  #deliverRecord({ key, record }: ConfirmedRecord, effects: Effects): void {
    const version = record?.version;
    const shouldDeliver = this.#shouldDeliver(key, version);
    this.#unconfirmedKeys.delete(key);
    // If the key has changed again during the poll, it stays open for the next one.
    if (!this.#changedKeys.has(key)) {
      this.#oldestChangeByKey.delete(key);
      this.#checkpoint?.markReported(key);
    }
    if (!shouldDeliver) return;
    if (version === undefined) this.#reportedVersions.delete(key);
    else this.#reportedVersions.add(key, version, record?.value === null);
    this.#credit -= 1;
    const value = record?.value ?? null;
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
    if (this.#isFindingLogEnds) this.#checkLogEndsFound();
    if (!this.#isFindingLogEnds) this.#deliverPosition(effects);
  }

  /**
   * Ends the start of a `fromNow` watch once all members have reported where their logs end. Suspected
   * members are not awaited; they are asked for all of their changes when they return.
   */
  #checkLogEndsFound(): void {
    const isMissing = (member: NodeId) => !this.#cursors.has(member) && !this.#view.isSuspected(member);
    this.#isFindingLogEnds = this.#view.members.some((member) => isMissing(member as NodeId));
    // The first `reached` event tells the client that the watch has started.
    this.#needsCheckpoint = true;
  }

  /** Starts a poll unless one is running. It covers at most as many keys as the client has credit for. */
  #beginPoll(effects: Effects): void {
    if (this.#poll !== undefined || this.#changedKeys.size === 0 || this.#credit === 0) return;
    const keys = [...this.#changedKeys].slice(0, Math.min(this.#credit, MAX_POLLED_KEYS));
    for (const key of keys) this.#changedKeys.delete(key);
    this.#pollNumber += 1;
    this.#poll = new QuorumPoll(keys, (key) => buildQuorum(this.#view, key, 'quorum'));
    const { watch } = this.#options;
    for (const [replica, requestedKeys] of this.#poll.requests())
      effects.send(replica, { kind: 'peek', watch, poll: this.#pollNumber, keys: requestedKeys });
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
    const unreportedKeys = [
      ...this.#changedKeys,
      ...this.#unconfirmedKeys,
      ...(this.#poll?.unconfirmedKeys ?? []),
    ];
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
