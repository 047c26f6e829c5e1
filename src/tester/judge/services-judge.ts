/** Judges a run of services: with the checkers that they always need, and with what their baseline has shown. */

import { checkFinalAgreement } from '../../check/recovery/checkers.ts';
import { checkWatchOrder } from '../../check/recovery/watch-order.ts';
import { type ClientHost, checkClients } from '../../check/trace/clients.ts';
import { checkExercised } from '../../check/trace/exercised.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { undecided } from '../../check/verdict.ts';
import type { Checker, JudgedRow, SystemJudge } from '../../runner/run/judge.ts';
import { listExpectations } from '../../runner/run/list-expectations.ts';
import { judgePanics } from '../../runner/run/recovery/judge-panics.ts';
import { byFinalReads, listAccesses } from '../../runner/run/recovery/judge-recovery.ts';
import { judgeLoad } from '../../runner/run/recovery/judge-workload.ts';
import { isSkippedSetUp, listSkippedSetUps } from '../../runner/run/skipped-set-ups.ts';
import type { CheckerName } from '../../scenario/expectation.ts';
import { nameServiceHosts } from '../../scenario/processes.ts';
import { isUnchecked } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { listBaselineRemarks } from '../plan/baseline.ts';
import { countAction, judgeFutileActions } from './count-actions.ts';
import { addStates } from './judge-states.ts';
import { listCaveats, type Warning } from './list-caveats.ts';

/** These mean something even if the workload cannot read what it writes. */
const CHECKERS_WITHOUT_VALUES: readonly CheckerName[] = ['workload', 'no-panic', 'fully-simulated', 'always'];

/** These replace the checkers of the same names. */
const CHECKERS: Partial<Record<CheckerName, Checker>> = {
  clients: ({ trace, scenario }) => checkClients(trace, listClientHosts(scenario)),
  watches: ({ trace, scenario }) => checkWatchOrder(trace, listAccesses(trace, scenario)),
  exercised: ({ trace, scenario }) =>
    (trace.untested.length === 0 && judgeFutileActions(trace, scenario)) || checkExercised(trace),
  workload: ({ trace, scenario }) => judgeMeasuredLoad(trace, scenario),
  convergence: byFinalReads((run, { scenario }) => addStates(checkFinalAgreement(run), run, scenario)),
};

export function createServicesJudge(scenario: Scenario): SystemJudge {
  const { baseline, acts, roundLimits } = scenario;
  const warned: Warning[] = [];
  const skippedSetUps: RareEvent[] = [];
  return {
    remarks: listBaselineRemarks(scenario),
    add(event) {
      if (event.kind === 'noted' && (event.note.kind === 'warned' || event.note.kind === 'not-simulated'))
        warned.push(event.note);
      if (isSkippedSetUp(event)) skippedSetUps.push(event);
    },
    check: (trace, run) =>
      listExpectations(scenario, trace, (isJudged) => listOwnCheckers(trace, scenario, isJudged))
        .filter(
          ({ checker }) => baseline?.obstacle === undefined || CHECKERS_WITHOUT_VALUES.includes(checker),
        )
        .flatMap((expectation) => run(expectation, CHECKERS[expectation.checker]))
        .map((row) => addBaselineFailure(row, scenario)),
    listCaveats(trace, guessed, met) {
      const crashes =
        judgesPanics(scenario) && !isUnchecked(scenario, 'no-panic')
          ? (judgePanics(trace, scenario).caveats ?? [])
          : undefined;
      return [
        ...listCaveats(scenario, warned, guessed, crashes),
        ...(met === 'no' ? listSkippedSetUps(scenario, skippedSetUps) : []),
      ];
    },
    countActions(trace) {
      const actions = [...(roundLimits?.actions ?? []), ...acts.filter((act) => act.kind === 'action')];
      const counts = actions.map(({ name }) => [name, countAction(trace, scenario, name)] as const);
      return counts.length > 0 ? Object.fromEntries(counts) : undefined;
    },
  };
}

function listOwnCheckers(trace: TraceIndex, scenario: Scenario, isJudged: boolean): readonly CheckerName[] {
  const { hosts, workload, race, system, baseline } = scenario;
  const hasAssertions =
    system?.code?.hasAlways || trace.passedAssertions.size + trace.failedAssertions.length > 0;
  const hasPanic = judgesPanics(scenario) && judgePanics(trace, scenario).verdict.kind === 'broken';
  const needs = [
    ['clients', hosts.some(({ process }) => process?.role !== undefined)],
    ['watches', workload?.watch && workload.target],
    ['races', race],
    // Assertions are checked if there are any, or if nothing else would judge the run.
    ['always', hasAssertions || !(isJudged || hosts.some(({ process }) => process?.role === 'client'))],
    ['no-panic', hasPanic || baseline?.failures?.some(({ checker }) => checker === 'no-panic')],
    ['exercised', judgeFutileActions(trace, scenario)],
    ['workload', workload?.target && judgeMeasuredLoad(trace, scenario).verdict.kind !== 'holds'],
  ] as const;
  return needs.flatMap(([checker, isNeeded]) => (isNeeded ? [checker] : []));
}

function judgesPanics({ baseline, onError }: Scenario): boolean {
  return baseline?.norm !== undefined && onError === undefined;
}

function judgeMeasuredLoad(trace: TraceIndex, scenario: Scenario): Judgement {
  const { obstacle, reasons = [], lines } = scenario.baseline ?? {};
  const seen = obstacle?.problem ?? reasons.join('; ');
  return seen === '' ? judgeLoad(trace, scenario, lines !== undefined) : { verdict: undecided(seen), seen };
}

/** A store that has failed without any fault does not pass just because this seed has missed the failure. */
function addBaselineFailure(row: JudgedRow, { baseline }: Scenario): JudgedRow {
  const failure = baseline?.failures?.find(({ checker }) => checker === row.checker);
  if (failure === undefined || row.verdict === 'broken') return row;
  const { checker, why, ...identity } = failure;
  const witness = {
    ...identity,
    why: `in the baseline, without any fault, ${why}`,
    events: [],
    isOfBaseline: true as const,
  };
  return {
    checker,
    wanted: row.wanted,
    verdict: 'broken',
    met: false,
    seen: 'failed in the baseline, but not in this run',
    witness,
  };
}

/** Lists the hosts that the checker `clients` judges. The status of a command is all that it reports. */
function listClientHosts({ hosts, startup, expectations, system }: Scenario): readonly ClientHost[] {
  // With a fixed end, a client with a file may be a worker that runs for ever, if something else judges the run.
  const hasOtherJudge = expectations.length > 0 || system?.code?.hasAlways === true;
  const names = nameServiceHosts(hosts);
  return hosts.flatMap(({ number, process }): readonly ClientHost[] => {
    if (process?.role === undefined) return [];
    const mustExit = process.command !== undefined || startup?.endsWithClients === true || !hasOtherJudge;
    const name = names[number - 1] ?? '';
    const isNode = (node: number): boolean => hostNumber(node, hosts.length) === number;
    return [{ name, service: process.service, mustExit, isNode }];
  });
}
