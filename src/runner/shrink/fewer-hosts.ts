import { withoutNode } from '../../scenario/maelstrom/topology.ts';
import { isWorkloadHost, withDefaultProcessors } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { runsPrograms } from '../run/scenario-kind.ts';
import { changeHosts } from './act-hosts.ts';
import type { ShrinkSearch } from './search.ts';

/** The replication factor if the scenario does not set `replicas`. */
const DEFAULT_REPLICAS = 3;

/**
 * Shrinking pass that tries to remove each host, last to first, and renumbers the hosts above it. A store
 * keeps at least as many hosts as its replication factor, since it would behave differently with fewer.
 * @param extraSeeds how many more seeds a candidate may try
 */
export function removeHosts(search: ShrinkSearch, extraSeeds = 0): void {
  const minHosts = runsPrograms(search.best) ? 1 : (search.best.settings.replicas ?? DEFAULT_REPLICAS);
  for (let host = countOwnHosts(search.best); host >= 1 && countOwnHosts(search.best) > minHosts; host -= 1) {
    // Without a service, whoever needs it would wait for ever in any case.
    if (search.checker === 'no-hang' && isLastOfService(search.best, host)) continue;
    const candidate = removeHost(search.best, host);
    if (candidate !== undefined) tryWithSeveralSeeds(search, candidate, extraSeeds);
  }
}

/** Returns the scenario without its workload and that workload's hosts, or undefined if an act needs one of them. */
export function removeWorkload(scenario: Scenario): Scenario | undefined {
  // Without its workload, a saved scenario would get another number of processors.
  const hosts = scenario.hosts.map((host) =>
    scenario.workload && host.process ? { ...host, process: withDefaultProcessors(host.process) } : host,
  );
  return hosts
    .filter(isWorkloadHost)
    .reduceRight<Scenario | undefined>((rest, { number }) => rest && removeHost(rest, number), {
      ...scenario,
      hosts,
      workload: undefined,
    });
}

function tryWithSeveralSeeds(search: ShrinkSearch, candidate: Scenario, extraSeeds: number): void {
  for (let seedOffset = 0; seedOffset <= extraSeeds; seedOffset += 1)
    if (search.keepIfFails({ ...candidate, seed: candidate.seed + seedOffset })) return;
}

/** The hosts of Maelstrom's built-in services, such as `seq-kv`, come last and always stay. */
function countOwnHosts({ hosts }: Scenario): number {
  return hosts.filter(({ service }) => service === undefined).length;
}

/**
 * Returns the scenario without a host, or undefined if an act depends on that host or if no introducer (a
 * node through which others join) would remain.
 */
function removeHost(scenario: Scenario, host: number): Scenario | undefined {
  if (isNeededByOthers(scenario, host)) return undefined;
  const hosts = scenario.hosts
    .filter(({ number }) => number !== host)
    .map((plan) => ({ ...plan, number: renumber(plan.number, host) }));
  const [firstHost] = hosts;
  // A scenario of the user's services always marks its first host as the introducer.
  if (firstHost?.process !== undefined) hosts[0] = { ...firstHost, introducer: true };
  if (!hosts.some(({ introducer }) => introducer)) return undefined;
  const nodeCount = countOwnHosts(scenario);
  // `by` is the host that a call or request is sent to. Calls to the removed host are dropped.
  const acts = scenario.acts
    .filter((act) => act.kind !== 'call' || act.by !== host)
    .map((act) =>
      act.kind === 'call'
        ? { ...act, by: renumber(act.by, host), body: withoutNode(act.body, host, nodeCount) }
        : removeHostFromAct(act, host),
    );
  return acts.includes(undefined)
    ? undefined
    : { ...scenario, hosts, acts: acts.filter((act) => act !== undefined) };
}

/**
 * Whether the host is the last one of a service in a scenario with a set-up, or one of a cluster. A client would
 * fail without it too, in a way that its exit status cannot tell apart.
 */
function isNeededByOthers(scenario: Scenario, host: number): boolean {
  const { hosts, startup, workload } = scenario;
  const plan = hosts[host - 1]?.process;
  if (plan === undefined) return false;
  if (plan.use === 'workload') return workload !== undefined && hosts.filter(isWorkloadHost).length === 1;
  if (/\$\{(?:host|index|address|peers)\./.test(JSON.stringify(hosts))) return true;
  const isLast = isLastOfService(scenario, host);
  if (isLast && workload?.target?.includes(plan.service)) return true;
  if (startup === undefined || !isLast) return false;
  const isAwaited = hosts.some(({ process }) => process?.after?.includes(plan.service));
  return (
    isAwaited ||
    plan.role !== 'client' ||
    hosts.filter(({ process }) => process?.role === 'client').length === 1
  );
}

function isLastOfService({ hosts }: Scenario, host: number): boolean {
  const service = hosts[host - 1]?.process?.service;
  return hosts.filter(({ process }) => process?.service === service).length === 1;
}

/** Returns a host's number after `removedHost` is gone. */
function renumber(host: number, removedHost: number): number {
  return host > removedHost ? host - 1 : host;
}

/** Removes a host from an act and renumbers the others. Returns undefined if the act needs that host. */
function removeHostFromAct(act: Act, removedHost: number): Act | undefined {
  if (act.kind === 'request') {
    if (act.by === undefined) return act;
    return act.by === removedHost ? undefined : { ...act, by: renumber(act.by, removedHost) };
  }
  const changedAct = changeHosts(act, (hosts) =>
    hosts.filter((host) => host !== removedHost).map((host) => renumber(host, removedHost)),
  );
  // A restart with swapped disks names a second host.
  if (changedAct?.kind !== 'restart' || changedAct.disk.kind !== 'swapped') return changedAct;
  if (changedAct.disk.otherHost === removedHost) return undefined;
  return {
    ...changedAct,
    disk: { kind: 'swapped', otherHost: renumber(changedAct.disk.otherHost, removedHost) },
  };
}
