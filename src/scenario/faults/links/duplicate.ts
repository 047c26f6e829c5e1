import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { drawShare } from '../../swarm/fault-slot.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** The fraction `ratio` of packets arrives twice. Faults stack: two on one link can yield four copies. */
export interface Duplicate {
  readonly kind: 'duplicate';
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

/** Defines the `duplicate` fault of scenario files, which duplicates a random fraction of the packets on some links. */
export const duplicate = linkFault({
  kind: 'duplicate',
  meaning: 'packets arrive twice',
  fields: ({ links, described, share }) => ({ duplicate: described(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks): Duplicate => ({
    kind: 'duplicate',
    links: chooseLinks(entry),
    ratio: entry.duplicate,
  }),
  formatEntry: ({ ratio }, links) => ({ duplicate: formatRatio(ratio), ...links }),
  stage: () => 'duplicate',
  createRule: ({ ratio }, draws) => {
    const isDuplicated = draws.share(ratio);
    return (packet) => (isDuplicated(packet) ? 'duplicate' : 'pass');
  },
  describe: (fault, names) => describeShare(fault, 'delivered twice', names),
  canDelayHeartbeats: () => false,
  severity: shareSeverity,
  streamFault: 'TCP hands nothing over twice',
});

/** Generator for swarms (random scenarios). Duplication loses nothing, so it is applied to all links. */
export const drawDuplicate: DrawFault = (slot) => [
  { what: 'duplicate', ...slot.period, duplicate: drawShare(slot, { maxPercent: 20 }) },
];
