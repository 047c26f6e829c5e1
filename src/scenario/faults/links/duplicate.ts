import { formatRatio } from '../../fields/exact-ratio.ts';
import { drawShare, type FaultGenerator } from '../draw/fault-generator.ts';
import { defineLinkFault, describeShare, shareSeverity } from './link-fault.ts';

/** Defines the `duplicate` fault of scenario files, which duplicates a random fraction of the packets on some links. */
export const duplicate = defineLinkFault({
  kind: 'duplicate',
  helpText: 'packets arrive twice',
  fields: ({ links, required, share }) => ({ duplicate: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks) => ({
    kind: 'duplicate',
    links: chooseLinks(entry),
    ratio: entry.duplicate,
  }),
  formatEntry: ({ ratio }, links) => ({ duplicate: formatRatio(ratio), ...links }),
  describe: (fault, wording) => describeShare(fault, 'delivered twice', wording),
  canDelayHeartbeats: () => false,
  severity: shareSeverity,
  // Unsupported on real connections, for this reason.
  tcpEffect: 'TCP hands nothing over twice',
});

/** Generator for swarms (random scenarios). Duplication loses nothing, so it is applied to all links. */
export const drawDuplicate: FaultGenerator = (context) => [
  { entryKind: 'duplicate', ...context.period, duplicate: drawShare(context, { maxPercent: 20 }) },
];
