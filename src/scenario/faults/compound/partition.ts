import type { Key } from '../../../core/ids.ts';
import { either } from '../../../lib/words.ts';
import { createSelector, listHosts } from '../../expand/choose-hosts.ts';
import type { Expansion, UnnumberedAct } from '../../expand/expansion.ts';
import { installFaults } from '../../expand/expansion.ts';
import type { FieldKit, FieldValues } from '../../file/field-kit.ts';
import type { ReportMistake } from '../../file/with-check.ts';
import type { HostSelector } from '../../host-selector.ts';
import type { DrawFault, DrawnEntry, FaultSlot } from '../../swarm/fault-slot.ts';
import { drawTicks, drawVictims, withVictim } from '../../swarm/fault-slot.ts';
import type { LinkFault } from '../link-faults.ts';
import type { EntryTimes } from './compound-fault.ts';
import { compoundFault } from './compound-fault.ts';
import type { PartitionShape } from './partition-shapes.ts';
import { createPartition, drawPartitionShape, PARTITION_SHAPES } from './partition-shapes.ts';

const SHAPES = Object.keys(PARTITION_SHAPES) as readonly PartitionShape[];
const ALLOWED = `groups of hosts [[n1], [n2, n3]], ${SHAPES.join(', ')}, { isolate: hosts } or { isolate-primary: key }`;

type PartitionEntry = EntryTimes & FieldValues<ReturnType<typeof defineFields>>;
type Period = { readonly at: number; readonly until?: number };

