/** The verdicts that follow from the final state of the built-in store or of an own node, without any checker. */

import { UNCHECKED } from '../../scenario/expectation.ts';
import { allowsLoss, formatExpect, isChecked } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { JudgedRow } from './judged-row.ts';
import type { RunFacts } from './simulate.ts';

const UNDECIDED = { wanted: 'holds', verdict: 'undecided', met: false } as const;

/** A check of the state that could not run is no pass. Only the built-in ring may stay unsettled, as its settings allow. */
export function listUncheckedState(
  { protocol }: Scenario,
  facts: RunFacts | undefined,
): readonly JudgedRow[] {
  if (facts?.unchecked === undefined || (facts.unchecked === 'unsettled' && protocol === undefined))
    return [];
  return [{ checker: 'exact-replicas', ...UNDECIDED, seen: 'the final copies could not be checked' }];
}

/** A classic testcase has points in place of checkers. */
export function judgeClassic(
  scenario: Scenario,
  facts: RunFacts | undefined,
): { readonly rows: readonly JudgedRow[]; readonly met: 'yes' | 'undecided'; readonly facts?: RunFacts } {
  const rows = listUnjudgedLoss(scenario, facts);
  return { rows, met: rows.length === 0 ? 'yes' : 'undecided', ...(facts && { facts }) };
}

/** The faults may be more than the design survives, so a loss is no failure. Only the scenario can make it a pass. */
export function listUnjudgedLoss(scenario: Scenario, facts: RunFacts | undefined): readonly JudgedRow[] {
  const checker = 'acknowledged-writes';
  const hasLoss = Boolean(facts?.figures.lostKeys || facts?.returnedKeys);
  if (!hasLoss || allowsLoss(scenario) || isChecked(scenario, checker)) return [];
  const remedy =
    scenario.allowsLostKeys === false ? '--allow-lost-keys' : formatExpect([{ checker, wanted: UNCHECKED }]);
  const loss = facts?.figures.lostKeys ? 'data is lost' : 'a deleted key has returned';
  return [{ checker, ...UNDECIDED, seen: `${loss}; if these faults may cause that, add ${remedy}` }];
}
