import { formatLinks } from '../format-fault.ts';
import { linkFault } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** Buffers packets at the sender while any such fault covers their link, then releases them in order. */
export interface Hold {
  readonly kind: 'hold';
  readonly links: LinkSet;
}

/**
 * Defines the `clog` fault of scenario files, which stalls network links without losing packets. The compound
 * faults `hold` and `swizzle` are built from it.
 */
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
