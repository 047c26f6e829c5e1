/** The fault `corrupt`: a share of the packets arrives damaged. */
import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** The packet arrives with a wrong checksum: it is counted, but the node never gets it. */
export interface Corrupt {
  readonly kind: 'corrupt';
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

export const corrupt = linkFault({
  kind: 'corrupt',
  meaning: 'packets arrive damaged and are discarded',
  fields: ({ links, described, share }) => ({ corrupt: described(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks): Corrupt => ({
    kind: 'corrupt',
    links: chooseLinks(entry),
    ratio: entry.corrupt,
  }),
  formatEntry: ({ ratio }, links) => ({ corrupt: formatRatio(ratio), ...links }),
  stage: () => 'corrupt',
  createRule: ({ ratio }, draws) => {
    const isDamaged = draws.share(ratio);
    return (packet) => {
      if (isDamaged(packet)) packet.corrupt = true;
      return 'pass';
    };
  },
  describe: (fault, names) => describeShare(fault, 'damaged', names),
  canDelayHeartbeats: () => true,
  severity: shareSeverity,
  streamFault: ({ ratio }) => ({ lost: ratio }),
});
