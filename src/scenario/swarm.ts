import { assert } from '../base/lib/assert.ts';
import { majorityOf } from '../base/lib/numbers.ts';
import type { Ratio } from '../base/lib/ratio.ts';
import { getLargerQuorum } from '../base/model/quorums.ts';
import type { LatencyShape } from '../sim/acts/latency-shape.ts';
import { findRefusal } from './check/fault-refusals.ts';
import { getSwarmHealTick } from './expand/schedule.ts';
import { PROTOCOL_CHECKERS } from './expectation.ts';
import type { SwarmTargets } from './faults/draw/fault-generator.ts';
import { SwarmRandom } from './faults/draw/swarm-random.ts';
import type { FaultEntry } from './faults/entry-types.ts';
import { listHosts } from './faults/expansion/choose-hosts.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from './faults/expansion/expansion.ts';
import { FAULT_GENERATORS, SWARM_KINDS, type SwarmKind } from './faults/swarm-kinds.ts';
import { DEFAULT_REPLICAS } from './file/cluster-fields.ts';
import type { ScenarioFile } from './file/scenario-fields.ts';
import type { SwarmRanges } from './file/swarm-fields.ts';

/** Hosts are shuffled by sorting on random keys below this bound, which is large enough to make ties rare. */
const MAX_SORT_KEY = 0x10_0000;
// The failure detector's timeouts, in gossip rounds.
const SUSPECT_AFTER_ROUNDS = 6;
const REMOVE_AFTER_ROUNDS = 16;
// To let the cluster form, clients wait for a tenth of the time until `heal`, and faults for an eighth.
const CLIENT_WARM_UP_DIVISOR = 10;
const FAULT_WARM_UP_DIVISOR = 8;
/** An open-loop client's interval includes the wait for the reply, so it is a multiple of the think time. */
const INTERVAL_PER_THINK_TIME = 5;
const MAX_PER_KIND = 50;
const MAX_FAULT_TICKS = 600;

/** Invariants that must hold under any faults. */
const DEFAULT_EXPECTATIONS: ScenarioFile['expect'] = [
  { checker: 'no-fabricated-value', wanted: 'holds' },
  { checker: 'unique-versions', wanted: 'holds' },
  { checker: 'one-outcome', wanted: 'holds' },
];

/**
 * Turns a scenario file with a `swarm` section into a concrete one: draws from the seed whichever of cluster,
 * settings, network and workload the file omits, and adds random faults. Returns other files unchanged.
 *
 * Swarm testing (Groce et al., ISSTA 2012) enables only a random subset of fault kinds in each run, which
 * finds more bugs than always enabling all of them.
 * @param addOwnFaults returns undefined if the usual faults apply
 */
export function randomizeSwarm(
  file: ScenarioFile,
  seed: number,
  addOwnFaults?: (file: ScenarioFile) => ScenarioFile | undefined,
): ScenarioFile {
  const { swarm, fieldsInFile } = file;
  if (swarm === undefined) return file;
  // Scenarios with services only get a random network and faults. The other sections configure the store.
  const isRandom = (section: string) =>
    !fieldsInFile.includes(section) && (file.system === undefined || section === 'network');
  const random = new SwarmRandom(seed);
  const completeFile: ScenarioFile = {
    ...file,
    ...(isRandom('cluster') && { cluster: drawCluster(file, swarm, random) }),
    // A section that the file omits may still have values from `--set`.
    ...(isRandom('settings') && { settings: { ...drawSettings(swarm, random), ...file.settings } }),
    ...(isRandom('network') && {
      network: { ...drawNetwork(swarm, random), ...(file.network.loss && { loss: file.network.loss }) },
    }),
    ...(isRandom('workload') && { workload: drawWorkload(file, swarm, random) }),
    ...(isRandom('expect') && {
      expect: DEFAULT_EXPECTATIONS.filter(
        ({ checker }) => !file.protocol || PROTOCOL_CHECKERS.includes(checker),
      ),
    }),
  };
  const drawn = addOwnFaults?.(completeFile);
  if (drawn !== undefined) return drawn;
  assert(swarm.rounds === undefined, 'rounds are read with the extension of the tester');
  return { ...completeFile, faults: [...completeFile.faults, ...drawFaults(completeFile, swarm, random)] };
}

