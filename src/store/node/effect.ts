import type { RequestId } from '../../base/model/ids.ts';
import type { GetScanResult, KeyPage } from '../../base/model/listing.ts';
import type { OperationResult } from '../../base/model/operation.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import type { CoreEffects } from './core/effect.ts';
import type { LogEntry } from './log-entry.ts';
import type { Message } from './message.ts';
import type { Note } from './note.ts';

/** The side effects that a `Node` can request: those of the core, for all kinds of messages, notes and entries, and more. */
export interface Effects extends CoreEffects<Message, Note, LogEntry> {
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
}
