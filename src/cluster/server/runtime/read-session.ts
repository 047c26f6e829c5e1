import type { NodeId } from '../../../base/model/ids.ts';
import type { Operation } from '../../../base/model/operation.ts';
import type { Arrivals } from '../grpc/stream.ts';
import { LIMITS } from '../limits.ts';
import type { ClientConnection, RequestQueue } from './request-queue.ts';
import type { CancelRequests, Runtime } from './runtime.ts';

/** How often a waiting step checks whether its client has left, or others need its memory. */
const POLL_MS = 100;
/** Without `timeout_ms`, a replica that has large values to send may be silent for this many default timeouts. */
const TRANSFER_TIMEOUTS = 3;
/** A node always hears itself. */
const OWN_ARRIVALS: Arrivals = { connectedAt: -Infinity, anyAt: Infinity, largeAt: -Infinity };

/** One round trip of a session: the scan of a listing, or a batch of reads. */
export interface ReadStep {
  /** Whether earlier replies have shown that the values are large. */
  readonly isTransfer?: boolean;
  /** The most that the outstanding replies may bring. The step is complete at 0. */
  getBytes(): number;
  /** The reads without a reply. A scan has none. */
  listOpenReads(): readonly Operation[];
  /** Sends what has no reply yet. */
  start(runtime: Runtime, onReply: () => void, remainingMs: number): CancelRequests;
}

/** `busy`: the budget had no room in time. `failed`: replicas did not reply, or the client has left. */
export type StepOutcome = 'complete' | 'busy' | 'failed';

/**
 * Decides how long a listing or a read of many keys waits, and holds its share of the `ReadBudget`.
 *
 * Each step has the whole timeout, so earlier values and a slow client take nothing from it. Silent replicas still
 * cost only one timeout, because the session does not wait for them again (`isHopeless`). A share is released only
 * for reads that have ended or are cancelled, so a late reply is dropped at once.
 */
export class ReadSession {
  readonly #queue: RequestQueue;
  readonly #connection: ClientConnection;
  readonly #clientTimeoutMs: number | undefined;
  readonly #timeoutMs: number;
  /** The wait for replicas that are disconnected or suspected. By default it is one operation timeout, half of `#timeoutMs`. */
  readonly #silenceMs: number;
  readonly #startedAt = performance.now();
  /** The replicas that sent nothing during a step that failed. */
  readonly #silentNodes = new Set<NodeId>();
  readonly #getRuntime: () => Runtime | undefined;
  /** No step lasts beyond this `performance.now()` time. */
  endsAt = Number.POSITIVE_INFINITY;

  constructor(queue: RequestQueue, connection: ClientConnection, clientTimeoutMs: number | undefined) {
    this.#queue = queue;
    this.#getRuntime = queue.admit();
    this.#connection = connection;
    this.#clientTimeoutMs = clientTimeoutMs;
    this.#timeoutMs = clientTimeoutMs ?? queue.defaultTimeoutMs;
    this.#silenceMs = clientTimeoutMs ?? queue.defaultTimeoutMs / 2;
  }

  get isPastHalfTime(): boolean {
    return performance.now() - this.#startedAt > this.#timeoutMs / 2;
  }

