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

/** The functions of the simulator that clients use. */
export interface ClientsWorld extends WatchersWorld {
  readonly now: number;
  /** Sends all operations at once. Each gets its own reply, addressed to its client number. */
  send(host: number, operations: readonly ClientOperation[]): void;
  sendListing(host: number, client: number, request: number, listing: Listing): void;
  /** Calls `wake(client)` after this number of ticks. */
  scheduleWake(client: number, after: number): void;
  /** Calls `handleTimeout(client, request)` after this number of ticks. */
  scheduleTimeout(client: number, request: number, after: number): void;
  recordTimeout(client: number, request: number): void;
}

/** Keys per page when a client lists keys. */
const KEYS_PER_PAGE = 8;

/** An operation with its request number, and the client number that the trace uses for it. */
export interface ClientOperation {
  readonly client: number;
  readonly request: number;
  readonly operation: Operation;
}

interface Client {
  readonly number: number;
  readonly plannedOperations: number;
  /** Number of operations that were begun; a turn begins a whole batch. */
  startedOperations: number;
  /** The current turn, from 1. */
  turn: number;
  /** How often the operations of this turn were sent. */
  attempts: number;
  readonly knownValues: KnownValues;
  readonly openOperations: ClientOperation[];
  /** The listing that the client is waiting for. */
  openListing: number | undefined;
  /** Where the next page of the listing starts. */
  cursor: Key | undefined;
}

/** Purposes of random numbers, which distinguish those of one turn. Those of `drawOperations` are in its file. */
const COORDINATOR_DRAW = 4;
const LISTING_DRAW = 5;

/**
 * The simulated clients of a workload. Each executes its operations one after the other: it chooses a coordinator,
 * waits for the reply, and retries after a definite failure. A write with an unknown result is never retried.
 *
 * In a turn a client sends one batch of operations. Checkers expect that a client waits for one reply at a time, so
 * each operation of a batch has a client number of its own: with C clients, client i also uses i + C, i + 2C …
 */
export class Clients {
  readonly #plan: WorkloadPlan;
  readonly #world: ClientsWorld;
  readonly #hosts: number;
  readonly #stream: RandomStream;
  readonly #clients: readonly Client[];
  readonly #lastTick: number;
  readonly #batchSize: number;
  #nextRequest: number;
  /** Clients that only watch keys. */
  readonly watchers: Watchers | undefined;

