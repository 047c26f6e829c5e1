/** The fault `set-loss`: one loss rate for the whole network, as classic testcases have it. */
import { compoundFault } from './compound-fault.ts';

export const setLoss = compoundFault({
  meaning: 'every link loses a share of packets from now on (classic testcases)',
  end: 'once',
  fields: ({ described, share }) => ({ 'set-loss': described(share, 'share of packets; 0 ends it') }),
  acts: (entry) => [{ kind: 'set-loss', at: entry.at, loss: entry['set-loss'] }],
});
