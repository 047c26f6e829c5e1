import type { LinkFault } from '../../../sim/acts/link-fault.ts';
import { listHosts, shuffle } from '../expansion/choose-hosts.ts';
import type { ExpansionContext } from '../expansion/expansion.ts';

/** The named partition shapes, with their help texts. Modeled on the partitions of Jepsen's nemesis. */
export const PARTITION_SHAPES = {
  majority: 'two groups, one of which has a majority of the hosts',
  minority: 'two halves, plus one isolated host if the count is odd, so that no group has a majority',
  'ring-of-majorities': 'each host reaches a different majority, counting itself',
  bridge: 'two groups that do not reach each other, and one host that both reach',
};
type PartitionShape = keyof typeof PARTITION_SHAPES;
export const SHAPE_NAMES = Object.keys(PARTITION_SHAPES) as readonly PartitionShape[];

const ALL_PACKETS = { numerator: 1, denominator: 1 };

/**
 * Returns the link faults that create a partition of the given shape, with hosts assigned to groups at
 * random.
 * @param oneWay cut only the links from earlier groups to later ones; files cannot ask this of the ring
 * @param actNumber the ID of the act, which seeds the shuffle
 */
export function drawPartitionShape(
  shape: PartitionShape,
  oneWay: boolean,
  actNumber: number,
  context: ExpansionContext,
): readonly LinkFault[] {
  return createPartitionShape(shape, shuffle(listHosts(context), context, actNumber, 'order'), { oneWay });
}

type Cut = Extract<LinkFault, { readonly kind: 'partition' | 'loss' }>;

/** Returns the link faults that create a partition of the given shape among `hosts`, which are taken in order. */
export function createPartitionShape(
  shape: PartitionShape,
  hosts: readonly number[],
  { oneWay }: { readonly oneWay: boolean },
): readonly Cut[] {
  const splitInto = (...groups: (readonly number[])[]): readonly Cut[] => [
    { kind: 'partition', groups, oneWay },
  ];
  const hostCount = hosts.length;
  const minoritySize = Math.floor((hostCount - 1) / 2);
  switch (shape) {
    case 'majority':
      return splitInto(hosts.slice(0, minoritySize), hosts.slice(minoritySize));
    case 'minority': {
      const half = Math.floor(hostCount / 2);
      const groups = [hosts.slice(0, half), hosts.slice(half, 2 * half), hosts.slice(2 * half)];
      return splitInto(...groups.filter((group) => group.length > 0));
    }
    case 'bridge':
      // The first host is in neither group, so it keeps its links to both.
      return splitInto(hosts.slice(1, 1 + minoritySize), hosts.slice(1 + minoritySize));
    case 'ring-of-majorities':
      return createMajorityRing(hosts);
  }
}

/**
 * Arranges the hosts in a ring and cuts all links except those to near neighbors. Each host then reaches a
 * majority (counting itself), but a different one.
 */
function createMajorityRing(hosts: readonly number[]): readonly Cut[] {
  const hostCount = hosts.length;
  // A majority is the host itself plus ⌊hostCount / 2⌋ neighbors, split over its two sides.
  const neighborsPerSide = Math.ceil(Math.floor(hostCount / 2) / 2);
  return hosts.flatMap((host, index): readonly Cut[] => {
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
