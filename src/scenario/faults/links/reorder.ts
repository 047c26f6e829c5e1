import { assert } from '../../../lib/assert.ts';
import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { drawShare, drawTicks } from '../../swarm/fault-slot.ts';
import { formatTicks } from '../format-fault.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/**
 * Delays the fraction `ratio` of packets by 1 to `by` ticks. The delay is added after any bandwidth queue, so
 * a delayed packet blocks no others.
 */
export interface Reorder {
  readonly kind: 'reorder';
  readonly links: LinkSet;
  readonly ratio: Ratio;
  readonly by: number;
}

/** Defines the `reorder` fault of scenario files, which delays random packets so that later ones overtake them. */
export const reorder = linkFault({
  kind: 'reorder',
  helpText: 'later packets overtake earlier ones',
  fields: ({ links, optional, required, share, duration }) => ({
    reorder: required(share, 'share of packets'),
    by: optional(duration, 'maximum additional delay', 10),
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
  createRule: ({ ratio, by: maxDelayTicks }, context) => {
    assert(
      Number.isInteger(maxDelayTicks) && maxDelayTicks >= 1,
      `a reordered packet is at least one tick late: ${maxDelayTicks}`,
    );
    const isLate = context.share(ratio);
    const drawDelay = context.integerUpTo(maxDelayTicks);
    return (packet) => {
      if (isLate(packet)) packet.extraDelay += drawDelay(packet);
      return 'pass';
    };
  },
  describe: (fault, formatHosts) =>
    describeShare(fault, `delayed by up to ${formatTicks(fault.by)}`, formatHosts),
  canDelayHeartbeats: ({ by: maxDelayTicks }, suspectAfterTicks) => maxDelayTicks >= suspectAfterTicks,
  severity: shareSeverity,
  // A string in place of a function is the reason why real connections cannot have this fault.
  streamFault: 'TCP hands everything over in order',
});

/** Generator for swarms (random scenarios). Reordering loses nothing, so it is applied to all links. */
export const drawReorder: DrawFault = (slot) => [
  { entryKind: 'reorder', ...slot.period, reorder: drawShare(slot, { maxPercent: 20 }), by: drawTicks(slot) },
];
