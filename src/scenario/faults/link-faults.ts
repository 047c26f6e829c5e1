import { must } from '../../base/lib/assert.ts';
import type { LinkFault } from '../../sim/acts/link-fault.ts';
import { bandwidth } from './links/bandwidth.ts';
import { clog } from './links/clog.ts';
import { corrupt } from './links/corrupt.ts';
import { duplicate } from './links/duplicate.ts';
import { latency } from './links/latency.ts';
import type { LinkFaultDefinition } from './links/link-fault.ts';
import { loss } from './links/loss.ts';
import { packet } from './links/packet.ts';
import { partition } from './links/partition.ts';
import { reorder } from './links/reorder.ts';

/**
 * The registry of network faults that map one-to-one to an entry in a scenario file, keyed by their name
 * there. Partitions are not listed: their entries can expand into several faults (`compound/partition.ts`).
 */
export const LINK_FAULTS = { loss, duplicate, corrupt, reorder, latency, clog, bandwidth, packet };

/** Its keys are typed, so the look-up below does not compile while a kind of fault lacks its definition. */
const FAULTS_BY_KIND = new Map(
  [...Object.values(LINK_FAULTS), partition].map((fault) => [fault.kind, fault as unknown]),
);

/** Returns the definition for faults of this kind. */
export function getLinkFault({ kind }: Pick<LinkFault, 'kind'>) {
  // TypeScript cannot correlate `kind` with the matching definition, hence the cast.
  return must(FAULTS_BY_KIND.get(kind), 'fault', kind) as LinkFaultDefinition<LinkFault>;
}
