/** The lines `swarm` and `expect` that hold a store to what it has survived. */

import { stringify } from 'yaml';
import { must } from '../../../base/lib/assert.ts';
import { type StoreGrading, SURVIVED } from '../../search/grade/grade-store.ts';
import { chooseExpectations, chooseSurvived, listRowsWithin } from '../../search/grade/survived.ts';

/** @param stated the section `swarm` of its file */
export function formatAdvice(
  { rows, scenario }: StoreGrading,
  stated: Readonly<Record<string, unknown>> = {},
): readonly string[] {
  const limits = must(scenario.roundLimits, 'rounds');
  // Faults that nobody has promised are left out again if the store does not survive their mixture.
  const isMixable = rows.some(({ situation, isSurvived }) => situation.name === SURVIVED && isSurvived);
  const choice = chooseSurvived(rows, limits, isMixable ? 'all' : 'promised');
  if (choice === undefined) return [];
  const { kinds, actions, isQuiet } = choice;
  const swarm = {
    ...stated,
    faults: kinds,
    ...(actions.length < limits.actions.length && { actions }),
    ...(isQuiet && { busy: false }),
  };
  const expectations = chooseExpectations(listRowsWithin(rows, choice, limits), scenario, 'strongest');
  const expect =
    expectations.length === 0
      ? { 'acknowledged-writes': 'holds' }
      : Object.fromEntries(expectations.map(({ checker, wanted }) => [checker, wanted]));
  return Object.entries({ swarm, expect }).map(
    ([field, value]) => `${field}: ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`,
  );
}
