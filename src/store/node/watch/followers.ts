import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { listVersions } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';
import { ChangeLog } from './change-log.ts';

type FollowRequest = Extract<Message, { readonly kind: 'follow' }>;

/** A `follow` request that is waiting for a change. Its `watch` is an ID, and `after` a change number. */
interface WaitingPoll {
  readonly from: NodeId;
  readonly request: FollowRequest;
  /** No selected key has changed between `request.after` and this change number. */
  searchedUpTo: number;
  readonly expiresAt: Tick;
}

/** A waiting request expires after this many watch intervals, unless it is resent. */
const MAX_MISSED_INTERVALS = 3;

/**
 * The replica side of watches. A `Watch` long-polls each member with `follow`, and this class replies as soon
 * as a selected key has changed. Each request gets one reply, so a slow watcher causes no backlog.
 */
export class Followers {
  readonly #incarnation: number;
  readonly #settings: Settings;
  readonly #store: RecordStore;
  readonly #waitingFollowers = new Map<string, WaitingPoll>();
  /** Created lazily, so that nodes without watches pay nothing. */
  #cachedChangeLog: ChangeLog | undefined;

  constructor(options: {
    readonly incarnation: number;
    readonly settings: Settings;
    readonly store: RecordStore;
  }) {
    this.#incarnation = options.incarnation;
    this.#settings = options.settings;
    this.#store = options.store;
  }

  /** Handles a `follow` request: replies now if there is anything to report, or else holds the request. */
  onFollow(from: NodeId, message: FollowRequest, now: Tick, effects: Effects): void {
    const isCurrentIncarnation = message.incarnation === this.#incarnation;
    let { after } = message;
    // Change numbers from another incarnation are meaningless. Start over, or at the end of the log if the
    // watch only wants future changes (limit 0).
    if (!isCurrentIncarnation) after = message.limit === 0 ? this.#changeLog.lastNumber : 0;
    const request: FollowRequest = { ...message, after };
    const expiresAt = (now + MAX_MISSED_INTERVALS * this.#settings.watchIntervalTicks) as Tick;
    const poll: WaitingPoll = { from, request, searchedUpTo: after, expiresAt };
    this.#waitingFollowers.delete(pollKey(from, message));
    // Even an empty reply helps if it moves the watch's cursor: to this incarnation, or past unselected keys.
    const replyIfEmpty = !isCurrentIncarnation || after < this.#changeLog.lastNumber;
    if (!this.#replyIfChanged(poll, effects, { replyIfEmpty }))
      this.#waitingFollowers.set(pollKey(from, message), poll);
  }

  /** Replies to the waiting requests that the new records match. */
  onRecordsDurable(now: Tick, effects: Effects): void {
    if (this.#waitingFollowers.size === 0) return;
    for (const [key, poll] of [...this.#waitingFollowers])
      if (poll.expiresAt < now || this.#replyIfChanged(poll, effects, { replyIfEmpty: false }))
        this.#waitingFollowers.delete(key);
  }

  /** Replies if a selected key has changed, or regardless with `replyIfEmpty`. Returns whether it replied. */
  #replyIfChanged(
    poll: WaitingPoll,
    effects: Effects,
    { replyIfEmpty }: { readonly replyIfEmpty: boolean },
  ): boolean {
    const { from, request } = poll;
    const { watch, after, selection, limit } = request;
    const { keys, upTo } = this.#changeLog.changedSince(poll.searchedUpTo, selection, limit);
    poll.searchedUpTo = upTo;
    if (keys.length === 0 && !replyIfEmpty) return false;
    const changed = listVersions(keys, (key) => this.#store.getOutline(key)?.version);
    effects.send(from, { kind: 'followed', watch, incarnation: this.#incarnation, after, upTo, changed });
    return true;
  }

  /** The first use builds the log, and subscribes it to the store's changes. */
  get #changeLog(): ChangeLog {
    if (this.#cachedChangeLog !== undefined) return this.#cachedChangeLog;
    const changeLog = new ChangeLog(
      this.#store.log.state.records,
      (key) => this.#store.getOutline(key) !== undefined,
    );
    this.#store.addListener(
      (_key, _previousRecord, newRecord, row) => {
        if (newRecord === undefined) changeLog.remove(row);
        else changeLog.add(row);
      },
      () => changeLog.clear(),
    );
    this.#cachedChangeLog = changeLog;
    return changeLog;
  }
}

function pollKey(from: NodeId, { watch }: FollowRequest): string {
  return `${from} ${watch}`;
}
