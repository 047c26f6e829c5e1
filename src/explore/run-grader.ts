/** Grades the run of a classic testcase by points. The grader sees only the text of its log, as for other programs. */
import { Grader } from '../check/points/grader.ts';
import type { PointsTable } from '../check/points/points-table.ts';
import type { ClassicSubject } from '../check/points/subject.ts';
import { simulate } from '../hosted/simulate.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { DbgLog } from '../trace/classic/dbg-log.ts';
import { LogReader } from '../trace/classic/read-log.ts';
import type { RareEvent } from '../trace/event.ts';
import { Recorder } from '../trace/recorder.ts';

/** Grades a run by a log that is not stored. Pass it every rare event, in order. */
export class RunGrader {
  readonly #logGrader: LogGrader;
  readonly #log = new DbgLog((chunk) => this.#logGrader.feed(chunk));

  constructor(subject: ClassicSubject) {
    this.#logGrader = new LogGrader(subject);
  }

  add(event: RareEvent): void {
    this.#log.add(event);
  }

  end(): PointsTable {
    this.#log.end();
    return this.#logGrader.end();
  }
}

/** Runs a scenario and returns only its points. @returns undefined if it is not graded */
export function gradeRun(scenario: Scenario): PointsTable | undefined {
  if (scenario.grading === undefined) return undefined;
  const grader = new RunGrader(scenario.grading);
  simulate(scenario, new Recorder({ onRareEvent: (event) => grader.add(event) }));
  return grader.end();
}

/** Grades a run by the text of its `dbg.log` alone, in chunks as it is written or read. */
export class LogGrader {
  readonly #grader: Grader;
  readonly #reader: LogReader;

  constructor(subject: ClassicSubject) {
    this.#grader = new Grader(subject);
    this.#reader = new LogReader((record) => this.#grader.add(record));
  }

  feed(chunk: string): void {
    this.#reader.feed(chunk);
  }

  /** Returns the points after the whole log was passed. */
  end(): PointsTable {
    this.#reader.end();
    return this.#grader.table();
  }
}