function drawCluster(file: ScenarioFile, ranges: SwarmRanges, random: SwarmRandom): ScenarioFile['cluster'] {
  const nodes = random.integer('nodes', ranges.nodes);
  const replicas = Math.min(nodes, random.integer('replicas', ranges.replicas));
  const tokens = random.integer('tokens', ranges.tokens);
  const { settings } = file;
  return {
    nodes,
    // Do not draw values that the file sets in `settings`.
    ...(settings.replicas === undefined ? { replicas } : {}),
    ...(settings.tokensPerNode === undefined ? { tokens } : {}),
    // Hosts start in groups of `together`, `every` ticks apart.
    starts: {
      together: random.integer('starts/together', { min: 1, max: 4 }),
      every: random.integer('starts/every', { min: 0, max: 10 }),
    },
    introducers: file.cluster.introducers,
  };
}

/** Draws the gossip settings, and scales the failure detector's timeouts to match. */
function drawSettings(ranges: SwarmRanges, random: SwarmRandom): ScenarioFile['settings'] {
  const gossipInterval = random.integer('gossip', ranges.gossip);
  return {
    gossipIntervalTicks: gossipInterval,
    gossipFanout: random.integer('fanout', ranges.fanout),
    suspectAfterTicks: SUSPECT_AFTER_ROUNDS * gossipInterval,
    removeAfterTicks: REMOVE_AFTER_ROUNDS * gossipInterval,
  } as ScenarioFile['settings'];
}

function drawNetwork(ranges: SwarmRanges, random: SwarmRandom): ScenarioFile['network'] {
  const maxLatency = random.integer('latency', ranges.latency);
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
  const loss = drawShareUpTo(ranges.loss, 'loss', random);
  const duplicate = drawShareUpTo(ranges.duplicate, 'duplicate', random);
  return {
    latency: random.pick('latency/shape', shapes),
    ...(loss.numerator === 0 ? {} : { loss }),
    ...(duplicate.numerator === 0 ? {} : { duplicate }),
  };
}

/** Draws a fraction from 0 to `maxShare`, in thousandths. */
function drawShareUpTo(maxShare: Ratio, name: string, random: SwarmRandom): Ratio {
  const thousandths = Math.floor((1000 * maxShare.numerator) / maxShare.denominator);
  return { numerator: random.integer(`always/${name}`, { min: 0, max: thousandths }), denominator: 1000 };
}

/**
 * Draws a workload that finishes at about the time the faults heal. Later operations would test little, and
 * would keep the cluster from converging.
 */
function drawWorkload(
  file: ScenarioFile,
  ranges: SwarmRanges,
  random: SwarmRandom,
): NonNullable<ScenarioFile['workload']> {
  const clients = random.integer('clients', ranges.clients);
  const operations = random.integer('operations', ranges.operations);
  const start = Math.floor(getSwarmHealTick(file) / CLIENT_WARM_UP_DIVISOR);
  // The longest interval at which an open-loop client still finishes before the faults heal.
  const maxInterval = Math.floor((getSwarmHealTick(file) - start) / Math.ceil(operations / clients));
  const thinkTicks = random.integer('pace', { min: 1, max: 30 });
  const intervalTicks = Math.max(1, Math.min(maxInterval, INTERVAL_PER_THINK_TIME * thinkTicks));
  return {
    kind: random.pick('workload', ['registers', 'crud', 'hot-key', 'zipf', 'churn'] as const),
    clients,
    keys: random.integer('keys', ranges.keys),
    operations,
    start,
    reads: { numerator: random.integer('reads', { min: 2, max: 8 }), denominator: 10 },
    retries: random.integer('retries', { min: 0, max: 2 }),
    coordinator: random.pick('coordinator', ['any', 'one', 'owner'] as const),
    singleWriter: random.coin('single-writer'),
    // In an open loop, requests are sent at fixed intervals. In a closed one, clients pause after each reply.
    ...(random.coin('open') ? { every: intervalTicks } : { think: thinkTicks }),
  };
}