  /** Whether the read needs a replica that has already been silent for a whole timeout of this session. */
  isHopeless(read: Operation): boolean {
    // Until a step has failed, a suspected replica may only be busy.
    const since =
      performance.now() -
      (this.#silentNodes.size > 0 ? this.#silenceMs : TRANSFER_TIMEOUTS * this.#timeoutMs);
    const membership = this.#getRuntime()?.core?.membership;
    if (since < this.#startedAt || membership === undefined) return false;
    // A healthy node is also silent if nobody asks it anything.
    const isTrusted = (node: NodeId): boolean =>
      !this.#silentNodes.has(node) && membership.isMember(node) && !membership.isSuspected(node);
    return !this.#hasEnough(read, (node) => isTrusted(node) || this.#isHeard(node, since));
  }

  async run(step: ReadStep): Promise<StepOutcome> {
    const { readBudget, defaultTimeoutMs } = this.#queue;
    let waitsUntil = Math.min(this.endsAt, performance.now() + (this.#clientTimeoutMs ?? LIMITS.timeoutMs));
    for (let turnMs = defaultTimeoutMs; ; turnMs *= 2) {
      const waitMs = waitsUntil - performance.now();
      if (!(await readBudget.reserve(step.getBytes(), waitMs, this.#connection))) return 'busy';
      if (turnMs === defaultTimeoutMs)
        waitsUntil = Math.min(this.endsAt, performance.now() + this.#timeoutMs);
      const outcome = await this.#attempt(step, waitsUntil, turnMs);
      if (outcome !== 'preempted') return outcome;
    }
  }

  /** If nothing arrives for `turnMs`, a step that has time for another attempt gives its share to those that wait. */
  async #attempt(step: ReadStep, deadline: number, turnMs: number): Promise<StepOutcome | 'preempted'> {
    const [budget, sentAt] = [this.#queue.readBudget, performance.now()];
    let heldBytes = step.getBytes();
    let wake = (): void => {};
    const onReply = (): void => {
      budget.release(heldBytes - step.getBytes());
      heldBytes = step.getBytes();
      if (heldBytes === 0) wake();
    };
    const runtime = this.#getRuntime();
    const cancel = runtime && step.start(runtime, onReply, deadline - sentAt);
    try {
      for (let now = sentAt; heldBytes > 0; now = performance.now()) {
        if (this.#connection.destroyed || this.#getRuntime() === undefined) return 'failed';
        if (this.#isOverdue(step, sentAt, deadline)) {
          for (const node of this.#listReplicas(step.listOpenReads()))
            if (!this.#isHeard(node, sentAt)) this.#silentNodes.add(node);
          return 'failed';
        }
        const isTurnOver = now - sentAt >= turnMs && deadline - now >= turnMs;
        if (isTurnOver && budget.hasWaiters && !this.#isArriving(step, sentAt)) return 'preempted';
        await new Promise<void>((resolve) => {
          // After a pause of this process, the replies that wait in its sockets are read first.
          const delayMs = now < deadline ? Math.min(POLL_MS, deadline - now) : POLL_MS;
          const timer = setTimeout(() => setImmediate(resolve), delayMs);
          wake = () => resolve(clearTimeout(timer));
        });
      }
      return 'complete';
    } finally {
      cancel?.();
      budget.release(heldBytes);
    }
  }

  #isOverdue(step: ReadStep, sentAt: number, deadline: number): boolean {
    const now = performance.now();
    if (this.#clientTimeoutMs !== undefined) return now >= deadline;
    if (now >= (step.isTransfer ? sentAt + TRANSFER_TIMEOUTS * this.#timeoutMs : deadline))
      return now >= sentAt + LIMITS.timeoutMs || !this.#isArriving(step, sentAt);
    const reads = now - sentAt < this.#silenceMs ? [] : step.listOpenReads();
    const isConnected = (node: NodeId): boolean => this.#getArrivals(node).connectedAt <= now;
    return reads.length > 0 && !reads.some((read) => this.#hasEnough(read, isConnected));
  }

  /** Whether a read's replicas are alive, and its reply may be part of a large message or wait behind one. */
  #isArriving(step: ReadStep, sentAt: number): boolean {
    const since = performance.now() - this.#queue.defaultTimeoutMs / 2;
    // A message is lost with its connection.
    const mayReply = (node: NodeId): boolean =>
      this.#getArrivals(node).connectedAt <= sentAt && this.#isHeard(node, sentAt);
    const alive = step.listOpenReads().filter((read) => this.#hasEnough(read, mayReply));
    return this.#listReplicas(alive).some((node) => this.#getArrivals(node).largeAt > since);
  }

  #getArrivals(node: NodeId): Readonly<Arrivals> {
    return node === this.#getRuntime()?.core?.id ? OWN_ARRIVALS : this.#queue.peers.getArrivals(node);
  }

  #isHeard(node: NodeId, since: number): boolean {
    return this.#getArrivals(node).anyAt > since;
  }

  #hasEnough(read: Operation, isUp: (node: NodeId) => boolean): boolean {
    const replicas = this.#listReplicas([read]);
    // During a ring change, the replicas that are in both rings can be a quorum of each.
    const oneRing = Math.min(replicas.length, this.#getRuntime()?.replicationFactor ?? 0);
    return replicas.filter(isUp).length > (read.level === 'one' ? 0 : oneRing / 2);
  }

  #listReplicas(reads: readonly Operation[]): readonly NodeId[] {
    return reads.flatMap(({ key }) => this.#getRuntime()?.core?.getReplicas(key) ?? []);
  }
}
