import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `join` entry of a scenario's `faults` list: a host starts late and joins the running cluster.
 * It expands to no acts, because `buildScenario` turns it into the host's start tick.
 */
export const join = compoundFault({
  meaning: 'a host starts only now',
  end: 'once',
  fields: ({ host, described }) => ({ join: described(host, 'which host; not the only introducer') }),
  acts: () => [],
  isHarmless: true,
});

/** Generator for swarms (random scenarios): starts the next of the hosts reserved for late joins, if any is left. */
export const drawJoin: DrawFault = ({ period: { at, number }, newcomers, nth }) => {
  const newcomer = newcomers[nth];
  return newcomer === undefined ? [] : [{ what: 'join', at, number, join: newcomer }];
};
