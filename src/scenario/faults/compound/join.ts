import type { DrawFault } from '../../swarm/fault-slot.ts';
import { compoundFault } from './compound-fault.ts';

/**
 * Defines the `join` entry of a scenario's `faults` list: a host starts late and joins the running cluster.
 * It expands to no acts, because `buildScenario` turns it into the host's start tick.
 */
export const join = compoundFault({
  helpText: 'a host starts late and joins the cluster',
  endedBy: 'nothing',
  fields: ({ host, required }) => ({
    join: required(host, 'host that joins; must not be the only introducer'),
  }),
  expand: () => [],
  isAllowedAfterHeal: true,
});

/** Generator for swarms (random scenarios): starts the next of the hosts reserved for late joins, if any is left. */
export const drawJoin: DrawFault = ({ period: { at, number }, newcomers, nth: joinIndex }) => {
  const newcomer = newcomers[joinIndex];
  return newcomer === undefined ? [] : [{ entryKind: 'join', at, number, join: newcomer }];
};
