import { defineCompoundFault } from './compound-fault.ts';

/**
 * The `heal` entry of `faults`, which ends all active faults. Unlike the file's top-level `heal`, it may
 * occur several times, new faults may follow it, and it does not start the time to converge.
 */
export const heal = defineCompoundFault({
  helpText: 'ends all active faults; unlike the top-level heal, new faults may follow',
  fields: ({ required, trueFlag }) => ({ heal: required(trueFlag, 'must be true') }),
  expand: ({ at }) => [{ kind: 'heal', at }],
  isAllowedAfterHeal: true,
});

/** Defines the `remove` entry, which ends the one network fault whose `fault` field has the given ID. */
export const remove = defineCompoundFault({
  helpText: 'ends a network fault early',
  fields: ({ actNumber: faultId, required }) => ({ remove: required(faultId, 'ID of the network fault') }),
  expand: (entry) => [{ kind: 'remove-fault', at: entry.at, fault: entry.remove }],
  isAllowedAfterHeal: true,
});
