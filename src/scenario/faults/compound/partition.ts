import { joinWithOr } from '../../../base/lib/words.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { FieldKit, FieldValues } from '../../fields/field-kit.ts';
import type { ReportError } from '../../fields/with-check.ts';
import type { DrawnEntry, FaultGenerator, GeneratorContext } from '../draw/fault-generator.ts';
import { drawDelayTicks, drawVictims, withRandomVictim } from '../draw/fault-generator.ts';
import { createSelector, listHosts } from '../expansion/choose-hosts.ts';
import type { ExpansionContext, NetworkFault, Period } from '../expansion/expansion.ts';
import { createFaultActs, NUMBERS_PER_ENTRY } from '../expansion/expansion.ts';
import { type CommonEntryFields, defineCompoundFault } from './compound-fault.ts';
import { drawPartitionShape, SHAPE_NAMES } from './partition-shapes.ts';

const ALLOWED_VALUES = `groups of hosts [[n1], [n2, n3]], ${SHAPE_NAMES.join(', ')}, { isolate: hosts } or { isolate-primary: key }`;
const PRIMARY_RANK = 0;

type PartitionEntry = CommonEntryFields & FieldValues<ReturnType<typeof defineFields>>;

/**
 * Defines the `partition` fault of scenario files. The groups are listed explicitly, drawn at random for a
 * named shape, or formed by isolating some hosts. With `flapping`, the partition repeatedly starts and heals.
 */
export const partition = defineCompoundFault({
  helpText: `network partition: hosts of different groups do not reach each other; ${joinWithOr(SHAPE_NAMES)}: the groups are chosen at random`,
  endedBy: 'until-or-remove',
  fields: defineFields,
  check: (entry, reportError) => {
    if (entry.flapping !== undefined && entry.until === undefined)
      reportError([], 'flapping needs an end tick', 'flapping together with until');
    if (entry.oneWay && entry.partition === 'ring-of-majorities')
      reportError(['oneWay'], 'a ring of majorities cannot be one-way', 'oneWay: false, or another shape');
  },
  expand: (entry, firstActNumber, context) =>
    createFaultActs(entry, firstActNumber, createFaults(entry, firstActNumber, context), listPeriods(entry)),
});

function defineFields(kit: FieldKit) {
  const { choice, listOf, objectOf, oneOf, optional, required, withCheck } = kit;
  const { anyHosts, boolean, duration, hostList, key } = kit;
  const shape = oneOf(SHAPE_NAMES, ALLOWED_VALUES);
  const groups = withCheck(
    listOf(hostList, 'at least two groups of hosts: [[n1], [n2, n3]]', 2),
    checkNoOverlap,
  );
  const isolate = objectOf({
    isolate: required(anyHosts, 'hosts that are cut off from all others'),
    peersOnly: optional(kit.trueFlag, 'the workload still reaches them'),
  });
  const isolatePrimary = objectOf({
    'isolate-primary': required(key, 'key whose primary replica is cut off'),
  });
  const layout = choice(ALLOWED_VALUES, [groups, shape, isolate, isolatePrimary], (input) => {
    if (Array.isArray(input)) return groups;
    if (typeof input !== 'object' || input === null) return shape;
    return 'isolate-primary' in input ? isolatePrimary : isolate;
  });
  const flappingTimes = objectOf({
    every: required(duration, 'interval between the starts of two partitions'),
    for: required(duration, 'duration of each partition'),
  });
  const flapping = withCheck(flappingTimes, (values, reportError) => {
    if (values.for >= values.every)
      reportError(
        ['for'],
        'each partition must end before the next one begins',
        `less than the value of every (${values.every})`,
      );
  });
  return {
    partition: required(layout, ALLOWED_VALUES),
    oneWay: optional(boolean, 'cut only links from an earlier group to a later one', false),
    flapping: optional(flapping, 'repeatedly start and heal the partition; needs `until`'),
  };
}

