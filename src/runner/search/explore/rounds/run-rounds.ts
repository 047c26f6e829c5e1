/** One run of a search on a scenario with rounds. */

import { must } from '../../../../base/lib/assert.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import { Judge, type JudgedRow } from '../../../run/judge.ts';
import { listIdleActions } from '../../../run/recovery/coverage.ts';
import { simulate } from '../../../run/simulate.ts';
import { findInterpreter } from '../../../run/simulation.ts';
import { createSurvey, describeError, summarize, type Trial, type TrialResult, withTrial } from '../trial.ts';
import { toSchedule } from './plan.ts';

export function runRounds(base: Scenario, trial: Trial): TrialResult {
  const scenario = withTrial(base, trial);
  const judge = new Judge(scenario);
  const events: RareEvent[] = [];
  const onRareEvent = (event: RareEvent): void => {
    events.push(event);
    judge.add(event);
  };
  const summarizeRows = (rows: readonly JudgedRow[]): TrialResult => {
    const { played = scenario, context, nemesis } = findInterpreter(scenario) ?? {};
    const causes = nemesis?.outages.map(({ cause }) => cause ?? null) ?? [];
    const rounds = {
      ...must(trial.rounds, 'rounds'),
      schedule: toSchedule(played),
      choice: undefined,
      causes,
    };
    const undecided = Object.fromEntries(listDoubts(rows, trial));
    return {
      ...summarize(played, trial, createSurvey(), events, rows),
      played: { ...trial, rounds },
      moments: [...(context?.aimedMoments.values() ?? [])],
      features: [],
      undecided,
      doubts: Object.entries(undecided).map(([checker, reason]) => `${checker}: ${reason}`),
    };
  };
  try {
    simulate(scenario, { onRareEvent }, { omitsPacketText: true });
  } catch (error) {
    if (!(error instanceof CustomProtocolError)) throw error;
    return { ...summarizeRows([]), failures: [describeError(error, scenario)] };
  }
  const { rows, caveats } = judge.end();
  const [result, tested] = [summarizeRows(rows), judge.measureCoverage()];
  return { ...result, tested, caveats, unreached: [...result.unreached, ...listIdleActions(tested)] };
}

function listDoubts(
  rows: readonly JudgedRow[],
  { rounds }: Trial,
): readonly (readonly [checker: string, reason: string])[] {
  // Dense faults may leave the load without a success. That is no doubt if the cluster serves again afterwards.
  const excusesLoad =
    (rounds?.kind === 'aimed' || rounds?.kind === 'repeated') &&
    rows.some(({ checker, verdict }) => checker === 'recovery' && verdict === 'holds');
  return rows
    .filter(
      ({ verdict, vacuous, checker }) =>
        verdict === 'undecided' && !vacuous && !(excusesLoad && checker === 'workload'),
    )
    .map(({ checker, seen }) => [checker, seen]);
}
