import { must } from '../../base/lib/assert.ts';
import { Dice } from '../../base/lib/random.ts';
import { runScript, type Script, sleep } from '../../base/lib/script.ts';
import type { AtomicKind, AtomicRequest, AtomicResult } from '../../base/model/transaction.ts';
import type { Plan } from '../plan.ts';
import type { AdapterFunction } from '../workloads/adapter-function.ts';
import type { CallOutcome, Turn } from '../workloads/workload.ts';
import { FIRST_BURST_ID, findAtomicWorkload } from '../workloads/workload-plan.ts';
import type { RandomStreams } from '../world/random-streams.ts';
import { getLastOperationTick } from './clients.ts';
import { type ClusterClient, numberSession, type Route } from './cluster-client.ts';
import { findFixedHost } from './fixed-host.ts';

/** What `AtomicClients` need from the simulator, or from a real cluster. */
export interface AtomicClientsWorld {
  readonly now: number;
  /** While this is set, the clients begin no turn. */
  readonly holdsLoad?: boolean;
  /** The clients that wait for a reply in a burst. */
  readonly lentClients?: ReadonlySet<number>;
  listRunningHosts(): readonly number[];
  /** Sends a request of transactions or locks to the store. `onResult` is called at most once. */
  sendAtomic?<Kind extends AtomicKind>(
    host: number,
    kind: Kind,
    request: AtomicRequest<Kind>,
    onResult: (result: AtomicResult<Kind>) => void,
  ): void;
  /** Set in place of `sendAtomic` if an adapter does whole calls. A call that times out is `unknown`. */
  sendCall?(
    route: Route,
    call: AdapterFunction<CallOutcome>,
    onOutcome: (outcome: CallOutcome) => void,
  ): void;
  schedule(delayTicks: number, callback: () => void): void;
  recordCall(event: CallEvent, host: number): void;
}

/** A `called` or `returned` event of the trace, without its tick and node. */
export type CallEvent =
  | { readonly kind: 'called'; readonly client: number; readonly call: number; readonly text: string }
  | { readonly kind: 'returned'; readonly client: number; readonly call: number; readonly text?: string };

/** Maelstrom's error `abort`, which says that a request had no effect. */
const ABORT_CODE = 14;

/**
 * Calls are recorded as Maelstrom's clients do, so the same checkers read them.
 * @param nextHost is asked before each call and each retry
 */
function createTurn(
  world: AtomicClientsWorld,
  { plan, dice, number, client }: Pick<Turn, 'plan' | 'dice' | 'number'> & { readonly client: number },
  nextCall: () => number,
  nextHost: () => number | undefined,
): Turn {
  const hasAdapter = world.sendCall !== undefined;
  let host = 1;
  return {
    plan,
    dice,
    number,
    hasAdapter,
    pause: (ticks) => sleep(world, ticks),
    *call(body, byAdapter, byStore) {
      const ids = { client, call: nextCall() };
      host = nextHost() ?? host;
      world.recordCall({ kind: 'called', ...ids, text: JSON.stringify(body) }, host);
      const route = { client, host };
      const outcome = hasAdapter
        ? ((yield (resume) => world.sendCall?.(route, must(byAdapter, 'a function'), resume)) as CallOutcome)
        : yield* must(byStore, 'the requests of', body.type);
      const reply =
        typeof outcome === 'object'
          ? { type: `${body.type}_ok`, ...outcome }
          : { type: 'error', code: ABORT_CODE };
      const text = outcome === 'unknown' ? {} : { text: JSON.stringify(reply) };
      world.recordCall({ kind: 'returned', ...ids, ...text }, host);
      return outcome;
    },
    *send<Kind extends AtomicKind>(
      kind: Kind,
      createRequest: (attempt: 'first' | 'repeated') => AtomicRequest<Kind>,
      retries = plan.retries,
    ): Script<AtomicResult<Kind>> {
      let isInDoubt = false;
      for (let attempt = 0; attempt <= retries; attempt += 1) {
        if (attempt > 0) host = nextHost() ?? host;
        const request = createRequest(attempt === 0 ? 'first' : 'repeated');
        const result = (yield (resume) => {
          world.schedule(plan.timeoutTicks, () => resume({ kind: 'unknown' }));
          world.sendAtomic?.(host, kind, request, resume);
        }) as AtomicResult<Kind>;
        if (result.kind === 'unknown') isInDoubt = true;
        else if (result.kind !== 'failed') return result;
      }
      return { kind: isInDoubt ? 'unknown' : 'failed' };
    },
  };
}

