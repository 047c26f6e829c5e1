import { formatRatio } from '../../fields/exact-ratio.ts';
import { drawDelayTicks, drawShare, type FaultGenerator } from '../draw/fault-generator.ts';
import { defineLinkFault, describeShare, shareSeverity } from './link-fault.ts';

/** Defines the `reorder` fault of scenario files, which delays random packets so that later ones overtake them. */
export const reorder = defineLinkFault({
  kind: 'reorder',
  helpText: 'later packets overtake earlier ones',
  fields: ({ links, optional, required, share, duration }) => ({
    reorder: required(share, 'share of packets'),
    by: optional(duration, 'maximum additional delay', 10),
    ...links,
  }),
  createFault: (entry, chooseLinks) => ({
    kind: 'reorder',
    links: chooseLinks(entry),
    ratio: entry.reorder,
    by: entry.by,
  }),
  formatEntry: ({ ratio, by }, links) => ({ reorder: formatRatio(ratio), by, ...links }),
  describe: (fault, wording) =>
    describeShare(fault, `delayed by up to ${wording.duration(fault.by)}`, wording),
  canDelayHeartbeats: ({ by: maxDelayTicks }, suspectAfterTicks) => maxDelayTicks >= suspectAfterTicks,
  severity: shareSeverity,
  // Unsupported on real connections, for this reason.
  tcpEffect: 'TCP hands everything over in order',
});

/** Generator for swarms (random scenarios). Reordering loses nothing, so it is applied to all links. */
export const drawReorder: FaultGenerator = (context) => {
  const share = drawShare(context, { maxPercent: 20 });
  return [{ entryKind: 'reorder', ...context.period, reorder: share, by: drawDelayTicks(context) }];
};
