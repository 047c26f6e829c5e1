import { assert } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import type { LogEntry, RecoveredLog } from '../log-entry.ts';
import type { Message } from '../message.ts';
import type { Note } from '../note.ts';
import { Outbox } from '../outbox.ts';
import type { Settings } from '../settings.ts';
import { IndexedState } from './indexed-state.ts';

/** The estimated bytes of an unsynced entry and its waiting acknowledgement, excluding key and value. */
const ENTRY_BYTES = 500;

/**
 * The log is compacted at this multiple of the size of its snapshot, plus `snapshotAfterBytes`. While the
 * snapshot is written, the disk holds both, and the new entries: so this leaves room below a multiple of three.
 */
const BYTES_GROWTH = 1.5;

/** A message that must not be sent until everything that the node has appended so far is durable. */
export interface Acknowledgement {
  readonly to: NodeId;
  readonly message: Message;
  /** Trace notes to record when the message is sent. */
  readonly notes?: readonly Note[];
  /** The keys whose records the message contains or confirms, if any. */
  readonly keys?: readonly Key[];
}

type LogSettings = Pick<
  Settings,
  'snapshotAfterEntries' | 'snapshotAfterBytes' | 'snapshotGrowth' | 'acknowledgeDurable' | 'cellPrefix'
>;

/**
 * The node's side of its write-ahead log. The driver does the actual disk I/O.
 *
 * 1. `append` passes an entry to the driver, and `sendWhenDurable` queues a message behind it.
 * 2. The driver syncs the entry and calls back through `markDurable`.
 * 3. The entry is applied to `state`, and the messages that were waiting for it are sent.
 *
 * Invariant: no acknowledgement is sent until all entries appended before it are durable.
 *
 * A long log is compacted into a snapshot of `state`. The driver deletes the old entries only after the
 * snapshot is durable, so a crash cannot lose both.
 * Source: Ongaro and Ousterhout, Raft, ATC 2014, §7 (log compaction).
 */
