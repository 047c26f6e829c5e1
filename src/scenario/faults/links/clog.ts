import type { LinkSet } from '../../../sim/world/network/link-rule.ts';
import { formatLinks } from '../format-fault.ts';
import { defineLinkFault } from './link-fault.ts';

/** Buffers packets at the sender while any such fault covers their link, then releases them in order. */
export interface Hold {
  readonly kind: 'hold';
  readonly links: LinkSet;
}

/**
 * Defines the `clog` fault of scenario files, which stalls network links without losing packets. The entries
 * `hold` and `swizzle`, which stall all links of some hosts, are built from it.
 */
export const clog = defineLinkFault({
  // The two names differ because both are released: `clog` in scenario files, `hold` in traces.
  kind: 'hold',
  helpText: 'packets on some links are buffered, and delivered in order when the fault ends',
  fields: ({ objectOf, links, required }) => ({
    clog: required(objectOf(links), 'affected links: { from, to }'),
  }),
  createFault: (entry, chooseLinks): Hold => ({ kind: 'hold', links: chooseLinks(entry.clog) }),
  formatEntry: (_, links) => ({ clog: links }),
  pipelineStage: () => 'hold',
  // The rule is called only for packets on the fault's links, and holds all of them.
  createRule: () => () => 'hold',
  describe: ({ links }, wording) => `all packets held ${formatLinks(links, wording)}`,
  canDelayHeartbeats: () => true,
  // To a real TCP connection, holding packets and cutting the link are the same: the data waits.
  tcpEffect: () => ({ isCut: true }),
});
