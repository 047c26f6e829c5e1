import { setTimeout as sleep } from 'node:timers/promises';
import { nodeId } from '../../base/model/ids.ts';
import { tick } from '../../base/model/time.ts';
import type { Act } from '../../sim/acts/act.ts';
import { startAtomicClients } from '../../sim/clients/atomic-clients.ts';
import { Clients, getLastOperationTick } from '../../sim/clients/clients.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { isAtomicKind } from '../../sim/workloads/workload-plan.ts';
import { RandomStreams } from '../../sim/world/random-streams.ts';
import { LiveClientsWorld } from './clients-world.ts';
import { planBackupTicks } from './disk-backups.ts';
import { RealFaultInjector } from './fault-injector.ts';
import { RealCluster, type RealClusterOptions, type StartedIncarnation } from './real-cluster.ts';
import { TortureError } from './torture-error.ts';

export interface TortureOptions extends Omit<RealClusterOptions, 'onEvent'> {
  /** Called with each event as it happens. */
  readonly onEvent: (event: RareEvent) => void;
  /** Aborts the run and kills all processes. */
  readonly signal: AbortSignal;
}

/** A request, reply or fault ("rare" in a trace, unlike messages), and its time in Unix microseconds. */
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
  readonly problems: readonly string[];
  /** False if the run was aborted. */
  readonly isComplete: boolean;
}

/** The timeout of scripted requests in a scenario without a workload. */
const DEFAULT_REQUEST_TIMEOUT_MS = 2_000;

/**
 * Runs a torture test: starts a cluster of real node processes, plays the scenario's workload and faults
 * against it, and returns what happened. No process is left running when this returns or throws.
 *
 * The scenario must come from `planTorture`, so that one tick is one millisecond.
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
  const world = new LiveClientsWorld(cluster, scenario.workload?.timeoutTicks ?? DEFAULT_REQUEST_TIMEOUT_MS);
  let injectedActs: readonly Act[] = [];
  let readinessProblem: string | undefined;
  try {
    await startInitialHosts(cluster, options);
    cluster.startClock();
    injectedActs = await playScenario(cluster, world, options);
    if (!signal.aborted) readinessProblem = await cluster.waitUntilReady();
  } finally {
    world.close();
    await cluster.close();
  }
  const { incarnations, startedAt, now: endTick } = cluster;
  const problems = [...cluster.unexpectedExits];
  if (readinessProblem !== undefined && !problems.includes(readinessProblem)) problems.push(readinessProblem);
  return {
    events,
    incarnations,
    injected: injectedActs,
    startedAt,
    endTick,
    problems,
    isComplete: !signal.aborted,
  };
}

/** Starts the first host, which founds the cluster, and then the others, except those that join later. */
async function startInitialHosts(
  cluster: RealCluster,
  { scenario, folder, signal }: TortureOptions,
): Promise<void> {
  const { hosts } = scenario;
  for (const { number } of hosts)
    cluster.record({ kind: 'host-created', tick: tick(0), node: nodeId(number) });
  const initialHosts = cluster.hosts.filter(({ number }) => hosts[number - 1]?.joins !== true);
  for (const group of [initialHosts.slice(0, 1), initialHosts.slice(1)]) {
    for (const host of group) cluster.start(host);
    const problem = await cluster.waitUntilReady();
    if (problem !== undefined || signal.aborted)
      throw new TortureError(
        `${problem ?? 'stopped'} before the scenario started: see the logs in ${folder}`,
      );
  }
}

/** Starts the workload and performs the scenario's acts on schedule. Returns those that were injected. */
async function playScenario(
  cluster: RealCluster,
  world: LiveClientsWorld,
  { scenario, signal }: TortureOptions,
): Promise<readonly Act[]> {
  const { seed, workload, acts, endTick } = scenario;
  // The workload numbers its requests after the scripted ones.
  const firstWorkloadRequest = acts.reduce(
    (max, act) => (act.kind === 'request' ? Math.max(max, act.request + 1) : max),
    0,
  );
  const faultInjector = new RealFaultInjector(cluster, seed, ({ request, operation, by: namedHost }) => {
    // Without a named host, spread the requests over the reachable ones. If there are none, use the first.
    const reachable = world.listRunningHosts();
    const host = cluster.host(namedHost ?? reachable[request % Math.max(1, reachable.length)] ?? 1);
    world.sendScriptedRequest(host, request, operation);
  });
  if (isAtomicKind(workload?.kind)) startAtomicClients(scenario, world, new RandomStreams(seed));
  else if (workload !== undefined) {
    const clients = new Clients(workload, world, {
      random: new RandomStreams(seed),
      hosts: scenario.hosts.map(({ number }) => number),
      firstRequestId: firstWorkloadRequest,
      lastTick: getLastOperationTick(scenario),
    });
    world.setClients(clients);
    clients.start(workload.startTick);
  }
  const joiners = scenario.hosts.filter(({ joins }) => joins === true);
  const steps = [
    ...joiners.map(({ number, startTick: at }) => ({ at, run: () => cluster.start(cluster.host(number)) })),
    ...planBackupTicks(acts).map((at) => ({ at, run: () => cluster.backUpDisks() })),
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
  return sleep(Math.max(0, at - cluster.now), true, { signal }).catch(() => false);
}
