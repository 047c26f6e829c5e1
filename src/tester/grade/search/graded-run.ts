/** One run for a row of the table. It is recorded, so that a failure needs no second run for its story. */

import { maskStart, maskText } from '../../../base/os/secrets.ts';
import { TraceIndex } from '../../../check/trace/trace-index.ts';
import { withoutIdleRows } from '../../../runner/run/idle-rows.ts';
import { type JudgedRow, judge } from '../../../runner/run/judge.ts';
import { readRecovery } from '../../../runner/run/recovery/judge-recovery.ts';
import { listNeededFunctions } from '../../../runner/run/recovery/judge-workload.ts';
import { tallyRun } from '../../../runner/run/tally.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Refusal } from '../../../sim/trace/disk-event.ts';
import { findServer, type RareEvent } from '../../../sim/trace/event.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { extendLoad } from '../../../sim/workloads/workload-plan.ts';
import { repeatIfBusy } from '../../../systems/sandbox/tracer-error.ts';
import { describeError, runTrial, type Trial, type TrialResult } from '../../explore/search/trial.ts';
import { measureAction } from '../../judge/count-actions.ts';
import { NO_FAULT } from '../../nemesis/catalogue.ts';
import { allowsProbes } from '../../nemesis/client.ts';
import type { Hits } from '../../nemesis/interpreter.ts';
import type { RareWork } from '../../plan/rounds/scripts.ts';
import { watchRun } from '../../services/explain/observe-run.ts';
import { findColumn, findPromise, getReadChecker, listChecks, listModels } from './checks.ts';
import { countRefusals } from './count-refusals.ts';
import { collectFaultFacts, listGaps, type TestedRun } from './gaps.ts';
import { findHostRoles, type HostRoles } from './host-roles.ts';
import { measureService, type Service } from './measure-service.ts';
import { describeFailure, type RecordedFailure, withoutConsequences } from './run-failure.ts';

/** What a run adds to its row. */
export interface RunGrade extends TestedRun, Hits {
  readonly hosts?: HostRoles;
  readonly digest?: string;
  /** The command that replays it. */
  readonly command?: string;
  /** The models that the reads have met. */
  readonly models: readonly string[];
  /** Whether no key was read back from two servers, as when a client always goes to the leader. */
  readonly hasOneOpinion?: boolean;
  readonly service?: Service | undefined;
  readonly action?: Omit<RareWork, 'kind'> | undefined;
}

export type AimedResult = TrialResult & { readonly tally: RunGrade };

/** The load has so many turns between two deaths. */
const TURNS_PER_DEATH = 4;
const MAX_ERROR_LENGTH = 600;

interface GradedRun {
  readonly grade: RunGrade;
  readonly failures: readonly RecordedFailure[];
  /** It lists all acts, and so repeats the run. */
  readonly played: Scenario;
}

export function runGraded(stated: Scenario): GradedRun {
  return repeatIfBusy(() => playAndGrade(stated));
}

function playAndGrade(stated: Scenario): GradedRun {
  const planned = { ...lightenLoad(stated), expectations: listChecks(stated, listModels(stated)[0]) };
  const [trace, events] = [new TraceIndex(), [] as RareEvent[]];
  const refusals: Refusal[] = [];
  const onRareEvent = (event: RareEvent): void => {
    events.push(event);
    trace.add(event);
  };
  const listeners = { onRareEvent, onRefusal: (refusal: Refusal) => refusals.push(refusal) };
  const watched = watchRun(planned, undefined, listeners, { masks: { maskText, maskStart } });
  const { scenario, outcome, hits } = watched;
  const { rounds = [], row: rowRun } = stated.roundLimits?.scripts ?? {};
  const isCalm = rowRun?.name === NO_FAULT;
  if (outcome instanceof Error) {
    const failure = {
      ...describeError(outcome, scenario),
      text: shorten(maskText(outcome.message).replaceAll(/\s*\n\s*/g, '; '), MAX_ERROR_LENGTH),
      breaksPromise: true,
      run: watched,
    };
    return { grade: { ...tallyRun(outcome), models: [] }, failures: [failure], played: scenario };
  }

  const checker = getReadChecker(stated);
  const strongest = outcome.judged.rows.find((row) => row.checker === checker);
  const { models, shown } = strongest
    ? judgeReads(stated, events, strongest)
    : { models: [], shown: undefined };
  const rows = withoutIdleRows(outcome.judged.rows).map((row) => (row === strongest ? (shown ?? row) : row));
  const played = shown ? { ...scenario, expectations: listChecks(stated, shown.wanted) } : scenario;
  const run = {
    ...watched,
    scenario: played,
    outcome: { ...outcome, scenario: played, judged: { ...outcome.judged, rows } },
  };
  const grade = {
    ...tallyRun(run.outcome),
    ...(rowRun && hits),
    hosts: findHostRoles(trace, watched, rows),
    digest: outcome.digest,
    models,
    action: measureAction(trace, scenario),
    refusedWrites: countRefusals(refusals, watched.disks, events),
    facts: collectFaultFacts(scenario, events, trace),
    hasOneOpinion: isCalm && hasOneOpinion(trace, scenario),
    service:
      hits && rowRun && !rowRun.crashPoints ? measureService(run, trace, isCalm, rounds[0]) : undefined,
  };
  const unneeded = listGaps(grade, 'saved', () => false).filter(
    ({ kind }) => kind === 'fault' || kind === 'action',
  );
  const failures = rows.flatMap((row) => {
    const failure = describeFailure(stated, run, row);
    if (failure === undefined) return [];
    return {
      ...failure,
      unneeded,
      functions: listNeededFunctions(trace, scenario, row.witness?.events ?? []),
    };
  });
  return { grade, failures: withoutConsequences(checker, failures), played };
}

