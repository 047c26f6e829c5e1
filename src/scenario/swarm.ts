import type { Ratio } from '../lib/ratio.ts';
import { NUMBERS_PER_ENTRY } from './expand/expansion.ts';
import { SWARM_HEAL_TICK } from './expand/schedule.ts';
import type { Fault } from './faults/forms.ts';
import type { LatencyShape } from './faults/links/latency-shape.ts';
import { DEFAULT_REPLICAS } from './file/cluster-fields.ts';
import type { ScenarioFile } from './file/scenario-fields.ts';
import { planServices } from './file/service-fields.ts';
import type { SwarmRanges } from './file/swarm-fields.ts';
import type { SwarmTargets } from './swarm/fault-slot.ts';
import type { SwarmKind } from './swarm/kinds.ts';
import { SWARM_FAULTS, SWARM_KINDS } from './swarm/kinds.ts';
import { SwarmRandom } from './swarm/swarm-random.ts';

/**
 * Turns a scenario file with a `swarm` section into a concrete one: draws from the seed whichever of cluster,
 * settings, network and workload the file leaves out, and adds random faults. Other files are returned
 * unchanged.
 *
 * Swarm testing (Groce et al., ISSTA 2012) enables only a random subset of fault kinds in each run, which
 * finds more bugs than always enabling all of them.
 */
export function drawSwarm(file: ScenarioFile, seed: number): ScenarioFile {
  const { swarm, fieldsInFile } = file;
  if (swarm === undefined) return file;
  // Scenarios with services only get a random network and faults. The other sections configure the store.
  const hasServices = file.services !== undefined;
  const draws = new SwarmRandom(seed);
  const completeFile: ScenarioFile = {
    ...file,
    ...(hasServices || fieldsInFile.includes('cluster') ? {} : { cluster: drawCluster(file, swarm, draws) }),
    ...(hasServices || fieldsInFile.includes('settings') ? {} : { settings: drawSettings(swarm, draws) }),
    ...(fieldsInFile.includes('network') ? {} : { network: drawNetwork(swarm, draws) }),
    ...(hasServices || fieldsInFile.includes('workload')
      ? {}
      : { workload: drawWorkload(file, swarm, draws) }),
    ...(hasServices || fieldsInFile.includes('expect') ? {} : { expect: DEFAULT_EXPECTATIONS }),
  };
  return { ...completeFile, faults: [...completeFile.faults, ...drawFaults(completeFile, swarm, draws)] };
}

/** Hosts are shuffled by sorting on random keys below this bound, which is large enough to make ties rare. */
const MAX_SORT_KEY = 0x10_0000;

// The failure detector's timeouts, in gossip rounds.
const SUSPECT_AFTER_ROUNDS = 6;
const REMOVE_AFTER_ROUNDS = 16;

/** Invariants that must hold under any faults. */
const DEFAULT_EXPECTATIONS: ScenarioFile['expect'] = [
  { checker: 'no-fabricated-value', wanted: 'holds' },
  { checker: 'unique-versions', wanted: 'holds' },
  { checker: 'one-outcome', wanted: 'holds' },
];

function drawCluster(file: ScenarioFile, ranges: SwarmRanges, draws: SwarmRandom): ScenarioFile['cluster'] {
  const nodes = draws.integer('nodes', ranges.nodes);
  const replicas = Math.min(nodes, draws.integer('replicas', ranges.replicas));
  const tokens = draws.integer('tokens', ranges.tokens);
  const { settings } = file;
  return {
    nodes,
    // Do not draw values that the file sets in `settings`.
    ...(settings.replicas === undefined ? { replicas } : {}),
    ...(settings.tokensPerNode === undefined ? { tokens } : {}),
    starts: {
      together: draws.integer('starts/together', { min: 1, max: 4 }),
      every: draws.integer('starts/every', { min: 0, max: 10 }),
    },
    introducers: file.cluster.introducers,
  };
}

