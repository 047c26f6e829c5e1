import { listHosts, shuffle } from '../../expand/choose-hosts.ts';
import type { ExpansionContext } from '../../expand/expansion.ts';
import type { LinkFault } from '../link-faults.ts';

/** The named partition shapes, with their help texts. Modeled on the partitions of Jepsen's nemesis. */
export const PARTITION_SHAPES = {
  majority: 'two groups, one of which has a majority of the hosts',
  minority: 'two halves, plus one isolated host if the count is odd, so that no group has a majority',
  'ring-of-majorities': 'each host reaches a different majority, counting itself',
  bridge: 'two groups that do not reach each other, and one host that both reach',
};
export type PartitionShape = keyof typeof PARTITION_SHAPES;

const ALL_PACKETS = { numerator: 1, denominator: 1 };

export function createPartition(groups: readonly (readonly number[])[], oneWay: boolean): LinkFault {
  return { kind: 'partition', groups, oneWay };
}

/** Returns the link faults that create a partition of the given shape, with hosts assigned to groups at random. */
export function drawPartitionShape(
  shape: PartitionShape,
  oneWay: boolean,
  firstNumber: number,
  context: ExpansionContext,
): readonly LinkFault[] {
  const hosts = shuffle(listHosts(context), context, firstNumber, 'order');
  const hostCount = hosts.length;
  const minoritySize = Math.floor((hostCount - 1) / 2);
  switch (shape) {
    case 'majority':
      return [createPartition([hosts.slice(0, minoritySize), hosts.slice(minoritySize)], oneWay)];
    case 'minority': {
      // With an odd number of hosts, the leftover host forms a third group, so that no group has a majority.
      const half = Math.floor(hostCount / 2);
      const groups = [hosts.slice(0, half), hosts.slice(half, 2 * half), hosts.slice(2 * half)];
      const nonEmptyGroups = groups.filter((group) => group.length > 0);
      return [createPartition(nonEmptyGroups, oneWay)];
    }
    case 'bridge':
      // The first host is in neither group, so it keeps its links to both.
      return [createPartition([hosts.slice(1, 1 + minoritySize), hosts.slice(1 + minoritySize)], oneWay)];
    case 'ring-of-majorities':
      return createMajorityRing(hosts);
  }
}

/**
 * Arranges the hosts in a ring and cuts all links except those to near neighbors. Each host then reaches a
 * majority (counting itself), but a different one.
 */
function createMajorityRing(hosts: readonly number[]): readonly LinkFault[] {
  const hostCount = hosts.length;
  // A majority is the host itself plus ⌊hostCount / 2⌋ neighbors, split over its two sides.
  const neighborsPerSide = Math.ceil(Math.floor(hostCount / 2) / 2);
  return hosts.flatMap((host, index): readonly LinkFault[] => {
    const unreachableHosts = hosts.filter((_, otherIndex) => {
      const distance = Math.abs(otherIndex - index);
      return Math.min(distance, hostCount - distance) > neighborsPerSide;
    });
    // The neighborhoods overlap, which groups cannot express, so links are cut by losing all their packets.
    return unreachableHosts.length === 0
      ? []
      : [{ kind: 'loss', links: { from: [host], to: unreachableHosts }, ratio: ALL_PACKETS }];
  });
}
