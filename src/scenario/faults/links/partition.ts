import { assert } from '../../../base/lib/assert.ts';
import type { LinkFaultDefinition } from './link-fault.ts';

/**
 * Cuts the links between hosts in different groups. Hosts in no group keep all their links, and packets in
 * flight still arrive. With `oneWay`, only packets from an earlier group to a later one are dropped.
 */
export interface Partition {
  readonly kind: 'partition';
  readonly groups: readonly (readonly number[])[];
  readonly oneWay: boolean;
}

/** What `findIndex` returns for a host that is in no group. */
const NO_GROUP = -1;

/** The network rule for partitions. The file syntax is defined in `compound/partition.ts`, which expands to this. */
export const partition: LinkFaultDefinition<Partition> = {
  kind: 'partition',
  formatEntry: ({ groups, oneWay }) => ({
    partition: groups.map((group) => group.map((host) => `n${host}`)),
    ...(oneWay ? { oneWay } : {}),
  }),
  pipelineStage: () => 'partition',
  createRule: ({ groups, oneWay }, { hostCount, getHostNumber }) => {
    const groupByHost = new Int32Array(hostCount + 1).fill(NO_GROUP);
    for (const [index, group] of groups.entries()) {
      for (const host of group) {
        assert(
          Number.isInteger(host) && host >= 1 && host <= hostCount,
          `no host ${host} among ${hostCount}`,
        );
        assert(groupByHost[host] === NO_GROUP, `host ${host} is in two groups of one partition`);
        groupByHost[host] = index;
      }
    }
    return (packet) => {
      const fromGroup = groupByHost[getHostNumber(packet.from)] as number;
      const toGroup = groupByHost[getHostNumber(packet.to)] as number;
      // Any verdict but `pass` is the reason for dropping the packet.
      return isCut(fromGroup, toGroup, oneWay) ? 'partition' : 'pass';
    };
  },
  describe: ({ groups, oneWay }, wording) => {
    const groupNames = groups.map(wording.names);
    if (oneWay) return `links cut one way, from ${groupNames.join(' to ')}`;
    if (groupNames.length === 2) return `${groupNames[0]} cut off from ${groupNames[1]}`;
    return `cut off from each other: ${groupNames.join(' | ')}`;
  },
  canDelayHeartbeats: () => true,
  tcpEffect: () => ({ isCut: true }),
};

/** Returns whether the partition drops packets from host `from` to host `to`. For use outside the simulator. */
export function cutsLink({ groups, oneWay }: Omit<Partition, 'kind'>, from: number, to: number): boolean {
  const findGroup = (host: number) => groups.findIndex((group) => group.includes(host));
  return isCut(findGroup(from), findGroup(to), oneWay);
}

function isCut(fromGroup: number, toGroup: number, oneWay: boolean): boolean {
  if (fromGroup === NO_GROUP || toGroup === NO_GROUP) return false;
  return oneWay ? fromGroup < toGroup : fromGroup !== toGroup;
}
