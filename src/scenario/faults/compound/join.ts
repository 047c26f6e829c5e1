import type { FaultGenerator } from '../draw/fault-generator.ts';
import { defineCompoundFault } from './compound-fault.ts';

/**
 * Defines the `join` entry of a scenario's `faults` list: a host starts late and joins the running cluster.
 * It expands to no acts, because `buildScenario` turns it into the host's start tick.
 */
export const join = defineCompoundFault({
  helpText: 'a host starts late and joins the cluster',
  fields: ({ host, required }) => ({
    join: required(host, 'host that joins; must not be the only introducer'),
  }),
  expand: () => [],
  isAllowedAfterHeal: true,
});

/** Generator for swarms (random scenarios): starts the next of the hosts reserved for late joins, if any is left. */
export const drawJoin: FaultGenerator = ({ atStart, newcomers, indexInKind }) => {
  const newcomer = newcomers[indexInKind];
  return newcomer === undefined ? [] : [{ entryKind: 'join', ...atStart, join: newcomer }];
};
