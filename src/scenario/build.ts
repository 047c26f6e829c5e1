import { majorityOf } from '../base/lib/numbers.ts';
import { extendLoad } from '../sim/workloads/workload-plan.ts';
import { expandActs } from './expand/acts.ts';
import { planSchedule } from './expand/schedule.ts';
import { planWorkload } from './expand/workload.ts';
import type { ExpansionContext } from './faults/expansion/expansion.ts';
import type { ScenarioFile } from './file/scenario-fields.ts';
import { MAELSTROM_SERVICES } from './maelstrom/services.ts';
import { isWorkloadHost } from './processes.ts';
import type { HostPlan, Scenario, SettingsOverrides } from './scenario.ts';
import { randomizeSwarm } from './swarm.ts';

/** The value in `cluster.zones` for a host that has no zone. */
const NO_ZONE = 'none';

/**
 * Builds a runnable scenario from a parsed file and a seed: generates the random parts of a `swarm` file,
 * fills in defaults, and expands the file's faults into acts (single scheduled steps).
 */
export function buildScenario(file: ScenarioFile, seed: number): Scenario {
  return file.extension?.build(file, seed) ?? planScenario(file, randomizeSwarm(file, seed), seed);
}

/** @param file `written`, with what its swarm has drawn */
export function planScenario(written: ScenarioFile, file: ScenarioFile, seed: number): Scenario {
  const { cluster, system, onError } = file;
  const workloadHostCount = system?.hosts.filter(isWorkloadHost).length ?? 0;
  const context: ExpansionContext = { seed, hostCount: cluster.nodes, workloadHostCount };
  const { heal, endTick } = planSchedule(file, context);
  const workload = planWorkload(file);
  const isEndless =
    file.swarm?.rounds !== undefined ||
    (file.recovery !== undefined && !file.fieldsInFile.includes('workload.operations'));
  return {
    title: file.title,
    why: file.why,
    source: file.source,
    grading: file.grading,
    ...(file.checkState && { checksState: true }),
    seed,
    ...(file.date && { date: file.date }),
    profile: file.profile,
    // A swarm draws settings for any hosts, but only the store has them.
    settings: file.protocol === undefined ? mergeSettings(file) : {},
    ...(file.swarm && !system && { statedSettings: Object.keys(mergeSettings(written)) }),
    hosts: system?.hosts ?? planHosts(file),
    ...planProtocol(file),
    ...(onError && { onError }),
    network: { latency: file.network.latency },
    workload: workload && heal && isEndless ? extendLoad(workload, heal.at) : workload,
    acts: expandActs(file, context, heal),
    heal: heal === undefined ? undefined : { at: heal.at, convergeTicks: heal.convergeTicks },
    endTick,
    ...(file.recovery !== undefined && { recoveryTicks: file.recovery }),
    expectations: file.expect,
    ...(file.finding && { finding: file.finding }),
    remarks: file.remarks,
  };
}

/** Returns the `protocol` field, which is absent unless the file has one. */
function planProtocol({ protocol }: ScenarioFile): Pick<Scenario, 'protocol'> {
  if (protocol === undefined) return {};
  return { protocol: typeof protocol === 'string' ? { file: protocol } : toCommandProtocol(protocol) };
}

/** An external program's command line takes the place of the protocol's file. */
function toCommandProtocol({ command, ...options }: Exclude<ScenarioFile['protocol'], string | undefined>) {
  return { file: command, ...options };
}

/** Merges the shorthands in `cluster` into the settings. Explicit settings win; the quorum defaults to a majority. */
function mergeSettings({ settings, cluster }: ScenarioFile): SettingsOverrides {
  const { replicas, tokens, consistency } = cluster;
  return {
    ...(replicas === undefined ? {} : { replicas, quorum: majorityOf(replicas) }),
    ...(tokens === undefined ? {} : { tokensPerNode: tokens }),
    ...(consistency === undefined ? {} : { level: consistency }),
    ...settings,
  };
}

/** Lists all hosts. A Maelstrom program gets one extra host for each of Maelstrom's built-in services. */
function planHosts(file: ScenarioFile): readonly HostPlan[] {
  const hosts = planNodes(file);
  const isMaelstromProgram = typeof file.protocol === 'object';
  if (isMaelstromProgram)
    for (const service of MAELSTROM_SERVICES)
      hosts.push({ number: hosts.length + 1, startTick: 0, introducer: false, service });
  return hosts;
}

function planNodes({ cluster, faults }: ScenarioFile): HostPlan[] {
  const joinTicks = new Map(
    faults.flatMap((fault) => (fault.entryKind === 'join' ? [[fault.join, fault.at] as const] : [])),
  );
  return Array.from({ length: cluster.nodes }, (_, index) => {
    const number = index + 1;
    const startTick = joinTicks.get(number) ?? getStartTick(cluster.starts, index);
    const introducer = cluster.introducers.includes(number);
    const joins = joinTicks.has(number) ? ({ joins: true } as const) : {};
    return { number, startTick, introducer, ...joins, ...planPlacement(cluster, index) };
  });
}

/** Assigns a host its zone, weight and cluster name, round-robin from the lists in the file. */
function planPlacement(
  { zones, weights, names }: ScenarioFile['cluster'],
  index: number,
): Pick<HostPlan, 'zone' | 'weight' | 'cluster'> {
  const zone = zones?.[index % zones.length] ?? NO_ZONE;
  const weight = weights?.[index % weights.length] ?? 1;
  const cluster = names?.[index % names.length];
  return {
    ...(zone === NO_ZONE ? {} : { zone }),
    ...(weight === 1 ? {} : { weight }),
    ...(cluster === undefined ? {} : { cluster }),
  };
}

/** `starts` is a tick for all hosts, a tick per host, or groups of `together` hosts, `every` ticks apart. */
function getStartTick(starts: ScenarioFile['cluster']['starts'], index: number): number {
  if (typeof starts === 'number') return starts;
  if ('together' in starts) return Math.floor(index / starts.together) * starts.every;
  return starts[index] ?? 0;
}
