import { defineLinkFault, formatLinks } from './link-fault.ts';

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
  createFault: (entry, chooseLinks) => ({ kind: 'hold', links: chooseLinks(entry.clog) }),
  formatEntry: (_, links) => ({ clog: links }),
  describe: ({ links }, wording) => `all packets held ${formatLinks(links, wording)}`,
  canDelayHeartbeats: () => true,
  // To a real TCP connection, holding packets and cutting the link are the same: the data waits.
  tcpEffect: () => ({ isCut: true }),
});