export class WriteAheadLog {
  /** The result of applying all durable entries. */
  readonly state: IndexedState;
  /**
   * A hook that runs before each acknowledgement is sent. If it returns true, it must send the
   * acknowledgement itself later. Cache leases use it to delay replies.
   */
  interceptAcknowledgement: ((acknowledgement: Acknowledgement) => boolean) | undefined;
  readonly #settings: LogSettings;
  /** Entries that were appended but are not durable yet, in order. */
  readonly #unsyncedEntries = new Queue<{
    readonly entry: LogEntry;
    readonly onDurable: (() => void) | undefined;
  }>();
  /** Acknowledgements waiting for the entry at `index` to become durable, in order. */
  readonly #waitingAcknowledgements = new Queue<{
    readonly index: number;
    readonly acknowledgement: Acknowledgement;
  }>();
  /** Acknowledgements that will be sent together; undefined outside a batch. */
  #batch: Acknowledgement[] | undefined;
  #nextIndex: number;
  #unsyncedBytes = 0;
  /** The number of durable entries on disk, including those in the snapshot. */
  #entryCount: number;
  /** The part of `state.appliedBytes` that snapshots have freed, including the one being written. */
  #freedBytes = 0;
  /**
   * The snapshot being written, if any. Its `entryCount` entries replace the `replacedCount` entries that are
   * on disk before index `upTo`.
   */
  #snapshotInProgress:
    | { readonly upTo: number; readonly entryCount: number; readonly replacedCount: number }
    | undefined;

  /** @param replayed see `NodeOptions.replayed` */
  constructor(recovered: RecoveredLog, settings: LogSettings, replayed?: IndexedState) {
    this.#settings = settings;
    this.state = replayed ?? new IndexedState(settings.cellPrefix);
    if (replayed === undefined) for (const entry of recovered.entries) this.state.apply(entry);
    this.#nextIndex = recovered.nextIndex;
    this.#entryCount = recovered.entries.length;
  }

  /** The number of entries that ever became durable, which is also the index of the next entry to do so. */
  get durableLength(): number {
    return this.#nextIndex - this.#unsyncedEntries.length;
  }

  /** The estimated memory used by entries that are not durable yet. Grows while the disk is full or slow. */
  get unsyncedBytes(): number {
    return this.#unsyncedBytes;
  }

  /**
   * Appends an entry. It is applied to `state` only once it is durable.
   * @param onDurable called after the entry is applied, and before the acknowledgements waiting for it are
   * sent
   */
  append(entry: LogEntry, effects: Effects, onDurable?: () => void): void {
    const index = this.#nextIndex;
    this.#nextIndex += 1;
    this.#unsyncedEntries.push({ entry, onDurable });
    this.#unsyncedBytes += estimateBytes(entry);
    effects.append(index, entry);
  }

  /** Sends the message now, or as soon as everything appended before is durable. */
  sendWhenDurable(acknowledgement: Acknowledgement, effects: Effects): void {
    if (this.#batch !== undefined) this.#batch.push(acknowledgement);
    else if (this.#unsyncedEntries.length === 0 || !this.#settings.acknowledgeDurable)
      this.sendWithoutSync(acknowledgement, effects);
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
      this.sendWhenDurable({ to, message, notes, keys }, effects);
      // The notes of the whole batch are recorded once, with the first message.
      notes = [];
    });
  }

  /** Called when the disk reports that all entries up to and including `index` are durable. */
  markDurable(index: number, effects: Effects): void {
    for (let entryIndex = this.durableLength; entryIndex <= index; entryIndex += 1) {
      const next = this.#unsyncedEntries.shift();
      if (next === undefined) break;
      this.#unsyncedBytes -= estimateBytes(next.entry);
      this.state.apply(next.entry);
      this.#entryCount += 1;
      next.onDurable?.();
    }
    const waiting = this.#waitingAcknowledgements;
    for (let next = waiting.first; next !== undefined && next.index <= index; next = waiting.first) {
      waiting.shift();
      this.sendWithoutSync(next.acknowledgement, effects);
    }
    this.#snapshotIfLong(effects);
  }

  /** Called when the disk reports that the snapshot replacing all entries before `upTo` is durable. */
  markSnapshotDurable(upTo: number, effects: Effects): void {
    const snapshot = this.#snapshotInProgress;
    assert(snapshot?.upTo === upTo, 'a snapshot that was not asked for, up to', upTo);
    this.#snapshotInProgress = undefined;
    this.#entryCount -= snapshot.replacedCount - snapshot.entryCount;
    effects.note({ kind: 'log-shortened', from: snapshot.replacedCount, to: snapshot.entryCount });
    this.#snapshotIfLong(effects);
  }

  /** Sends the message without waiting for the disk, unless `interceptAcknowledgement` takes it over. */
  sendWithoutSync(acknowledgement: Acknowledgement, effects: Effects): void {
    if (this.interceptAcknowledgement?.(acknowledgement) === true) return;
    const { to, message, notes } = acknowledgement;
    if (notes !== undefined) for (const note of notes) effects.note(note);
    effects.send(to, message);
  }

  /** Starts a snapshot when the log is long relative to the state, for a constant amortized cost. */
  #snapshotIfLong(effects: Effects): void {
    const { snapshotAfterEntries, snapshotAfterBytes, snapshotGrowth } = this.#settings;
    if (snapshotAfterEntries === 0 || this.#snapshotInProgress !== undefined) return;
    const { entryCount, bytes, appliedBytes } = this.state;
    const hasManyEntries = this.#entryCount > Math.max(snapshotAfterEntries, snapshotGrowth * entryCount);
    const hasManyBytes = appliedBytes - this.#freedBytes > BYTES_GROWTH * bytes + snapshotAfterBytes;
    if (hasManyEntries || hasManyBytes) this.startSnapshot(effects);
  }

  /** Returns false if snapshots are off, or if one is being written. */
  startSnapshot(effects: Effects): boolean {
    if (this.#settings.snapshotAfterEntries === 0 || this.#snapshotInProgress !== undefined) return false;
    const { entryCount, bytes, appliedBytes } = this.state;
    this.#freedBytes = appliedBytes - bytes;
    const upTo = this.durableLength;
    this.#snapshotInProgress = { upTo, entryCount, replacedCount: this.#entryCount };
    effects.snapshot(upTo, this.state.toSnapshot());
    return true;
  }
}

function estimateBytes(entry: LogEntry): number {
  if (!('record' in entry)) return ENTRY_BYTES;
  const { key, value } = entry.record;
  return ENTRY_BYTES + key.length + (value?.length ?? 0);
}
