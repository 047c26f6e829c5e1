import type { Key } from '../../core/ids.ts';
import type { KeyPage, Listing } from '../../core/listing/listing.ts';
import type { Operation, OperationResult } from '../../core/operation.ts';
import { must } from '../../lib/assert.ts';
import { hashText } from '../../lib/hash.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import { threshold } from '../../lib/ratio.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { WatchPlan, WorkloadPlan } from '../../scenario/workload.ts';
import type { RandomStreams } from '../../sim/random-streams.ts';
import { drawOperations } from './draw-operation.ts';
import { KnownValues } from './known-values.ts';
import type { WatchersWorld } from './watchers.ts';
import { Watchers } from './watchers.ts';

/** What `Clients` needs from its environment. The simulator's implementation is `RequestQueue`. */
export interface ClientsWorld extends WatchersWorld {
  readonly now: number;
  /** Sends a batch of operations to a host. Each operation gets its own reply. */
  send(host: number, operations: readonly ClientOperation[]): void;
  sendListing(host: number, client: number, request: number, listing: Listing): void;
  /** Calls `Clients.wake(client)` after `delayTicks`. */
  scheduleWake(client: number, delayTicks: number): void;
  /** Calls `Clients.handleTimeout(client, request)` after `delayTicks`. */
  scheduleTimeout(client: number, request: number, delayTicks: number): void;
  recordTimeout(client: number, request: number): void;
}

/** Keys per page when a client lists keys. */
const KEYS_PER_PAGE = 8;

/** An operation with its request ID, and the client number that it has in the trace. */
export interface ClientOperation {
  readonly client: number;
  readonly request: number;
  readonly operation: Operation;
}

interface ClientsOptions {
  readonly random: RandomStreams;
  readonly hostCount: number;
  /** The first request ID to use. */
  readonly firstRequest: number;
  /** No operation starts after this tick, so that the replicas have time to converge. */
  readonly lastTick: number;
}

interface Client {
  readonly number: number;
  /** The client's share of the workload's operations. */
  readonly plannedCount: number;
  /** Number of operations started so far. Each turn adds a whole batch. */
  startedCount: number;
  /** The current turn, counted from 1. */
  turn: number;
  /** Number of times that this turn's operations were sent. */
  attemptCount: number;
  readonly knownValues: KnownValues;
  readonly pendingOperations: ClientOperation[];
  /** The request ID of the key listing that the client is waiting for. */
  pendingListing: number | undefined;
  /** The key after which the next page of the listing starts. */
  cursor: Key | undefined;
}

/** IDs that keep the random draws of one turn independent of each other. `draw-operation.ts` defines more. */
const COORDINATOR_DRAW = 4;
const LISTING_DRAW = 5;

/**
 * The clients of a workload. In each turn, a client generates a batch of operations, sends it to a
 * coordinator, and waits for the replies. It retries if the store was unavailable, but never after an unknown
 * result.
 *
 * Checkers assume that a client has one operation in flight at a time, so each operation of a batch gets its
 * own client number: with C clients, client i also uses i + C, i + 2C, and so on.
 */
export class Clients {
  readonly #plan: WorkloadPlan;
  readonly #world: ClientsWorld;
  readonly #hostCount: number;
  readonly #stream: RandomStream;
  readonly #clients: readonly Client[];
  readonly #lastTick: number;
  readonly #batchSize: number;
  #nextRequest: number;
  /** Clients that only watch keys. */
  readonly watchers: Watchers | undefined;

