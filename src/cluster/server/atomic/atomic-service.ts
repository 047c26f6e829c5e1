import { randomBytes, randomInt } from 'node:crypto';
import { openStream } from '../../../base/lib/random.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import type { KeyPage } from '../../../base/model/listing.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import { RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../../base/model/transaction.ts';
import { PROTECTED } from '../../../store/node/protections.ts';
import { LOCK_CELLS, type SeenCell } from '../../../store/node/transactions/cell.ts';
import { FIRST_BATCH_CELLS } from '../../../store/node/transactions/cell-access.ts';
import { AtomicCoordinator, type AtomicDriver } from '../../../store/node/transactions/coordinator.ts';
import type { FingerprintedToken } from '../../../store/node/transactions/receipts.ts';
import { toReservedKey } from '../codec/reserved-key.ts';
import type { Configuration } from '../configuration.ts';
import { MAX_RANDOM } from '../incarnation.ts';
import { LIMITS } from '../limits.ts';
import type { LiveNode } from '../live-node.ts';
import type { Log } from '../log.ts';
import { Problem, tryWrite } from '../rest/problem.ts';
import { getHeapBytes } from '../runtime/heap-size.ts';
import type { ClientConnection } from '../runtime/request-queue.ts';
import { AtomicCounts } from './atomic-counts.ts';
import { visitCells } from './visit-cells.ts';

/** In operation timeouts. Waiting for the largest transaction of a dead coordinator takes three. */
const DEFAULT_TIMEOUTS = 4;
const PROCESS_ID_BYTES = 9;
/** A request keeps about ten copies of what it reads: parsed, read again, with an intent, and as its response. */
const HEAP_BYTES_PER_CHARACTER = 30;
/** Enough for one batch of the largest values, so that a listing always advances. */
const MIN_CHARACTERS = 16 * LIMITS.transactionBytes;
/** Locks whose coordinator has died are found by a listing: after a start, and then hourly. */
const SWEEP_CHECK_MS = 10_000;
const SWEEP_INTERVAL_MS = 3_600_000;

/** Runs the `AtomicCoordinator` of a real node, on the node's queue of requests and under `RESERVED_PREFIX`. */
export class AtomicService {
  readonly defaultTimeoutMs: number;
  readonly maxValueBytes: number;
  readonly #node: LiveNode;
  readonly #log: Log;
  readonly #hasCapacity: boolean;
  readonly #coordinator: AtomicCoordinator;
  readonly counts = new AtomicCounts();
  readonly #sweepTimer = setInterval(() => void this.#sweepLocksIfDue(), SWEEP_CHECK_MS).unref();
  #nextSweepAt = 0;
  readonly #lifetime = { destroyed: false };

  constructor(node: LiveNode, { operationTimeoutMs, capacity, maxValueBytes }: Configuration, log: Log) {
    this.defaultTimeoutMs = DEFAULT_TIMEOUTS * operationTimeoutMs;
    this.maxValueBytes = Math.min(maxValueBytes, LIMITS.transactionBytes);
    this.#node = node;
    this.#log = log;
    this.#hasCapacity = capacity !== undefined;
    const options = {
      settings: { ...PROTECTED, operationTimeoutTicks: operationTimeoutMs, ...node.injectedSettings },
      // Random, since node IDs and incarnations recur in a cluster that was restored.
      processId: randomBytes(PROCESS_ID_BYTES).toString('hex'),
      random: openStream(randomInt(MAX_RANDOM), 'transactions'),
      maxCharacters: Math.max(MIN_CHARACTERS, getHeapBytes() / HEAP_BYTES_PER_CHARACTER),
    };
    this.#coordinator = new AtomicCoordinator(options, this.#createDriver());
    node.onCellStored = ({ key, value }) => {
      if (key.startsWith(LOCK_CELLS, RESERVED_PREFIX.length))
        this.#coordinator.hint(key.slice(RESERVED_PREFIX.length), value);
    };
  }

  get lockCounts(): AtomicCoordinator['lockCounts'] {
    return this.#coordinator.lockCounts;
  }

  get #date(): number {
    return this.#node.now + (this.#node.core?.wallClock.offset ?? 0);
  }

  toUnixTime(date: number | undefined): number | undefined {
    return date === undefined ? undefined : this.#node.requestQueue.toUnixTime(date);
  }

  /** Whether a time to live has ended, by a clock that the other nodes have confirmed. */
  hasPassed(date: number): boolean {
    return this.#node.core?.wallClock.status === 'confirmed' && date <= this.#date;
  }

  /**
   * Throws `Problem` if this cluster cannot keep the promises of transactions and locks, or this node is not ready.
   * @param mayBeRetry whether an earlier attempt may have happened, which a node that is not ready cannot find out
   */
  checkSupport(mayBeRetry = false): void {
    if (this.#hasCapacity)
      throw new Problem(
        501,
        'No transactions or locks',
        'transactions and locks need a cluster that forgets nothing: use one without --capacity',
      );
    tryWrite(mayBeRetry, () => {
      this.#node.requestQueue.checkServing();
      // Throws 503 until the node knows the ring.
      void this.#node.epoch;
    });
  }

  /** Whether this node stores the cell. */
  hasCell(name: string): boolean {
    return (this.#node.core?.getRecord(toReservedKey(name))?.value ?? null) !== null;
  }

  /** Throws `Problem` if a replica has no room for the value, or for a cell without one. */
  checkRoom(cellName: string, value: string | null): void {
    const key = toReservedKey(cellName);
    try {
      this.#node.requestQueue.checkOperation(
        value === null ? { kind: 'delete', key } : { kind: 'put', key, value },
      );
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      throw new Problem(error.status, error.title, error.message.replace(RESERVED_PREFIX, ''));
    }
  }

  /** Throws `Problem` if the node is overloaded. If `connection` closes, the request stops at its next step. */
  call<Kind extends AtomicKind>(
    kind: Kind,
    request: AtomicRequest<Kind>,
    timeoutMs: number,
    connection: ClientConnection,
  ): Promise<AtomicResult<Kind>> {
    if (this.#node.requestQueue.isFull(timeoutMs))
      throw new Problem(503, 'Too busy', 'the node has more requests than it can handle: retry later');
    const isAbandoned = () => connection.destroyed || this.#node.isClosing;
    const start = (timeoutTicks: number): Promise<AtomicResult<Kind>> =>
      new Promise((resolve) => this.#coordinator.call(kind, request, { timeoutTicks, isAbandoned }, resolve));
    if (kind !== 'list') return start(timeoutMs);
    // The coordinator counts cells only once they have arrived.
    const deadline = this.#node.now + timeoutMs;
    return this.#node.requestQueue.readBudget
      .run(
        FIRST_BATCH_CELLS * this.maxValueBytes,
        timeoutMs,
        () => start(Math.max(1, deadline - this.#node.now)),
        connection,
      )
      .then((result) => result ?? { kind: 'failed', reason: 'busy' });
  }

  /** See `AtomicCoordinator.readReceipt`. An overloaded node does not try. */
  async readReceipt(
    token: FingerprintedToken,
    timeoutMs: number,
    connection: ClientConnection,
  ): Promise<AtomicResult<'transact'> | undefined> {
    if (this.#node.requestQueue.isFull(timeoutMs)) return { kind: 'failed', reason: 'busy' };
    const isAbandoned = () => connection.destroyed || this.#node.isClosing;
    return new Promise((resolve) =>
      this.#coordinator.readReceipt(token, { timeoutTicks: timeoutMs, isAbandoned }, resolve),
    );
  }

  notice(seen: SeenCell): void {
    this.#coordinator.notice(seen);
  }

  /** Ends all work in the background. Other nodes finish it when they meet it. */
  close(): void {
    this.#lifetime.destroyed = true;
    clearInterval(this.#sweepTimer);
  }

  /** One node does it: that with the lowest ID of those that are up. */
  async #sweepLocksIfDue(): Promise<void> {
    const node = this.#node;
    if (node.now < this.#nextSweepAt || this.#hasCapacity || node.unreadyReason !== undefined) return;
    if (node.mesh.connected().some((id) => id < node.id)) return;
    this.#nextSweepAt = node.now + SWEEP_INTERVAL_MS;
    await visitCells(this, LOCK_CELLS, '', /* isSingle */ false, this.#lifetime);
  }

  #createDriver(): AtomicDriver {
    const { requestQueue } = this.#node;
    return {
      now: () => this.#node.now,
      date: () => this.#date,
      guess: (name) => this.#node.core?.guessValue(toReservedKey(name)),
      operate: (operation, timeoutMs, onResult) => {
        const reply = this.#defer(onResult);
        const stored = { ...operation, key: toReservedKey(operation.key) };
        try {
          requestQueue.submit(stored, Number.isFinite(timeoutMs) ? Math.max(1, timeoutMs) : undefined, reply);
        } catch (error) {
          if (!(error instanceof Problem)) throw error;
          reply(UNAVAILABLE);
        }
      },
      list: ({ prefix, after, limit, tombstones }, timeoutMs, onPage) => {
        const reply = this.#defer(onPage);
        const listing = {
          prefix: RESERVED_PREFIX + prefix,
          after: after && toKey(RESERVED_PREFIX + after),
          limit,
          tombstones,
        };
        requestQueue.list(listing, timeoutMs, (page) => reply(removePrefix(page)));
      },
      bind: requestQueue.bindToTrace,
      sleep: (delayMs, onElapsed) => {
        const resume = this.#defer<void>(onElapsed);
        if (delayMs === 0) resume();
        else setTimeout(resume, delayMs).unref();
      },
    };
  }

  /** Replies arrive inside a step of the node, which is not reentrant. */
  #defer<Outcome>(callback: (outcome: Outcome) => void): (outcome: Outcome) => void {
    return (outcome) =>
      queueMicrotask(() => {
        try {
          if (!this.#lifetime.destroyed) callback(outcome);
        } catch (error) {
          this.#log.error({ err: error }, 'internal error in a transaction or lock');
        }
      });
  }
}

function removePrefix(page: KeyPage): KeyPage {
  if (page.kind === 'failed') return page;
  const toName = (key: string) => toKey(key.slice(RESERVED_PREFIX.length));
  return { kind: 'ok', keys: page.keys.map(toName), next: page.next && toName(page.next) };
}
