import { formatRatio } from '../../fields/exact-ratio.ts';
import { drawShare, withRandomVictim } from '../draw/fault-generator.ts';
import { defineLinkFault, describeShare, shareSeverity } from './link-fault.ts';

/**
 * Defines the `loss` fault of scenario files, which drops a random share of the packets on some links. See
 * `LinkFaultDefinition` for who uses each property.
 */
export const loss = defineLinkFault({
  kind: 'loss',
  helpText: 'packets are lost',
  fields: ({ links, required, share }) => ({ loss: required(share, 'share of packets'), ...links }),
  createFault: (entry, chooseLinks) => ({ kind: 'loss', links: chooseLinks(entry), ratio: entry.loss }),
  formatEntry: ({ ratio }, links) => ({ loss: formatRatio(ratio), ...links }),
  describe: (fault, wording) => describeShare(fault, 'lost', wording),
  // A lost heartbeat leaves the receiver waiting for the next one.
  canDelayHeartbeats: () => true,
  severity: shareSeverity,
  // On real connections, loss shows as retransmission.
  tcpEffect: ({ ratio }) => ({ lost: ratio }),
});

export const MAX_LOSS_PERCENT = 50;

/** Generator for swarms (random scenarios): drops up to half of one host's outgoing or incoming packets. */
export const drawLoss = withRandomVictim((context) => {
  const direction = context.random.coin('side') ? { from: [context.victim] } : { to: [context.victim] };
  const share = drawShare(context, { maxPercent: MAX_LOSS_PERCENT });
  return [{ entryKind: 'loss', ...context.period, loss: share, ...direction }];
});
