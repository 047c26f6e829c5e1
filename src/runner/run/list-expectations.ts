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
import type { Scenario } from '../../scenario/scenario.ts';
import { needsStore, runsBuiltInStore } from '../../scenario/scenario.ts';
import { findAtomicWorkload } from '../../sim/workloads/workload-plan.ts';
import { judgeFutileActions } from './recovery/count-actions.ts';
import { judgePanics } from './recovery/judge-panics.ts';
import { judgeLoad } from './recovery/judge-workload.ts';
import { runsMaelstrom } from './scenario-kind.ts';
import { expectedAnswers, expectedReads } from './stated-results.ts';

/** These mean something even if the workload cannot read what it writes. */
const CHECKERS_WITHOUT_VALUES: readonly CheckerName[] = ['workload', 'no-panic', 'fully-simulated', 'always'];

/** Returns the scenario's promises, followed by the required checkers that it does not name. */
export function listExpectations(scenario: Scenario, trace: TraceIndex): readonly Expectation[] {
  const expectations = listPromises(scenario).filter(
    (one) =>
      !isDefault(scenario, one) || findStated(scenario, one.checker) || hasEvidence(one, scenario, trace),
  );
  const checked = expectations.filter(({ wanted }) => wanted !== UNCHECKED);
  const hasIdleWorkload =
    scenario.workload?.target !== undefined && judgeLoad(trace, scenario).verdict.kind !== 'holds';
  const { obstacle, failures = [] } = scenario.baseline ?? {};
  const hasPanic = judgesPanics(scenario) && judgePanics(trace, scenario).verdict.kind === 'broken';
  const unnamedCheckers = [
    ...listRequiredCheckers(scenario, trace, checked),
    ...(trace.unsimulatedCalls.length > 0 ? ['fully-simulated' as const] : []),
    ...(hasPanic || failures.some(({ checker }) => checker === 'no-panic') ? ['no-panic' as const] : []),
    ...(trace.hangs.length > 0 ? ['no-hang' as const] : []),
    ...(trace.untested.length > 0 || judgeFutileActions(trace, scenario) ? ['exercised' as const] : []),
    ...(hasIdleWorkload ? ['workload' as const] : []),
  ].filter((checker) => !expectations.some((named) => named.checker === checker));
  // A panic or a failed assertion says more than the stale read that follows it, and so is explained first.
  const last = checked.filter((one) => one.checker === 'register' && isDefault(scenario, one));
  return [
    ...checked.filter((one) => !last.includes(one)),
    ...unnamedCheckers.map((checker) => ({ checker, wanted: 'holds' })),
    ...last,
  ].filter(({ checker }) => obstacle === undefined || CHECKERS_WITHOUT_VALUES.includes(checker));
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
function listRequiredCheckers(
  scenario: Scenario,
  trace: TraceIndex,
  promises: readonly Expectation[],
): readonly CheckerName[] {
  const { protocol, hosts } = scenario;
  if (runsMaelstrom(scenario) && !needsStore(scenario)) return [];
  const checkers: CheckerName[] = [];
  if (hosts.some(({ process }) => process?.role !== undefined)) checkers.push('clients');
  if (scenario.workload?.watch && scenario.workload.target) checkers.push('watches');
  if (scenario.race !== undefined) checkers.push('races');
  const ownChecker = findAtomicWorkload(scenario.workload?.kind)?.checker;
  const hasOtherJudge =
    promises.length > 0 ||
    ownChecker !== undefined ||
    hosts.some(({ process }) => process?.role === 'client');
  checkers.push(...(scenario.system?.listCheckers?.(scenario, trace, hasOtherJudge) ?? []));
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

export function judgesPanics({ baseline, onError }: Scenario): boolean {
  return baseline?.norm !== undefined && onError === undefined;
}
