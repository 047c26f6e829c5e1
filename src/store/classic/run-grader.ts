/**
 * Grades a classic (`*.conf`) testcase by points. The grader sees only the text of the run's `dbg.log`, as it
 * does with the log of an external program.
 */

import type { PointsTable } from '../../check/points-table.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { DbgLog } from './logs/dbg-log.ts';
import { LogReader } from './logs/read-log.ts';
import { CourseGrader } from './points/course/course-grader.ts';
import { Grader } from './points/grader.ts';
import type { ClassicTestcaseKind } from './points/subject.ts';

/** `course` counts lines, as the course's scripts do. `strict` also checks who logs each line, and when. */
export type Rules = 'course' | 'strict';

/** Grades the text of a `dbg.log`, which is fed in chunks. */
export class LogGrader {
  readonly #grader: Grader | CourseGrader;
  readonly #reader: LogReader;

  /** @param subject which testcase the log belongs to, and so which points can be earned */
  constructor(subject: ClassicTestcaseKind, rules: Rules = 'strict') {
    const counter = rules === 'course' ? new CourseGrader(subject, /* nodes */ 1) : undefined;
    this.#grader = counter ?? new Grader(subject);
    this.#reader = new LogReader((record) => this.#grader.addRecord(record), counter?.addLine.bind(counter));
  }

  feed(chunk: string): void {
    this.#reader.feed(chunk);
  }

  /** Returns the points. Call it after the last chunk. */
  end(): PointsTable {
    this.#reader.end();
    return this.#grader.grade({ allowsTwoPhases: true, allowsQuorumReads: true, allowsHalfFailed: true });
  }
}

/** Grades a run as it executes. Call `add` in order with every event but packets, timers and disk writes. */
export class RunGrader {
  readonly #logGrader: LogGrader;
  readonly #log: DbgLog;
  readonly #isOwnNode: boolean;

  constructor(subject: ClassicTestcaseKind, scenario: Pick<Scenario, 'protocol'>) {
    const { protocol } = scenario;
    this.#logGrader = new LogGrader(subject, protocol?.ownNode?.isSolution ? 'course' : 'strict');
    this.#log = new DbgLog((chunk) => this.#logGrader.feed(chunk), scenario);
    this.#isOwnNode = protocol?.ownNode !== undefined;
  }

  add(event: RareEvent): void {
    // A student's debug print may look like a record of the log.
    if (this.#isOwnNode && event.kind === 'noted' && event.note.kind === 'said') return;
    this.#log.add(event);
  }

  end(): PointsTable {
    this.#log.end();
    return this.#logGrader.end();
  }
}