  constructor(plan: WorkloadPlan, world: ClientsWorld, options: ClientsOptions) {
    this.#plan = plan;
    this.#batchSize = plan.batch ?? 1;
    this.#world = world;
    this.#hostCount = options.hostCount;
    this.#stream = options.random.openStream('clients');
    this.#nextRequest = options.firstRequest;
    this.#lastTick = options.lastTick;
    this.#clients = Array.from({ length: plan.clients }, (_, index) => ({
      number: index + 1,
      // Spread the remainder over the first clients.
      plannedCount:
        Math.floor(plan.operations / plan.clients) + (index < plan.operations % plan.clients ? 1 : 0),
      startedCount: 0,
      turn: 0,
      attemptCount: 0,
      knownValues: new KnownValues(),
      pendingOperations: [],
      pendingListing: undefined,
      cursor: undefined,
    }));
    this.watchers = plan.watch === undefined ? undefined : this.#createWatchers(plan.watch, options.random);
  }

  /**
   * Watchers are numbered after the last client, and take their watch IDs from the same sequence as request
   * IDs.
   */
  #createWatchers(plan: WatchPlan, random: RandomStreams): Watchers {
    const allocateWatchId = () => {
      this.#nextRequest += 1;
      return this.#nextRequest - 1;
    };
    const firstNumber = this.#plan.clients * this.#batchSize + 1;
    return new Watchers(plan, this.#world, {
      stream: random.openStream('watchers'),
      firstNumber,
      allocateWatchId,
    });
  }

  /** Starts the clients, one per tick, beginning at `tick`. */
  start(tick: number): void {
    for (const { number } of this.#clients) this.#world.scheduleWake(number, tick + number - 1);
    this.watchers?.start(tick);
  }

  /** Begins the next turn of a client. */
  wake(clientNumber: number): void {
    if (this.#world.now > this.#lastTick) return;
    const client = this.#getClient(clientNumber);
    const { loop } = this.#plan;
    // An open loop wakes the client at fixed intervals. If it is still busy, the turn is skipped and does not count.
    const isBusy = client.pendingOperations.length > 0 || client.pendingListing !== undefined;
    const remainingAfterTurn = client.plannedCount - client.startedCount - (isBusy ? 0 : this.#batchSize);
    if (loop.kind === 'open' && remainingAfterTurn > 0)
      this.#world.scheduleWake(clientNumber, loop.everyTicks);
    if (isBusy || client.startedCount >= client.plannedCount) return;
    client.startedCount += this.#batchSize;
    client.turn += 1;
    client.attemptCount = 0;
    if (this.#isListingTurn(client)) this.#sendListing(client);
    else this.#send(client, this.#drawBatch(client));
  }

  /** Draws whether the client lists keys in this turn, instead of reading or writing. */
  #isListingTurn({ number, turn }: Client): boolean {
    const { lists: listingShare } = this.#plan;
    return (
      listingShare !== undefined &&
      draw(this.#stream, number, turn, LISTING_DRAW, 0) < threshold(listingShare)
    );
  }

  #drawBatch({ number, turn, knownValues }: Client): readonly Omit<ClientOperation, 'request'>[] {
    const operations = drawOperations(this.#plan, this.#stream, number, turn, knownValues);
    return operations.map((operation, index) => ({ client: number + index * this.#plan.clients, operation }));
  }

  handleReply(clientNumber: number, request: number, result: OperationResult): void {
    const client = this.#getClient(clientNumber);
    const clientOperation = this.#takePendingOperation(client, request);
    if (clientOperation === undefined) return;
    client.knownValues.update(clientOperation.operation, result);
    const isUnavailable = result.kind === 'failed' && result.reason === 'unavailable';
    if (isUnavailable && client.attemptCount <= this.#plan.retries) this.#send(client, [clientOperation]);
    else this.#scheduleNextTurn(client);
  }

  handlePage(clientNumber: number, request: number, page: KeyPage): void {
    const client = this.#getClient(clientNumber);
    if (client.pendingListing !== request) return;
    client.pendingListing = undefined;
    // After a failure, the same page is requested again later.
    if (page.kind === 'ok') client.cursor = page.next;
    this.#scheduleNextTurn(client);
  }

  handleTimeout(clientNumber: number, request: number): void {
    const client = this.#getClient(clientNumber);
    if (client.pendingListing === request) {
      client.pendingListing = undefined;
      this.#scheduleNextTurn(client);
      return;
    }
    const clientOperation = this.#takePendingOperation(client, request);
    if (clientOperation === undefined) return;
    // The operation may or may not have taken effect, so the key's value is no longer known.
    client.knownValues.forget(clientOperation.operation.key);
    this.#world.recordTimeout(clientNumber, request);
    this.#scheduleNextTurn(client);
  }

  #takePendingOperation(client: Client, request: number): ClientOperation | undefined {
    const index = client.pendingOperations.findIndex((operation) => operation.request === request);
    return index === -1 ? undefined : client.pendingOperations.splice(index, 1)[0];
  }

  /** Requests the next page of the workload's keys from a random host. */
  #sendListing(client: Client): void {
    const host = this.#chooseRandomHost(client);
    if (host === undefined) {
      this.#scheduleNextTurn(client);
      return;
    }
    client.pendingListing = this.#nextRequest;
    this.#nextRequest += 1;
    this.#world.scheduleTimeout(client.number, client.pendingListing, this.#plan.timeoutTicks);
    // All keys of a workload begin with k.
    const listing = { prefix: 'k', after: client.cursor, limit: KEYS_PER_PAGE };
    this.#world.sendListing(host, client.number, client.pendingListing, listing);
  }

  #send(client: Client, drawnOperations: readonly Omit<ClientOperation, 'request'>[]): void {
    const [first] = drawnOperations;
    const host = first === undefined ? undefined : this.#chooseCoordinator(client, first.operation);
    const operations = drawnOperations.map(({ client: clientNumber, operation }, index) => ({
      client: clientNumber,
      request: this.#nextRequest + index,
      operation,
    }));
    this.#nextRequest += operations.length;
    client.attemptCount += 1;
    // No coordinator is reachable, so the operations are dropped without being sent.
    if (host === undefined) {
      this.#scheduleNextTurn(client);
      return;
    }
    client.pendingOperations.push(...operations);
    for (const operation of operations)
      this.#world.scheduleTimeout(operation.client, operation.request, this.#plan.timeoutTicks);
    this.#world.send(host, operations);
  }

  /** In a closed loop, schedules the next turn once all replies have arrived. */
  #scheduleNextTurn(client: Client): void {
    if (client.pendingOperations.length > 0) return;
    const { loop } = this.#plan;
    if (loop.kind === 'closed' && client.startedCount < client.plannedCount) {
      this.#world.scheduleWake(client.number, Math.max(1, loop.thinkTicks));
    }
  }

  /** Each attempt draws again, so that a retry can reach another host. */
  #chooseRandomHost({ number, turn, attemptCount }: Client): number | undefined {
    const reachable = this.#world.reachable();
    return reachable[
      scale(draw(this.#stream, number, turn, COORDINATOR_DRAW, attemptCount), reachable.length)
    ];
  }

  #chooseCoordinator(client: Client, operation: Operation): number | undefined {
    const reachable = this.#world.reachable();
    if (reachable.length === 0) return undefined;
    switch (this.#plan.coordinator) {
      case 'any':
        return this.#chooseRandomHost(client);
      case 'one':
        // Each client always uses the same host.
        return chooseFixedHost(client.number - 1, this.#hostCount, reachable);
      case 'owner':
        // Each key always goes to the same host. `>>> 0` makes the hash unsigned.
        return chooseFixedHost(hashText(operation.key, 0) >>> 0, this.#hostCount, reachable);
    }
  }

  /** Also accepts the extra client numbers of a batch. */
  #getClient(clientNumber: number): Client {
    return must(this.#clients[(clientNumber - 1) % this.#clients.length], 'client', clientNumber);
  }
}

/** Maps `index` to a host. Returns undefined while that host is unreachable. */
function chooseFixedHost(index: number, hostCount: number, reachable: readonly number[]): number | undefined {
  const host = (index % hostCount) + 1;
  return reachable.includes(host) ? host : undefined;
}

/**
 * Returns the last tick at which clients may start operations: a quarter of the way into the convergence
 * period after the final heal. Some operations thus run without faults, and the replicas still have time to
 * converge.
 */
export function getLastOperationTick({ heal, endTick }: Scenario): number {
  return heal === undefined ? endTick : heal.at + Math.floor(heal.convergeTicks / 4);
}
