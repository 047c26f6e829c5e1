import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Key } from '../../../base/model/ids.ts';
import { type Operation, type OperationResult, UNAVAILABLE } from '../../../base/model/operation.ts';
import { LIMITS } from '../limits.ts';
import type { ClientConnection, RequestQueue } from '../runtime/request-queue.ts';
import type { QueryParameters } from './parameters.ts';

/** The size that a batch aims at, judging by the values of the previous one. */
const BATCH_BYTES = 1024 * 1024;
const FIRST_BATCH_KEYS = 2;
/** In default timeouts. A batch is not retried, and may queue behind the large values of other readers. */
const BATCH_TIMEOUTS = 3;
/** The most that a batch may bring if all its values have the largest size. It fits into a peer's send buffer. */
const MAX_BATCH_BYTES = 60 * 1024 * 1024;
/** A batch holds up the next one for this share of the timeout, or for twice as long as the slowest answer took. */
const PATIENCE = 1 / 20;

/**
 * Reads the values of one request, a few at a time. A value's size is unknown until it arrives, so a batch reserves
 * the largest size for each in the node's `ReadBudget`. Results are encoded at once, which takes them off the heap.
 */
export class BatchReader {
  readonly #queue: RequestQueue;
  readonly #parameters: QueryParameters;
  readonly #connection: ClientConnection;
  readonly #startedAt = performance.now();
  readonly #openKeys = new Set<Key>();
  /** The groups of replicas that have answered nothing since one of their keys was late. */
  readonly #silentGroups = new Map<string, 'late' | 'failed'>();
  #wantedCount = FIRST_BATCH_KEYS;
  #slowestMs = 0;
  #onResult = (): void => {};
  /** The finished entries of `results`, which the caller may remove. */
  readonly entries = new Map<Key, Buffer>();

  constructor(queue: RequestQueue, parameters: QueryParameters, connection: ClientConnection) {
    this.#connection = connection;
    this.#queue = queue;
    this.#parameters = parameters;
  }

  /** What is left of `timeout_ms`. Without that parameter, each step has a timeout of its own. */
  get remainingMs(): number | undefined {
    const { timeoutMs } = this.#parameters;
    return timeoutMs === undefined ? undefined : Math.max(0, this.#startedAt + timeoutMs - performance.now());
  }

  get isPastHalfTime(): boolean {
    return performance.now() - this.#startedAt > this.#timeoutMs / 2;
  }

  get #timeoutMs(): number {
    return this.#parameters.timeoutMs ?? this.#queue.defaultTimeoutMs;
  }

