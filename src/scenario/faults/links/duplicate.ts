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
  helpText: 'packets arrive twice',
  fields: ({ links, required, share }) => ({ duplicate: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks): Duplicate => ({
    kind: 'duplicate',
    links: chooseLinks(entry),
    ratio: entry.duplicate,
  }),
  formatEntry: ({ ratio }, links) => ({ duplicate: formatRatio(ratio), ...links }),
  stage: () => 'duplicate',
  createRule: ({ ratio }, context) => {
    const isDuplicated = context.share(ratio);
    return (packet) => (isDuplicated(packet) ? 'duplicate' : 'pass');
  },
  describe: (fault, formatHosts) => describeShare(fault, 'delivered twice', formatHosts),
  canDelayHeartbeats: () => false,
  severity: shareSeverity,
  // A string in place of a function is the reason why real connections cannot have this fault.
  streamFault: 'TCP hands nothing over twice',
});

/** Generator for swarms (random scenarios). Duplication loses nothing, so it is applied to all links. */
export const drawDuplicate: DrawFault = (slot) => [
  { entryKind: 'duplicate', ...slot.period, duplicate: drawShare(slot, { maxPercent: 20 }) },
];
