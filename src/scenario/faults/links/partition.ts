import type { Partition } from '../../../sim/acts/link-fault.ts';
import type { LinkFaultDefinition } from './link-fault.ts';

/** How tools treat a partition. The file syntax is defined in `compound/partition.ts`, which expands to this. */
export const partition: LinkFaultDefinition<Partition> = {
  kind: 'partition',
  formatEntry: ({ groups, oneWay }) => ({
    partition: groups.map((group) => group.map((host) => `n${host}`)),
    ...(oneWay ? { oneWay } : {}),
  }),
  describe: ({ groups, oneWay }, wording) => {
    const groupNames = groups.map(wording.names);
    if (oneWay) return `links cut one way, from ${groupNames.join(' to ')}`;
    if (groupNames.length === 2) return `${groupNames[0]} cut off from ${groupNames[1]}`;
    return `cut off from each other: ${groupNames.join(' | ')}`;
  },
  canDelayHeartbeats: () => true,
  tcpEffect: () => ({ isCut: true }),
};
