import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { Recorder } from '../../sim/trace/recorder.ts';
import type { PointsTable } from '../../store/course/points/points-table.ts';
import { RunGrader } from '../../store/course/run-grader.ts';
import { Judge, type JudgedRow, type JudgedRun } from '../run/judge.ts';
import { simulate } from '../run/simulate.ts';

/** A finished run with its full trace and its verdicts: the input for explaining a failure. */
export interface Recording {
  readonly scenario: Scenario;
  /** All events in order. Other modules refer to an event by its index in this array. */
  readonly events: readonly TraceEvent[];
  readonly judged: JudgedRun;
  /** The points, if the scenario is graded (as classic testcases are). */
  readonly points: PointsTable | undefined;
  readonly digest: string;
}

/** A `Recording` without its events, for callers that do not need to explain the run. */
export interface RunVerdicts extends Omit<Recording, 'events'> {
  /** The `sometimes` assertions of a custom protocol that the run did not reach. */
  readonly unreachedGoals: readonly string[];
}

/** Simulates and checks a scenario, keeping all events. The verdicts refer to the same event objects. */
export function recordRun(scenario: Scenario): Recording {
  const events: TraceEvent[] = [];
  return { events, ...runAndJudge(scenario, (event) => void events.push(event)) };
}

/** Simulates a scenario, runs its checkers, and grades it if applicable. Events only go to `onEvent`. */
export function runAndJudge(scenario: Scenario, onEvent?: (event: TraceEvent) => void): RunVerdicts {
  const judge = new Judge(scenario);
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading);
  const unreachedGoals = new Set(scenario.protocol?.program?.goals);
  const recorder = new Recorder({
    // Gets every event but the high-volume ones, such as packets and timers.
    onRareEvent: (event) => {
      // A protocol reports a goal that it has reached as a log line.
      if (event.kind === 'noted' && event.note.kind === 'said') unreachedGoals.delete(event.note.text);
      judge.add(event);
      grader?.add(event);
    },
    ...(onEvent === undefined ? {} : { onEvent }),
  });
  simulate(scenario, recorder);
  return {
    scenario,
    judged: judge.end(),
    points: grader?.end(),
    digest: `${recorder.digest}`,
    unreachedGoals: [...unreachedGoals],
  };
}

/** Picks the violation to explain: the first unexpected one, or else the first expected one. */
export function chooseRowToExplain({ rows }: JudgedRun): JudgedRow | undefined {
  const rowsWithWitness = rows.filter(({ witness }) => witness !== undefined);
  return rowsWithWitness.find(({ met }) => !met) ?? rowsWithWitness[0];
}
