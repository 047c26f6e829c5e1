/** Turns one round into ordinary entries of `faults`. */

import { must } from '../../../base/lib/assert.ts';
import { majorityOf } from '../../../base/lib/numbers.ts';
import { NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import { createPartitionShape } from '../faults/compound/partition-shapes.ts';
import type { FaultEntry } from '../faults/entry-types.ts';
import { drawSkewTicks, SKEW_TICKS } from '../faults/hosts/clock.ts';
import { MAX_LOSS_PERCENT } from '../faults/links/loss.ts';
import { findRefusal } from '../file/fault-refusals.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { SwarmRanges } from '../file/swarm-fields.ts';
import type { DrawnEntry } from '../swarm/fault-generator.ts';
import { FAULT_GENERATORS, type SwarmKind } from '../swarm/kinds.ts';
import { SwarmRandom } from '../swarm/swarm-random.ts';
import { createLongDelay } from './busy.ts';
import { MIN_FAILOVER_TICKS } from './failover.ts';
import type { BusyLimits, RoundCluster } from './limits.ts';
import type { Round } from './round.ts';

export interface RoundContext {
  readonly file: ScenarioFile;
  readonly cluster: RoundCluster;
  readonly kinds: readonly SwarmKind[];
  readonly busy?: BusyLimits | undefined;
  readonly random: SwarmRandom;
}

/** None of these destroys durable data or moves a clock. */
const DEFAULT_KINDS: readonly SwarmKind[] = ['crash', 'kill', 'pause', 'partition', 'disk'];
/** A round has room for this many entries. A ring of majorities takes one for each host. */
export const ENTRIES_PER_ROUND = 100;
/** With fewer hosts, a ring of majorities cuts no link. */
const MIN_RING_HOSTS = 4;

/** Returns the allowed kinds of faults that can affect the hosts of this scenario. */
export function listRoundKinds(
  file: ScenarioFile,
  swarm: SwarmRanges,
  cluster: RoundCluster,
): readonly SwarmKind[] {
  const kinds = file.fieldsInFile.includes('swarm.faults') ? swarm.faults : DEFAULT_KINDS;
  const sample = { target: 'majority', isPlain: true, at: 1, until: MIN_FAILOVER_TICKS, number: 0 } as const;
  const random = new SwarmRandom(0);
  return kinds.filter((kind) =>
    cluster.groups.some((group) => {
      const context = { file, cluster: { ...cluster, groups: [group] }, kinds, random };
      return (
        createEntries({ ...sample, kind, ...(kind === 'partition' && { target: 'one' }) }, context).length > 0
      );
    }),
  );
}

/** Returns no entries if the round could not affect its hosts. */
export function createEntries(round: Round, context: RoundContext): readonly FaultEntry[] {
  const entries = numberEntries(drawEntries(round, context), round.number);
  return entries.every((entry) => findRefusal(context.file, entry) === undefined) ? entries : [];
}

export function numberEntries(entries: readonly DrawnEntry[], firstNumber: number): readonly FaultEntry[] {
  // The entries are loosely typed, like those of other swarms. A test checks that all are valid.
  return entries.map((entry, index) => ({
    ...entry,
    number: firstNumber + index * NUMBERS_PER_ENTRY,
  })) as readonly object[] as readonly FaultEntry[];
}

type Victims = readonly number[] | 'leader';

function drawEntries(round: Round, context: RoundContext): readonly DrawnEntry[] {
  const { kind, target, at, until, number } = round;
  const { cluster, random, file } = context;
  if (kind === 'busy') return [];
  const group = random.pick('group', cluster.groups);
  const order = random.shuffle('hosts', group.hosts);
  const counts = {
    one: 1,
    leader: 1,
    minority: Math.max(1, group.minority),
    majority: majorityOf(order.length),
  };
  const named = typeof target === 'number' ? [target] : cluster.groups.flatMap(({ hosts }) => hosts);
  const chosen = target === 'all' || typeof target === 'number' ? named : order.slice(0, counts[target]);
  const hosts = chosen.toSorted((a, b) => a - b);
  const victims = target === 'leader' && cluster.canHitLeader ? target : hosts;
  const plain = round.isPlain ? createPlainEntries(round, victims, hosts) : undefined;
  if (plain !== undefined) return plain;
  if (round.delayTicks)
    return [
      createLongDelay(round, round.delayTicks, hosts),
      ...drawEntries({ ...round, at: at + round.delayTicks, delayTicks: 0 }, context),
    ];
  switch (kind) {
    case 'distance':
      return createDistance(round, hosts, context);
    case 'crash': {
      const isTotal = file.services !== undefined && (round.isPlain || random.coin('unsynced'));
      const fields = { disk: 'kept', ...(isTotal && { unsynced: 'lost' }) };
      return drawOutage(round, victims, random).map((entry) => ({ ...entry, ...fields }));
    }
    case 'kill':
    case 'pause':
      return drawOutage(round, victims, random);
    case 'disk':
    case 'eio':
      return drawStall(round, victims, context);
    case 'full':
      return [{ entryKind: 'disk', at, until, disk: { host: victims, full: true } }];
    case 'skew':
      return drawWrongClock(round, [random.pick('victim', hosts)], context);
    case 'partition':
      return drawPartition(round, victims, order, context);
    default:
      return FAULT_GENERATORS[kind]({
        victims: hosts,
        untouched: cluster.servers.filter((host) => !hosts.includes(host)),
        newcomers: [],
        runsServices: file.services !== undefined,
        indexInKind: 0,
        period: { at, until, number },
        atStart: { at, number },
        atEnd: { at: until, number },
        random,
      });
  }
}

/** Returns the plain form of the kinds whose generators choose their victims and their strength themselves. */
function createPlainEntries(
  { kind, at, until, isForever }: Round,
  victims: Victims,
  hosts: readonly number[],
): readonly DrawnEntry[] | undefined {
  if (isForever) return [{ entryKind: 'crash', at, crash: victims, disk: 'kept', forever: true }];
  if (kind === 'lost') return [{ entryKind: 'crash', at, until, crash: victims, disk: kind }];
  const middle = (at + until) >> 1;
  const halve = (entryKind: string, first: object, second: object): readonly DrawnEntry[] => [
    { entryKind, at, until: middle, ...first },
    { entryKind, at: middle, until, ...second },
  ];
  const [loss, offset] = [{ numerator: MAX_LOSS_PERCENT, denominator: 100 }, Math.max(...SKEW_TICKS)];
  if (kind === 'loss') return halve(kind, { loss, from: hosts }, { loss, to: hosts });
  return kind === 'skew'
    ? halve('clock', { clock: { host: victims, offset: -offset } }, { clock: { host: victims, offset } })
    : undefined;
}

/** Returns the entry of a trap, once its victims are known. */
export function createPlainOutage(
  { kind, at, until }: Round,
  victims: readonly number[],
  servers: readonly number[],
): DrawnEntry {
  const entry = { entryKind: kind, at, until };
  if (kind === 'full') return { ...entry, entryKind: 'disk', disk: { host: victims, full: true } };
  if (kind === 'partition')
    return {
      ...entry,
      oneWay: false,
      partition: [victims, servers.filter((host) => !victims.includes(host))],
    };
  return { ...entry, [kind]: victims, ...(kind === 'crash' && { disk: 'kept', unsynced: 'lost' }) };
}

/** A client then reaches the far host sooner than the news of its own write does. */
function createDistance(
  { at, until }: Round,
  far: readonly number[],
  { file, cluster }: RoundContext,
): readonly DrawnEntry[] {
  const { min, max } = must(file.swarm, 'a swarm').latency;
  const from = cluster.servers.filter((host) => !far.includes(host));
  const toEntry = (ticks: number): DrawnEntry => ({
    entryKind: 'latency',
    at,
    until,
    latency: { kind: 'uniform', min: ticks, max: ticks },
  });
  return from.length === 0 ? [] : [toEntry(min), { ...toEntry(max), from, to: far }];
}

/** The hosts fail together. Sometimes one returns last, so that the others have to recover without its data. */
function drawOutage(
  { kind, at, until, isPlain }: Round,
  victims: Victims,
  random: SwarmRandom,
): readonly DrawnEntry[] {
  const entry = { entryKind: kind, at, until, [kind]: victims };
  if (isPlain || victims === 'leader' || victims.length === 1 || random.coin('together')) return [entry];
  const last = random.pick('last', victims);
  return [
    { ...entry, [kind]: victims.filter((host) => host !== last), until: at + Math.ceil((until - at) / 10) },
    { ...entry, [kind]: [last] },
  ];
}

/** A stalled or failing disk widens the gap between an early acknowledgement and its sync, and the power fails in that gap. */
function drawStall(
  { kind, at, until, number }: Round,
  victims: Victims,
  { kinds }: RoundContext,
): readonly DrawnEntry[] {
  const stall = {
    entryKind: 'disk',
    at,
    until,
    disk: { host: victims, [kind === 'eio' ? kind : 'stall']: true },
  };
  if (!kinds.includes('crash')) return [stall];
  const crash = victims === 'leader' ? { 'chosen-by': number } : victims;
  return [stall, { entryKind: 'crash', at: until - Math.ceil((until - at) / 4), until, crash, disk: 'kept' }];
}

/** Many servers read the date only when they start. */
function drawWrongClock(
  { at, until }: Round,
  host: readonly number[],
  { kinds, random }: RoundContext,
): readonly DrawnEntry[] {
  const clock = { entryKind: 'clock', at, until, clock: { host, offset: drawSkewTicks(random) } };
  const middle = (at + until) >> 1;
  return kinds.includes('kill')
    ? [clock, { entryKind: 'kill', at: middle, until: middle + 1, kill: host }]
    : [clock];
}

/** The workload reaches all sides, so a host that is cut off can go on acknowledging writes. */
function drawPartition(
  { at, until, isPlain }: Round,
  victims: Victims,
  order: readonly number[],
  { cluster: { servers, keepsMajority }, random }: RoundContext,
): readonly DrawnEntry[] {
  if (servers.length < 2) return [];
  const shapes = [
    ...(['cut', 'cut', 'cut', 'one-way'] as const),
    ...(order.length > 2 && !keepsMajority ? (['bridge'] as const) : []),
    ...(order.length >= MIN_RING_HOSTS && order.length <= ENTRIES_PER_ROUND && !keepsMajority
      ? (['ring-of-majorities'] as const)
      : []),
  ];
  const shape = isPlain ? 'cut' : random.pick('shape', shapes);
  const entry = { entryKind: 'partition', at, until, oneWay: shape === 'one-way' };
  if (shape === 'bridge' || shape === 'ring-of-majorities')
    return createPartitionShape(shape, order, { oneWay: false }).map((fault) =>
      fault.kind === 'partition'
        ? { ...entry, partition: fault.groups }
        : { entryKind: 'loss', at, until, loss: fault.ratio, ...fault.links },
    );
  if (victims === 'leader') return [{ ...entry, partition: { isolate: victims, peersOnly: true } }];
  const others = servers.filter((host) => !victims.includes(host));
  return [{ ...entry, partition: others.length === 0 ? victims.map((host) => [host]) : [victims, others] }];
}
