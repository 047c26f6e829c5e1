import { assert } from '../../lib/assert.ts';
import { Queue } from '../../lib/queue.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { LogEntry, RecoveredLog } from '../log-entry.ts';
import type { Message } from '../message.ts';
import type { Note } from '../note.ts';
import { Outbox } from '../outbox.ts';
import type { Settings } from '../settings.ts';
import { DurableState } from './durable-state.ts';

/**
 * Estimated memory for an entry that is not durable yet and for the acknowledgement that waits for it, without key
 * and value. Unit: bytes.
 */
const ENTRY_BYTES = 500;

/** A message that is sent only once everything that the node has appended so far is durable. */
export interface Acknowledgement {
  readonly to: NodeId;
  readonly message: Message;
  readonly notes?: readonly Note[];
  /** The keys whose records the message contains or confirms, if any. */
  readonly keys?: readonly Key[];
}

type SnapshotSettings = Pick<Settings, 'snapshotAfterEntries' | 'snapshotGrowth' | 'acknowledgeDurable'>;

/**
 * The write-ahead log of a node: what was appended, how much of that is durable, and which acknowledgements
 * wait for it.
 *
 * No acknowledgement is sent until all entries appended before it are durable. A long log is replaced by a
 * snapshot of the durable state. The old log is deleted only after the snapshot is durable, so no crash can
 * lose both.
 * Source: Ongaro, Ousterhout, Raft, ATC 2014, §7 (log compaction).
 */
export class WriteAheadLog {
  /** The state after all durable entries. */
  readonly state = new DurableState();
  /**
   * An optional hook, called before each acknowledgement is sent. By returning true it takes responsibility for
   * sending the acknowledgement later.
   */
  interceptAcknowledgement: ((acknowledgement: Acknowledgement) => boolean) | undefined;
  readonly #settings: SnapshotSettings;
  /** Entries that were appended but are not durable yet, in order. */
  readonly #unsynced = new Queue<{
    readonly entry: LogEntry;
    readonly onDurable: (() => void) | undefined;
  }>();
  readonly #waitingAcknowledgements = new Queue<{
    readonly index: number;
    readonly acknowledgement: Acknowledgement;
  }>();
  /** Acknowledgements that will be sent together; undefined outside a batch. */
  #batch: Acknowledgement[] | undefined;
  #nextIndex: number;
  #unsyncedBytes = 0;
  /** How many durable entries the log has, including those of its snapshot. */
  #entryCount: number;
  /** The snapshot that is being written: how many entries it has, and how many it replaces. */
  #snapshot: { readonly upTo: number; readonly entries: number; readonly replaces: number } | undefined;

  constructor(recovered: RecoveredLog, settings: SnapshotSettings) {
    this.#settings = settings;
    for (const entry of recovered.entries) this.state.apply(entry);
    this.#nextIndex = recovered.nextIndex;
    this.#entryCount = recovered.entries.length;
  }

  /** How many entries were ever made durable, which is the index of the next one to become durable. */
  get durableLength(): number {
    return this.#nextIndex - this.#unsynced.length;
  }

  /** Estimates the memory for entries that are not durable yet. It grows while the disk is full or slow. */
  get unsyncedBytes(): number {
    return this.#unsyncedBytes;
  }

  /**
   * @param onDurable called when the entry is durable and applied, before the acknowledgements that wait for it
   * are sent
   */
  append(entry: LogEntry, effects: Effects, onDurable?: () => void): void {
    const index = this.#nextIndex;
    this.#nextIndex += 1;
    this.#unsynced.push({ entry, onDurable });
    this.#unsyncedBytes += estimateBytes(entry);
    effects.append(index, entry);
  }

  /** Sends the message now, or as soon as everything appended before is durable. */
  acknowledge(acknowledgement: Acknowledgement, effects: Effects): void {
    if (this.#batch !== undefined) this.#batch.push(acknowledgement);
    else if (this.#unsynced.length === 0 || !this.#settings.acknowledgeDurable)
      this.send(acknowledgement, effects);
    else this.#waitingAcknowledgements.push({ index: this.#nextIndex - 1, acknowledgement });
  }

  /** Collects acknowledgements until `endBatch`, which sends each receiver one message. */
  beginBatch(): void {
    this.#batch = [];
  }

  endBatch(effects: Effects): void {
    const batch = this.#batch ?? [];
    this.#batch = undefined;
    if (batch.length === 0) return;
    const outbox = new Outbox();
    let notes: Note[] = [];
    const keys: Key[] = [];
    for (const acknowledgement of batch) {
      outbox.add(acknowledgement.to, acknowledgement.message);
      if (acknowledgement.notes !== undefined) notes.push(...acknowledgement.notes);
      if (acknowledgement.keys !== undefined) keys.push(...acknowledgement.keys);
    }
    outbox.sendAll((to, message) => {
      this.acknowledge({ to, message, notes, keys }, effects);
      // The notes of the whole batch are recorded once, with the first message.
      notes = [];
    });
  }

  /** Called when the disk reports that all entries up to and including `index` are durable. */
  markDurable(index: number, effects: Effects): void {
    for (let durable = this.durableLength; durable <= index; durable += 1) {
      const next = this.#unsynced.shift();
      if (next === undefined) break;
      this.#unsyncedBytes -= estimateBytes(next.entry);
      this.state.apply(next.entry);
      this.#entryCount += 1;
      next.onDurable?.();
    }
    const waiting = this.#waitingAcknowledgements;
    for (let next = waiting.first; next !== undefined && next.index <= index; next = waiting.first) {
      waiting.shift();
      this.send(next.acknowledgement, effects);
    }
    this.#snapshotIfLong(effects);
  }

  /** Called when the disk reports that the snapshot replacing all entries before `upTo` is durable. */
  markSnapshotDurable(upTo: number, effects: Effects): void {
    const writtenSnapshot = this.#snapshot;
    assert(writtenSnapshot?.upTo === upTo, 'a snapshot that was not asked for, up to', upTo);
    this.#snapshot = undefined;
    this.#entryCount -= writtenSnapshot.replaces - writtenSnapshot.entries;
    effects.note({ kind: 'log-shortened', from: writtenSnapshot.replaces, to: writtenSnapshot.entries });
    this.#snapshotIfLong(effects);
  }

  /** Sends the message without waiting for the disk, unless `interceptAcknowledgement` takes it over. */
  send(acknowledgement: Acknowledgement, effects: Effects): void {
    if (this.interceptAcknowledgement?.(acknowledgement) === true) return;
    const { to, message, notes } = acknowledgement;
    if (notes !== undefined) for (const note of notes) effects.note(note);
    effects.send(to, message);
  }

  /**
   * Starts a snapshot when the log is long relative to the state, which keeps the amortized cost per entry
   * constant.
   */
  #snapshotIfLong(effects: Effects): void {
    const { snapshotAfterEntries, snapshotGrowth } = this.#settings;
    if (snapshotAfterEntries === 0 || this.#snapshot !== undefined) return;
    if (this.#entryCount <= Math.max(snapshotAfterEntries, snapshotGrowth * this.state.size)) return;
    const entries = this.state.toEntries();
    const upTo = this.durableLength;
    this.#snapshot = { upTo, entries: entries.length, replaces: this.#entryCount };
    effects.snapshot(upTo, entries);
  }
}

function estimateBytes(entry: LogEntry): number {
  if (!('record' in entry)) return ENTRY_BYTES;
  const { key, value } = entry.record;
  return ENTRY_BYTES + key.length + (value?.length ?? 0);
}
