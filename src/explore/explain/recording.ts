import type { PointsTable } from '../../check/points/points-table.ts';
import { simulate } from '../../hosted/simulate.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { Recorder } from '../../trace/recorder.ts';
import type { JudgedRow, JudgedRun } from '../judge.ts';
import { Judge } from '../judge.ts';
import { RunGrader } from '../run-grader.ts';

/** A run with all its events. */
export interface Recording {
  readonly scenario: Scenario;
  /** In order: the number of an event is its position here. */
  readonly events: readonly TraceEvent[];
  readonly judged: JudgedRun;
  /** Points of a graded run, such as the classic testcases. */
  readonly points: PointsTable | undefined;
  readonly digest: string;
}

/** The result of a run without its events. */
export interface JudgedRecording extends Omit<Recording, 'events'> {
  /** The `sometimes` assertions of a custom protocol that the run did not reach. */
  readonly unreachedGoals: readonly string[];
}

/** Runs and checks a scenario, and keeps all events. Witnesses contain the same event objects. */
export function recordRun(scenario: Scenario): Recording {
  const events: TraceEvent[] = [];
  return { events, ...runAndJudge(scenario, (event) => void events.push(event)) };
}

/** Runs a scenario and checks its expectations, and its points if it is graded. */
export function runAndJudge(scenario: Scenario, onEvent?: (event: TraceEvent) => void): JudgedRecording {
  const judge = new Judge(scenario);
  const grader = scenario.grading === undefined ? undefined : new RunGrader(scenario.grading);
  const unreachedGoals = new Set(scenario.protocol?.program?.goals);
  const recorder = new Recorder({
    onRareEvent: (event) => {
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

/** The violation to explain: the first unexpected one, or else the first expected one. */
export function chooseRowToExplain({ rows }: JudgedRun): JudgedRow | undefined {
  const rowsWithWitness = rows.filter(({ witness }) => witness !== undefined);
  return rowsWithWitness.find(({ met }) => !met) ?? rowsWithWitness[0];
}
