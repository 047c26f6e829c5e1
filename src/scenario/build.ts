import { expandActs, findLastActTick } from './expand/acts.ts';
import type { Expansion } from './expand/expansion.ts';
import { planSchedule } from './expand/schedule.ts';
import { planWorkload } from './expand/workload.ts';
import type { ScenarioFile } from './file/scenario-fields.ts';
import { planServices } from './file/service-fields.ts';
import type { ServiceName } from './maelstrom/services.ts';
import { SERVICES as MAELSTROM_SERVICES } from './maelstrom/services.ts';
import type { HostPlan, Scenario, SettingsOverrides } from './scenario.ts';
import { SERVICES } from './services.ts';
import { drawSwarm } from './swarm.ts';

/** What a file lists in `zones` for a host without a zone. */
const NO_ZONE = 'none';

/** Builds the scenario of a file and a seed: all random choices are made, and all faults are expanded. */
export function buildScenario(file: ScenarioFile, seed: number): Scenario {
  const complete = drawSwarm(file, seed);
  const expansion = createExpansion(complete, seed);
  const schedule = planSchedule(complete, findLastActTick(complete, expansion));
  const { heal, endTick } = schedule;
  return {
    title: complete.title,
    why: complete.why,
    source: complete.source,
    grading: complete.grading,
    seed,
    profile: complete.profile,
    settings: mergeSettings(complete),
    hosts: planHosts(complete),
    ...planProtocol(complete),
    network: { latency: complete.network.latency },
    workload: planWorkload(complete),
    acts: expandActs(complete, expansion, schedule),
    heal: heal === undefined ? undefined : { at: heal.at, convergeTicks: heal.convergeTicks },
    endTick,
    expectations: complete.expect,
    remarks: complete.remarks,
  };
}

function planProtocol({ protocol, services, onError }: ScenarioFile): Pick<Scenario, 'protocol'> {
  const file = services === undefined ? protocol : SERVICES;
  if (file === undefined) return {};
  const customProtocol = typeof file === 'string' ? { file } : toProtocol(file);
  return { protocol: onError === undefined ? customProtocol : { ...customProtocol, onError } };
}

function toProtocol({ command, ...others }: Exclude<ScenarioFile['protocol'], string | undefined>) {
  return { file: command, ...others };
}

function createExpansion(file: ScenarioFile, seed: number): Expansion {
  return { seed, nodes: file.cluster.nodes };
}

/** The quorum is the majority of the replicas, unless the file has another one. */
function mergeSettings({ settings, cluster }: ScenarioFile): SettingsOverrides {
  const { replicas, tokens, consistency } = cluster;
  return {
    ...(replicas === undefined ? {} : { replicas, quorum: Math.floor(replicas / 2) + 1 }),
    ...(tokens === undefined ? {} : { tokensPerNode: tokens }),
    ...(consistency === undefined ? {} : { level: consistency }),
    ...settings,
  };
}

function planHosts(file: ScenarioFile): readonly HostPlan[] {
  if (file.services !== undefined) return planServices(file);
  const nodes = planNodes(file);
  if (typeof file.protocol !== 'object') return nodes;
  return [
    ...nodes,
    ...MAELSTROM_SERVICES.map((service, index) => planServiceHost(nodes.length + index + 1, service)),
  ];
}

function planServiceHost(number: number, service: ServiceName): HostPlan {
  return { number, startTick: 0, introducer: false, service };
}

function planNodes({ cluster, faults }: ScenarioFile): readonly HostPlan[] {
  const joinTicks = new Map(
    faults.flatMap((fault) => (fault.what === 'join' ? [[fault.join, fault.at] as const] : [])),
  );
  return Array.from({ length: cluster.nodes }, (_, index) => {
    const number = index + 1;
    const startTick = joinTicks.get(number) ?? getStartTick(cluster.starts, index);
    const introducer = cluster.introducers.includes(number);
    const joins = joinTicks.has(number) ? ({ joins: true } as const) : {};
    return { number, startTick, introducer, ...joins, ...planPlacement(cluster, index) };
  });
}

/**
 * Zones, weights and cluster names apply to the hosts in turn, starting again if there are fewer of them than
 * hosts.
 */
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

function getStartTick(starts: ScenarioFile['cluster']['starts'], index: number): number {
  if (typeof starts === 'number') return starts;
  if (Array.isArray(starts)) return starts[index] ?? 0;
  return 'together' in starts ? Math.floor(index / starts.together) * starts.every : 0;
}
