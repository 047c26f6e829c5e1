import type { Key } from '../../../core/ids.ts';
import { either } from '../../../lib/words.ts';
import { createSelector, listHosts } from '../../expand/choose-hosts.ts';
import type { ExpansionContext, UnnumberedAct } from '../../expand/expansion.ts';
import { installFaults } from '../../expand/expansion.ts';
import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { ReportError } from '../../file/with-check.ts';
import type { HostSelector } from '../../host-selector.ts';
import type { DrawFault, DrawnEntry, FaultSlot } from '../../swarm/fault-slot.ts';
import { drawTicks, drawVictims, withVictim } from '../../swarm/fault-slot.ts';
import type { LinkFault } from '../link-faults.ts';
import type { EntryTimes } from './compound-fault.ts';
import { compoundFault } from './compound-fault.ts';
import type { PartitionShape } from './partition-shapes.ts';
import { createPartition, drawPartitionShape, PARTITION_SHAPES } from './partition-shapes.ts';

const SHAPES = Object.keys(PARTITION_SHAPES) as readonly PartitionShape[];
const ALLOWED_VALUES = `groups of hosts [[n1], [n2, n3]], ${SHAPES.join(', ')}, { isolate: hosts } or { isolate-primary: key }`;
const PRIMARY_RANK = 0;

type PartitionEntry = EntryTimes & FieldValues<ReturnType<typeof defineFields>>;
type Period = { readonly at: number; readonly until?: number };

/**
 * Defines the `partition` fault of scenario files. The groups are listed explicitly, drawn at random for a
 * named shape, or formed by isolating some hosts. With `flapping`, the partition repeatedly starts and heals.
 */
export const partition = compoundFault({
  helpText: `network partition: hosts of different groups do not reach each other; ${either(SHAPES)}: the groups are chosen at random`,
  endedBy: 'until-or-remove',
  fields: defineFields,
  check: (entry, reportError) => {
    if (entry.flapping !== undefined && entry.until === undefined)
      reportError([], 'flapping without an end', 'flapping together with until');
    if (entry.oneWay && entry.partition === 'ring-of-majorities')
      reportError(['oneWay'], 'a ring of majorities cannot be one-way', 'false');
  },
  expand: (entry, firstNumber, context) => {
    const periods = listPeriods(entry);
    const { partition: layout, oneWay } = entry;
    // An object is `{ isolate: hosts }` or `{ isolate-primary: key }`.
    if (typeof layout === 'object' && !Array.isArray(layout)) {
      const hosts: HostSelector =
        'isolate' in layout
          ? createSelector(layout.isolate, context, firstNumber)
          : { kind: 'replicas', key: layout['isolate-primary'] as Key, ranks: [PRIMARY_RANK] };
      return isolateHosts(entry, firstNumber, hosts, context, periods);
    }
    // A string names a shape, and an array lists the groups.
    const faults =
      typeof layout === 'string'
        ? drawPartitionShape(layout, oneWay, firstNumber, context)
        : [createPartition(layout, oneWay)];
    return installForEachPeriod(entry, firstNumber, faults, periods);
  },
});

function defineFields({
  anyHosts,
  scalar,
  withCheck,
  choice,
  boolean,
  objectOf,
  key,
  hostList,
  listOf,
  optional,
  required,
  duration,
}: FieldKit) {
  const shape = scalar<PartitionShape>((input) => SHAPES.find((name) => name === input), {
    allowed: ALLOWED_VALUES,
    json: { enum: SHAPES },
  });
  const groups = withCheck(
    listOf(hostList, 'at least two groups of hosts: [[n1], [n2, n3]]', 2),
    checkNoOverlap,
  );
  const isolate = objectOf({ isolate: required(anyHosts, 'hosts that are cut off from all others') });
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
        'each partition lasts until the next one begins',
        `less than every, ${values.every}`,
      );
  });
  return {
    partition: required(layout, ALLOWED_VALUES),
    oneWay: optional(boolean, 'cut only links from an earlier group to a later one', false),
    flapping: optional(flapping, 'repeatedly start and heal the partition; needs until'),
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

/**
 * Returns the acts that cut `hosts` off from the rest in each period. Hosts with known numbers become an
 * ordinary partition; other selectors need an `isolate` act, which resolves them during the run.
 */
function isolateHosts(
  entry: PartitionEntry,
  firstNumber: number,
  hosts: HostSelector,
  context: ExpansionContext,
  periods: readonly Period[],
): readonly UnnumberedAct[] {
  if (hosts.kind === 'numbers') {
    const otherHosts = listHosts(context).filter((host) => !hosts.numbers.includes(host));
    return installForEachPeriod(
      entry,
      firstNumber,
      [createPartition([hosts.numbers, otherHosts], entry.oneWay)],
      periods,
    );
  }
  // As in `installFaults`: a period takes an act number for its start and one for its end, and a fault's ID
  // is the number of its start unless the file names it.
  const numbersPerPeriod = entry.until === undefined ? 1 : 2;
  return periods.flatMap(({ at, until }, index): readonly UnnumberedAct[] => {
    const faultNumber = index === 0 ? (entry.fault ?? firstNumber) : firstNumber + index * numbersPerPeriod;
    const install: UnnumberedAct = { kind: 'isolate', at, fault: faultNumber, hosts, oneWay: entry.oneWay };
    return until === undefined
      ? [install]
      : [install, { kind: 'remove-fault', at: until, fault: faultNumber }];
  });
}

/** Returns the acts that install `faults` at the start of each period and remove them at its end. */
function installForEachPeriod(
  entry: PartitionEntry,
  firstNumber: number,
  faults: readonly LinkFault[],
  periods: readonly Period[],
): readonly UnnumberedAct[] {
  const acts: UnnumberedAct[] = [];
  for (const period of periods) {
    const faultId = entry.fault === undefined ? {} : { fault: entry.fault };
    acts.push(...installFaults({ ...period, ...faultId }, firstNumber, faults, acts.length));
  }
  return acts;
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
function drawPartitionFault(slot: FaultSlot): DrawnEntry {
  const partition =
    slot.untouched.length === 0
      ? slot.draws.pick('shape', SHAPES)
      : [[...drawVictims(slot)], [...slot.untouched]];
  return { entryKind: 'partition', ...slot.period, partition, oneWay: false };
}

/** A partition that lasts for the whole period. */
export const drawPartition = withVictim((slot) => [drawPartitionFault(slot)]);

/** A flapping partition that is active half of the time. */
export const drawFlapping = withVictim((slot) => {
  const halfPeriod = drawTicks(slot);
  return [{ ...drawPartitionFault(slot), flapping: { every: 2 * halfPeriod, for: halfPeriod } }];
});

/** Cuts one host off from all others. */
export const drawIsolation = withVictim(({ period, victim }) => [
  { entryKind: 'partition', ...period, partition: { isolate: [victim] }, oneWay: false },
]);

/** Drops the outgoing packets of one host, which still receives. */
export const drawOneWay = withVictim(({ period, victim }) => [
  { entryKind: 'partition', ...period, partition: { isolate: [victim] }, oneWay: true },
]);

/** Isolates the primary replica of key `k0`. That can be any host, not only a victim. */
export const drawIsolatedPrimary: DrawFault = ({ period }) => [
  { entryKind: 'partition', ...period, partition: { 'isolate-primary': 'k0' }, oneWay: false },
];
