/** The entries that end other faults: all of them, or one fault of links. */
import { compoundFault } from './compound-fault.ts';

export const heal = compoundFault({
  meaning: 'ends all faults at this moment, besides the heal of the whole file',
  end: 'once',
  fields: ({ described, trueOnly }) => ({ heal: described(trueOnly, 'always true') }),
  acts: ({ at }) => [{ kind: 'heal', at }],
  isHarmless: true,
});

export const remove = compoundFault({
  meaning: 'ends a fault of links early',
  end: 'once',
  fields: ({ actNumber, described }) => ({ remove: described(actNumber, 'name of the fault') }),
  acts: (entry) => [{ kind: 'remove-fault', at: entry.at, fault: entry.remove }],
  isHarmless: true,
});
