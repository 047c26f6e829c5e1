import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { ChangeLog } from './change-log.ts';
import { isSelected } from './watch-event.ts';

type Follow = Extract<Message, { readonly kind: 'follow' }>;

/** A `follow` request that is waiting for a change. */
interface Follower {
  readonly from: NodeId;
  readonly request: Follow;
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
  readonly #waitingFollowers = new Map<string, Follower>();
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

  /**
   * Handles a `follow` request: replies now if there is anything to report, and otherwise holds the request.
   */
  onFollow(from: NodeId, message: Follow, now: Tick, effects: Effects): void {
    const isCurrentIncarnation = message.incarnation === this.#incarnation;
    let { after } = message;
    // Change numbers from another incarnation are meaningless. Start over, or at the end of the log if the
    // watch only wants future changes (limit 0).
    if (!isCurrentIncarnation) after = message.limit === 0 ? this.#changeLog.lastNumber : 0;
    const request: Follow = { ...message, after };
    const expiresAt = (now + MAX_MISSED_INTERVALS * this.#settings.watchIntervalTicks) as Tick;
    const follower: Follower = { from, request, searchedUpTo: after, expiresAt };
    this.#waitingFollowers.delete(followerKey(from, message));
    // Even an empty reply is useful if it moves the watch's cursor: to this incarnation, or past unselected
    // keys.
    const replyIfEmpty = !isCurrentIncarnation || after < this.#changeLog.lastNumber;
    if (!this.#replyIfChanged(follower, effects, { replyIfEmpty }))
      this.#waitingFollowers.set(followerKey(from, message), follower);
  }

  /** Called when records have become durable. Replies to the waiting requests that they match. */
  notify(now: Tick, effects: Effects): void {
    if (this.#waitingFollowers.size === 0) return;
    for (const [key, follower] of [...this.#waitingFollowers])
      if (follower.expiresAt < now || this.#replyIfChanged(follower, effects, { replyIfEmpty: false }))
        this.#waitingFollowers.delete(key);
  }

  /** Replies if a selected key has changed, or regardless with `replyIfEmpty`. Returns whether it replied. */
  #replyIfChanged(
    follower: Follower,
    effects: Effects,
    { replyIfEmpty }: { readonly replyIfEmpty: boolean },
  ): boolean {
    const { from, request } = follower;
    const { watch, after, selection, limit } = request;
    const changes = this.#changeLog.changedSince(
      follower.searchedUpTo,
      (key) => isSelected(key, selection),
      limit,
    );
    follower.searchedUpTo = changes.upTo;
    if (changes.keys.length === 0 && !replyIfEmpty) return false;
    const changed = changes.keys.flatMap((key) => {
      const record = this.#store.get(key);
      return record === undefined ? [] : [{ key, version: record.version }];
    });
    effects.send(from, {
      kind: 'followed',
      watch,
      incarnation: this.#incarnation,
      after,
      upTo: changes.upTo,
      changed,
    });
    return true;
  }

  get #changeLog(): ChangeLog {
    if (this.#cachedChangeLog !== undefined) return this.#cachedChangeLog;
    const changeLog = new ChangeLog(this.#store.keys());
    this.#store.addListener((key, _previousRecord, newRecord) => {
      if (newRecord === undefined) changeLog.remove(key);
      else changeLog.add(key);
    });
    this.#cachedChangeLog = changeLog;
    return changeLog;
  }
}

function followerKey(from: NodeId, { watch }: Follow): string {
  return `${from} ${watch}`;
}