/** Draws the gossip settings, and scales the failure detector's timeouts to match. */
function drawSettings(ranges: SwarmRanges, draws: SwarmRandom): ScenarioFile['settings'] {
  const gossipInterval = draws.integer('gossip', ranges.gossip);
  return {
    gossipIntervalTicks: gossipInterval,
    gossipFanout: draws.integer('fanout', ranges.fanout),
    suspectAfterTicks: SUSPECT_AFTER_ROUNDS * gossipInterval,
    removeAfterTicks: REMOVE_AFTER_ROUNDS * gossipInterval,
  } as ScenarioFile['settings'];
}

function drawNetwork(ranges: SwarmRanges, draws: SwarmRandom): ScenarioFile['network'] {
  const maxLatency = draws.integer('latency', ranges.latency);
  const shapes: readonly LatencyShape[] = [
    { kind: 'uniform', min: 1, max: maxLatency },
    { kind: 'exponential', mean: Math.ceil(maxLatency / 2) },
    {
      kind: 'bimodal',
      fast: { min: 1, max: Math.ceil(maxLatency / 4) },
      tail: { numerator: 1, denominator: 20 },
      slow: { min: maxLatency, max: 2 * maxLatency },
    },
  ];
  const loss = drawShareUpTo(ranges.loss, 'loss', draws);
  const duplicate = drawShareUpTo(ranges.duplicate, 'duplicate', draws);
  return {
    latency: draws.pick('latency/shape', shapes),
    ...(loss.numerator === 0 ? {} : { loss }),
    ...(duplicate.numerator === 0 ? {} : { duplicate }),
  };
}

/** Draws a fraction from 0 to `maxShare`, in thousandths. */
function drawShareUpTo(maxShare: Ratio, name: string, draws: SwarmRandom): Ratio {
  const thousandths = Math.floor((1000 * maxShare.numerator) / maxShare.denominator);
  return { numerator: draws.integer(`always/${name}`, { min: 0, max: thousandths }), denominator: 1000 };
}

/**
 * Draws a workload that finishes at about the time the faults heal. Later operations would test little, and
 * would keep the cluster from converging.
 */
function drawWorkload(
  file: ScenarioFile,
  ranges: SwarmRanges,
  draws: SwarmRandom,
): NonNullable<ScenarioFile['workload']> {
  const clients = draws.integer('clients', ranges.clients);
  const operations = draws.integer('operations', ranges.operations);
  // Clients wait a tenth of the time, for the cluster to form.
  const start = Math.floor(getHealTick(file) / 10);
  // The longest interval at which an open-loop client still finishes before the faults heal.
  const maxInterval = Math.floor((getHealTick(file) - start) / Math.ceil(operations / clients));
  const thinkTicks = draws.integer('pace', { min: 1, max: 30 });
  return {
    kind: draws.pick('workload', ['registers', 'crud', 'hot-key', 'zipf', 'churn'] as const),
    clients,
    keys: draws.integer('keys', ranges.keys),
    operations,
    start,
    reads: { numerator: draws.integer('reads', { min: 2, max: 8 }), denominator: 10 },
    retries: draws.integer('retries', { min: 0, max: 2 }),
    coordinator: draws.pick('coordinator', ['any', 'one', 'owner'] as const),
    singleWriter: draws.coin('single-writer'),
    ...(draws.coin('open')
      ? { every: Math.max(1, Math.min(maxInterval, 5 * thinkTicks)) }
      : { think: thinkTicks }),
  };
}

/** Lets faults hit any service host but no client, since the clients report the results. */
function chooseServiceTargets(file: ScenarioFile, draws: SwarmRandom): SwarmTargets {
  const victims = planServices({ services: file.services ?? {} }).map(({ number }) => number);
  const untouched = Array.from({ length: file.cluster.nodes }, (_, index) => index + 1).slice(victims.length);
  // `drawVictims` takes hosts from the front of the list, so rotate it at random.
  const firstIndex = draws.dice('victims').below(victims.length);
  return {
    victims: [...victims.slice(firstIndex), ...victims.slice(0, firstIndex)],
    untouched,
    newcomers: [],
    healAt: getHealTick(file),
  };
}

function getHealTick(file: ScenarioFile): number {
  return file.heal?.at ?? SWARM_HEAL_TICK;
}

