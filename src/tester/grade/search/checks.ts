/** Which checkers fill the columns of the table, and which of them the scenario promises. */

import { CONSISTENCY_MODELS, ISOLATION_LEVELS } from '../../../base/model/guarantees.ts';
import { type CheckerName, type Expectation, UNCHECKED } from '../../../scenario/expectation.ts';
import { findStated, listPromises } from '../../../scenario/promises.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findAtomicWorkload } from '../../../sim/workloads/workload-plan.ts';

export const COLUMNS = ['writes', 'agreement', 'reads', 'recovery', 'other'] as const;
export type Column = (typeof COLUMNS)[number];

export function findColumn(scenario: Scenario, checker: string): Column {
  if (checker === 'acknowledged-writes') return 'writes';
  if (checker === 'convergence') return 'agreement';
  if (checker === 'recovery') return 'recovery';
  return checker === getReadChecker(scenario) ? 'reads' : 'other';
}

export function getReadChecker({ workload }: Scenario): CheckerName {
  return findAtomicWorkload(workload?.kind)?.checker ?? 'register';
}

/** Returns what can be expected of the reads, from the strongest model to the weakest. */
export function listModels(scenario: Scenario): readonly [string, ...string[]] {
  const checker = getReadChecker(scenario);
  const levels = checker.startsWith('txn-') ? ISOLATION_LEVELS.toReversed() : [];
  const [strongest = 'holds', ...weaker] = checker === 'register' ? CONSISTENCY_MODELS : levels;
  return [strongest, ...weaker];
}

/** Returns what the scenario promises of a checker, if anything: `holds`, or a model. */
export function findPromise(scenario: Scenario, checker: string): string | undefined {
  const { wanted = checker === 'register' ? UNCHECKED : 'holds' } =
    listPromises(scenario).find((one) => one.checker === checker) ?? {};
  if (wanted === UNCHECKED || wanted === 'broken') return undefined;
  return wanted === 'holds' && checker === getReadChecker(scenario) ? listModels(scenario)[0] : wanted;
}

/** Returns the expectations of a graded run: the promises, and all columns whether they are promised or not. */
export function listChecks(scenario: Scenario, model: string): readonly Expectation[] {
  const checker = getReadChecker(scenario);
  // Such followers would look as if they had no data.
  const hasDenyingHosts = Boolean(scenario.baseline?.norm?.denying);
  const isKept = (named: Expectation): boolean =>
    findPromise(scenario, named.checker) !== undefined ||
    (named.checker === 'convergence' && hasDenyingHosts && named.wanted === UNCHECKED);
  return [
    ...scenario.expectations.filter((named) => named.checker !== checker && isKept(named)),
    { checker, wanted: model },
  ];
}

/** Returns the expectations of a saved finding: the promises, and the check that has failed in the played run. */
export function listSavedChecks(stated: Scenario, played: Scenario, checker: string): readonly Expectation[] {
  const mayBeStale = getReadChecker(stated) === 'register' && findPromise(stated, 'register') === undefined;
  const reads =
    mayBeStale && !findStated(stated, 'register')
      ? [{ checker: 'register', wanted: UNCHECKED } as const]
      : [];
  return [
    ...[...stated.expectations, ...reads]
      .filter((named) => named.checker !== checker)
      .map((named) => (named.wanted === 'broken' ? { ...named, wanted: UNCHECKED } : named)),
    ...played.expectations.filter((named) => named.checker === checker),
  ];
}
