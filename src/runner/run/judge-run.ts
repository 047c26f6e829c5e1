import type { PointsTable } from '../../check/points-table.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { SocketObserver } from '../../sim/trace/socket-event.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import { RunGrader } from '../../store/course/run-grader.ts';
import { Judge, type JudgedRun } from './judge.ts';
import { toPlayed } from './played-scenario.ts';
import type { Coverage } from './recovery/coverage.ts';
import type { RunListeners, SimulatedRun } from './simulate.ts';
import { simulate } from './simulate.ts';

/** All that is known about the outcome of a run. */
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
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading);
  const { digest, facts } = simulate(scenario, { onRareEvent: (event) => grader?.add(event) });
  return { points: grader?.end(), digest: `${digest}`, facts };
}

/** Simulates a scenario, runs its checkers, and grades it if applicable. Events only go to `onEvent`. */
export function runAndJudge(
  scenario: Scenario,
  onEvent?: (event: TraceEvent) => void,
  sockets?: SocketObserver,
  onRareEvent?: RunListeners['onRareEvent'],
): RunVerdicts {
  const judge = new Judge(scenario);
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading);
  const goals = new Set(scenario.protocol?.program?.goals);
  const reachedGoals = new Set<string>();
  const { digest, facts } = simulate(scenario, {
    // Gets every event but the high-volume ones, such as packets and timers.
    onRareEvent: (event) => {
      const note = event.kind === 'noted' ? event.note : undefined;
      if (note?.kind === 'goal-reached') reachedGoals.add(note.goal);
      if (note?.kind === 'goal-declared') goals.add(note.goal);
      // Faults that came after the clients had ended.
      if (event.kind === 'act-skipped' && scenario.startup?.endsWithClients === true) goals.add(event.act);
      judge.add(event);
      grader?.add(event);
      onRareEvent?.(event);
    },
    ...(onEvent === undefined ? {} : { onEvent }),
    sockets,
  });
  return {
    scenario: toPlayed(scenario),
    judged: judge.end(facts),
    points: grader?.end(),
    digest: `${digest}`,
    tested: judge.measureCoverage(),
    unreachedGoals: [...goals].filter((goal) => !reachedGoals.has(goal)),
  };
}