/**
 * Starts the clients of a workload that makes calls. Each plays one turn after the other, until the workload's
 * operations or its time are used up.
 * @param origin the tick from which the scenario counts
 * @param hosts those that may get calls at some time in the run
 */
export function startAtomicClients(
  scenario: Plan,
  world: AtomicClientsWorld,
  random: RandomStreams,
  origin = 0,
  hosts: readonly number[] = scenario.hosts.map(({ number }) => number),
): ClusterClient {
  const plan = must(scenario.workload, 'a workload');
  const workload = must(findAtomicWorkload(plan.kind), 'the calls of the workload', plan.kind);
  const { loop } = plan;
  const stream = random.openStream('clients');
  const lastTick = origin + getLastOperationTick(scenario);
  let turnCount = 0;
  let callCount = 0;
  let burstTurnCount = 0;
  const busyClients = new Set<number>();
  const beginTurn = (client: number, dice: Dice, nextHost: () => number | undefined): Turn =>
    createTurn(
      world,
      { plan, dice, number: ++turnCount, client },
      () => ++callCount + (world.lentClients?.has(client) ? FIRST_BURST_ID : 0),
      nextHost,
    );
  function* playTurn(client: number, dice: Dice): Script<void> {
    const running = world.listRunningHosts();
    const ownHost = findFixedHost(plan, hosts, world, client);
    // All clients share the operations, so one whose host is down leaves them to those that can go on.
    if (ownHost !== undefined && running.length > 0 && !running.includes(ownHost)) return;
    const turn = beginTurn(
      client,
      dice,
      () => findFixedHost(plan, hosts, world, client) ?? drawHost(world.listRunningHosts(), dice),
    );
    // A call to nobody would be of unknown fate, and so could excuse a loss.
    if (!turn.hasAdapter || running.length > 0) yield* workload.play(turn);
  }
  function* play(client: number): Script<void> {
    for (
      let ownTurn = 1;
      turnCount - burstTurnCount < plan.operations && world.now <= lastTick;
      ownTurn += 1
    ) {
      const startTick = world.now;
      busyClients.add(client);
      if (!world.holdsLoad && !world.lentClients?.has(client))
        yield* playTurn(client, new Dice(stream, client, ownTurn));
      busyClients.delete(client);
      yield* sleep(
        world,
        loop.kind === 'closed'
          ? loop.thinkTicks
          : loop.everyTicks - ((world.now - startTick) % loop.everyTicks),
      );
    }
  }
  function* playAt(route: Route, script: (turn: Turn) => Script<CallOutcome>): Script<boolean> {
    const client = numberSession(plan, route);
    const turn = beginTurn(client, new Dice(stream, client, turnCount + 1), () => route.host);
    return typeof (yield* script(turn)) === 'object';
  }
  for (let client = 1; client <= plan.clients; client += 1)
    world.schedule(plan.startTick + client - 1, () => runScript(play(client)));
  return {
    isIdle: (client) => (client ? !busyClients.has(client) : busyClients.size === 0),
    playTurn: (client, dice) => {
      burstTurnCount += 1;
      return playTurn(client, dice);
    },
    read: (route, key) => playAt(route, (turn) => workload.read(turn, key)),
    write: (route) => playAt(route, workload.write),
    nameNewKeys: () => [undefined],
  };
}

function drawHost(hosts: readonly number[], dice: Dice): number | undefined {
  return hosts.length > 0 ? dice.pick(hosts) : undefined;
}
