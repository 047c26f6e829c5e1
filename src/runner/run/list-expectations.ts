/** Chooses the checkers of a finished run: those that its scenario promises, and those that its events call for. */

import { isRead, listOperationAccesses } from '../../check/recovery/accesses.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import {
  type CheckerName,
  type Expectation,
  OWN_NODE_CHECKERS,
  PROTOCOL_CHECKERS,
  REQUIRED_STORE_CHECKERS,
  UNCHECKED,
} from '../../scenario/expectation.ts';
import { findStated, isDefault, listPromises } from '../../scenario/promises.ts';
import { needsStore, runsBuiltInStore, type Scenario } from '../../scenario/scenario.ts';
import { findAtomicWorkload } from '../../sim/workloads/workload-plan.ts';
import { runsMaelstrom } from './scenario-kind.ts';
import { expectedAnswers, expectedReads } from './stated-results.ts';

/** Returns the checkers that a system requires. `isJudged` says whether the scenario has any other. */
type ListOwnCheckers = (isJudged: boolean) => readonly CheckerName[];

/** These say that the run itself has gone wrong, and follow the other checkers in this order. */
const LATE_CHECKERS: readonly CheckerName[] = [
  'fully-simulated',
  'no-panic',
  'no-hang',
  'exercised',
  'workload',
];

/** Returns the scenario's promises, followed by the required checkers that it does not name. */
export function listExpectations(
  scenario: Scenario,
  trace: TraceIndex,
  listOwn?: ListOwnCheckers,
): readonly Expectation[] {
  const expectations = listPromises(scenario).filter(
    (one) =>
      !isDefault(scenario, one) || findStated(scenario, one.checker) || hasEvidence(one, scenario, trace),
  );
  const checked = expectations.filter(({ wanted }) => wanted !== UNCHECKED);
  const own =
    listOwn?.(checked.length > 0 || findAtomicWorkload(scenario.workload?.kind)?.checker !== undefined) ?? [];
  const isCalledFor: Partial<Record<CheckerName, boolean>> = {
    'fully-simulated': trace.unsimulatedCalls.length > 0,
    'no-hang': trace.hangs.length > 0,
    exercised: trace.untested.length > 0,
  };
  const unnamedCheckers = [
    ...own.filter((checker) => !LATE_CHECKERS.includes(checker)),
    ...listRequiredCheckers(scenario),
    ...LATE_CHECKERS.filter((checker) => isCalledFor[checker] || own.includes(checker)),
  ].filter((checker) => !expectations.some((named) => named.checker === checker));
  // A panic or a failed assertion says more than the stale read that follows it, and so is explained first.
  const last = checked.filter((one) => one.checker === 'register' && isDefault(scenario, one));
  return [
    ...checked.filter((one) => !last.includes(one)),
    ...unnamedCheckers.map((checker) => ({ checker, wanted: 'holds' })),
    ...last,
  ];
}

/** `end`, or a fault that never ends, rules out the final reads. The other operations are then the only evidence. */
function hasEvidence({ checker }: Expectation, scenario: Scenario, trace: TraceIndex): boolean {
  if (runsBuiltInStore(scenario)) return trace.requests.size > 0;
  if (checker === 'all-answered') return hasUnjudgedRequest(scenario, trace);
  if (trace.recoveryEnded !== undefined) return true;
  const hasRead = listOperationAccesses(trace).some(isRead);
  return checker === 'register' && (scenario.workload?.reads.numerator !== 0 || hasRead);
}

/** A stated result is judged anyway, and may be a failure. */
function hasUnjudgedRequest(scenario: Scenario, trace: TraceIndex): boolean {
  const [reads, answers] = [expectedReads(scenario), expectedAnswers(scenario)];
  return trace.requests.values().some(({ id }) => !reads.has(id) && !answers.has(id));
}

/** Returns the checkers that must hold whether or not the scenario names them. */
function listRequiredCheckers(scenario: Scenario): readonly CheckerName[] {
  const { protocol } = scenario;
  if (runsMaelstrom(scenario) && !needsStore(scenario)) return [];
  const checkers: CheckerName[] = [];
  const ownChecker = findAtomicWorkload(scenario.workload?.kind)?.checker;
  if (expectedReads(scenario).size > 0) checkers.push('expected-reads');
  if (expectedAnswers(scenario).size > 0) checkers.push('expected-answers');
  if (ownChecker !== undefined) checkers.push(ownChecker);
  // Some of the store's checkers do not apply to a custom protocol.
  return [
    ...checkers,
    ...REQUIRED_STORE_CHECKERS.filter(
      (checker) =>
        runsBuiltInStore(scenario) ||
        (protocol?.ownNode ? OWN_NODE_CHECKERS : PROTOCOL_CHECKERS).includes(checker),
    ),
  ];
}
