import type { Effects } from '../effect.ts';
import type { Key, NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import { findQuorum } from '../replication/key-quorum.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { timer } from '../timer.ts';
import type { KeyVersion, Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { ConfirmedRecord } from './quorum-poll.ts';
import { QuorumPoll } from './quorum-poll.ts';
import type { ChangeCursor, Selection, WatchPosition } from './watch-event.ts';
import { Checkpoint, ReportedVersions } from './watch-progress.ts';

/**
 * Maximum of changed keys in one reply, and of changed keys that may wait here before members are asked for
 * more.
 */
const MAX_CHANGED_KEYS = 64;
/** Maximum of keys in one poll. */
const MAX_POLLED_KEYS = 16;
/**
 * A watch without changes reports its position this often: positions expire with the deletions that members
 * remember, after `hintLifeTicks`.
 */
const REPORT_INTERVAL_TICKS = 600_000;
const NO_CHANGES_YET: ChangeCursor = { incarnation: 0, upTo: 0 };

/** The request of a client for a watch. */
export interface WatchOptions {
  /** Number of the watch at this node; no request has the same one. */
  readonly watch: RequestId;
  readonly selection: Selection;
  /** How many events may be sent before the client asks for more. */
  readonly credit: number;
  /** The position that an earlier watch of the same selection reached, at any node. Absent: report all keys. */
  readonly after?: WatchPosition;
  /** Report only changes after the first `reached` event, not the present records. */
  readonly fromNow?: true;
  /**
   * Versions that the client knows: these and older ones are not reported. Only the first `watchMemoryKeys`
   * entries count.
   */
  readonly known?: readonly KeyVersion[];
}

/**
 * One watch at its coordinator. Members report which keys have changed, and a poll of the replicas finds the
 * version that a quorum holds. A poll begins only when the client accepts more events. Until then only keys are
 * kept, each once, so a key that changes often costs no more, and its intermediate versions are skipped.
 */
export class Watch {
  readonly #options: WatchOptions;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #reported: ReportedVersions;
  /** How far the changes of each member are known. */
  readonly #cursors: Map<NodeId, ChangeCursor>;
  /** Members to ask for more changes as soon as there is room. */
  readonly #membersToFollow = new Set<NodeId>();
  /** Changed keys that wait for a poll. */
  readonly #changedKeys = new Set<Key>();
  /** Keys whose poll had no result. They are polled again in the next interval. */
  readonly #unconfirmedKeys = new Set<Key>();
  /** The oldest reported change of each key since its last confirmed version. */
  readonly #oldestChange = new Map<Key, Version>();
  #poll: QuorumPoll | undefined;
  #pollCount = 0;
  /** How many more events the client accepts. */
  #credit: number;
  /**
   * While this is set, members are only asked for the present end of their changes, because the client does not
   * want earlier ones.
   */
  #isStartingNow: boolean;
  #checkpoint: Checkpoint | undefined;
  /** Whether to report a position again: a change was received since the last one, or that was too long ago. */
  #needsCheckpoint = false;
  #ticksSinceCheckpoint = 0;

  constructor(options: WatchOptions, parts: { readonly settings: Settings; readonly view: RingView }) {
    this.#options = options;
    this.#settings = parts.settings;
    this.#view = parts.view;
    this.#credit = options.credit;
    this.#isStartingNow = options.fromNow === true;
    this.#reported = new ReportedVersions(parts.settings.watchMemoryKeys, options.known ?? []);
    this.#cursors = new Map((options.after ?? []).map(({ member, ...cursor }) => [member, cursor]));
  }

  /**
   * Called at the start, once in each interval, and when the ring has changed. Asks all members for changes and repeats
   * unanswered requests, so anything that was lost is recovered within an interval.
   */
  refresh(effects: Effects): void {
    effects.setTimer(timer('operation', this.#options.watch), this.#settings.watchIntervalTicks);
    this.#ticksSinceCheckpoint += this.#settings.watchIntervalTicks;
    if (this.#ticksSinceCheckpoint >= REPORT_INTERVAL_TICKS) this.#needsCheckpoint = true;
    this.#endPoll();
    for (const key of this.#unconfirmedKeys) this.#changedKeys.add(key);
    this.#unconfirmedKeys.clear();
    for (const member of this.#view.members) this.#membersToFollow.add(member as NodeId);
    this.#advance(effects);
  }

  /** The client accepts this many more events. */
  addCredit(more: number, effects: Effects): void {
    this.#credit += more;
    this.#advance(effects);
  }

  /** A member reports which keys have changed. */
  followed(from: NodeId, message: Extract<Message, { kind: 'followed' }>, effects: Effects): void {
    const { incarnation, after, upTo, changed } = message;
    const cursor = this.#getCursor(from);
    // Other replies belong to an earlier request or an earlier incarnation.
    const isNext =
      incarnation === cursor.incarnation
        ? after === cursor.upTo
        : incarnation > cursor.incarnation && (after === 0 || this.#isStartingNow);
    if (!isNext) return;
    this.#cursors.set(from, { incarnation, upTo });
    for (const { key, version } of changed) {
      this.#needsCheckpoint = true;
      if (this.#reported.has(key, version)) continue;
      const oldest = this.#oldestChange.get(key);
      if (oldest === undefined || compareVersion(version, oldest) < 0) this.#oldestChange.set(key, version);
      this.#changedKeys.add(key);
      this.#unconfirmedKeys.delete(key);
    }
    this.#membersToFollow.add(from);
    this.#advance(effects);
  }

  /** A replica replies to a poll with its records. */
  peeked(from: NodeId, message: Extract<Message, { kind: 'peeked' }>, effects: Effects): void {
    if (message.poll !== this.#poll?.number) return;
    for (const confirmed of this.#poll.addReply(from, message.records, message.absentKeys))
      this.#report(confirmed, effects);
    if (!this.#poll.isOver((replica) => this.#view.isSuspected(replica))) return;
    this.#endPoll();
    this.#advance(effects);
  }

  /** Asks members for changes while there is room for more keys. */
  #follow(effects: Effects): void {
    const { watch, selection } = this.#options;
    for (const member of this.#membersToFollow) {
      if (this.#changedKeys.size + this.#unconfirmedKeys.size >= MAX_CHANGED_KEYS) return;
      this.#membersToFollow.delete(member);
      const { incarnation, upTo } = this.#getCursor(member);
      const limit = this.#isStartingNow && !this.#cursors.has(member) ? 0 : MAX_CHANGED_KEYS;
      effects.send(member, { kind: 'follow', watch, selection, incarnation, after: upTo, limit });
    }
  }

  #getCursor(member: NodeId): ChangeCursor {
    return this.#cursors.get(member) ?? NO_CHANGES_YET;
  }

  #endPoll(): void {
    for (const key of this.#poll?.unconfirmed ?? []) this.#unconfirmedKeys.add(key);
    this.#poll = undefined;
  }

  /** Reports a confirmed version if it is news to the client. */
  #report({ key, record }: ConfirmedRecord, effects: Effects): void {
    const version = record?.version;
    const isNews = this.#isNews(key, version);
    this.#unconfirmedKeys.delete(key);
    if (!this.#changedKeys.has(key)) {
      this.#oldestChange.delete(key);
      this.#checkpoint?.markReported(key);
    }
    if (!isNews) return;
    if (version === undefined) this.#reported.delete(key);
    else this.#reported.add(key, version, record?.value === null);
    this.#credit -= 1;
    const value = record?.value ?? null;
    effects.deliver(this.#options.watch, { kind: 'changed', key, value, version });
  }

  /**
   * Whether the client needs to know of a confirmed version.
   *
   * A confirmed version that is older than every reported change was there before the change, which has not reached a
   * quorum yet. The replica that completes the quorum reports the key again. The same holds if a quorum has nothing,
   * unless the client knows of a value that is gone.
   */
  #isNews(key: Key, version: Version | undefined): boolean {
    if (version === undefined) return this.#reported.hasValue(key);
    const oldest = this.#oldestChange.get(key);
    return (
      !this.#reported.has(key, version) && (oldest === undefined || compareVersion(version, oldest) >= 0)
    );
  }

  #advance(effects: Effects): void {
    this.#beginPoll(effects);
    this.#follow(effects);
    if (this.#isStartingNow) this.#updateIsStartingNow();
    if (!this.#isStartingNow) this.#reportPosition(effects);
  }

  /**
   * Ends the start once all members have reported the end of their changes. Suspected members are not waited for;
   * they are asked for all of their changes when they return.
   */
  #updateIsStartingNow(): void {
    const isMissing = (member: NodeId) => !this.#cursors.has(member) && !this.#view.isSuspected(member);
    this.#isStartingNow = this.#view.members.some((member) => isMissing(member as NodeId));
    this.#needsCheckpoint = true;
  }

  /** Only one poll runs at a time, with no more keys than the client accepts events. */
  #beginPoll(effects: Effects): void {
    if (this.#poll !== undefined || this.#changedKeys.size === 0 || this.#credit === 0) return;
    const keys = [...this.#changedKeys].slice(0, Math.min(this.#credit, MAX_POLLED_KEYS));
    for (const key of keys) this.#changedKeys.delete(key);
    this.#pollCount += 1;
    this.#poll = new QuorumPoll(this.#pollCount, keys, (key) => findQuorum(this.#view, key, 'quorum'));
    const { watch } = this.#options;
    for (const [replica, requestedKeys] of this.#poll.requests())
      effects.send(replica, { kind: 'peek', watch, poll: this.#pollCount, keys: requestedKeys });
  }

  /** Sends the position of a checkpoint that is reached, and begins the next one. */
  #reportPosition(effects: Effects): void {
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
      ...(this.#poll?.unconfirmed ?? []),
    ];
    this.#checkpoint = new Checkpoint(this.#position, unreportedKeys);
    if (unreportedKeys.length === 0) this.#reportPosition(effects);
  }

  get #position(): WatchPosition {
    return Array.from(this.#cursors, ([member, cursor]) => ({ member, ...cursor }))
      .filter(({ member }) => this.#view.isMember(member))
      .sort((a, b) => a.member - b.member);
  }
}
