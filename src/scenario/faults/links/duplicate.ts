/** The fault `duplicate`: a share of the packets arrives twice. */
import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { drawShare } from '../../swarm/fault-slot.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** Two such faults on one link may result in four packets. */
export interface Duplicate {
  readonly kind: 'duplicate';
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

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
    const isDoubled = draws.share(ratio);
    return (packet) => (isDoubled(packet) ? 'duplicate' : 'pass');
  },
  describe: (fault, names) => describeShare(fault, 'delivered twice', names),
  canDelayHeartbeats: () => false,
  severity: shareSeverity,
  streamFault: 'TCP hands nothing over twice',
});

/** For swarms: on all links, not only those of victims, since it loses no packet. */
export const drawDuplicate: DrawFault = (slot) => [
  { what: 'duplicate', ...slot.period, duplicate: drawShare(slot, { maxPercent: 20 }) },
];
