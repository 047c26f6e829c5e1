import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { stringifyDeep } from '../../base/lib/json.ts';
import type { Answer } from './answer.ts';
import { checkKey, copyArgument, encodeArgument } from './arguments.ts';
import { LockLostError, type SendRepeatable, toAtomicError } from './atomic-request.ts';
import type { RetryTurns } from './retry-turns.ts';

/** The body of `POST /txn`. A check with `rev: null` passes if the key is missing. */
export interface TransactionRequest {
  readonly check?: readonly (
    | { readonly key: string; readonly rev: string | null }
    | { readonly lock: string; readonly token: number }
  )[];
  readonly read?: readonly string[];
  readonly put?: readonly {
    readonly key: string;
    readonly value: unknown;
    readonly ttl_ms?: number | undefined;
  }[];
  readonly delete?: readonly string[];
}

/** What the function of `Client.transact` works with. Writes are sent when that function returns. */
export interface Transaction {
  /** Returns the value, or undefined if the key is missing. The transaction commits only if that is still so. */
  get<Value = unknown>(key: string): Promise<Value | undefined>;
  put(key: string, value: unknown, options?: { readonly ttlMs?: number | undefined }): void;
  delete(key: string): void;
  /** The transaction commits only while the lock is held with this token; otherwise it throws `LockLostError`. */
  fence(lock: { readonly name: string; readonly token: number }): void;
}

export interface TransactOptions {
  /** No further attempt begins after this time. Default: 30 000. */
  readonly timeoutMs?: number | undefined;
}

const DEFAULT_TIMEOUT_MS = 30_000;
/** The pause after the first conflict is up to this many times as long as the attempt. */
const FIRST_PAUSE_FACTOR = 16;
/** Each further conflict divides the pause by this, until it is `LAST_PAUSE_FACTOR` times as long as the attempt. */
const PAUSE_DIVISOR = 4;
const LAST_PAUSE_FACTOR = 0.5;
const MAX_PAUSE_MS = 2_000;
/** What a node allows in one transaction. */
const MAX_KEYS = 64;

/**
 * Returns the pause after a conflict. It grows with the length of the attempt, and so with the load. It shrinks with
 * each conflict, so that new transactions give way to old ones: exponential backoff would let those that have just
 * won go on winning.
 * @param attempt from 0
 * @param random from 0 to 1
 */
export function getConflictPauseMs(attempt: number, attemptMs: number, random = Math.random()): number {
  // Limited before it is divided, or slow attempts would all pause alike, however old their transactions are.
  const firstMs = Math.min(MAX_PAUSE_MS, attemptMs * FIRST_PAUSE_FACTOR);
  const lastMs = Math.min(MAX_PAUSE_MS, attemptMs * LAST_PAUSE_FACTOR);
  const longestMs = Math.max(lastMs, firstMs / PAUSE_DIVISOR ** attempt);
  return (longestMs * (1 + random)) / 2;
}

export async function sendTransaction(send: SendRepeatable, request: TransactionRequest): Promise<Answer> {
  const { check = [], read = [], put = [], delete: deleted = [] } = request;
  const names = [...check, ...put].map((part) => (part as { key?: string }).key ?? '');
  const [routingKey = ''] = [...names, ...read, ...deleted].sort();
  const isRead = put.length + deleted.length === 0;
  const idempotencyKey = isRead ? undefined : randomUUID();
  return send({
    method: 'POST',
    path: '/txn',
    routingKey,
    body: encodeArgument('the request of txn', request),
    isRead,
    idempotencyKey,
  });
}

/** Implements `Client.transact`. */
export async function transact<Result>(
  { send, turns }: { readonly send: SendRepeatable; readonly turns: RetryTurns },
  work: (transaction: Transaction) => Result | Promise<Result>,
  { timeoutMs = DEFAULT_TIMEOUT_MS }: TransactOptions,
): Promise<Result> {
  const deadline = performance.now() + timeoutMs;
  let outcome = await runAttempt(new OptimisticTransaction(send), work);
  for (let attempt = 0; outcome.kind === 'conflict'; attempt += 1) {
    const { answer, key, attemptMs, snapshotKeys }: Conflict = outcome;
    const remainingMs = deadline - performance.now();
    if (remainingMs < 0) throw toAtomicError(answer);
    await sleep(Math.min(getConflictPauseMs(attempt, attemptMs), remainingMs));
    outcome = await turns.run(key, deadline - performance.now(), async () => {
      const transaction = new OptimisticTransaction(send);
      await transaction.readSnapshot(snapshotKeys);
      return runAttempt(transaction, work);
    });
  }
  return outcome.value;
}

interface Conflict {
  readonly kind: 'conflict';
  readonly answer: Answer;
  readonly key: string;
  readonly attemptMs: number;
  readonly snapshotKeys: readonly string[];
}

async function runAttempt<Result>(
  transaction: OptimisticTransaction,
  work: (transaction: Transaction) => Result | Promise<Result>,
): Promise<Conflict | { readonly kind: 'committed'; readonly value: Result }> {
  const startedAt = performance.now();
  const [ended] = await Promise.allSettled([(async () => work(transaction))()]);
  // An error may come from reads that do not fit together, so it counts only if they are all still valid.
  const answer = await transaction
    .end(ended.status === 'fulfilled' ? 'commit' : 'validate')
    .catch((error) => {
      throw ended.status === 'rejected' ? ended.reason : error;
    });
  const { check: { key = '', lock } = {} } = (answer?.body ?? {}) as {
    check?: { key?: string; lock?: string };
  };
  if (answer?.status === 409 && lock === undefined) {
    const attemptMs = performance.now() - startedAt;
    return { kind: 'conflict', answer, key, attemptMs, snapshotKeys: transaction.listSnapshotKeys() };
  }
  if (ended.status === 'rejected') throw ended.reason;
  if (answer === undefined || answer.status === 200) return { kind: 'committed', value: ended.value };
  throw lock === undefined
    ? toAtomicError(answer)
    : new LockLostError(lock, 'the transaction did not commit');
}