/** Enables each allowed kind of fault by a coin flip, and draws one or more faults of each enabled kind. */
function drawFaults(file: ScenarioFile, ranges: SwarmRanges, random: SwarmRandom): readonly FaultEntry[] {
  const targets = chooseTargets(file, ranges, random);
  return SWARM_KINDS.flatMap((kind) => {
    if (!isEnabled(kind, ranges, random)) return [];
    const { most: maxFaultsPerKind } = ranges;
    const length = random.integer(`${kind}/count`, { min: 1, max: maxFaultsPerKind });
    return Array.from({ length }, (_, index) => {
      const period = drawPeriod(file, random.forPart(`${kind}/${index}`));
      return drawFault({ kind, ...period }, index, targets, file, random);
    }).flat();
  });
}

function isEnabled(kind: SwarmKind, ranges: SwarmRanges, random: SwarmRandom): boolean {
  return ranges.faults.includes(kind) && random.coin(`${kind}/on`);
}

/**
 * Picks the victims (the hosts that faults may hit during the whole run) and the hosts that join late. With
 * `majority`, the victims are a minority, and so few that every key keeps a quorum even if all of them fail.
 */
function chooseTargets(file: ScenarioFile, ranges: SwarmRanges, random: SwarmRandom): SwarmTargets {
  const { nodes: hostCount } = file.cluster;
  const shuffledHosts = listHosts({ hostCount })
    .map((host) => ({ host, sortKey: random.dice(`victim/n${host}`).below(MAX_SORT_KEY) }))
    .sort((a, b) => a.sortKey - b.sortKey || a.host - b.host)
    .map(({ host }) => host);
  const replicas = Math.min(hostCount, file.settings.replicas ?? file.cluster.replicas ?? DEFAULT_REPLICAS);
  const quorum = getLargerQuorum({ quorum: majorityOf(replicas), ...file.settings });
  const largestMinority = Math.floor((hostCount - 1) / 2);
  const maxVictims = Math.max(0, Math.min(largestMinority, replicas - quorum));
  const victimCount = ranges.majority ? maxVictims : hostCount;
  // Newcomers come from the end of the shuffled list, and are never victims.
  const possibleNewcomers = shuffledHosts.filter((host) => !file.cluster.introducers.includes(host));
  const newcomers = isEnabled('join', ranges, random) ? possibleNewcomers.slice(-largestMinority) : [];
  const victims = shuffledHosts.slice(0, victimCount).filter((host) => !newcomers.includes(host));
  return { victims, untouched: shuffledHosts.slice(victimCount), newcomers };
}

export interface PlannedFault {
  readonly kind: SwarmKind;
  readonly at: number;
  readonly until: number;
}

/** Draws the entries for one fault. Its act numbers depend only on its kind and its index in that kind. */
export function drawFault(
  { kind, at, until }: PlannedFault,
  indexInKind: number,
  targets: SwarmTargets,
  file: ScenarioFile,
  swarmRandom: SwarmRandom,
): readonly FaultEntry[] {
  const random = swarmRandom.forPart(`${kind}/${indexInKind}`);
  const number =
    FIRST_SWARM_ACT_NUMBER + (SWARM_KINDS.indexOf(kind) * MAX_PER_KIND + indexInKind) * NUMBERS_PER_ENTRY;
  const entries = FAULT_GENERATORS[kind]({
    ...targets,
    indexInKind,
    period: { at, until, number },
    atStart: { at, number },
    // A second entry takes the upper half of the fault's act numbers.
    atEnd: { at: until, number: number + NUMBERS_PER_ENTRY / 2 },
    random,
  });
  // The generators are loosely typed. A test checks that all their entries are valid.
  const typed = entries as readonly object[] as readonly FaultEntry[];
  return typed.every((entry) => findRefusal(file, entry) === undefined) ? typed : [];
}

/** Draws when a fault is active: after the warm-up, and up to `healTick`. */
function drawPeriod(
  file: ScenarioFile,
  random: SwarmRandom,
): { readonly at: number; readonly until: number } {
  const healTick = getSwarmHealTick(file);
  const earliestTick = Math.floor(healTick / FAULT_WARM_UP_DIVISOR);
  const delayTicks = random.dice('at').below(Math.max(1, healTick - earliestTick));
  const at = Math.min(healTick - 1, earliestTick + delayTicks);
  return { at, until: Math.min(healTick, at + 1 + random.dice('for').below(MAX_FAULT_TICKS)) };
}
