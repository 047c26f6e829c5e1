/** The fault `reorder`: a share of the packets is delayed, so that later ones overtake them. */
import { assert } from '../../../lib/assert.ts';
import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { drawShare, drawTicks } from '../../swarm/fault-slot.ts';
import { formatTicks } from '../format-fault.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/**
 * Delays this share of packets by 1 … `by` ticks, so that later ones overtake them. The delay comes after any
 * queue for bandwidth, so a delayed packet blocks no others.
 */
export interface Reorder {
  readonly kind: 'reorder';
  readonly links: LinkSet;
  readonly ratio: Ratio;
  readonly by: number;
}

export const reorder = linkFault({
  kind: 'reorder',
  meaning: 'later packets overtake earlier ones',
  fields: ({ links, optional, described, share, duration }) => ({
    reorder: described(share, 'share of packets'),
    by: optional(duration, 'longest additional delay', 10),
    ...links,
  }),
  createFault: (entry, chooseLinks): Reorder => ({
    kind: 'reorder',
    links: chooseLinks(entry),
    ratio: entry.reorder,
    by: entry.by,
  }),
  formatEntry: ({ ratio, by }, links) => ({ reorder: formatRatio(ratio), by, ...links }),
  stage: () => 'reorder',
  createRule: ({ ratio, by }, draws) => {
    assert(Number.isInteger(by) && by >= 1, `a reordered packet is at least one tick late: ${by}`);
    const isLate = draws.share(ratio);
    const lateness = draws.integerUpTo(by);
    return (packet) => {
      if (isLate(packet)) packet.extraDelay += lateness(packet);
      return 'pass';
    };
  },
  describe: (fault, names) => describeShare(fault, `delayed by up to ${formatTicks(fault.by)}`, names),
  canDelayHeartbeats: ({ by }, suspectAfterTicks) => by >= suspectAfterTicks,
  severity: shareSeverity,
  streamFault: 'TCP hands everything over in order',
});

/** For swarms: on all links, not only those of victims, since it loses no packet. */
export const drawReorder: DrawFault = (slot) => [
  { what: 'reorder', ...slot.period, reorder: drawShare(slot, { maxPercent: 20 }), by: drawTicks(slot) },
];
