/** The entry `join`: a host starts late, and joins the running cluster. */
import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

/** It needs no act, since the plan of the host has its start. */
export const join = compoundFault({
  meaning: 'a host starts only now',
  end: 'once',
  fields: ({ host, described }) => ({ join: described(host, 'which host; not the only introducer') }),
  acts: () => [],
  isHarmless: true,
});

/** For swarms: the next of the hosts that may start late. */
export const drawJoin: DrawFault = ({ period: { at, number }, newcomers, nth }) => {
  const newcomer = newcomers[nth];
  return newcomer === undefined ? [] : [{ what: 'join', at, number, join: newcomer }];
};
