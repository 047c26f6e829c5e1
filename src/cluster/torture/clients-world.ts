import { assert } from '../../base/lib/assert.ts';
import { requestId } from '../../base/model/ids.ts';
import { type Operation, type OperationResult, writtenValue } from '../../base/model/operation.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../base/model/transaction.ts';
import type { AtomicClientsWorld, CallEvent } from '../../sim/clients/atomic-clients.ts';
import type { Clients } from '../../sim/clients/clients.ts';
import type { ClientOperation, ClientsWorld } from '../../sim/clients/clients-world.ts';
import type { Host, RealCluster } from './real-cluster.ts';
import { sendAtomic } from './send-atomic.ts';
import { sendAttempt } from './send-attempt.ts';

/** The client number in the timeout event of a request that no workload client sent. */
const SCRIPTED_CLIENT = 0;

/** The sender of a request, and the callbacks for its outcome. */
interface RequestSender {
  /** The workload client's number; undefined for a request that the scenario scripts directly. */
  readonly client: number | undefined;
  readonly onReply: (outcome: OperationResult) => void;
  readonly onTimeout: () => void;
}

/**
 * The environment (`ClientsWorld`) in which the simulator's workload clients run against a real cluster: HTTP
 * requests and real timers. It records every request and reply for the checkers.
 */
export class LiveClientsWorld implements ClientsWorld, AtomicClientsWorld {
  readonly #cluster: RealCluster;
  readonly #timeoutMs: number;
  /** Compare-and-set takes an ETag over HTTP, so remember the ETag of each value seen. */
  readonly #etagsByValue = new Map<string, string>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #clients: Clients | undefined;
  #isClosed = false;

  constructor(cluster: RealCluster, timeoutMs: number) {
    this.#cluster = cluster;
    this.#timeoutMs = timeoutMs;
  }

  /** Sets the clients that receive replies and wake-ups. They are created after this object. */
  setClients(clients: Clients): void {
    this.#clients = clients;
  }

  get now(): number {
    return this.#cluster.now;
  }

  /** Includes paused hosts: they accept connections, so a client cannot tell them from slow ones. */
  listRunningHosts(): readonly number[] {
    return this.#cluster.hosts
      .filter(({ state }) => state === 'up' || state === 'paused')
      .map(({ number }) => number);
  }

  /** Sends operations of the workload clients. */
  send(hostNumber: number, operations: readonly ClientOperation[]): void {
    const host = this.#cluster.host(hostNumber);
    for (const { client, request, operation } of operations)
      void this.#sendRequest(host, request, operation, {
        onReply: (outcome) => this.#clients?.handleReply(client, request, outcome),
        onTimeout: () => this.#clients?.handleTimeout(client, request),
        client,
      });
  }

  /** Sends a request that the scenario scripts directly, outside of the workload. */
  sendScriptedRequest(host: Host, request: number, operation: Operation): void {
    const onTimeout = () => this.recordTimeout(SCRIPTED_CLIENT, request);
    void this.#sendRequest(host, request, operation, { onReply: () => {}, onTimeout, client: undefined });
  }

  sendAtomic<Kind extends AtomicKind>(
    host: number,
    kind: Kind,
    request: AtomicRequest<Kind>,
    onResult: (result: AtomicResult<Kind>) => void,
  ): void {
    const target = { address: this.#cluster.host(host).address, timeoutMs: this.#timeoutMs };
    void sendAtomic(this.#cluster.connections, target, kind, request).then(
      (result) => this.#isClosed || onResult(result),
    );
  }

  recordCall(event: CallEvent, host: number): void {
    this.#cluster.record({ ...event, tick: this.#cluster.now, node: this.#cluster.host(host).node });
  }

  sendListing(): void {
    assert(false, 'listings are not part of torture');
  }

  scheduleWake(client: number, afterMs: number): void {
    this.schedule(afterMs, () => this.#clients?.wake(client));
  }

  scheduleTimeout(client: number, request: number, afterMs: number): void {
    this.schedule(afterMs, () => this.#clients?.handleTimeout(client, request));
  }

  recordTimeout(client: number, request: number): void {
    this.#cluster.record({ kind: 'gave-up', tick: this.#cluster.now, request: requestId(request), client });
  }

  openWatch(): void {
    assert(false, 'watches are not part of torture');
  }

  // The remaining methods for watches are never called, because none is ever opened.
  isWatchOpen(): boolean {
    return false;
  }
  addCredit(): void {}
  closeWatch(): void {}
  scheduleWatcher(): void {}

  /** Cancels all timers and ignores any further replies. */
  close(): void {
    this.#isClosed = true;
    for (const timer of this.#timers) clearTimeout(timer);
  }

  async #sendRequest(
    host: Host,
    requestNumber: number,
    scenarioOperation: Operation,
    { onReply, onTimeout, client }: RequestSender,
  ): Promise<void> {
    const cluster = this.#cluster;
    const operation = encodeValues(scenarioOperation);
    const request = requestId(requestNumber);
    const node = host.node;
    // The trace records the written value as `expected`, which is unrelated to `operation.expected` of a cas.
    const event = { kind: 'requested', tick: cluster.now, node, request, operation } as const;
    const eventWithValue = { ...event, expected: writtenValue(operation) };
    cluster.record(client === undefined ? eventWithValue : { ...eventWithValue, client });
    const { outcome, etag } = await sendAttempt(cluster.connections, {
      operation,
      address: host.address,
      idempotencyKey: `${IDEMPOTENCY_KEY_PREFIX}${requestNumber}`,
      timeoutMs: this.#timeoutMs,
      findEtag: (value) => this.#etagsByValue.get(value),
    });
    if (this.#isClosed) return;
    if (outcome === undefined) return onTimeout();
    if (outcome.kind === 'ok' && outcome.value !== null && etag !== undefined)
      this.#etagsByValue.set(outcome.value, etag);
    cluster.record({ kind: 'replied', tick: cluster.now, node, request, outcome });
    onReply(decodeValues(outcome));
  }

  schedule(afterMs: number, callback: () => void): void {
    if (this.#isClosed) return;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      if (!this.#isClosed) callback();
    }, afterMs);
    this.#timers.add(timer);
  }
}

/** Followed by the request number, by which `mergeTraces` finds the request in the nodes' recordings. */
const IDEMPOTENCY_KEY_PREFIX = 'torture-';

/** Returns the request number in an Idempotency-Key, or undefined if the key came from some other client. */
export function parseIdempotencyKey(key: string | undefined): number | undefined {
  return key?.startsWith(IDEMPOTENCY_KEY_PREFIX) === true
    ? Number(key.slice(IDEMPOTENCY_KEY_PREFIX.length))
    : undefined;
}

/** Encodes an operation's values as JSON, which real nodes require. */
function encodeValues(operation: Operation): Operation {
  // Integers of up to 15 digits survive parsing as floats, so they need no quotes.
  const encode = (value: string) => (/^\d{1,15}$/.test(value) ? value : JSON.stringify(value));
  if (operation.kind === 'read' || operation.kind === 'delete') return operation;
  if (operation.kind !== 'cas') return { ...operation, value: encode(operation.value) };
  const encodeNullable = (value: string | null) => (value === null ? null : encode(value));
  return {
    ...operation,
    expected: encodeNullable(operation.expected),
    value: encodeNullable(operation.value),
  };
}

/** The inverse of `encodeValues`, for results. */
function decodeValues(outcome: OperationResult): OperationResult {
  if (outcome.kind !== 'ok' || outcome.value === null) return outcome;
  return { ...outcome, value: String(JSON.parse(outcome.value)) };
}
