import { assert } from '../../../lib/assert.ts';
import type { LinkFaultDefinition } from './link-fault.ts';

/**
 * Cuts the links between hosts in different groups. Hosts in no group keep all their links, and packets
 * already in flight still arrive. With `oneWay`, only packets from an earlier group to a later one are
 * dropped.
 */
export interface Partition {
  readonly kind: 'partition';
  readonly groups: readonly (readonly number[])[];
  readonly oneWay: boolean;
}

const NO_GROUP = 0;

/** The network rule for partitions. The file syntax is defined in `compound/partition.ts`, which expands to this. */
export const partition: LinkFaultDefinition<Partition> = {
  kind: 'partition',
  formatEntry: ({ groups, oneWay }) => ({
    partition: groups.map((group) => group.map((host) => `n${host}`)),
    ...(oneWay ? { oneWay } : {}),
  }),
  stage: () => 'partition',
  createRule: ({ groups, oneWay }, { hostCount, getHost }) => {
    // Groups are numbered from 1, so that the array's default value means `NO_GROUP`.
    const groupByHost = new Int32Array(hostCount + 1);
    for (const [index, group] of groups.entries()) {
      for (const host of group) {
        assert(
          Number.isInteger(host) && host >= 1 && host <= hostCount,
          `no host ${host} among ${hostCount}`,
        );
        assert(groupByHost[host] === NO_GROUP, `host ${host} is in two groups of one partition`);
        groupByHost[host] = index + 1;
      }
    }
    return (packet) => {
      const fromGroup = groupByHost[getHost(packet.from)] as number;
      const toGroup = groupByHost[getHost(packet.to)] as number;
      if (fromGroup === NO_GROUP || toGroup === NO_GROUP || fromGroup === toGroup) return 'pass';
      // A one-way partition lets packets from a later group to an earlier one through.
      return oneWay && fromGroup > toGroup ? 'pass' : 'partition';
    };
  },
  describe: ({ groups, oneWay }, formatHosts) => {
    const groupNames = groups.map(formatHosts);
    if (oneWay) return `links cut one way, from ${groupNames.join(' to ')}`;
    if (groupNames.length === 2) return `${groupNames[0]} cut off from ${groupNames[1]}`;
    return `cut off from each other: ${groupNames.join(' | ')}`;
  },
  canDelayHeartbeats: () => true,
  streamFault: () => ({ isCut: true }),
};

/** Returns whether the partition drops packets from host `from` to host `to`. */
export function separates({ groups, oneWay }: Omit<Partition, 'kind'>, from: number, to: number): boolean {
  const fromGroup = groups.findIndex((group) => group.includes(from));
  const toGroup = groups.findIndex((group) => group.includes(to));
  if (fromGroup === -1 || toGroup === -1) return false;
  return oneWay ? fromGroup < toGroup : fromGroup !== toGroup;
}
