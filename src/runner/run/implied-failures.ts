/** The failure of a default check says how to turn that check off. */

import { UNCHECKED } from '../../scenario/expectation.ts';
import { findStated, formatExpect, isDefault, listPromises } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { CheckerInput } from './checker-input.ts';
import { findKeptModel } from './judge-register.ts';
import type { JudgedRow } from './judged-row.ts';

/** Adds the one line that allows all such failures to the first of them. */
export function reportImpliedFailures(
  rows: readonly JudgedRow[],
  run: Omit<CheckerInput, 'wanted'>,
): readonly JudgedRow[] {
  const { scenario } = run;
  const failed = listPromises(scenario).filter(
    (one) => isDefault(scenario, one) && rows.some((row) => row.checker === one.checker && row.witness),
  );
  if (failed.length === 0) return rows;
  const hasLoss = rows.some(({ checker, witness }) => checker === 'acknowledged-writes' && witness);
  const allowing = failed.map(({ checker }) => ({
    checker,
    wanted: (checker === 'register' && !hasLoss && findKeptModel(run)) || UNCHECKED,
  }));
  // A read that misses a lost write is no second failure.
  const isConsequence = ({ checker, witness }: JudgedRow): boolean =>
    hasLoss && checker === 'register' && witness !== undefined && !findStated(scenario, checker);
  const shown = rows.filter((row) => !isConsequence(row));
  const first = shown.find((row) => row.witness && failed.some(({ checker }) => checker === row.checker));
  // The failure of a baseline has such a line already.
  if (first?.witness === undefined || first.witness.isOfBaseline) return shown;
  const why = `${first.witness.why}. If the system may do that, add ${formatExpect(allowing)}`;
  return shown.with(shown.indexOf(first), { ...first, witness: { ...first.witness, why } });
}

/** For a sweep, which knows only the checkers that have failed. A single run also suggests a weaker model. */
export function adviseOnImplied(scenario: Scenario, checkers: readonly string[]): readonly string[] {
  const implied = listPromises(scenario).filter((one) => isDefault(scenario, one));
  if (!implied.some(({ checker }) => checkers.includes(checker))) return [];
  // The reads that miss a lost write are not listed as a failure, but would be once the loss is allowed.
  const failed = checkers.includes('acknowledged-writes') ? [...checkers, 'register'] : checkers;
  const allowing = implied
    .filter(({ checker }) => failed.includes(checker))
    .map(({ checker }) => ({ checker, wanted: UNCHECKED }));
  return [`if the system may do that, add ${formatExpect(allowing)}`];
}
