import type { Connections } from '../client/connections.ts';
import { requestId } from '../core/ids.ts';
import type { Operation, OperationResult } from '../core/operation.ts';
import { writtenValue } from '../core/operation.ts';
import { tick } from '../core/time.ts';
import type { ClientOperation, Clients, ClientsWorld } from '../hosted/clients/clients.ts';
import { assert } from '../lib/assert.ts';
import type { Host, RealCluster } from './real-cluster.ts';
import { sendAttempt } from './send-attempt.ts';

/** The client number in the timeout event of a request that no workload client sent. */
const SCRIPTED_CLIENT = 0;

/** The sender of a request, and the callbacks for its outcome. */
interface PendingRequest {
  /** The workload client's number; undefined for a request that the scenario scripts directly. */
  readonly client: number | undefined;
  readonly onReply: (outcome: OperationResult) => void;
  readonly onTimeout: () => void;
}

/**
 * Runs the simulator's workload clients (`Clients`) against a real cluster. It implements the environment
 * that they expect with HTTP requests and real timers, and records every request and reply for the checkers.
 */
export class LiveClientsWorld implements ClientsWorld {
  readonly #cluster: RealCluster;
  readonly #connections: Connections;
  readonly #timeoutMs: number;
  /** Compare-and-set takes an ETag over HTTP, so remember the ETag of each value seen. */
  readonly #etagsByValue = new Map<string, string>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #clients: Clients | undefined;
  #isClosed = false;

  constructor(cluster: RealCluster, connections: Connections, timeoutMs: number) {
    this.#cluster = cluster;
    this.#connections = connections;
    this.#timeoutMs = timeoutMs;
  }

  /** Sets the clients that receive replies and wake-ups. They are created after this object. */
  setClients(clients: Clients): void {
    this.#clients = clients;
  }

  get now(): number {
    return this.#cluster.now;
  }

  reachable(): readonly number[] {
    return this.#cluster.hosts
      .filter(({ state }) => state === 'up' || state === 'paused')
      .map(({ number }) => number);
  }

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
  request(host: Host, request: number, operation: Operation): void {
    const onTimeout = () => this.recordTimeout(SCRIPTED_CLIENT, request);
    void this.#sendRequest(host, request, operation, { onReply: () => {}, onTimeout, client: undefined });
  }

  sendListing(): void {
    assert(false, 'listings are not part of torture');
  }

  scheduleWake(client: number, afterMs: number): void {
    this.#schedule(afterMs, () => this.#clients?.wake(client));
  }

  scheduleTimeout(client: number, request: number, afterMs: number): void {
    this.#schedule(afterMs, () => this.#clients?.handleTimeout(client, request));
  }

  recordTimeout(client: number, request: number): void {
    this.#cluster.record({ kind: 'gave-up', tick: tick(this.now), request: requestId(request), client });
  }

  openWatch(): void {
    assert(false, 'watches are not part of torture');
  }

  // The remaining methods for watches are never called, because none is ever opened.
  isOpen(): boolean {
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
    { onReply, onTimeout, client }: PendingRequest,
  ): Promise<void> {
    const cluster = this.#cluster;
    const operation = withJsonValues(scenarioOperation);
    const request = requestId(requestNumber);
    const node = host.node;
    const event = { kind: 'requested', tick: tick(this.now), node, request, operation } as const;
    // The trace's name for the value that a request writes.
    const expected = writtenValue(operation);
    cluster.record(client === undefined ? { ...event, expected } : { ...event, expected, client });
    const { outcome, etag } = await sendAttempt(this.#connections, {
      operation,
      address: host.address,
      idempotencyKey: formatIdempotencyKey(requestNumber),
      timeoutMs: this.#timeoutMs,
      findEtag: (value) => this.#etagsByValue.get(value),
    });
    if (this.#isClosed) return;
    if (outcome === undefined) return onTimeout();
    if (outcome.kind === 'ok' && outcome.value !== null && etag !== undefined)
      this.#etagsByValue.set(outcome.value, etag);
    cluster.record({ kind: 'replied', tick: tick(this.now), node, request, outcome });
    onReply(withoutJsonValues(outcome));
  }

  #schedule(afterMs: number, callback: () => void): void {
    if (this.#isClosed) return;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      if (!this.#isClosed) callback();
    }, afterMs);
    this.#timers.add(timer);
  }
}

const IDEMPOTENCY_KEY_PREFIX = 'torture-';

/**
 * Returns the Idempotency-Key for a request. `mergeTraces` uses it to find the request in the nodes'
 * recordings.
 */
function formatIdempotencyKey(request: number): string {
  return `${IDEMPOTENCY_KEY_PREFIX}${request}`;
}

/** Returns the request number in an Idempotency-Key, or undefined if the key came from some other client. */
export function parseIdempotencyKey(key: string | undefined): number | undefined {
  return key?.startsWith(IDEMPOTENCY_KEY_PREFIX) === true
    ? Number(key.slice(IDEMPOTENCY_KEY_PREFIX.length))
    : undefined;
}

/**
 * Encodes an operation's values as JSON, which real nodes require. Integers stay as they are; other text is
 * quoted.
 */
function withJsonValues(operation: Operation): Operation {
  const toJson = (value: string | null) =>
    // Integers of up to 15 digits survive parsing as floats unchanged.
    value === null || /^\d{1,15}$/.test(value) ? value : JSON.stringify(value);
  switch (operation.kind) {
    case 'cas':
      return { ...operation, expected: toJson(operation.expected), value: toJson(operation.value) };
    case 'read':
    case 'delete':
      return operation;
    default:
      return { ...operation, value: toJson(operation.value) ?? '' };
  }
}

/** The inverse of `withJsonValues`, for results. */
function withoutJsonValues(outcome: OperationResult): OperationResult {
  if (outcome.kind !== 'ok' || outcome.value === null) return outcome;
  return { ...outcome, value: String(JSON.parse(outcome.value)) };
}
