import type { Ratio } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import { drawShare, withVictim } from '../../swarm/fault-slot.ts';
import { describeShare, linkFault, shareSeverity } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

export interface Loss {
  readonly kind: 'loss';
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

/** Defines the `loss` fault of scenario files, which drops a random fraction of the packets on some links. */
export const loss = linkFault({
  kind: 'loss',
  helpText: 'packets are lost',
  fields: ({ links, required, share }) => ({ loss: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks): Loss => ({ kind: 'loss', links: chooseLinks(entry), ratio: entry.loss }),
  formatEntry: ({ ratio }, links) => ({ loss: formatRatio(ratio), ...links }),
  stage: () => 'loss',
  createRule: ({ ratio }, context) => {
    const isLost = context.share(ratio);
    return (packet) => (isLost(packet) ? 'loss' : 'pass');
  },
  describe: (fault, formatHosts) => describeShare(fault, 'lost', formatHosts),
  canDelayHeartbeats: () => true,
  severity: shareSeverity,
  streamFault: ({ ratio }) => ({ lost: ratio }),
});

/** Generator for swarms (random scenarios): drops up to half of one host's outgoing or incoming packets. */
export const drawLoss = withVictim((slot) => {
  const side = slot.draws.coin('side') ? { from: [slot.victim] } : { to: [slot.victim] };
  return [{ entryKind: 'loss', ...slot.period, loss: drawShare(slot, { maxPercent: 50 }), ...side }];
});
