import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../../base/lib/assert.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { Engine } from './engine.ts';
import { type StorageError, toStorageError } from './storage-error.ts';

export interface GroupCommitListener {
  /** Called when all entries up to and including `index` are durable. */
  readonly onAppended: (index: number) => void;
  readonly onSnapshotted: (upTo: number) => void;
  /**
   * Called with the error when writes stall (the disk is full, or too many files are open), and with
   * undefined when they succeed again. Stalled writes are retried.
   */
  readonly onWritesDelayed: (error: StorageError | undefined) => void;
  /** Like `onWritesDelayed`, for snapshots. Appends may succeed meanwhile, so the log keeps growing. */
  readonly onSnapshotDelayed: (error: StorageError | undefined) => void;
  /** Called when a write fails permanently. The node must not acknowledge anything after this. */
  readonly onFailure: (error: StorageError) => void;
}

/** Delay before a failed write is retried on a full disk. */
const FULL_DISK_RETRY_MS = 500;
/** Snapshot retries back off exponentially up to this delay, because each one rewrites the whole snapshot. */
const MAX_SNAPSHOT_RETRY_MS = 60_000;

/** Calls the listener only on transitions: when writes start failing, and when they recover. */
class DelayNotifier {
  readonly #notify: (error: StorageError | undefined) => void;
  #isDelayed = false;

  constructor(notify: (error: StorageError | undefined) => void) {
    this.#notify = notify;
  }

  update(error: StorageError | undefined): void {
    if (this.#isDelayed === (error !== undefined)) return;
    this.#isDelayed = error !== undefined;
    this.#notify(error);
  }
}

/**
 * Feeds a node's write-ahead log to its storage engine with group commit: entries that arrive while a write
 * is in flight are batched into the next write, so that they share one disk sync. Writes that fail for a
 * temporary reason are retried. See DeWitt et al., "Implementation techniques for main memory database
 * systems", SIGMOD 1984.
 */
export class GroupCommit {
  readonly #engine: Engine;
  readonly #folder: string;
  readonly #listener: GroupCommitListener;
  readonly #writeNotifier: DelayNotifier;
  readonly #snapshotNotifier: DelayNotifier;
  #pendingEntries: LogEntry[] = [];
  /** The log index of `#pendingEntries[0]`. */
  #firstPendingIndex: number;
  #isWriting = false;
  /** Aborted by `close`, to cut retry delays short. */
  readonly #abortOnClose = new AbortController();
  /** Resolves when no write is in flight. */
  #writesDone: Promise<unknown> = Promise.resolve();
  #snapshotDone: Promise<unknown> = Promise.resolve();

  /** `nextIndex` is the log index of the first entry to append. `folder` is only for error messages. */
  constructor(engine: Engine, folder: string, nextIndex: number, listener: GroupCommitListener) {
    this.#engine = engine;
    this.#folder = folder;
    this.#firstPendingIndex = nextIndex;
    this.#listener = listener;
    this.#writeNotifier = new DelayNotifier(listener.onWritesDelayed);
    this.#snapshotNotifier = new DelayNotifier(listener.onSnapshotDelayed);
  }

  get #isClosed(): boolean {
    return this.#abortOnClose.signal.aborted;
  }

  /** The index of the next entry to append. */
  get nextIndex(): number {
    return this.#firstPendingIndex + this.#pendingEntries.length;
  }

  /** Identifies the write that the engine has not completed yet; undefined if there is none. */
  get writeInFlight(): number | undefined {
    return this.#isWriting ? this.#firstPendingIndex : undefined;
  }

  append(index: number, entry: LogEntry): void {
    assert(index === this.nextIndex, `entry ${index} out of order`);
    this.#pendingEntries.push(entry);
    if (this.#isWriting || this.#isClosed) return;
    this.#isWriting = true;
    // Start on the next event loop turn, so that all entries appended in this turn share one write.
    this.#writesDone = new Promise((resolve) => setImmediate(resolve)).then(() => this.#flushPending());
  }

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    const write = () => this.#engine.writeSnapshot(upTo, entries);
    this.#snapshotDone = this.#writeWithRetries(write, this.#snapshotNotifier, MAX_SNAPSHOT_RETRY_MS).then(
      (isWritten) => {
        if (isWritten && !this.#isClosed) this.#listener.onSnapshotted(upTo);
      },
    );
  }

  /** Finishes pending writes without reporting them as durable, then closes the engine. */
  async close(): Promise<void> {
    this.#abortOnClose.abort();
    await this.#writesDone;
    await this.#snapshotDone;
    await this.#engine.close();
  }

  async #flushPending(): Promise<void> {
    while (this.#pendingEntries.length > 0) {
      const entries = this.#pendingEntries;
      const firstIndex = this.#firstPendingIndex;
      this.#pendingEntries = [];
      this.#firstPendingIndex += entries.length;
      const write = () => this.#engine.write(firstIndex, entries);
      // After a failure, `#isWriting` stays true, so that no later entry is ever written.
      if (!(await this.#writeWithRetries(write, this.#writeNotifier, FULL_DISK_RETRY_MS))) return;
      if (!this.#isClosed) this.#listener.onAppended(firstIndex + entries.length - 1);
    }
    this.#isWriting = false;
  }

  /** Runs `write`, retrying temporary failures with exponential backoff. Returns whether it succeeded. */
  async #writeWithRetries(
    write: () => Promise<void>,
    notifier: DelayNotifier,
    maxDelayMs: number,
  ): Promise<boolean> {
    for (let delayMs = FULL_DISK_RETRY_MS; ; delayMs = Math.min(2 * delayMs, maxDelayMs)) {
      try {
        await write();
        notifier.update(undefined);
        return true;
      } catch (cause) {
        const error = toStorageError(cause, this.#folder);
        if (!error.isTemporary) {
          this.#listener.onFailure(error);
          return false;
        }
        notifier.update(error);
        if (this.#isClosed) return false;
        // The sleep rejects when `close` cuts it short, and the write then gets one last attempt.
        await sleep(delayMs, undefined, { signal: this.#abortOnClose.signal }).catch(() => {});
      }
    }
  }
}
