import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import { recordAt, type StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { WallClock } from '../clock/wall-clock.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { Input } from '../input.ts';
import type { Message, WatchMessage } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { Followers } from './followers.ts';
import { FULL_REPLY_CHARACTERS, PeekWindows } from './peek-windows.ts';
import { Watch } from './watch.ts';

type WatchInput = Extract<Input, { readonly kind: 'watched' | 'watch-wanted' | 'unwatched' }>;

interface WatchesParts {
  readonly incarnation: number;
  readonly settings: Settings;
  readonly view: RingView;
  readonly store: RecordStore;
  readonly wallClock: WallClock;
}

/**
 * A node's entry point for watches (change notifications). It routes inputs and messages to a `Watch` for
 * each of the node's own clients. For watches on any node, it lists changed keys (`follow`, answered by
 * `followed`) and reads their records (`peek`, answered by `peeked`).
 */
export class Watches {
  readonly #parts: WatchesParts;
  readonly #watches = new Map<RequestId, Watch>();
  readonly #followers: Followers;
  readonly #windows = new PeekWindows();

  constructor(parts: WatchesParts) {
    this.#parts = parts;
    this.#followers = new Followers(parts);
  }

  handle(input: WatchInput, effects: Effects): void {
    const { watch: watchId } = input;
    switch (input.kind) {
      case 'watched': {
        const watch = new Watch(input, this.#parts, this.#windows);
        this.#watches.set(watchId, watch);
        return watch.refresh(effects);
      }
      case 'watch-wanted': // The client is ready for `more` events.
        return this.#watches.get(watchId)?.addCredit(input.more, effects);
      case 'unwatched': // Also stops the timer that `Watch.refresh` has set.
        this.#watches.get(watchId)?.closePolls();
        if (this.#watches.delete(watchId)) effects.cancelTimer(createTimerId('operation', watchId));
    }
  }

  onTimer(watchId: RequestId, effects: Effects): void {
    // The timer of the oldest watch serves the windows, which all watches share.
    const [oldestId] = this.#watches.keys();
    if (watchId === oldestId) this.#windows.probe((replica) => this.#parts.view.isMember(replica), effects);
    this.#watches.get(watchId)?.refresh(effects);
  }

  isHandling(request: RequestId): boolean {
    return this.#watches.has(request);
  }

  /** Refreshes all watches, because their keys may have new replicas. */
  onRingChanged(effects: Effects): void {
    this.#windows.clear();
    for (const watch of this.#watches.values()) {
      watch.closePolls();
      watch.refresh(effects);
    }
  }

  /** Called after a disk sync, to notify the watches that are waiting for changes on this node. */
  onRecordsDurable(now: Tick, effects: Effects): void {
    this.#followers.onRecordsDurable(now, effects);
  }

  /** Handles a watch message. `canAnswerFor` returns false for keys that a damaged disk may have lost. */
  receive(
    from: NodeId,
    message: WatchMessage,
    canAnswerFor: (key: Key) => boolean,
    now: Tick,
    effects: Effects,
  ): void {
    switch (message.kind) {
      case 'follow':
        return this.#followers.onFollow(from, message, now, effects);
      case 'followed':
        return this.#watches.get(message.watch)?.onFollowed(from, message, effects);
      case 'peek':
        return this.#handlePeek(from, message, canAnswerFor, now, effects);
      case 'peeked':
        this.#watches.get(message.watch)?.onPeeked(from, message, effects);
        return this.#windows.onPeeked(from, message, effects);
    }
  }

  /** Replies with the durable records of as many keys as fit, and with tombstones for expired values. */
  #handlePeek(
    from: NodeId,
    { watch, poll, keys }: Extract<Message, { kind: 'peek' }>,
    canAnswerFor: (key: Key) => boolean,
    now: Tick,
    effects: Effects,
  ): void {
    const records: StoredRecord[] = [];
    const absentKeys: Key[] = [];
    let characters = 0;
    for (const key of keys.filter(canAnswerFor)) {
      const record = recordAt(this.#parts.store.getDurable(key), this.#parts.wallClock.read(now));
      if (record === undefined) absentKeys.push(key);
      else records.push(record);
      characters += record?.value?.length ?? 0;
      if (characters >= FULL_REPLY_CHARACTERS) break;
    }
    effects.send(from, { kind: 'peeked', watch, poll, records, absentKeys });
  }
}
