import { Queue } from '../../../../base/lib/queue.ts';
import type { Key, NodeId } from '../../../../base/model/ids.ts';
import type { CoreEffects, RecordEntry } from '../effect.ts';
import type { CoreMessage } from '../message.ts';
import type { CoreNote } from '../note.ts';
import type { DurableRecords } from './durable-records.ts';

/** A message that must not be sent until everything that the node has appended so far is durable. */
export interface Acknowledgement<Message, Note> {
  readonly to: NodeId;
  readonly message: Message;
  /** Trace notes to record when the message is sent. */
  readonly notes?: readonly Note[];
  /** The keys whose records the message contains or confirms, if any. */
  readonly keys?: readonly Key[];
}

/**
 * The node's side of its write-ahead log. The driver does the actual disk I/O.
 *
 * 1. `append` passes an entry to the driver, and `sendWhenDurable` queues a message behind it.
 * 2. The driver syncs the entry and calls back through `markDurable`.
 * 3. The entry is applied to `state`, and the messages that were waiting for it are sent.
 *
 * Invariant: no acknowledgement is sent until all entries appended before it are durable.
 */
export class RecordLog<Message = CoreMessage, Note = CoreNote, Entry = RecordEntry> {
  /** The result of applying all durable entries. */
  readonly state: DurableRecords & { apply(entry: Entry): void };
  /** Entries that were appended but are not durable yet, in order. */
  readonly #unsyncedEntries = new Queue<{
    readonly entry: Entry;
    readonly onDurable: (() => void) | undefined;
  }>();
  /** Acknowledgements waiting for the entry at `index` to become durable, in order. */
  readonly #waiting = new Queue<{
    readonly index: number;
    readonly acknowledgement: Acknowledgement<Message, Note>;
  }>();
  protected nextIndex: number;

  constructor(state: DurableRecords & { apply(entry: Entry): void }, nextIndex: number) {
    this.state = state;
    this.nextIndex = nextIndex;
  }

  /** The number of entries that ever became durable, which is also the index of the next entry to do so. */
  get durableLength(): number {
    return this.nextIndex - this.#unsyncedEntries.length;
  }

  /** @param onDurable called after the entry is applied, and before the acknowledgements waiting for it are sent */
  append(entry: Entry, effects: CoreEffects<Message, Note, Entry>, onDurable?: () => void): void {
    const index = this.nextIndex;
    this.nextIndex += 1;
    this.#unsyncedEntries.push({ entry, onDurable });
    effects.append(index, entry);
  }

  /** Sends the message now, or as soon as everything appended before is durable. */
  sendWhenDurable(
    acknowledgement: Acknowledgement<Message, Note>,
    effects: CoreEffects<Message, Note, Entry>,
  ): void {
    if (this.#unsyncedEntries.length === 0) this.sendWithoutSync(acknowledgement, effects);
    else this.#waiting.push({ index: this.nextIndex - 1, acknowledgement });
  }

  sendWithoutSync(
    { to, message, notes }: Acknowledgement<Message, Note>,
    effects: CoreEffects<Message, Note, Entry>,
  ): void {
    if (notes !== undefined) for (const note of notes) effects.note(note);
    effects.send(to, message);
  }

  /** Called when the disk reports that all entries up to and including `index` are durable. */
  markDurable(index: number, effects: CoreEffects<Message, Note, Entry>): void {
    for (let entryIndex = this.durableLength; entryIndex <= index; entryIndex += 1) {
      const next = this.#unsyncedEntries.shift();
      if (next === undefined) break;
      this.apply(next.entry);
      next.onDurable?.();
    }
    const waiting = this.#waiting;
    for (let next = waiting.first; next !== undefined && next.index <= index; next = waiting.first) {
      waiting.shift();
      this.sendWithoutSync(next.acknowledgement, effects);
    }
  }

  protected apply(entry: Entry): void {
    this.state.apply(entry);
  }
}
