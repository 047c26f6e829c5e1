import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** The fraction `ratio` of packets arrives with a bad checksum. They appear in the trace but never reach the node. */
export interface Corrupt {
  readonly kind: 'corrupt';
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

/** Defines the `corrupt` fault of scenario files, which damages a random fraction of the packets on some links. */
export const corrupt = linkFault({
  kind: 'corrupt',
  helpText: 'packets arrive damaged and are discarded',
  fields: ({ links, required, share }) => ({ corrupt: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks): Corrupt => ({
    kind: 'corrupt',
    links: chooseLinks(entry),
    ratio: entry.corrupt,
  }),
  formatEntry: ({ ratio }, links) => ({ corrupt: formatRatio(ratio), ...links }),
  stage: () => 'corrupt',
  createRule: ({ ratio }, context) => {
    const isDamaged = context.share(ratio);
    return (packet) => {
      // The packet travels on, and the receiving host discards it.
      if (isDamaged(packet)) packet.corrupt = true;
      return 'pass';
    };
  },
  describe: (fault, formatHosts) => describeShare(fault, 'damaged', formatHosts),
  canDelayHeartbeats: () => true,
  severity: shareSeverity,
  // Real TCP discards a damaged segment and retransmits it, just like a lost one.
  streamFault: ({ ratio }) => ({ lost: ratio }),
});
