import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import { Dice, type RandomStream } from '../../base/lib/random.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../base/model/transaction.ts';
import type { CallBody } from '../scenario/maelstrom/call-workload.ts';
import type { WorkloadPlan } from '../scenario/workload.ts';
import { type ClusterClient, numberSession, type Route } from './cluster-client.ts';
import { runScript, type Script, sleep } from './script.ts';

/** What `AtomicClients` need from the simulator, or from a real cluster. */
export interface AtomicClientsWorld {
  readonly now: number;
  listRunningHosts(): readonly number[];
  /** Sends a request of transactions or locks to the store. `onResult` is called at most once. */
  sendAtomic?<Kind extends AtomicKind>(
    host: number,
    kind: Kind,
    request: AtomicRequest<Kind>,
    onResult: (result: AtomicResult<Kind>) => void,
  ): void;
  /** Set in place of `sendAtomic` if an adapter does whole calls. A call that times out is `unknown`. */
  sendCall?(route: Route, body: CallBody, onOutcome: (outcome: CallOutcome) => void): void;
  schedule(delayTicks: number, callback: () => void): void;
  recordCall(event: CallEvent, host: number): void;
}

/** A `called` or `returned` event of the trace, without its tick and node. */
export type CallEvent =
  | { readonly kind: 'called'; readonly client: number; readonly call: number; readonly text: string }
  | { readonly kind: 'returned'; readonly client: number; readonly call: number; readonly text?: string };

/** The end of a call: the fields of its reply, or that it did not happen, or that nobody knows. */
export type CallOutcome = { readonly [name: string]: Json } | 'failed' | 'unknown';

/** Maelstrom's error `abort`, which says that a request had no effect. */
const ABORT_CODE = 14;

/** One turn of one client. Calls are recorded as Maelstrom's clients do, so the same checkers read them. */
export class Turn {
  readonly plan: WorkloadPlan;
  readonly dice: Dice;
  /** Counts the turns of all clients, from 1. */
  readonly number: number;
  readonly #client: number;
  readonly #world: AtomicClientsWorld;
  readonly #nextCall: () => number;
  readonly #fixedHost: number | undefined;
  #host = 1;

  constructor(
    { plan, world, nextCall }: { plan: WorkloadPlan; world: AtomicClientsWorld; nextCall: () => number },
    { client, number, dice, host }: { client: number; number: number; dice: Dice; host?: number },
  ) {
    this.plan = plan;
    this.dice = dice;
    this.number = number;
    this.#client = client;
    this.#world = world;
    this.#nextCall = nextCall;
    this.#fixedHost = host;
  }

  get hasAdapter(): boolean {
    return this.#world.sendCall !== undefined;
  }

  /**
   * Makes a call, and records it in the trace.
   * @param script the requests by which the built-in store does it. An adapter gets `body` instead.
   */
  *call(body: CallBody, script?: Script<CallOutcome>): Script<CallOutcome> {
    const ids = { client: this.#client, call: this.#nextCall() };
    this.#chooseHost();
    this.#world.recordCall({ kind: 'called', ...ids, text: JSON.stringify(body) }, this.#host);
    const route = { client: this.#client, host: this.#host };
    const outcome = this.hasAdapter
      ? ((yield (resume) => this.#world.sendCall?.(route, body, resume)) as CallOutcome)
      : yield* must(script, 'the requests of', body.type);
    const reply =
      typeof outcome === 'object'
        ? { type: `${body.type}_ok`, ...outcome }
        : { type: 'error', code: ABORT_CODE };
    const text = outcome === 'unknown' ? {} : { text: JSON.stringify(reply) };
    this.#world.recordCall({ kind: 'returned', ...ids, ...text }, this.#host);
    return outcome;
  }

  /**
   * Sends a request, and repeats it at other nodes while it has no definite result. `failed` becomes `unknown`
   * if an earlier attempt may have happened.
   * @param retries must be 0 unless the request is harmless to repeat
   */
  *send<Kind extends AtomicKind>(
    kind: Kind,
    createRequest: (attempt: 'first' | 'repeated') => AtomicRequest<Kind>,
    retries = this.plan.retries,
  ): Script<AtomicResult<Kind>> {
    let isInDoubt = false;
    for (let attempt = 0; attempt <= retries; attempt += 1) {
      if (attempt > 0) this.#chooseHost();
      const request = createRequest(attempt === 0 ? 'first' : 'repeated');
      const result = (yield (resume) => {
        this.#world.schedule(this.plan.timeoutTicks, () => resume({ kind: 'unknown' }));
        this.#world.sendAtomic?.(this.#host, kind, request, resume);
      }) as AtomicResult<Kind>;
      if (result.kind === 'unknown') isInDoubt = true;
      else if (result.kind !== 'failed') return result;
    }
    return { kind: isInDoubt ? 'unknown' : 'failed' };
  }

  pause(ticks: number): Script<void> {
    return sleep(this.#world, ticks);
  }

  #chooseHost(): void {
    const hosts = this.#world.listRunningHosts();
    const ownHost = this.plan.coordinator === 'one' ? hosts[(this.#client - 1) % hosts.length] : undefined;
    this.#host = this.#fixedHost ?? ownHost ?? (hosts.length > 0 ? this.dice.pick(hosts) : this.#host);
  }
}

/** A kind of workload that makes calls. */
export interface AtomicWorkload {
  /** Plays one turn of the load. */
  readonly play: (turn: Turn) => Script<unknown>;
  /** These two implement `ClusterClient`. */
  readonly read: (turn: Turn, key: string) => Script<CallOutcome>;
  readonly write: (turn: Turn) => Script<CallOutcome>;
}

/**
 * Starts the clients of a workload that makes calls. Each plays one turn after the other, until the workload's
 * operations are used up or `lastTick` has passed.
 */
export function startAtomicClients(
  plan: WorkloadPlan,
  world: AtomicClientsWorld,
  options: { readonly stream: RandomStream; readonly lastTick: number; readonly workload: AtomicWorkload },
): ClusterClient {
  const { loop } = plan;
  const { stream, workload } = options;
  let turnCount = 0;
  let callCount = 0;
  let busyCount = 0;
  const shared = { plan, world, nextCall: () => ++callCount };
  function* play(client: number): Script<void> {
    for (let ownTurn = 1; turnCount < plan.operations && world.now <= options.lastTick; ownTurn += 1) {
      const turn = new Turn(shared, { client, number: ++turnCount, dice: new Dice(stream, client, ownTurn) });
      const startTick = world.now;
      busyCount += 1;
      // A call to nobody would be of unknown fate, and so could excuse a loss.
      if (!turn.hasAdapter || world.listRunningHosts().length > 0) yield* workload.play(turn);
      busyCount -= 1;
      yield* turn.pause(
        loop.kind === 'closed'
          ? loop.thinkTicks
          : loop.everyTicks - ((world.now - startTick) % loop.everyTicks),
      );
    }
  }
  function* playAt(route: Route, script: (turn: Turn) => Script<CallOutcome>): Script<boolean> {
    const client = numberSession(plan, route);
    const number = ++turnCount;
    const turn = new Turn(shared, {
      client,
      number,
      dice: new Dice(stream, client, number),
      host: route.host,
    });
    return typeof (yield* script(turn)) === 'object';
  }
  for (let client = 1; client <= plan.clients; client += 1)
    world.schedule(plan.startTick + client - 1, () => runScript(play(client)));
  return {
    isIdle: () => busyCount === 0,
    read: (route, key) => playAt(route, (turn) => workload.read(turn, key)),
    write: (route) => playAt(route, workload.write),
  };
}