/** Enables each allowed kind of fault by a coin flip, and draws one or more faults of each enabled kind. */
function drawFaults(file: ScenarioFile, ranges: SwarmRanges, draws: SwarmRandom): readonly Fault[] {
  const targets = chooseTargets(file, ranges, draws);
  return SWARM_KINDS.flatMap((kind) => {
    if (!isEnabled(kind, ranges, draws)) return [];
    const count = draws.integer(`${kind}/count`, { min: 1, max: ranges.most });
    return Array.from({ length: count }, (_, index) => drawFault(kind, index, targets, draws)).flat();
  });
}

function isEnabled(kind: SwarmKind, ranges: SwarmRanges, draws: SwarmRandom): boolean {
  return ranges.faults.includes(kind) && draws.coin(`${kind}/on`);
}

/**
 * Picks the victims (the hosts that faults may hit during the whole run) and the hosts that join late. With
 * `majority`, the victims are a minority, and few enough that every key keeps a quorum even if all of them
 * fail.
 */
function chooseTargets(file: ScenarioFile, ranges: SwarmRanges, draws: SwarmRandom): SwarmTargets {
  const { nodes: hostCount } = file.cluster;
  if (file.services !== undefined) return chooseServiceTargets(file, draws);
  const shuffledHosts = Array.from({ length: hostCount }, (_, index) => ({
    number: index + 1,
    sortKey: draws.dice(`victim/n${index + 1}`).below(MAX_SORT_KEY),
  }))
    .sort((a, b) => a.sortKey - b.sortKey || a.number - b.number)
    .map(({ number }) => number);
  const replicas = Math.min(hostCount, file.settings.replicas ?? file.cluster.replicas ?? DEFAULT_REPLICAS);
  const quorum = file.settings.quorum ?? Math.floor(replicas / 2) + 1;
  const largestMinority = Math.floor((hostCount - 1) / 2);
  const maxVictims = Math.max(0, Math.min(largestMinority, replicas - quorum));
  const victimCount = ranges.majority ? maxVictims : hostCount;
  // Newcomers come from the end of the shuffled list, and are never victims.
  const possibleNewcomers = shuffledHosts.filter((number) => !file.cluster.introducers.includes(number));
  const newcomers = isEnabled('join', ranges, draws) ? possibleNewcomers.slice(-largestMinority) : [];
  const victims = shuffledHosts.slice(0, victimCount).filter((number) => !newcomers.includes(number));
  return { victims, untouched: shuffledHosts.slice(victimCount), newcomers, healAt: getHealTick(file) };
}

/** Generated entries are numbered from this index, far above those written in a file. */
const FIRST_ENTRY_INDEX = 1_000_000;
const MAX_PER_KIND = 50;
const MAX_FAULT_TICKS = 600;

/** Draws the entries for the `nth` fault (from 0) of a kind. */
function drawFault(
  kind: SwarmKind,
  nth: number,
  targets: SwarmTargets,
  draws: SwarmRandom,
): readonly Fault[] {
  const faultDraws = draws.forPart(`${kind}/${nth}`);
  const entryIndex = FIRST_ENTRY_INDEX + SWARM_KINDS.indexOf(kind) * MAX_PER_KIND + nth;
  const number = entryIndex * NUMBERS_PER_ENTRY;
  const period = drawPeriod(targets.healAt, faultDraws);
  // A second entry takes the upper half of the fault's act numbers.
  const followUp = { at: period.until, number: number + NUMBERS_PER_ENTRY / 2 };
  const entries = SWARM_FAULTS[kind]({
    ...targets,
    nth,
    period: { ...period, number },
    followUp,
    draws: faultDraws,
  });
  // The generators are loosely typed. A test checks that all their entries are valid.
  return entries as readonly object[] as readonly Fault[];
}

/** Draws when a fault is active: after the first eighth of the time, so the cluster can form, and up to `healTick`. */
function drawPeriod(healTick: number, draws: SwarmRandom): { readonly at: number; readonly until: number } {
  const earliestTick = Math.floor(healTick / 8);
  const at = Math.min(
    healTick - 1,
    earliestTick + draws.dice('at').below(Math.max(1, healTick - earliestTick)),
  );
  return { at, until: Math.min(healTick, at + 1 + draws.dice('for').below(MAX_FAULT_TICKS)) };
}
