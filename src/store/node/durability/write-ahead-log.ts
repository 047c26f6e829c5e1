import { assert } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Acknowledgement } from '../core/replica/record-log.ts';
import { RecordLog } from '../core/replica/record-log.ts';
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

export type NodeAcknowledgement = Acknowledgement<Message, Note>;

/** A `RecoveredLog` whose entries the driver has applied in advance, so that it need not keep them or block. */
export interface ReplayedLog extends Pick<RecoveredLog, 'nextIndex'> {
  readonly state: IndexedState;
  readonly entryCount: number;
}

type LogSettings = Pick<
  Settings,
  'snapshotAfterEntries' | 'snapshotAfterBytes' | 'snapshotGrowth' | 'acknowledgeDurable' | 'cellPrefix'
>;

/**
 * The core's log, for all kinds of entries, with batches of acknowledgements and with snapshots.
 *
 * A long log is compacted into a snapshot of `state`. The driver deletes the old entries only after the
 * snapshot is durable, so a crash cannot lose both.
 * Source: Ongaro and Ousterhout, Raft, ATC 2014, §7 (log compaction).
 */
export class WriteAheadLog extends RecordLog<Message, Note, LogEntry> {
  declare readonly state: IndexedState;
  /**
   * A hook that runs before each acknowledgement is sent. If it returns true, it must send the
   * acknowledgement itself later. Cache leases use it to delay replies.
   */
  interceptAcknowledgement: ((acknowledgement: NodeAcknowledgement) => boolean) | undefined;
  /** Called after each `append`. */
  onAppended: ((entry: LogEntry) => void) | undefined;
  readonly #settings: LogSettings;
  /** Acknowledgements that will be sent together; undefined outside a batch. */
  #batch: NodeAcknowledgement[] | undefined;
  #unsyncedBytes = 0;
  /** The sizes of the values in replies that wait for the entry at `index`. Each is a copy of the stored one. */
  readonly #waitingValues = new Queue<{ readonly index: number; readonly bytes: number }>();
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

  constructor(recovered: RecoveredLog | ReplayedLog, settings: LogSettings) {
    const { state, entryCount } = 'state' in recovered ? recovered : replay(recovered, settings);
    super(state, recovered.nextIndex);
    this.#settings = settings;
    this.#entryCount = entryCount;
  }

  /** The estimated memory used by entries that are not durable yet, and by the replies behind them. Grows while the disk is full or slow. */
  get unsyncedBytes(): number {
    return this.#unsyncedBytes;
  }

  override append(entry: LogEntry, effects: Effects, onDurable?: () => void): void {
    this.#unsyncedBytes += estimateBytes(entry);
    super.append(entry, effects, onDurable);
    this.onAppended?.(entry);
  }

  override sendWhenDurable(acknowledgement: NodeAcknowledgement, effects: Effects): void {
    this.#countWaitingValue(acknowledgement.message);
    if (this.#batch !== undefined) this.#batch.push(acknowledgement);
    else if (this.#settings.acknowledgeDurable) super.sendWhenDurable(acknowledgement, effects);
    else this.sendWithoutSync(acknowledgement, effects);
  }

  #countWaitingValue(message: Message): void {
    const bytes = message.kind === 'promised' ? (message.record?.value?.length ?? 0) : 0;
    if (bytes === 0 || this.durableLength === this.nextIndex) return;
    this.#waitingValues.push({ index: this.nextIndex - 1, bytes });
    this.#unsyncedBytes += bytes;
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

  override markDurable(index: number, effects: Effects): void {
    super.markDurable(index, effects);
    const waiting = this.#waitingValues;
    while ((waiting.first?.index ?? Infinity) <= index) this.#unsyncedBytes -= waiting.shift()?.bytes ?? 0;
    this.#snapshotIfLong(effects);
  }

  protected override apply(entry: LogEntry): void {
    this.#unsyncedBytes -= estimateBytes(entry);
    super.apply(entry);
    this.#entryCount += 1;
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

  override sendWithoutSync(acknowledgement: NodeAcknowledgement, effects: Effects): void {
    if (this.interceptAcknowledgement?.(acknowledgement) !== true)
      super.sendWithoutSync(acknowledgement, effects);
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

function replay({ entries, nextIndex }: RecoveredLog, { cellPrefix }: LogSettings): ReplayedLog {
  const state = new IndexedState(cellPrefix);
  for (const entry of entries) state.apply(entry);
  return { state, entryCount: entries.length, nextIndex };
}

function estimateBytes(entry: LogEntry): number {
  if (!('record' in entry)) return ENTRY_BYTES;
  const { key, value } = entry.record;
  return ENTRY_BYTES + key.length + (value?.length ?? 0);
}