interface ReadValue {
  readonly value?: unknown;
  readonly rev?: string;
}

class OptimisticTransaction implements Transaction {
  readonly #send: SendRepeatable;
  readonly #reads = new Map<string, Promise<ReadValue>>();
  /** `value` is undefined for a deletion. */
  readonly #writes = new Map<string, { readonly value: unknown; readonly ttlMs?: number | undefined }>();
  readonly #fences: { readonly lock: string; readonly token: number }[] = [];
  /** Values of one moment. A function that only reads these needs no check, so no writer can make it repeat. */
  #snapshot = new Map<string, ReadValue | null>();
  #pendingReadCount = 0;
  #isOver = false;

  constructor(send: SendRepeatable) {
    this.#send = send;
  }

  /** If the node refuses to read the keys together, they are read one by one. */
  async readSnapshot(keys: readonly string[]): Promise<void> {
    if (keys.length === 0) return;
    const { status, body } = await sendTransaction(this.#send, { read: keys });
    if (status === 200)
      this.#snapshot = new Map(Object.entries((body as { read: Record<string, ReadValue | null> }).read));
  }

  /** Returns the keys that the next attempt should read in advance: none if the function writes. */
  listSnapshotKeys(): readonly string[] {
    if (this.#writes.size > 0) return [];
    return [...new Set([...this.#reads.keys(), ...this.#snapshot.keys()])].slice(0, MAX_KEYS);
  }

  async get<Value>(key: string): Promise<Value | undefined> {
    this.#checkOpen();
    checkKey('tx.get', key);
    const written = this.#writes.get(key);
    if (written === undefined && !this.#reads.has(key)) this.#reads.set(key, this.#read(key));
    // A copy, so that changing it changes neither a later read nor a write.
    const value = (written ?? (await this.#reads.get(key)))?.value;
    return value === undefined ? undefined : (JSON.parse(stringifyDeep(value)) as Value);
  }

  put(key: string, value: unknown, { ttlMs, ...others }: { readonly ttlMs?: number | undefined } = {}): void {
    this.#checkOpen();
    checkKey('tx.put', key);
    const [option] = Object.keys(others);
    if (option !== undefined) throw new TypeError(`put has no option ${option}; allowed: ttlMs`);
    if (value instanceof Promise) throw new TypeError(`the value of ${key} is a promise: await it first`);
    const copy = copyArgument('the value of tx.put', value);
    if (copy === undefined)
      throw new TypeError(`JSON has no ${typeof value}: write null to ${key}, or delete it`);
    this.#writes.set(key, { value: copy, ttlMs });
  }

  delete(key: string): void {
    this.#checkOpen();
    checkKey('tx.delete', key);
    this.#writes.set(key, { value: undefined });
  }

  fence({ name, token }: { readonly name: string; readonly token: number }): void {
    this.#checkOpen();
    if (name === undefined)
      throw new TypeError('fence takes the lease, or its name and token as { name, token }');
    this.#fences.push({ lock: name, token });
  }

  /** Sends the checks, and for `commit` the writes. Returns undefined if there is no need to. */
  async end(mode: 'commit' | 'validate'): Promise<Answer | undefined> {
    this.#isOver = true;
    // The writes that depend on such a read would be left out.
    if (mode === 'commit' && this.#pendingReadCount > 0)
      throw new Error(
        'the function of transact has returned during a get, so nothing was changed: await every get',
      );
    const revs = await Promise.all(
      [...this.#reads].map(async ([key, read]) => ({ key, rev: (await read).rev ?? null })),
    );
    const writes = mode === 'commit' ? [...this.#writes] : [];
    const fences = mode === 'commit' ? this.#fences : [];
    // A single read is of one moment by itself.
    const isOfOneMoment = revs.length <= 1 || revs.every(({ key }) => this.#snapshot.has(key));
    if (writes.length + fences.length === 0 && isOfOneMoment) return undefined;
    return sendTransaction(this.#send, {
      check: [...fences, ...revs],
      put: writes.flatMap(([key, { value, ttlMs }]) =>
        value === undefined ? [] : [{ key, value, ttl_ms: ttlMs }],
      ),
      delete: writes.flatMap(([key, { value }]) => (value === undefined ? [key] : [])),
    });
  }

  async #read(key: string): Promise<ReadValue> {
    if (this.#snapshot.has(key)) return this.#snapshot.get(key) ?? {};
    this.#pendingReadCount += 1;
    const answer = await this.#send({
      method: 'GET',
      path: `/txn/kv/${encodeURIComponent(key)}`,
      routingKey: key,
      isRead: true,
    }).finally(() => {
      this.#pendingReadCount -= 1;
    });
    const body = answer.body as (ReadValue & { readonly found?: boolean }) | undefined;
    if (body?.found === undefined) throw toAtomicError(answer);
    return body;
  }

  #checkOpen(): void {
    if (this.#isOver)
      throw new Error('the transaction is over: await all its work inside the function of transact');
  }
}
