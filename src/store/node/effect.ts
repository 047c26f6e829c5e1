import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { GetScanResult, KeyPage } from '../../base/model/listing.ts';
import type { OperationResult } from '../../base/model/operation.ts';
import type { Ticks } from '../../base/model/time.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';
import type { Timer } from './timer.ts';

/**
 * The side effects that a `Node` can request. Its driver (the simulator or the live server) implements them.
 * The driver must start effects in call order and before the next input, and must not call `Node.step` from
 * inside one of these methods.
 */
export interface Effects {
  /** Sends a message to another node. The message may be lost, delayed, duplicated or reordered. */
  send(to: NodeId, message: Message): void;
  /** Sends the same message to several nodes, in the given order. */
  sendAll(to: readonly NodeId[], message: Message): void;
  /** Sets a one-shot timer that fires as an `elapsed` input after `after` ticks of the node's own clock. */
  setTimer(timer: Timer, after: Ticks): void;
  cancelTimer(timer: Timer): void;
  /**
   * Appends an entry to the write-ahead log. Indexes continue from `RecoveredLog.nextIndex`. The driver
   * delivers an `appended` input once this entry and all earlier ones are durable.
   */
  append(index: number, entry: LogEntry): void;
  /**
   * Writes a snapshot that replaces the (already durable) entries before index `upTo`. Once the snapshot is
   * durable, the driver deletes those entries and delivers a `snapshotted` input.
   */
  snapshot(upTo: number, entries: Iterable<LogEntry>): void;
  /**
   * Replies to a client operation.
   * @param oversize the length of the value, if a read has failed because of its `maxCharacters`
   */
  reply(request: RequestId, result: OperationResult, oversize?: number): void;
  /** Replies to a `requested-keys` input. A page that has not failed comes with `getResult`. */
  replyKeys(request: RequestId, page: KeyPage, getResult?: GetScanResult): void;
  /**
   * Sends a watch event to its client. Watches are flow-controlled: a `changed` event uses one of the credits
   * granted by `watch-wanted`, and a `reached` event is free.
   */
  deliver(watch: RequestId, event: WatchEvent): void;
  /** Adds a diagnostic note to the trace. Notes do not affect the run. */
  note(note: Note): void;
}
