import { compoundFault } from './compound-fault.ts';

/** Defines the `heal` entry of a scenario's `faults` list, which ends all active faults. */
export const heal = compoundFault({
  helpText: 'ends all active faults; independent of the top-level heal',
  endedBy: 'nothing',
  fields: ({ required, trueOnly }) => ({ heal: required(trueOnly, 'always true') }),
  expand: ({ at }) => [{ kind: 'heal', at }],
  isAllowedAfterHeal: true,
});

/** Defines the `remove` entry, which ends the one network fault whose `fault` field has the given ID. */
export const remove = compoundFault({
  helpText: 'ends a network fault early',
  endedBy: 'nothing',
  fields: ({ actNumber, required }) => ({ remove: required(actNumber, 'ID of the network fault') }),
  expand: (entry) => [{ kind: 'remove-fault', at: entry.at, fault: entry.remove }],
  isAllowedAfterHeal: true,
});