  /**
   * @param options.firstRequest the first request number of clients
   * @param options.lastTick no operation starts after this tick, so that no write disturbs the convergence of
   * replicas
   */
  constructor(
    plan: WorkloadPlan,
    world: ClientsWorld,
    options: { random: RandomStreams; hosts: number; firstRequest: number; lastTick: number },
  ) {
    this.#plan = plan;
    this.#batchSize = plan.batch ?? 1;
    this.#world = world;
    this.#hosts = options.hosts;
    this.#stream = options.random.openStream('clients');
    this.#nextRequest = options.firstRequest;
    this.#lastTick = options.lastTick;
    this.#clients = Array.from({ length: plan.clients }, (_, index) => ({
      number: index + 1,
      plannedOperations:
        Math.floor(plan.operations / plan.clients) + (index < plan.operations % plan.clients ? 1 : 0),
      startedOperations: 0,
      turn: 0,
      attempts: 0,
      knownValues: new KnownValues(),
      openOperations: [],
      openListing: undefined,
      cursor: undefined,
    }));
    this.watchers = plan.watch === undefined ? undefined : this.#createWatchers(plan.watch, options.random);
  }

  /** Watchers are numbered after the last client. */
  #createWatchers(plan: WatchPlan, random: RandomStreams): Watchers {
    const takeRequestNumber = () => {
      this.#nextRequest += 1;
      return this.#nextRequest - 1;
    };
    const firstNumber = this.#plan.clients * this.#batchSize + 1;
    return new Watchers(plan, this.#world, {
      stream: random.openStream('watchers'),
      firstNumber,
      nextNumber: takeRequestNumber,
    });
  }

  /** Starts one client per tick, from `tick` on. */
  start(tick: number): void {
    for (const { number } of this.#clients) this.#world.scheduleWake(number, tick + number - 1);
    this.watchers?.start(tick);
  }

  /** Begins the next turn of a client. */
  wake(number: number): void {
    if (this.#world.now > this.#lastTick) return;
    const client = this.#getClient(number);
    const { loop } = this.#plan;
    // A turn is skipped, and does not count, if the client is still busy.
    const isBusy = client.openOperations.length > 0 || client.openListing !== undefined;
    const remaining = client.plannedOperations - client.startedOperations - (isBusy ? 0 : this.#batchSize);
    if (loop.kind === 'open' && remaining > 0) this.#world.scheduleWake(number, loop.everyTicks);
    // In an open loop, turns come at fixed times. A client sends only one request at a time, so turns in
    // between are skipped.
    if (isBusy || client.startedOperations >= client.plannedOperations) return;
    client.startedOperations += this.#batchSize;
    client.turn += 1;
    client.attempts = 0;
    const { lists } = this.#plan;
    if (lists !== undefined && draw(this.#stream, number, client.turn, LISTING_DRAW, 0) < threshold(lists)) {
      this.#sendListing(client);
      return;
    }
    this.#send(
      client,
      drawOperations(this.#plan, this.#stream, number, client.turn, client.knownValues).map(
        (operation, index) => ({
          client: number + index * this.#plan.clients,
          operation,
        }),
      ),
    );
  }

  handleReply(number: number, request: number, result: OperationResult): void {
    const client = this.#getClient(number);
    const finished = this.#removeOpenOperation(client, request);
    if (finished === undefined) return;
    client.knownValues.update(finished.operation, result);
    const isUnavailable = result.kind === 'failed' && result.reason === 'unavailable';
    if (isUnavailable && client.attempts <= this.#plan.retries) this.#send(client, [finished]);
    else this.#scheduleNextTurn(client);
  }

  handlePage(number: number, request: number, page: KeyPage): void {
    const client = this.#getClient(number);
    if (client.openListing !== request) return;
    client.openListing = undefined;
    // After a failure, the same page is requested again later.
    if (page.kind === 'ok') client.cursor = page.next;
    this.#scheduleNextTurn(client);
  }

  handleTimeout(number: number, request: number): void {
    const client = this.#getClient(number);
    if (client.openListing === request) {
      client.openListing = undefined;
      this.#scheduleNextTurn(client);
      return;
    }
    const finished = this.#removeOpenOperation(client, request);
    if (finished === undefined) return;
    client.knownValues.forget(finished.operation.key);
    this.#world.recordTimeout(number, request);
    this.#scheduleNextTurn(client);
  }

  #removeOpenOperation(client: Client, request: number): ClientOperation | undefined {
    const index = client.openOperations.findIndex((operation) => operation.request === request);
    return index === -1 ? undefined : client.openOperations.splice(index, 1)[0];
  }

  /** Requests a page of all keys of the workload. */
  #sendListing(client: Client): void {
    const reachable = this.#world.reachable();
    const host =
      reachable[scale(draw(this.#stream, client.number, client.turn, COORDINATOR_DRAW, 0), reachable.length)];
    if (host === undefined) {
      this.#scheduleNextTurn(client);
      return;
    }
    client.openListing = this.#nextRequest;
    this.#nextRequest += 1;
    this.#world.scheduleTimeout(client.number, client.openListing, this.#plan.timeoutTicks);
    // All keys of a workload begin with k.
    const listing = { prefix: 'k', after: client.cursor, limit: KEYS_PER_PAGE };
    this.#world.sendListing(host, client.number, client.openListing, listing);
  }

  #send(client: Client, drawnOperations: readonly Omit<ClientOperation, 'request'>[]): void {
    const [first] = drawnOperations;
    const host = first === undefined ? undefined : this.#chooseCoordinator(client, first.operation);
    const operations = drawnOperations.map(({ client: name, operation }, index) => ({
      client: name,
      request: this.#nextRequest + index,
      operation,
    }));
    this.#nextRequest += operations.length;
    client.attempts += 1;
    // No node can reply, so the operation never started.
    if (host === undefined) {
      this.#scheduleNextTurn(client);
      return;
    }
    client.openOperations.push(...operations);
    for (const operation of operations)
      this.#world.scheduleTimeout(operation.client, operation.request, this.#plan.timeoutTicks);
    this.#world.send(host, operations);
  }

  /** Waits before the next turn, once all replies are there. */
  #scheduleNextTurn(client: Client): void {
    if (client.openOperations.length > 0) return;
    const { loop } = this.#plan;
    if (loop.kind === 'closed' && client.startedOperations < client.plannedOperations) {
      this.#world.scheduleWake(client.number, Math.max(1, loop.thinkTicks));
    }
  }

  #chooseCoordinator(client: Client, operation: Operation): number | undefined {
    const reachable = this.#world.reachable();
    if (reachable.length === 0) return undefined;
    switch (this.#plan.coordinator) {
      case 'any':
        return reachable[
          scale(
            draw(this.#stream, client.number, client.turn, COORDINATOR_DRAW, client.attempts),
            reachable.length,
          )
        ];
      case 'one':
        return chooseFixedHost(client.number - 1, this.#hosts, reachable);
      case 'owner':
        return chooseFixedHost(hashText(operation.key, 0) >>> 0, this.#hosts, reachable);
    }
  }

  #getClient(number: number): Client {
    return must(this.#clients[(number - 1) % this.#clients.length], 'client', number);
  }
}

/** Always chooses the same host, or none while it is unreachable. */
function chooseFixedHost(index: number, hosts: number, reachable: readonly number[]): number | undefined {
  const host = (index % hosts) + 1;
  return reachable.includes(host) ? host : undefined;
}

/**
 * The last tick at which clients start operations: a quarter of the time between healing and the end. So some
 * operations run after all faults have ended, and replicas then have time to converge.
 */
export function getLastOperationTick({ heal, endTick }: Scenario): number {
  return heal === undefined ? endTick : heal.at + Math.floor(heal.convergeTicks / 4);
}
