import type { Connections } from '../client/connections.ts';
import { requestId } from '../core/ids.ts';
import type { Operation, OperationResult } from '../core/operation.ts';
import { writtenValue } from '../core/operation.ts';
import { tick } from '../core/time.ts';
import type { ClientOperation, Clients, ClientsWorld } from '../hosted/clients/clients.ts';
import { assert } from '../lib/assert.ts';
import type { Host, RealCluster } from './real-cluster.ts';
import { sendAttempt } from './send-attempt.ts';

/** A request without a reply: the client that sent it, and the callbacks for its end. */
interface PendingRequest {
  /** Undefined for requests that are acts of the scenario. */
  readonly client: number | undefined;
  readonly onReply: (outcome: OperationResult) => void;
  readonly onTimeout: () => void;
}

/** Runs the clients of a scenario against real nodes, over HTTP and in real time. */
export class LiveClientsWorld implements ClientsWorld {
  readonly #cluster: RealCluster;
  readonly #connections: Connections;
  readonly #timeoutMs: number;
  readonly #etags = new Map<string, string>();
  readonly #timers = new Set<NodeJS.Timeout>();
  #clients: Clients | undefined;
  #closed = false;

  constructor(cluster: RealCluster, connections: Connections, timeoutMs: number) {
    this.#cluster = cluster;
    this.#connections = connections;
    this.#timeoutMs = timeoutMs;
  }

  /** Sets the receiver of replies. */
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

  send(number: number, operations: readonly ClientOperation[]): void {
    const host = this.#cluster.host(number);
    for (const { client, request, operation } of operations)
      void this.#sendRequest(host, request, operation, {
        onReply: (outcome) => this.#clients?.handleReply(client, request, outcome),
        onTimeout: () => this.#clients?.handleTimeout(client, request),
        client,
      });
  }

  /** Sends a request that is an act of the scenario, not part of its workload. */
  request(host: Host, request: number, operation: Operation): void {
    const onTimeout = () => this.recordTimeout(0, request);
    void this.#sendRequest(host, request, operation, { onReply: () => {}, onTimeout, client: undefined });
  }

  sendListing(): void {
    assert(false, 'listings are not part of torture');
  }

  scheduleWake(client: number, after: number): void {
    this.#schedule(after, () => this.#clients?.wake(client));
  }

  scheduleTimeout(client: number, request: number, after: number): void {
    this.#schedule(after, () => this.#clients?.handleTimeout(client, request));
  }

  recordTimeout(client: number, request: number): void {
    this.#cluster.record({ kind: 'gave-up', tick: tick(this.now), request: requestId(request), client });
  }

  isOpen(): boolean {
    return false;
  }

  openWatch(): void {
    assert(false, 'watches are not part of torture');
  }

  // Never called, since there are no watches.
  addCredit(): void {}
  closeWatch(): void {}
  scheduleWatcher(): void {}

  /** Sends no more requests, and ignores further replies. */
  close(): void {
    this.#closed = true;
    for (const timer of this.#timers) clearTimeout(timer);
  }

  async #sendRequest(
    host: Host,
    number: number,
    requested: Operation,
    { onReply, onTimeout, client }: PendingRequest,
  ): Promise<void> {
    const cluster = this.#cluster;
    const operation = withJsonValues(requested);
    const request = requestId(number);
    const node = host.node;
    const event = { kind: 'requested', tick: tick(this.now), node, request, operation } as const;
    const expected = writtenValue(operation);
    cluster.record(client === undefined ? { ...event, expected } : { ...event, expected, client });
    host.openRequests += 1;
    const { outcome, etag } = await sendAttempt(this.#connections, {
      operation,
      address: host.address,
      idempotencyKey: formatIdempotencyKey(number),
      timeoutMs: this.#timeoutMs,
      findEtag: (value) => this.#etags.get(value),
    });
    host.openRequests -= 1;
    if (this.#closed) return;
    if (outcome === undefined) return onTimeout();
    if (outcome.kind === 'ok' && outcome.value !== null && etag !== undefined)
      this.#etags.set(outcome.value, etag);
    cluster.record({ kind: 'replied', tick: tick(this.now), node, request, outcome });
    onReply(withoutJsonValues(outcome));
  }

  #schedule(afterMs: number, callback: () => void): void {
    if (this.#closed) return;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      if (!this.#closed) callback();
    }, afterMs);
    this.#timers.add(timer);
  }
}

const KEY_PREFIX = 'torture-';

/** The Idempotency-Key of a request, by which it is found in flight records. */
function formatIdempotencyKey(request: number): string {
  return `${KEY_PREFIX}${request}`;
}

/** @returns undefined for keys of other clients */
export function parseIdempotencyKey(key: string | undefined): number | undefined {
  return key?.startsWith(KEY_PREFIX) === true ? Number(key.slice(KEY_PREFIX.length)) : undefined;
}

/**
 * Converts the text of each value to JSON, which nodes store: numbers stay as they are, other texts get quotes.
 */
function withJsonValues(operation: Operation): Operation {
  const toJson = (value: string | null) =>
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

/** Converts a JSON value from a node back to the text in the scenario. */
function withoutJsonValues(outcome: OperationResult): OperationResult {
  if (outcome.kind !== 'ok' || outcome.value === null) return outcome;
  return { ...outcome, value: String(JSON.parse(outcome.value)) };
}
