/** The fault `clog`: packets wait at a link until it ends. The compound faults `hold` and `swizzle` consist of it. */
import { formatLinks } from '../format-fault.ts';
import { linkFault } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** Holds packets back at the sender while any such fault covers their link, and then releases them in order. */
export interface Hold {
  readonly kind: 'hold';
  readonly links: LinkSet;
}

export const clog = linkFault({
  kind: 'hold',
  meaning: 'packets wait at the link, and continue in order when it ends',
  fields: ({ objectOf, links, described }) => ({
    clog: described(objectOf(links), 'which links: { from, to }'),
  }),
  createFault: (entry, chooseLinks): Hold => ({ kind: 'hold', links: chooseLinks(entry.clog) }),
  formatEntry: (_, links) => ({ clog: links }),
  stage: () => 'hold',
  createRule: () => () => 'hold',
  describe: ({ links }, names) => `all packets held ${formatLinks(links, names)}`,
  canDelayHeartbeats: () => true,
  streamFault: () => ({ isCut: true }),
});
