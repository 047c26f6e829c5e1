import { setImmediate as nextTurn } from 'node:timers/promises';
import { must } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import {
  type Level,
  type Operation,
  type OperationResult,
  UNAVAILABLE,
} from '../../../base/model/operation.ts';
import { LIMITS } from '../limits.ts';
import type { ReadSession, ReadStep } from '../runtime/read-session.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';

/** The size that a batch aims at. */
const BATCH_BYTES = 1024 * 1024;
/** Values of unknown size share a batch evenly, within these bounds. All keys of a request fit into the first batch. */
const MIN_GUESS = Math.floor(BATCH_BYTES / LIMITS.keysPerRequest);
const MAX_GUESS = 16 * 1024;

export interface BatchOptions<Entry> {
  readonly level: Level | undefined;
  readonly skipsCache?: true;
  /** Called as soon as a result arrives, so that its value can leave the heap. */
  readonly toEntry: (key: Key, result: OperationResult) => Entry;
}

interface PlannedRead {
  readonly operation: Operation;
  /** Undefined if the value may have any size. */
  readonly maxCharacters: number | undefined;
  readonly skipsCache: true | undefined;
  readonly reservedBytes: number;
}

/**
 * Reads the values of one request in order, and in bounded memory. A key is first read with a small limit, so small
 * values take one round trip. For a larger value the replicas report its size, and it is read again when its turn
 * comes.
 */
export class BatchReader<Entry> {
  readonly #queue: RequestQueue;
  readonly #session: ReadSession;
  readonly #options: BatchOptions<Entry>;
  /** In the order of the request, with the sizes that replicas have reported. */
  readonly #unreadKeys: Map<Key, number | 'unknown' | 'growing'>;
  readonly #entries = new Map<Key, Entry>();
  #hasLargeValues = false;

  constructor(queue: RequestQueue, session: ReadSession, keys: readonly Key[], options: BatchOptions<Entry>) {
    this.#queue = queue;
    this.#session = session;
    this.#options = options;
    this.#unreadKeys = new Map(keys.map((key) => [key, 'unknown']));
  }

  isUnread(key: Key): boolean {
    return this.#unreadKeys.has(key);
  }

  /** Reads batches until the key has its entry. */
  async readUpTo(key: Key): Promise<void> {
    while (this.isUnread(key)) {
      const batch = this.#planBatch();
      const outcome = await this.#session.run(this.#createStep(batch));
      for (const failedKey of (outcome === 'busy' ? this.#unreadKeys : batch).keys())
        this.#finish(failedKey, UNAVAILABLE);
      // A node that is the only replica replies at once, and must serve others too.
      await nextTurn();
    }
  }

  take(key: Key): Entry {
    const entry = must(this.#entries.get(key), 'entry', key);
    this.#entries.delete(key);
    return entry;
  }

  /** Takes the first unread keys, and at least one. */
  #planBatch(): Map<Key, PlannedRead> {
    const { maxValueBytes } = this.#queue.readBudget;
    const { level, skipsCache } = this.#options;
    const guess = Math.max(MIN_GUESS, Math.min(MAX_GUESS, Math.floor(BATCH_BYTES / this.#unreadKeys.size)));
    const batch = new Map<Key, PlannedRead>();
    let reservedTotal = 0;
    for (const [key, size] of this.#unreadKeys) {
      const operation: Operation = { kind: 'read', key, ...(level && { level }) };
      if (this.#session.isHopeless(operation)) {
        this.#finish(key, UNAVAILABLE);
        continue;
      }
      const maxCharacters = size === 'growing' ? undefined : size === 'unknown' ? guess : size;
      const reservedBytes = maxCharacters ?? maxValueBytes;
      reservedTotal += reservedBytes;
      if (batch.size > 0 && reservedTotal > BATCH_BYTES) break;
      batch.set(key, { operation, maxCharacters, skipsCache, reservedBytes });
    }
    return batch;
  }

  /** The step removes each read from `batch` when its reply arrives. */
  #createStep(batch: Map<Key, PlannedRead>): ReadStep {
    let bytes = [...batch.values()].reduce((sum, { reservedBytes }) => sum + reservedBytes, 0);
    return {
      isTransfer: this.#hasLargeValues,
      getBytes: () => bytes,
      listOpenReads: () => [...batch.values()].map(({ operation }) => operation),
      start: (runtime, onReply) => {
        const end = (read: PlannedRead, result: OperationResult, characters?: number): void => {
          const { key } = read.operation;
          if (characters === undefined) this.#finish(key, result);
          // After the second refusal, the read takes any size, so that a busy writer cannot starve it.
          else this.#unreadKeys.set(key, this.#unreadKeys.get(key) === 'unknown' ? characters : 'growing');
          this.#hasLargeValues ||= (characters ?? 0) > MAX_GUESS;
          batch.delete(key);
          bytes -= read.reservedBytes;
          onReply();
        };
        // The wait for the budget may have taken a timeout.
        for (const read of batch.values())
          if (this.#session.isHopeless(read.operation)) end(read, UNAVAILABLE);
        return runtime.readMany([...batch.values()], end);
      },
    };
  }

  #finish(key: Key, result: OperationResult): void {
    this.#entries.set(key, this.#options.toEntry(key, result));
    this.#unreadKeys.delete(key);
  }
}
