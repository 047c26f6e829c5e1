import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Key } from '../../../base/model/ids.ts';
import { type Operation, type OperationResult, UNAVAILABLE } from '../../../base/model/operation.ts';
import { LIMITS } from '../limits.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import type { QueryParameters } from './parameters.ts';

/** The size that a batch aims at, judging by the values of the previous one. */
const BATCH_BYTES = 1024 * 1024;
const FIRST_BATCH_KEYS = 2;
/** In default timeouts. A batch is not retried, and may queue behind the large values of other readers. */
const BATCH_TIMEOUTS = 3;
/** The most that a batch may bring if all its values have the largest size. It fits into a peer's send buffer. */
const MAX_BATCH_BYTES = 60 * 1024 * 1024;
const REPLICA_CHECK_MS = 50;

/**
 * Reads the values of one request, a few at a time. A value's size is unknown until it arrives, so a batch reserves
 * the largest size for each in the node's `ReadBudget`. Results are encoded at once, which takes them off the heap.
 */
export class BatchReader {
  readonly #queue: RequestQueue;
  readonly #parameters: QueryParameters;
  readonly #startedAt = performance.now();
  #wantedCount = FIRST_BATCH_KEYS;
  /** Set once a batch has taken its whole time without any result. The remaining keys then fail at once. */
  #hasGivenUp = false;

  constructor(queue: RequestQueue, parameters: QueryParameters) {
    this.#queue = queue;
    this.#parameters = parameters;
  }

  /** What is left of `timeout_ms`. Without that parameter, each step has a timeout of its own. */
  get remainingMs(): number | undefined {
    const { timeoutMs } = this.#parameters;
    return timeoutMs === undefined ? undefined : Math.max(0, this.#startedAt + timeoutMs - performance.now());
  }

  get isPastHalfTime(): boolean {
    return (
      performance.now() - this.#startedAt > (this.#parameters.timeoutMs ?? this.#queue.defaultTimeoutMs) / 2
    );
  }

  /** Removes the next batch from `keys`, and returns an entry of `results` for each of its keys. */
  async readNext(keys: Key[]): Promise<Buffer[]> {
    const [queue, { level }] = [this.#queue, this.#parameters];
    const { limitBytes, maxValueBytes } = queue.readBudget;
    const count = Math.min(
      this.#wantedCount,
      Math.min(limitBytes, MAX_BATCH_BYTES) / maxValueBytes,
      LIMITS.keysPerRequest,
    );
    const batch = keys.splice(0, Math.max(1, Math.floor(count)));
    const reads = batch.map((key): Operation => ({ kind: 'read', key, ...(level && { level }) }));
    // A key without a quorum must hold up neither the budget nor, for long, the other keys.
    while (!this.isPastHalfTime && reads.some((read) => queue.lacksReplicas(read)))
      await sleep(REPLICA_CHECK_MS);
    const possibleReads = reads.filter((read) => !queue.lacksReplicas(read));
    const results = await queue.readBudget.run(
      possibleReads.length * maxValueBytes,
      this.remainingMs ?? LIMITS.timeoutMs,
      () => this.#fetch(possibleReads),
    );
    const entries = reads.map((read) =>
      Buffer.from(this.format(read.key, results?.[possibleReads.indexOf(read)] ?? UNAVAILABLE)),
    );
    this.#wantedCount = BATCH_BYTES / Math.max(...entries.map(({ length }) => length));
    // A node that is the only replica replies at once, and must serve others too.
    return keys.length > 0 ? nextTurn(entries) : entries;
  }

  async #fetch(reads: readonly Operation[]): Promise<readonly OperationResult[]> {
    const timeoutMs = this.remainingMs ?? BATCH_TIMEOUTS * this.#queue.defaultTimeoutMs;
    if (this.#hasGivenUp || timeoutMs === 0) return [];
    const sentAt = performance.now();
    const results = await new Promise<readonly OperationResult[]>((resolve) =>
      this.#queue.submitMany(reads, timeoutMs, resolve),
    );
    this.#hasGivenUp =
      performance.now() - sentAt > timeoutMs / 2 &&
      results.every((result) => result.kind !== 'ok' && result.reason !== 'not-found');
    return results;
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
