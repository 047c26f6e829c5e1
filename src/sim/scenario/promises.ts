/**
 * What a scenario promises: its `expect`, and the checks that it implies. Every command and the library ask here.
 *
 * What Orrery has seen go wrong counts, unless the scenario says that it may. So a check is implied wherever a run
 * produces its evidence, and only a line of `expect` turns it off.
 */

import { type CheckerName, type Expectation, RECOVERY_CHECKERS, UNCHECKED } from './expectation.ts';
import type { Scenario } from './scenario.ts';
import { runsBuiltInStore } from './scenario.ts';
import { isAtomicKind } from './workload.ts';

/** A lost write fails these, so a scenario that expects one of them to fail says that data may be lost. */
const FAILED_BY_LOSS: readonly CheckerName[] = [
  'acknowledged-writes',
  'convergence',
  'register',
  'staleness',
  'quorum-reads',
  'expected-reads',
  'exact-replicas',
  'no-resurrection',
  'counters',
];

export function findStated({ expectations }: Scenario, checker: string): Expectation | undefined {
  return expectations.find((named) => named.checker === checker);
}

/** Returns the checks that apply unless `expect` names them. */
function listImplied(scenario: Scenario): readonly Expectation[] {
  const { workload, recoveryTicks } = scenario;
  const toPromise = (checker: CheckerName): Expectation => ({ checker, wanted: 'holds' });
  const ofRecovery = recoveryTicks === undefined ? [] : RECOVERY_CHECKERS.map(toPromise);
  if (runsBuiltInStore(scenario) && !allowsLoss(scenario) && !isAtomicKind(workload?.kind))
    return [...ofRecovery, { checker: 'register', wanted: 'promised', isImplied: true }];
  if (workload?.target === undefined || expectsLoss(scenario)) return ofRecovery;
  const implied: Expectation[] = [...ofRecovery];
  // A stated `linearizable` judges the final reads itself.
  const isJudged = ['holds', 'linearizable'].includes(findStated(scenario, 'register')?.wanted ?? '');
  if (recoveryTicks === undefined && workload.finalReads && !isJudged)
    for (const checker of ['acknowledged-writes', 'convergence'] as const)
      implied.push({ checker, wanted: 'holds', isImplied: true });
  if (!isAtomicKind(workload.kind))
    implied.push({ checker: 'register', wanted: 'linearizable', isImplied: true });
  return implied;
}

/**
 * Returns the stated and the implied expectations, including the unchecked ones. Those of the final reads come first,
 * and so are explained first: a lost write is the cause of the stale reads that follow it.
 */
export function listPromises(scenario: Scenario): readonly Expectation[] {
  const implied = listImplied(scenario).map((one) => findStated(scenario, one.checker) ?? one);
  const leading = implied.filter(({ checker }) => RECOVERY_CHECKERS.includes(checker));
  return [...new Set([...leading, ...scenario.expectations, ...implied])];
}

/** Whether the scenario states or implies this check, and does not turn it off. */
export function isChecked(scenario: Scenario, checker: CheckerName): boolean {
  const promise = listPromises(scenario).find((one) => one.checker === checker);
  return promise !== undefined && promise.wanted !== UNCHECKED;
}

export function isUnchecked(scenario: Scenario, checker: string): boolean {
  return findStated(scenario, checker)?.wanted === UNCHECKED;
}

/** Whether the scenario says that acknowledged writes may be lost. The classic testcases crash the replicas of a key on purpose. */
export function allowsLoss(scenario: Scenario): boolean {
  return (
    (scenario.allowsLostKeys ?? scenario.grading !== undefined) ||
    isUnchecked(scenario, 'acknowledged-writes') ||
    expectsLoss(scenario)
  );
}

function expectsLoss({ expectations }: Scenario): boolean {
  return expectations.some(({ checker, wanted }) => wanted === 'broken' && FAILED_BY_LOSS.includes(checker));
}

/** Formats the line of a scenario that has these expectations. */
export function formatExpect(expectations: readonly Expectation[]): string {
  return `expect: { ${expectations.map(({ checker, wanted }) => `${checker}: ${wanted}`).join(', ')} }`;
}