/** An aimed run checks only the model that it expects, and claims nothing for the column of other checks. */
export function runAimed(scenario: Scenario, trial: Trial): AimedResult {
  const [result, all] = [runTrial(scenario, trial), listModels(scenario)];
  const { wanted } = scenario.expectations.find(({ checker }) => checker === getReadChecker(scenario)) ?? {};
  const hasColumn = (checker: string): boolean => findColumn(scenario, checker) !== 'other';
  const [passed, idle] = [result.tally.passed.filter(hasColumn), result.tally.idle.filter(hasColumn)];
  const models = all.filter((model) => wanted === all[0] || wanted === model);
  return { ...result, tally: { ...result.tally, passed, idle, models } };
}

function hasOneOpinion(trace: TraceIndex, scenario: Scenario): boolean {
  const { keys = [] } = readRecovery(trace, scenario) ?? {};
  return keys.every(
    ({ reads }) => new Set(reads.flatMap(({ end }) => findServer(end?.event) ?? [])).size < 2,
  );
}

/** Deaths take minutes, and a later write could hide the loss of the one key whose replicas are known. */
function lightenLoad(scenario: Scenario): Scenario {
  const { workload, heal, recoveryTicks = 0 } = scenario;
  const hasDeaths = scenario.acts.some((act) => act.kind === 'crash' && act.isForever);
  if (!hasDeaths || !workload || !heal || !allowsProbes(workload)) return scenario;
  const loop = { kind: 'open', everyTicks: Math.ceil(recoveryTicks / 2 / TURNS_PER_DEATH) } as const;
  const reads = { numerator: 1, denominator: 1 };
  return { ...scenario, workload: extendLoad({ ...workload, loop, reads, deletes: false }, heal.at) };
}

/** Returns the models that have held, and the verdict to show: on the promised model, unless that has held. */
function judgeReads(
  stated: Scenario,
  events: readonly RareEvent[],
  strongest: JudgedRow,
): { readonly models: readonly string[]; readonly shown: JudgedRow } {
  const { checker, verdict, vacuous } = strongest;
  const promise = findPromise(stated, checker);
  const all = [...new Set([...listModels(stated), promise ?? strongest.wanted])];
  if (verdict === 'holds' || vacuous) return { models: all, shown: strongest };
  const rows = all.slice(1).flatMap((wanted) => {
    // A failure of the baseline is one of the promised model, and says nothing about weaker ones.
    const isWeaker = all.indexOf(wanted) > all.indexOf(promise ?? wanted);
    const baseline = isWeaker ? { ...stated.baseline, failures: [] } : (stated.baseline ?? {});
    return judge({ ...stated, baseline, expectations: [{ checker, wanted }] }, events).rows.filter(
      (row) => row.checker === checker,
    );
  });
  return {
    models: rows.flatMap(({ met, wanted }) => (met ? [wanted] : [])),
    shown:
      rows.find(({ met, wanted }) => wanted === promise && (!met || verdict === 'undecided')) ?? strongest,
  };
}
