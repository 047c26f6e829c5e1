import { defineCompoundFault } from './compound-fault.ts';

/**
 * Defines the `set-loss` fault of scenario files, which sets one loss rate for the whole network. Classic
 * (`.conf`) testcases use it; the `loss` fault is the more flexible alternative.
 */
export const setLoss = defineCompoundFault({
  helpText: 'sets the packet loss of all links, as classic testcases do',
  fields: ({ required, share }) => ({
    'set-loss': required(share, 'share of packets to drop; 0 ends the loss'),
  }),
  expand: (entry) => [{ kind: 'set-loss', at: entry.at, loss: entry['set-loss'] }],
});
