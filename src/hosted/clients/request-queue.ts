import type { RequestId } from '../../core/ids.ts';
import { requestId } from '../../core/ids.ts';
import type { Request } from '../../core/input.ts';
import type { KeyPage, Listing } from '../../core/listing/listing.ts';
import type { Operation, OperationResult } from '../../core/operation.ts';
import { writtenValue } from '../../core/operation.ts';
import type { WatchEvent } from '../../core/watch/watch-event.ts';
import { must } from '../../lib/assert.ts';
import type { Tick } from '../../lib/numbers.ts';
import type { Act } from '../../scenario/act.ts';
import type { Host } from '../../sim/host.ts';
import type { ExternalRequests } from '../../sim/hosting.ts';
import type { World } from '../../sim/world.ts';
import type { Recorder } from '../../trace/recorder.ts';
import type { ClientInput, ServedNode } from '../served-node.ts';
import type { ClientOperation, Clients, ClientsWorld } from './clients.ts';
import type { WatchRequest } from './watchers.ts';

type ServedHost = Host<ServedNode>;

/** The purposes of timers of clients and watchers. */
const TIMER_KIND = { wake: 0, expire: 1, checkCoordinator: 2, consumed: 3 } as const;

/**
 * Connects simulated clients with simulated nodes. Passes requests of clients to hosts and replies to clients, records
 * both in the trace, and knows which client waits for which reply.
 */
export class RequestQueue implements ClientsWorld, ExternalRequests<ServedNode> {
  readonly #world: World<ServedNode>;
  readonly #recorder: Recorder;
  #clients: Clients | undefined;
  /** For each watch its host, and the number of starts of that host when the watch began. */
  readonly #watchLocations = new Map<number, { readonly host: ServedHost; readonly boots: number }>();
  /** For operations of a workload, the client that waits for the reply. */
  readonly #clientByRequest = new Map<number, number>();

  constructor(world: World<ServedNode>, recorder: Recorder) {
    this.#world = world;
    this.#recorder = recorder;
  }

  /** Sets the clients that receive replies. Replies to the scenario's own requests need none. */
  setClients(clients: Clients): void {
    this.#clients = clients;
  }

  get now(): Tick {
    return this.#world.now;
  }

  reachable(): readonly number[] {
    return this.#world.hosts
      .filter(({ state }) => state === 'up' || state === 'paused')
      .map(({ number }) => number);
  }

  /** Sends a request of the scenario itself. */
  play({ request, operation, expected }: Extract<Act, { kind: 'request' }>, host: ServedHost): void {
    this.#recordRequest(host, request, operation, expected);
    const clientRequest: ClientInput = { kind: 'requested', request: requestId(request), operation };
    this.#world.request(host, (node, now) => node.request(clientRequest, now));
  }