function checkNoOverlap(groups: readonly (readonly number[])[], reportError: ReportError): void {
  groups.forEach((group, groupIndex) => {
    group.forEach((host, index) => {
      const firstGroupIndex = groups.findIndex((other) => other.includes(host));
      if (firstGroupIndex < groupIndex)
        reportError([groupIndex, index], `n${host} is in two groups`, 'each host in at most one group');
    });
  });
}

/** Returns the network faults that form the partition. `actNumber`, the ID of its act, seeds random groups. */
function createFaults(
  { partition: layout, oneWay }: PartitionEntry,
  actNumber: number,
  context: ExpansionContext,
): readonly NetworkFault[] {
  if (typeof layout === 'string') return drawPartitionShape(layout, oneWay, actNumber, context);
  if (Array.isArray(layout)) return [{ kind: 'partition', groups: layout, oneWay }];
  const hosts =
    'isolate' in layout
      ? createSelector(layout.isolate, context, actNumber)
      : { kind: 'replicas' as const, key: layout['isolate-primary'] as Key, ranks: [PRIMARY_RANK] };
  const peersOnly = 'peersOnly' in layout;
  // Hosts whose numbers are not known yet need an `isolate` act, which selects them during the run.
  if (hosts.kind !== 'numbers') return [{ kind: 'isolate', hosts, oneWay, ...(peersOnly && { peersOnly }) }];
  const hostCount = context.hostCount + (peersOnly ? 0 : (context.workloadHostCount ?? 0));
  const otherHosts = listHosts({ hostCount }).filter((host) => !hosts.numbers.includes(host));
  return [{ kind: 'partition', groups: [hosts.numbers, otherHosts], oneWay }];
}

/** Returns the periods in which the partition is active: a single one, unless it flaps. */
function listPeriods({ at, until, flapping }: PartitionEntry): readonly Period[] {
  if (until === undefined) return [{ at }];
  if (flapping === undefined) return [{ at, until }];
  const periods: Period[] = [];
  for (let start = at; start < until; start += flapping.every) {
    periods.push({ at: start, until: Math.min(until, start + flapping.for) });
  }
  return periods;
}

// Generators for swarms (randomly generated scenarios). Victims are the hosts that a swarm may disturb.

/** Separates some victims from the untouched hosts. If every host is a victim, picks a random shape instead. */
function drawPartitionEntry(context: GeneratorContext): DrawnEntry {
  const partition =
    context.untouched.length === 0
      ? context.random.pick('shape', SHAPE_NAMES)
      : [[...drawVictims(context)], [...context.untouched]];
  return { entryKind: 'partition', ...context.period, partition, oneWay: false };
}

/** A partition that lasts for the whole period. */
export const drawPartition = withRandomVictim((context) => [drawPartitionEntry(context)]);

/** A flapping partition that is active half of the time. */
export const drawFlapping = withRandomVictim((context) => {
  const { victims, period } = context;
  const entry = drawPartitionEntry(context);
  // Each round installs and removes its faults, of which the ring has one for each host, and all acts need numbers.
  const faultCount =
    entry['partition'] === 'ring-of-majorities' ? victims.length + context.newcomers.length : 1;
  const maxRounds = Math.max(1, Math.floor(NUMBERS_PER_ENTRY / (2 * faultCount)));
  const halfPeriod = Math.max(
    drawDelayTicks(context),
    Math.ceil((period.until - period.at) / (2 * maxRounds)),
  );
  return [{ ...entry, flapping: { every: 2 * halfPeriod, for: halfPeriod } }];
});

/** Cuts one host off from all others. */
export const drawIsolation = withRandomVictim(({ period, victim }) => [
  { entryKind: 'partition', ...period, partition: { isolate: [victim] }, oneWay: false },
]);

/** Drops the outgoing packets of one host, which still receives. */
export const drawOneWay = withRandomVictim(({ period, victim }) => [
  { entryKind: 'partition', ...period, partition: { isolate: [victim] }, oneWay: true },
]);

/** Isolates the primary replica of `k0`, which every workload uses. That can be any host, not only a victim. */
export const drawIsolatedPrimary: FaultGenerator = ({ period }) => [
  { entryKind: 'partition', ...period, partition: { 'isolate-primary': 'k0' }, oneWay: false },
];
