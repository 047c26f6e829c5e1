import { listHosts, shuffle } from '../../expand/choose-hosts.ts';
import type { Expansion } from '../../expand/expansion.ts';
import type { LinkFault } from '../link-faults.ts';

/** The shapes of partitions with their descriptions. Source: the partitions of Jepsen's nemesis. */
export const PARTITION_SHAPES = {
  majority: 'two groups, and one of them is more than half of all',
  minority: 'two halves, with one host apart where the number is odd: no group is more than half',
  'ring-of-majorities': 'each host reaches a majority, itself included, and no two reach the same',
  bridge: 'two groups that do not reach each other, and one host that both reach',
};
export type PartitionShape = keyof typeof PARTITION_SHAPES;
const ALL_PACKETS = { numerator: 1, denominator: 1 };

export function createPartition(groups: readonly (readonly number[])[], oneWay: boolean): LinkFault {
  return { kind: 'partition', groups, oneWay };
}

/** Assigns hosts to the groups of a shape, in random order. */
export function drawPartitionShape(
  shape: PartitionShape,
  oneWay: boolean,
  firstNumber: number,
  expansion: Expansion,
): readonly LinkFault[] {
  const order = shuffle(listHosts(expansion), expansion, firstNumber, 'order');
  const size = order.length;
  const minority = Math.floor((size - 1) / 2);
  switch (shape) {
    case 'majority':
      return [createPartition([order.slice(0, minority), order.slice(minority)], oneWay)];
    case 'minority': {
      // Two halves if possible; else three parts, none of them more than half.
      const half = Math.floor(size / 2);
      const groups = [order.slice(0, half), order.slice(half, 2 * half), order.slice(2 * half)];
      return [
        createPartition(
          groups.filter((group) => group.length > 0),
          oneWay,
        ),
      ];
    }
    case 'bridge':
      return [createPartition([order.slice(1, 1 + minority), order.slice(1 + minority)], oneWay)];
    case 'ring-of-majorities':
      return createMajorityRing(order);
  }
}

/**
 * Each host can reach its neighbours on a ring, which are a majority together with itself, and a different one
 * for each.
 */
function createMajorityRing(order: readonly number[]): readonly LinkFault[] {
  const size = order.length;
  const neighboursPerSide = Math.ceil(Math.floor(size / 2) / 2);
  return order.flatMap((host, index): readonly LinkFault[] => {
    const unreachableHosts = order.filter((_, other) => {
      const distance = Math.abs(other - index);
      return Math.min(distance, size - distance) > neighboursPerSide;
    });
    return unreachableHosts.length === 0
      ? []
      : [{ kind: 'loss', links: { from: [host], to: unreachableHosts }, ratio: ALL_PACKETS }];
  });
}