  /**
   * A client may retry while the node that rejected it is still executing its step, so the request is delivered
   * after that step.
   */
  send(number: number, operations: readonly ClientOperation[]): void {
    const host = this.#world.host(number);
    const requests = operations.map(({ client, request, operation }): Request => {
      this.#clientByRequest.set(request, client);
      this.#recordRequest(host, request, operation, writtenValue(operation), client);
      return { request: requestId(request), operation };
    });
    const [first] = requests;
    if (first === undefined) return;
    this.#deliverNext(
      host,
      requests.length === 1
        ? { kind: 'requested', request: first.request, operation: first.operation }
        : { kind: 'requested-many', requests },
    );
  }

  sendListing(number: number, client: number, requestNumber: number, listing: Listing): void {
    const host = this.#world.host(number);
    const [tick, request] = [this.now, requestId(requestNumber)];
    this.#clientByRequest.set(requestNumber, client);
    host.openRequests += 1;
    this.#recorder.rare({ kind: 'keys-requested', tick, node: host.nodeId, request, listing, client });
    this.#deliverNext(host, { kind: 'requested-keys', request, listing });
  }

  openWatch(number: number, watchNumber: number, { client, ...request }: WatchRequest): void {
    const host = this.#world.host(number);
    const [tick, watch] = [this.now, requestId(watchNumber)];
    const { credit, ...recordedFields } = request;
    this.#watchLocations.set(watchNumber, { host, boots: host.boots });
    this.#recorder.rare({
      kind: 'watch-opened',
      tick,
      node: host.nodeId,
      watch,
      ...recordedFields,
      client,
    });
    this.#deliverNext(host, { kind: 'watched', watch, ...request });
  }

  isOpen(watch: number): boolean {
    const location = this.#watchLocations.get(watch);
    return (
      location !== undefined && location.host.state !== 'crashed' && location.host.boots === location.boots
    );
  }

  addCredit(watchNumber: number, more: number): void {
    const location = this.#watchLocations.get(watchNumber);
    if (location !== undefined)
      this.#deliverNext(location.host, { kind: 'watch-wanted', watch: requestId(watchNumber), more });
  }

  closeWatch(watchNumber: number): void {
    const location = must(this.#watchLocations.get(watchNumber), 'watch', watchNumber);
    const watch = requestId(watchNumber);
    if (this.isOpen(watchNumber)) this.#deliverNext(location.host, { kind: 'unwatched', watch });
    this.#watchLocations.delete(watchNumber);
    this.#recorder.rare({ kind: 'watch-closed', tick: this.now, node: location.host.nodeId, watch });
  }

  scheduleWatcher(watcher: number, after: number, watch?: number): void {
    if (watch === undefined) this.#world.scheduleRequestEvent(after, TIMER_KIND.checkCoordinator, watcher, 0);
    else this.#world.scheduleRequestEvent(after, TIMER_KIND.consumed, watcher, watch);
  }

  scheduleWake(client: number, after: number): void {
    this.#world.scheduleRequestEvent(after, TIMER_KIND.wake, client, 0);
  }

  scheduleTimeout(client: number, request: number, after: number): void {
    this.#world.scheduleRequestEvent(after, TIMER_KIND.expire, client, request);
  }

  eventDue(timer: number, client: number, request: number): void {
    const clients = this.#clients;
    if (timer === TIMER_KIND.wake) clients?.wake(client);
    else if (timer === TIMER_KIND.expire) clients?.handleTimeout(client, request);
    else if (timer === TIMER_KIND.checkCoordinator) clients?.watchers?.checkCoordinator(client);
    else clients?.watchers?.handleConsumed(client, request);
  }

  recordTimeout(client: number, request: number): void {
    this.#recorder.rare({ kind: 'gave-up', tick: this.now, request: requestId(request), client });
  }

  // Called by the node that is executing a step.

  reply(host: Host, request: RequestId, outcome: OperationResult): void {
    this.#recorder.rare({ kind: 'replied', tick: this.now, node: host.nodeId, request, outcome });
    const client = this.#removeRequest(host, request);
    if (client !== undefined) this.#clients?.handleReply(client, request, outcome);
  }

  replyKeys(host: Host, request: RequestId, page: KeyPage): void {
    this.#recorder.rare({ kind: 'keys-replied', tick: this.now, node: host.nodeId, request, page });
    const client = this.#removeRequest(host, request);
    if (client !== undefined) this.#clients?.handlePage(client, request, page);
  }

  deliver(host: Host, watch: RequestId, event: WatchEvent): void {
    this.#recorder.rare({ kind: 'watch-told', tick: this.now, node: host.nodeId, watch, told: event });
    this.#clients?.watchers?.notify(watch, event);
  }

  #recordRequest(
    host: Host,
    number: number,
    operation: Operation,
    expected: string | null,
    client?: number,
  ): void {
    host.openRequests += 1;
    const [tick, request] = [this.now, requestId(number)];
    const event = { kind: 'requested', tick, node: host.nodeId, request, operation, expected } as const;
    this.#recorder.rare(client === undefined ? event : { client, ...event });
  }

  #deliverNext(host: ServedHost, request: ClientInput): void {
    this.#world.requestNext(host, (node, now) => node.request(request, now));
  }

  /** @returns the client that waits for the reply */
  #removeRequest(host: Host, request: RequestId): number | undefined {
    host.openRequests -= 1;
    const client = this.#clientByRequest.get(request);
    this.#clientByRequest.delete(request);
    return client;
  }
}