/** Cuts hosts off from each other, once or repeatedly: in named groups, or in a shape with random groups. */
export const partition = compoundFault({
  meaning: `network partition: hosts of different groups do not reach each other; ${either(SHAPES)}: the seed chooses the groups`,
  end: 'links',
  fields: defineFields,
  check: (entry, reportMistake) => {
    if (entry.flapping !== undefined && entry.until === undefined)
      reportMistake([], 'flapping without an end', 'flapping together with until');
    if (entry.oneWay && entry.partition === 'ring-of-majorities')
      reportMistake(['oneWay'], 'a ring of majorities has no earlier and later groups', 'false');
  },
  acts: (entry, firstNumber, expansion) => {
    const periods = listPeriods(entry);
    const { partition: split, oneWay } = entry;
    if (typeof split === 'object' && !Array.isArray(split)) {
      const hosts: HostSelector =
        'isolate' in split
          ? createSelector(split.isolate, expansion, firstNumber)
          : { kind: 'replicas', key: split['isolate-primary'] as Key, ranks: [0] };
      return isolateHosts(entry, firstNumber, hosts, expansion, periods);
    }
    const faults =
      typeof split === 'string'
        ? drawPartitionShape(split, oneWay, firstNumber, expansion)
        : [createPartition(split, oneWay)];
    return repeatFaults(entry, firstNumber, faults, periods);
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
  described,
  duration,
}: FieldKit) {
  const shape = scalar<PartitionShape>((input) => SHAPES.find((name) => name === input), {
    allowed: ALLOWED,
    json: { enum: SHAPES },
  });
  const groups = withCheck(
    listOf(hostList, 'at least two groups of hosts: [[n1], [n2, n3]]', 2),
    refuseOverlap,
  );
  const isolate = objectOf({ isolate: described(anyHosts, 'hosts that are cut off from all others') });
  const primary = objectOf({ 'isolate-primary': described(key, 'a key: its PRIMARY replica is cut off') });
  const split = choice(ALLOWED, [groups, shape, isolate, primary], (input) => {
    if (Array.isArray(input)) return groups;
    if (typeof input !== 'object' || input === null) return shape;
    return 'isolate-primary' in input ? primary : isolate;
  });
  const times = objectOf({
    every: described(duration, 'ticks from one partition to the next'),
    for: described(duration, 'ticks that each lasts'),
  });
  const flapping = withCheck(times, (values, reportMistake) => {
    if (values.for >= values.every)
      reportMistake(['for'], 'it lasts until the next one begins', `less than every, ${values.every}`);
  });
  return {
    partition: described(split, ALLOWED),
    oneWay: optional(boolean, 'cut only links from an earlier group to a later one', false),
    flapping: optional(flapping, 'a partition that comes and goes; needs until'),
  };
}

function refuseOverlap(groups: readonly (readonly number[])[], reportMistake: ReportMistake): void {
  groups.forEach((group, groupIndex) => {
    group.forEach((host, index) => {
      const firstIndex = groups.findIndex((other) => other.includes(host));
      if (firstIndex < groupIndex)
        reportMistake([groupIndex, index], `n${host} is in two groups`, 'each host in at most one group');
    });
  });
}

/** Isolates hosts that are known now, or those that are chosen during the run. */
function isolateHosts(
  entry: PartitionEntry,
  firstNumber: number,
  hosts: HostSelector,
  expansion: Expansion,
  periods: readonly Period[],
): readonly UnnumberedAct[] {
  if (hosts.kind === 'numbers') {
    const others = listHosts(expansion).filter((host) => !hosts.numbers.includes(host));
    return repeatFaults(
      entry,
      firstNumber,
      [createPartition([hosts.numbers, others], entry.oneWay)],
      periods,
    );
  }
  const numbersPerPeriod = entry.until === undefined ? 1 : 2;
  return periods.flatMap(({ at, until }, index): readonly UnnumberedAct[] => {
    const faultNumber = index === 0 ? (entry.fault ?? firstNumber) : firstNumber + index * numbersPerPeriod;
    const install: UnnumberedAct = { kind: 'isolate', at, fault: faultNumber, hosts, oneWay: entry.oneWay };
    return until === undefined
      ? [install]
      : [install, { kind: 'remove-fault', at: until, fault: faultNumber }];
  });
}

function repeatFaults(
  entry: PartitionEntry,
  firstNumber: number,
  faults: readonly LinkFault[],
  periods: readonly Period[],
): readonly UnnumberedAct[] {
  const drafts: UnnumberedAct[] = [];
  for (const period of periods) {
    const faultName = entry.fault === undefined ? {} : { fault: entry.fault };
    drafts.push(...installFaults({ ...period, ...faultName }, firstNumber, faults, drafts.length));
  }
  return drafts;
}

function listPeriods({ at, until, flapping }: PartitionEntry): readonly Period[] {
  if (flapping === undefined || until === undefined) return until === undefined ? [{ at }] : [{ at, until }];
  const periods: Period[] = [];
  for (let start = at; start < until; start += flapping.every) {
    periods.push({ at: start, until: Math.min(until, start + flapping.for) });
  }
  return periods;
}

/** Separates victims from the others; if all hosts are victims, a partition of any shape. */
function drawPartitionFault(slot: FaultSlot): DrawnEntry {
  const partition =
    slot.untouched.length === 0
      ? slot.draws.pick('shape', SHAPES)
      : [[...drawVictims(slot)], [...slot.untouched]];
  return { what: 'partition', ...slot.period, partition, oneWay: false };
}

export const drawPartition = withVictim((slot) => [drawPartitionFault(slot)]);

/** For swarms: a partition that is there for half of the time. */
export const drawFlapping = withVictim((slot) => {
  const half = drawTicks(slot);
  return [{ ...drawPartitionFault(slot), flapping: { every: 2 * half, for: half } }];
});

/** For swarms: one host is cut off from all others. */
export const drawIsolation = withVictim(({ period, victim }) => [
  { what: 'partition', ...period, partition: { isolate: [victim] }, oneWay: false },
]);

/** For swarms: the packets of one host reach nobody, while it still receives. */
export const drawOneWay = withVictim(({ period, victim }) => [
  { what: 'partition', ...period, partition: { isolate: [victim] }, oneWay: true },
]);

/** The primary replica is only known during the run, and can be any host. */
export const drawIsolatedPrimary: DrawFault = ({ period }) => [
  { what: 'partition', ...period, partition: { 'isolate-primary': 'k0' }, oneWay: false },
];