  get #batchSize(): number {
    const { spareBytes, maxValueBytes } = this.#queue.readBudget;
    const room = Math.min(spareBytes, MAX_BATCH_BYTES) / maxValueBytes;
    return Math.max(1, Math.floor(Math.min(this.#wantedCount, room, LIMITS.keysPerRequest)));
  }

  /** Removes the first few of `keys`, and waits for all their entries. */
  readFirst(keys: Key[]): Promise<void> {
    return this.#read(keys.splice(0, this.#batchSize), undefined);
  }

  /**
   * Removes some of `keys` and reads them, but leaves late ones open. Keys whose replicas are silent or suspected come
   * last, and take only spare room, so that they hold up neither other keys nor other requests.
   */
  async readAny(keys: Set<Key>): Promise<void> {
    const [queue, size] = [this.#queue, this.#batchSize];
    const batch: Key[] = [];
    const doubtful: Key[] = [];
    for (const key of keys) {
      const silence = this.#getSilence(key);
      if (silence === 'failed') this.#finish(key, UNAVAILABLE);
      if (this.entries.has(key)) keys.delete(key);
      else if (silence === 'late' || queue.lacksReplicas(this.#toRead(key))) doubtful.push(key);
      else if (batch.push(key) === size) break;
    }
    const hasRoom = this.#openKeys.size < FIRST_BATCH_KEYS || queue.readBudget.spareBytes > 0;
    if (batch.length === 0 && hasRoom) batch.push(...doubtful.slice(0, size));
    for (const key of batch) keys.delete(key);
    await this.#read(batch, Math.max(PATIENCE * this.#timeoutMs, 2 * this.#slowestMs));
    for (const key of batch)
      if (this.#openKeys.has(key)) this.#silentGroups.set(queue.getReplicaGroup(key), 'late');
  }

  /** Waits for the batch, or for all open keys if it is empty, but at most for `patienceMs` after sending it. */
  async #read(batch: readonly Key[], patienceMs: number | undefined): Promise<void> {
    if (batch.length > 0) await this.#send(batch);
    const awaited = batch.length > 0 ? batch : [...this.#openKeys];
    await new Promise<void>((resolve) => {
      const timer = patienceMs === undefined ? undefined : setTimeout(resolve, patienceMs);
      this.#onResult = () => {
        if (awaited.some((key) => this.#openKeys.has(key))) return;
        clearTimeout(timer);
        resolve();
      };
      this.#onResult();
    });
    const sizes = awaited.flatMap((key) => this.entries.get(key)?.length ?? []);
    if (sizes.length > 0) this.#wantedCount = BATCH_BYTES / Math.max(...sizes);
    // A node that is the only replica replies at once, and must serve others too.
    await nextTurn();
  }

  async #send(batch: readonly Key[]): Promise<void> {
    const [queue, budget] = [this.#queue, this.#queue.readBudget];
    const [bytes, waitMs] = [batch.length * budget.maxValueBytes, this.remainingMs ?? LIMITS.timeoutMs];
    if (waitMs === 0 || !(await budget.reserve(bytes, waitMs, this.#connection))) {
      for (const key of batch) this.#finish(key, UNAVAILABLE);
      return;
    }
    const reads = batch.map((key) => this.#toRead(key));
    const timeouts = reads.every((read) => queue.lacksReplicas(read)) ? 1 : BATCH_TIMEOUTS;
    const sentAt = performance.now();
    for (const key of batch) this.#openKeys.add(key);
    queue.submitMany(reads, this.remainingMs ?? timeouts * queue.defaultTimeoutMs, ({ key }, result) => {
      budget.release(budget.maxValueBytes);
      if (result.kind === 'ok' || result.reason === 'not-found') {
        this.#slowestMs = Math.max(this.#slowestMs, performance.now() - sentAt);
        if (this.#getSilence(key)) this.#silentGroups.delete(queue.getReplicaGroup(key));
      } else if (this.#getSilence(key)) this.#silentGroups.set(queue.getReplicaGroup(key), 'failed');
      this.#finish(key, result);
    });
  }

  #finish(key: Key, result: OperationResult): void {
    this.entries.set(key, Buffer.from(this.format(key, result)));
    if (this.#openKeys.delete(key)) this.#onResult();
  }

  #getSilence(key: Key): 'late' | 'failed' | undefined {
    return this.#silentGroups.size === 0
      ? undefined
      : this.#silentGroups.get(this.#queue.getReplicaGroup(key));
  }

  #toRead(key: Key): Operation {
    const { level } = this.#parameters;
    return { kind: 'read', key, ...(level && { level }) };
  }

  /** Builds an entry with a leading comma by hand, because stored values are already JSON text. */
  format(key: Key, result: OperationResult): string {
    const name = `,${JSON.stringify(key)}:`;
    if (result.kind === 'failed' && result.reason === 'not-found') return `${name}{"found":false}`;
    if (result.kind !== 'ok') return `${name}{"outcome":"failed"}`;
    const expires =
      this.#parameters.includesExpiry && result.expires !== undefined
        ? `,"expires":${this.#queue.toUnixTime(result.expires)}`
        : '';
    return `${name}{"found":true,"value":${result.value ?? 'null'}${expires}}`;
  }
}
