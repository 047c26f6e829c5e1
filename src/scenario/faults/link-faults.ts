import { must } from '../../base/lib/assert.ts';
import type { LinkSet } from '../../sim/world/network/link-rule.ts';
import { bandwidth } from './links/bandwidth.ts';
import { clog } from './links/clog.ts';
import { corrupt } from './links/corrupt.ts';
import { duplicate } from './links/duplicate.ts';
import { latency } from './links/latency.ts';
import type { LinkFaultDefinition } from './links/link-fault.ts';
import { loss } from './links/loss.ts';
import { packet } from './links/packet.ts';
import { type Partition, partition } from './links/partition.ts';
import { reorder } from './links/reorder.ts';

/**
 * The registry of network faults that map one-to-one to an entry in a scenario file, keyed by their name
 * there. Partitions are not listed: their entries can expand into several faults (`compound/partition.ts`).
 */
export const LINK_FAULTS = { loss, duplicate, corrupt, reorder, latency, clog, bandwidth, packet };

/** Any network fault that the simulator can install. */
export type LinkFault = ReturnType<(typeof LINK_FAULTS)[keyof typeof LINK_FAULTS]['createFault']> | Partition;

const FAULTS_BY_KIND = new Map<string, unknown>(
  [...Object.values(LINK_FAULTS), partition].map((fault) => [fault.kind, fault]),
);

/** Returns the links that a fault affects. Partitions have groups of hosts instead. */
export function getLinks(fault: Exclude<LinkFault, Partition>): LinkSet {
  // The `packet` fault has no `links`: it names the sender and receiver of a single link.
  return 'links' in fault ? fault.links : { from: [fault.from], to: [fault.to] };
}

/** Returns the definition for faults of this kind. */
export function getLinkFault({ kind }: Pick<LinkFault, 'kind'>) {
  // TypeScript cannot correlate `kind` with the matching definition, hence the cast.
  return must(FAULTS_BY_KIND.get(kind), 'fault', kind) as LinkFaultDefinition<LinkFault>;
}
