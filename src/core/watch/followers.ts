import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { ChangeLog } from './change-log.ts';
import { isSelected } from './watch-event.ts';

type Follow = Extract<Message, { readonly kind: 'follow' }>;

interface Follower {
  readonly from: NodeId;
  readonly request: Follow;
  /** There is no selected change up to this number. */
  searchedUpTo: number;
  readonly expiresAt: Tick;
}

/** A request expires after this many intervals, unless it is repeated. */
const MAX_MISSED_INTERVALS = 3;

/**
 * The source side of watches (long polling): reports changes of this replica to the watches that follow it, as soon as
 * there are any. Each request gets one reply, so a follower that is slow to ask again costs nothing.
 */
export class Followers {
  readonly #incarnation: number;
  readonly #settings: Settings;
  readonly #store: RecordStore;
  readonly #waiting = new Map<string, Follower>();
  /** Created with the first request. */
  #changes: ChangeLog | undefined;

  constructor(options: {
    readonly incarnation: number;
    readonly settings: Settings;
    readonly store: RecordStore;
  }) {
    this.#incarnation = options.incarnation;
    this.#settings = options.settings;
    this.#store = options.store;
  }

  follow(from: NodeId, message: Follow, now: Tick, effects: Effects): void {
    const isPresentIncarnation = message.incarnation === this.#incarnation;
    // Change numbers of another incarnation mean nothing here. A watch that only wants later changes starts at
    // the end of the log.
    const after = isPresentIncarnation ? message.after : message.limit === 0 ? this.#changeLog.lastNumber : 0;
    const request: Follow = { ...message, after };
    const expiresAt = (now + MAX_MISSED_INTERVALS * this.#settings.watchIntervalTicks) as Tick;
    const follower: Follower = { from, request, searchedUpTo: after, expiresAt };
    this.#waiting.delete(followerKey(from, message));
    if (!this.#replyIfChanged(follower, !isPresentIncarnation || after < this.#changeLog.lastNumber, effects))
      this.#waiting.set(followerKey(from, message), follower);
  }

  /** Replies to waiting followers after records have become durable. */
  notify(now: Tick, effects: Effects): void {
    if (this.#waiting.size === 0) return;
    for (const [followerName, follower] of [...this.#waiting])
      if (follower.expiresAt < now || this.#replyIfChanged(follower, false, effects))
        this.#waiting.delete(followerName);
  }

  /**
   * @param repliesWithoutChange whether to reply if nothing has changed
   * @returns whether it has replied
   */
  #replyIfChanged(follower: Follower, repliesWithoutChange: boolean, effects: Effects): boolean {
    const { from, request } = follower;
    const { watch, after, selection, limit } = request;
    const found = this.#changeLog.changedSince(
      follower.searchedUpTo,
      (key) => isSelected(key, selection),
      limit,
    );
    follower.searchedUpTo = found.upTo;
    if (found.keys.length === 0 && !repliesWithoutChange) return false;
    const changed = found.keys.flatMap((key) => {
      const record = this.#store.get(key);
      return record === undefined ? [] : [{ key, version: record.version }];
    });
    effects.send(from, {
      kind: 'followed',
      watch,
      incarnation: this.#incarnation,
      after,
      upTo: found.upTo,
      changed,
    });
    return true;
  }

  get #changeLog(): ChangeLog {
    if (this.#changes !== undefined) return this.#changes;
    const changes = new ChangeLog(this.#store.keys());
    this.#store.addListener((key, _, after) => {
      if (after === undefined) changes.remove(key);
      else changes.add(key);
    });
    this.#changes = changes;
    return changes;
  }
}

function followerKey(from: NodeId, { watch }: Follow): string {
  return `${from} ${watch}`;
}
