import { catchError } from '../../base/lib/attempt.ts';
import type { PointsTable } from '../../check/points-table.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import { RunGrader } from '../../store/classic/run-grader.ts';
import { ExperimentMeter } from '../../store/facts/experiment-meter.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import type { Played } from './improviser.ts';
import { Judge, type JudgedRun } from './judge.ts';
import type { Coverage } from './recovery/coverage.ts';
import { findCode } from './scenario-kind.ts';
import { type RunListeners, type SimulatedRun, simulate } from './simulate.ts';

/** What `sweep`, `explore` and `grade` know of a run. */
export interface RunRecord extends Played {
  /** An error of the user's code ends a run without verdicts. */
  readonly outcome: RunVerdicts | CustomProtocolError;
}

export interface RunVerdicts {
  /** It has the acts that the run has chosen. */
  readonly scenario: Scenario;
  readonly judged: JudgedRun;
  /** The points, if the scenario is graded (as classic testcases are). */
  readonly points: PointsTable | undefined;
  readonly digest: string;
  /** The `sometimes` assertions of a custom protocol that the run did not reach. */
  readonly unreachedGoals: readonly string[];
  readonly tested?: Coverage | undefined;
}

/**
 * Simulates a scenario and returns its checker verdicts. The checkers read only the "rare" events (faults,
 * requests, replies and notes), so the far more numerous packets and timers are never allocated.
 */
export function judgeRun(scenario: Scenario, options: SimulationOptions = {}): JudgedRun {
  const judge = new Judge(scenario);
  simulate(scenario, { onRareEvent: (event) => judge.add(event) }, options);
  return judge.end();
}

/** Simulates a scenario without its checkers. `points` is undefined if the scenario is not graded. */
export function gradeRun(
  scenario: Scenario,
): Pick<RunVerdicts, 'points' | 'digest'> & Pick<SimulatedRun, 'facts'> {
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading, scenario);
  const { digest, facts } = simulateWithFacts(scenario, { onRareEvent: (event) => grader?.add(event) });
  return { points: grader?.end(), digest: `${digest}`, facts };
}

/** Simulates a scenario once, runs its checkers, and grades it if applicable. */
export function playRun(
  scenario: Scenario,
  listeners?: RunListeners,
  options?: SimulationOptions,
): RunRecord {
  const judge = new Judge(scenario);
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading, scenario);
  const goals = new Set(findCode(scenario)?.goals);
  const reachedGoals = new Set<string>();
  const onRareEvent = (event: RareEvent): void => {
    const note = event.kind === 'noted' ? event.note : undefined;
    if (note?.kind === 'goal-reached') reachedGoals.add(note.goal);
    if (note?.kind === 'goal-declared') goals.add(note.goal);
    // Faults that came after the clients had ended.
    if (event.kind === 'act-skipped' && scenario.startup?.endsWithClients === true) goals.add(event.act);
    judge.add(event);
    grader?.add(event);
    listeners?.onRareEvent?.(event);
  };
  let played: Played = { scenario };
  const onPlayed = (result: Played): void => {
    played = result;
    listeners?.onPlayed?.(result);
  };
  const run = catchError(CustomProtocolError, () =>
    simulateWithFacts(scenario, { ...listeners, onRareEvent, onPlayed }, options),
  );
  if (run instanceof Error) return { ...played, outcome: run };
  const outcome = {
    scenario: played.scenario,
    judged: judge.end(run.facts),
    points: grader?.end(),
    digest: `${run.digest}`,
    tested: judge.measureCoverage(),
    unreachedGoals: [...goals].filter((goal) => !reachedGoals.has(goal)),
  };
  return { ...played, outcome };
}

/** Like `playRun`, but throws the error that ends a run. */
export function runAndJudge(scenario: Scenario, onEvent?: RunListeners['onEvent']): RunVerdicts {
  const { outcome } = playRun(scenario, onEvent && { onEvent });
  if (outcome instanceof Error) throw outcome;
  return outcome;
}

function simulateWithFacts(
  scenario: Scenario,
  listeners: RunListeners,
  options?: SimulationOptions,
): SimulatedRun {
  if (!scenario.isExperiment) return simulate(scenario, listeners, options);
  const meter = new ExperimentMeter();
  const measuring: RunListeners = {
    onRareEvent: (event) => {
      meter.addRare(event);
      listeners.onRareEvent?.(event);
    },
    onEvent: (event, digest) => {
      meter.add(event);
      listeners.onEvent?.(event, digest);
    },
  };
  const { facts, ...run } = simulate(scenario, { ...listeners, ...measuring }, options);
  return { ...run, facts: facts && meter.addTo(facts) };
}
