/**
 * What a scenario promises: its `expect`, and the checks that it implies. Every command and the library ask here.
 *
 * What Orrery has seen go wrong counts, unless the scenario says that it may. So a check is implied wherever a run
 * produces its evidence, and only a line of `expect` turns it off.
 */

import { isAtomicKind } from '../sim/workloads/workload-plan.ts';
import { type CheckerName, type Expectation, RECOVERY_CHECKERS, UNCHECKED } from './expectation.ts';
import { runsStore } from './own-node.ts';
import { runsBuiltInStore, type Scenario } from './scenario.ts';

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

/** Returns the checks of a workload that apply unless `expect` names them. Rounds and `recovery` have their own. */
function listDefaults(scenario: Scenario): readonly Expectation[] {
  const { workload, recoveryTicks } = scenario;
  if (runsBuiltInStore(scenario) && !allowsLoss(scenario) && !isAtomicKind(workload?.kind))
    return [{ checker: 'register', wanted: 'promised' }];
  // An own node that serves no request would pass all other checks, unless it gets points.
  if (scenario.protocol?.ownNode && scenario.grading === undefined && !expectsLoss(scenario))
    return [toPromise('all-answered')];
  if (workload?.target === undefined || expectsLoss(scenario)) return [];
  const defaults: Expectation[] = [];
  if (recoveryTicks === undefined && workload.finalReads)
    defaults.push(toPromise('acknowledged-writes'), toPromise('convergence'));
  if (!isAtomicKind(workload.kind)) defaults.push({ checker: 'register', wanted: 'linearizable' });
  return defaults;
}

function toPromise(checker: CheckerName): Expectation {
  return { checker, wanted: 'holds' };
}

/**
 * Whether a check is what the scenario gets without `expect`. For a store, a stated one is more: `promised` then
 * applies under faults that void the promise too.
 */
export function isDefault(scenario: Scenario, { checker, wanted }: Expectation): boolean {
  if (runsStore(scenario) && findStated(scenario, checker)) return false;
  return listDefaults(scenario).some(
    (one) => one.checker === checker && [one.wanted, 'holds'].includes(wanted),
  );
}

/**
 * Returns the stated and the default expectations, including the unchecked ones. Those of the final reads come first,
 * and so are explained first: a lost write is the cause of the stale reads that follow it.
 */
export function listPromises(scenario: Scenario): readonly Expectation[] {
  const ofRecovery = scenario.recoveryTicks === undefined ? [] : RECOVERY_CHECKERS.map(toPromise);
  const implied = [...ofRecovery, ...listDefaults(scenario)].map(
    (one) => findStated(scenario, one.checker) ?? one,
  );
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

function expectsLoss(scenario: Scenario): boolean {
  return findExpectedLoss(scenario) !== undefined;
}

export function findExpectedLoss({ expectations }: Scenario): Expectation | undefined {
  return expectations.find(({ checker, wanted }) => wanted === 'broken' && FAILED_BY_LOSS.includes(checker));
}

/** Formats the line of a scenario that has these expectations. */
export function formatExpect(expectations: readonly Expectation[]): string {
  return `expect: { ${expectations.map(({ checker, wanted }) => `${checker}: ${wanted}`).join(', ')} }`;
}
