/** One run of a search on a scenario with rounds. */

import type { Act } from '../../../../sim/scenario/act.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { CustomProtocolError } from '../../../../systems/sandbox/custom-protocol-error.ts';
import { Judge, type JudgedRow } from '../../../run/judge.ts';
import { listIdleActions } from '../../../run/recovery/coverage.ts';
import { simulate } from '../../../run/simulate.ts';
import { createSurvey, describeError, summarize, type Trial, type TrialResult, withTrial } from '../trial.ts';
import { Nemesis } from './nemesis.ts';

export function runRounds(base: Scenario, trial: Trial): TrialResult {
  const scenario = withTrial(base, trial);
  const tactics = trial.rounds?.kind === 'aimed' ? trial.rounds.tactics : undefined;
  const nemesis = tactics && new Nemesis(scenario, tactics);
  const judge = new Judge(scenario);
  const events: RareEvent[] = [];
  const onRareEvent = (event: RareEvent): void => {
    events.push(event);
    judge.add(event);
    nemesis?.addEvent(event);
  };
  const summarizeRows = (rows: readonly JudgedRow[]): TrialResult => {
    const played: Trial | undefined = nemesis && {
      ...trial,
      rounds: { kind: 'played', tactics, faults: nemesis.faults, probes: nemesis.prober.acts },
    };
    const undecided = Object.fromEntries(listDoubts(rows, trial));
    return {
      // The identity of a lost write takes a second run, which needs the faults that this one has chosen.
      ...summarize(played ? withTrial(base, played) : scenario, trial, createSurvey(), events, rows),
      ...(nemesis && played && { played, moments: [...nemesis.moments.values()] }),
      features: [],
      undecided,
      doubts: Object.entries(undecided).map(([checker, reason]) => `${checker}: ${reason}`),
    };
  };
  try {
    const improvise = (tick: number): readonly Act[] => nemesis?.improvise(tick) ?? [];
    simulate(scenario, { onRareEvent, sockets: nemesis?.watch }, { omitsPacketText: true, improvise });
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
