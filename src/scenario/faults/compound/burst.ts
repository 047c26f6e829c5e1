import { defineCompoundFault } from './compound-fault.ts';

/** Defines the `burst` entry of scenario files. `tester/services/hosting/busy/bursts.ts` carries it out. */
export const burst = defineCompoundFault({
  helpText: 'up to six clients of a workload on services work on the same keys with almost no pause',
  fields: ({ integer, optional, required, share }) => ({
    burst: required(integer(1, 100_000), 'number of operations'),
    reads: optional(share, 'share of reads; by default that of the workload'),
    waves: optional(
      integer(1, 1000),
      'instead of at once, it comes up to so many times, when `preempt` stalls work in the background',
    ),
  }),
  expand: ({ at, burst: operations, reads, waves }) => [
    { kind: 'burst', at, operations, ...(reads && { reads }), ...(waves && { waves }) },
  ],
});
