import { compoundFault } from './compound-fault.ts';

/** Defines the `heal` entry of a scenario's `faults` list, which ends all active faults. */
export const heal = compoundFault({
  meaning: 'ends all faults at this moment, besides the heal of the whole file',
  end: 'once',
  fields: ({ described, trueOnly }) => ({ heal: described(trueOnly, 'always true') }),
  acts: ({ at }) => [{ kind: 'heal', at }],
  isHarmless: true,
});

/** Defines the `remove` entry, which ends the one network fault whose `fault` field has the given ID. */
export const remove = compoundFault({
  meaning: 'ends a fault of links early',
  end: 'once',
  fields: ({ actNumber, described }) => ({ remove: described(actNumber, 'name of the fault') }),
  acts: (entry) => [{ kind: 'remove-fault', at: entry.at, fault: entry.remove }],
  isHarmless: true,
});
