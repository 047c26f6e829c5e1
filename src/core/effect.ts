import type { NodeId, RequestId } from './ids.ts';
import type { GetVersion, KeyPage } from './listing/listing.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';
import type { OperationResult } from './operation.ts';
import type { Ticks } from './time.ts';
import type { Timer } from './timer.ts';
import type { WatchEvent } from './watch/watch-event.ts';

/**
 * Everything that a node can ask of its driver, in the order in which it asks. The driver starts each effect
 * before the next input, and never calls `step` from inside one of these functions.
 */
export interface Effects {
  /** Best effort: the message may be lost, delayed, repeated or reordered. Never addressed to the node itself. */
  send(to: NodeId, message: Message): void;
  /** Sends the same message to several nodes, in this order. */
  sendAll(to: readonly NodeId[], message: Message): void;
  /** Sets a timer that elapses once, after this many ticks of the node's own clock. */
  setTimer(timer: Timer, after: Ticks): void;
  cancelTimer(timer: Timer): void;
  /**
   * Appends an entry to the log. Indexes continue at the recovered log's `nextIndex`. The driver passes the input
   * `appended` when this entry and all before it are durable.
   */
  append(index: number, entry: LogEntry): void;
  /**
   * Writes a snapshot that replaces all entries before index `upTo`, which are durable. The driver deletes those
   * entries only when the snapshot is durable, and then passes the input `snapshotted`.
   */
  snapshot(upTo: number, entries: readonly LogEntry[]): void;
  /** Replies to the input `requested`. */
  reply(request: RequestId, result: OperationResult): void;
  /**
   * The reply to the input `requested-keys`.
   * @param getVersion the newest version that a quorum has of a listed key
   */
  replyKeys(request: RequestId, page: KeyPage, getVersion?: GetVersion): void;
  /**
   * Sends an event of a watch to its client. Each `changed` event uses up one of the events that the client has asked
   * for; `reached` does not.
   */
  deliver(watch: RequestId, event: WatchEvent): void;
  /** Reports something for the trace. It has no effect on the run. */
  note(note: Note): void;
}
