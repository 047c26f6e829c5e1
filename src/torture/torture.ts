import { Connections } from '../client/connections.ts';
import { nodeId } from '../core/ids.ts';
import { tick } from '../core/time.ts';
import { Clients, getLastOperationTick } from '../hosted/clients/clients.ts';
import type { Act } from '../scenario/act.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { RandomStreams } from '../sim/random-streams.ts';
import type { RareEvent } from '../trace/event.ts';
import { LiveClientsWorld } from './clients-world.ts';
import { planCopyTicks } from './disk-copies.ts';
import { RealFaultInjector } from './fault-injector.ts';
import type { StartedIncarnation } from './real-cluster.ts';
import { RealCluster } from './real-cluster.ts';
import { TortureError } from './torture-error.ts';

export interface TortureOptions {
  /** A scenario that `planTorture` has adapted. */
  readonly scenario: Scenario;
  /** The folder for data, logs and flight records. It is emptied first. */
  readonly folder: string;
  /** The path of the Orrery script to run with `serve`. */
  readonly program: string;
  readonly storage: string;
  /** Called with each event as it happens. */
  readonly onEvent: (event: RareEvent) => void;
  /** Aborts the run and kills all processes. */
  readonly signal: AbortSignal;
}

/** An event and its time in Unix microseconds. */
export interface TimedEvent {
  readonly at: number;
  readonly event: RareEvent;
}

/** The raw result of a torture run, before `mergeTraces` and the checkers process it. */
export interface TortureResult {
  /** Requests, replies and faults, in order. */
  readonly events: readonly TimedEvent[];
  /** Every node process that was started. */
  readonly incarnations: readonly StartedIncarnation[];
  /** The time of tick 0, in Unix microseconds. */
  readonly startedAt: number;
  readonly endTick: number;
  /** The faults as they were really injected. The simulator can replay them. */
  readonly injected: readonly Act[];
  /** Descriptions of the nodes that exited unexpectedly, or were not ready at the end. */
  readonly unexpectedExits: readonly string[];
  /** False if the run was aborted. */
  readonly isComplete: boolean;
}

const MAX_CONNECTIONS = 64;
/** The timeout of scripted requests in a scenario without a workload. */
const DEFAULT_REQUEST_TIMEOUT_MS = 2_000;

/**
 * Runs a torture test: starts a cluster of real node processes, plays the scenario's workload and faults
 * against it, and returns what happened. No process is left running when this returns or throws.
 * @throws TortureError if the cluster cannot be started
 */
export async function torture(options: TortureOptions): Promise<TortureResult> {
  const { scenario, signal } = options;
  const events: TimedEvent[] = [];
  const cluster = await RealCluster.open({
    ...options,
    onEvent: (event, at) => {
      events.push({ at, event });
      options.onEvent(event);
    },
  });
  const connections = new Connections({ token: undefined, ca: undefined, connections: MAX_CONNECTIONS });
  const requestTimeoutMs = scenario.workload?.timeoutTicks ?? DEFAULT_REQUEST_TIMEOUT_MS;
  const world = new LiveClientsWorld(cluster, connections, requestTimeoutMs);
  let injected: readonly Act[] = [];
  try {
    await startInitialHosts(cluster, connections, options);
    cluster.startClock();
    injected = await playScenario(cluster, world, connections, scenario, signal);
    const problem = signal.aborted ? undefined : await cluster.waitUntilReady(connections);
    if (problem !== undefined && !cluster.unexpectedExits.includes(problem))
      cluster.unexpectedExits.push(problem);
  } finally {
    world.close();
    await cluster.close();
    void connections.close();
  }
  const { incarnations, startedAt, unexpectedExits, now: endTick } = cluster;
  return { events, incarnations, injected, startedAt, endTick, unexpectedExits, isComplete: !signal.aborted };
}

/** Starts the founder and then the other hosts. Those marked `joins` start later, during the scenario. */
async function startInitialHosts(
  cluster: RealCluster,
  connections: Connections,
  options: TortureOptions,
): Promise<void> {
  const { hosts } = options.scenario;
  for (const { number } of hosts)
    cluster.record({ kind: 'host-created', tick: tick(0), node: nodeId(number) });
  const [founder, ...otherHosts] = cluster.hosts.filter(({ number }) => hosts[number - 1]?.joins !== true);
  if (founder !== undefined) cluster.start(founder);
  await requireReady(cluster, connections, options);
  for (const host of otherHosts) cluster.start(host);
  await requireReady(cluster, connections, options);
}

/**
 * Waits until the started nodes are ready. Throws `TortureError` if they never are, or if the run is aborted.
 */
async function requireReady(
  cluster: RealCluster,
  connections: Connections,
  { folder, signal }: TortureOptions,
): Promise<void> {
  const problem = await cluster.waitUntilReady(connections);
  if (problem !== undefined || signal.aborted)
    throw new TortureError(`${problem ?? 'stopped'} before anything was played: see the logs in ${folder}`);
}

/**
 * Starts the workload and performs the scenario's steps on schedule. Returns the faults that were injected.
 */
async function playScenario(
  cluster: RealCluster,
  world: LiveClientsWorld,
  connections: Connections,
  scenario: Scenario,
  signal: AbortSignal,
): Promise<readonly Act[]> {
  const { seed, workload, acts, endTick } = scenario;
  // The workload numbers its requests after the scripted ones.
  const firstWorkloadRequest = acts.reduce(
    (max, act) => (act.kind === 'request' ? Math.max(max, act.request + 1) : max),
    0,
  );
  const faultInjector = new RealFaultInjector(cluster, connections, {
    seed,
    request: ({ request, operation, by: namedHost }) => {
      // Without a named host, spread the requests over the reachable ones. If there are none, use the first.
      const reachable = world.reachable();
      const host = cluster.host(namedHost ?? reachable[request % Math.max(1, reachable.length)] ?? 1);
      world.request(host, request, operation);
    },
  });
  if (workload !== undefined) {
    const clients = new Clients(workload, world, {
      random: new RandomStreams(seed),
      hostCount: cluster.hosts.length,
      firstRequest: firstWorkloadRequest,
      lastTick: getLastOperationTick(scenario),
    });
    world.setClients(clients);
    clients.start(workload.startTick);
  }
  const joiners = scenario.hosts.filter(({ joins }) => joins === true);
  const steps = [
    ...joiners.map(({ number, startTick: at }) => ({ at, run: () => cluster.start(cluster.host(number)) })),
    ...planCopyTicks(acts).map((at) => ({ at, run: () => cluster.copyDisks() })),
    ...acts.map((act) => ({ at: act.at, run: () => faultInjector.inject(act) })),
  ].sort((a, b) => a.at - b.at);
  for (const { at, run } of steps) {
    if (!(await sleepUntil(cluster, at, signal))) return faultInjector.injected;
    await run();
  }
  // On a busy machine the last faults may be late. Give the cluster its full time to converge anyway.
  await sleepUntil(cluster, Math.max(endTick, cluster.now + (scenario.heal?.convergeTicks ?? 0)), signal);
  return faultInjector.injected;
}

/** Sleeps until tick `at`. Resolves with false if the run is aborted first. */
function sleepUntil(cluster: RealCluster, at: number, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve) => {
    if (signal.aborted) return resolve(false);
    const finish = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', finish);
      resolve(!signal.aborted);
    };
    const timer = setTimeout(finish, Math.max(0, at - cluster.now));
    signal.addEventListener('abort', finish);
  });
}
