import { formatRatio } from '../../fields/exact-ratio.ts';
import { defineLinkFault, describeShare, shareSeverity } from './link-fault.ts';

/** Defines the `corrupt` fault of scenario files, which damages a random fraction of the packets on some links. */
export const corrupt = defineLinkFault({
  kind: 'corrupt',
  helpText: 'packets arrive damaged and are discarded',
  fields: ({ links, required, share }) => ({ corrupt: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks) => ({
    kind: 'corrupt',
    links: chooseLinks(entry),
    ratio: entry.corrupt,
  }),
  formatEntry: ({ ratio }, links) => ({ corrupt: formatRatio(ratio), ...links }),
  describe: (fault, wording) => describeShare(fault, 'damaged', wording),
  // A damaged heartbeat is discarded, so the receiver waits for the next one.
  canDelayHeartbeats: () => true,
  severity: shareSeverity,
  // Real TCP discards a damaged segment and retransmits it, just like a lost one.
  tcpEffect: ({ ratio }) => ({ lost: ratio }),
});
