import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { OperationResult } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Ticks } from '../../../base/model/time.ts';
import type { CoreMessage } from './message.ts';
import type { CoreNote } from './note.ts';
import type { Timer } from './timer.ts';

/** An entry of the write-ahead log that changes a record. */
export type RecordEntry =
  | { readonly kind: 'put'; readonly record: StoredRecord }
  /** Removes a record from this replica without leaving a tombstone. */
  | { readonly kind: 'drop'; readonly key: Key };

/**
 * The side effects that a node can request. Its driver (the simulator or the live server) implements them.
 * The driver must start effects in call order and before the next input, and must not call `step` from
 * inside one of these methods.
 */
export interface CoreEffects<Message = CoreMessage, Note = CoreNote, Entry = RecordEntry> {
  /** Sends a message to another node. The message may be lost, delayed, duplicated or reordered. */
  send(to: NodeId, message: Message): void;
  /** Sends the same message to several nodes, in the given order. */
  sendAll(to: readonly NodeId[], message: Message): void;
  /** Sets a one-shot timer that fires as an `elapsed` input after `after` ticks of the node's own clock. */
  setTimer(timer: Timer, after: Ticks): void;
  cancelTimer(timer: Timer): void;
  /**
   * Appends an entry to the write-ahead log. The driver delivers an `appended` input once this entry and all earlier
   * ones are durable.
   */
  append(index: number, entry: Entry): void;
  reply(request: RequestId, result: OperationResult): void;
  /** Adds a diagnostic note to the trace. Notes do not affect the run. */
  note(note: Note): void;
}
