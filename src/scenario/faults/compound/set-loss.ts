import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `set-loss` fault of scenario files, which sets one loss rate for the whole network. Classic
 * (`.conf`) testcases use it; the `loss` fault is the more flexible alternative.
 */
export const setLoss = compoundFault({
  meaning: 'every link loses a share of packets from now on (classic testcases)',
  end: 'once',
  fields: ({ described, share }) => ({ 'set-loss': described(share, 'share of packets; 0 ends it') }),
  acts: (entry) => [{ kind: 'set-loss', at: entry.at, loss: entry['set-loss'] }],
});
