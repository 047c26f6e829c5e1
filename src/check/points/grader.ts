import type { LogRecord } from '../../trace/classic/log-record.ts';
import { getStartDelay, removalTicks } from './deadlines.ts';
import {
  FAILURE_TICK,
  gradeMembership,
  LOSS_TICK,
  LOSSLESS_POINTS,
  LOSSY_POINTS,
} from './grade-membership.ts';
import { CREATE_TICK, DELETE_TICK, gradeCreate, gradeDelete, gradeReadsOrUpdates } from './grade-store.ts';
import { Group } from './group.ts';
import { MembershipLog } from './membership-log.ts';
import { OperationLog } from './operation-log.ts';
import type { PointsRow, PointsTable } from './points-table.ts';
import { createPointsTable } from './points-table.ts';
import { listGradedParts } from './store-plan.ts';
import type { ClassicSubject } from './subject.ts';

/**
 * Grades a run of a classic (`*.conf`) testcase from its `dbg.log` alone, using the strict rules. Call `add`
 * with the `APP` records, which announce the nodes, and then with all other records in time order. Then call
 * `table`. `CourseGrader` is the lenient alternative.
 */
export class Grader {
  readonly #subject: ClassicSubject;
  readonly #group = new Group();
  readonly #operations = new OperationLog();
  readonly #members = new MembershipLog(this.#group, removalTicks);

  constructor(subject: ClassicSubject) {
    this.#subject = subject;
  }

  /** Creates a grader from a complete log, whose records may be in any order. */
  static fromRecords(subject: ClassicSubject, records: Iterable<LogRecord>): Grader {
    const grader = new Grader(subject);
    for (const record of sortByTime(records)) grader.add(record);
    return grader;
  }

  add(record: LogRecord): void {
    switch (record.kind) {
      case 'app':
      case 'failed':
        return this.#group.add(record);
      case 'joined':
      case 'removed':
        return this.#members.add(record);
      case 'operation':
      case 'server':
      case 'coordinator':
        return this.#operations.add(record);
      // These records are not graded.
      case 'app-store':
      case 'group-started':
      case 'join-requested':
        return;
    }
  }

  /** The number of nodes in the log. */
  get loggedNodeCount(): number {
    return this.#group.size;
  }

  /** The tick of the testcase's last scripted action. */
  get lastActTick(): number {
    return findLastActTick(this.#subject) + getStartDelay(this.#group.size);
  }

  table(): PointsTable {
    return createPointsTable(this.#rows());
  }

  #rows(): readonly PointsRow[] {
    const log = { group: this.#group, operations: this.#operations };
    const failTick = FAILURE_TICK + getStartDelay(this.#group.size);
    const plan = { failTick, points: LOSSLESS_POINTS };
    switch (this.#subject) {
      case 'create':
        return gradeCreate(log);
      case 'delete':
        return gradeDelete(log);
      case 'read':
      case 'update':
        return gradeReadsOrUpdates(this.#subject, log);
      case 'single-failure':
        return gradeMembership(this.#group, this.#members, { ...plan, failures: () => [1] });
      case 'multi-failure':
        return gradeMembership(this.#group, this.#members, {
          ...plan,
          failures: (nodeCount) => [halve(nodeCount)],
        });
      case 'lossy-single-failure': {
        // Lossy testcases fail either one node or half of them. The log does not say which, so accept both.
        const failures = (nodeCount: number): readonly number[] => [...new Set([1, halve(nodeCount)])];
        return gradeMembership(this.#group, this.#members, {
          failTick,
          lossTick: LOSS_TICK + getStartDelay(this.#group.size),
          points: LOSSY_POINTS,
          failures,
        });
      }
    }
  }
}

function halve(nodeCount: number): number {
  return Math.floor(nodeCount / 2);
}

/**
 * Sorts log records for `add`: `APP` records first, then by tick, with operations before their results. The
 * sort is stable.
 */
function sortByTime(records: Iterable<LogRecord>): readonly LogRecord[] {
  return [...records].sort((a, b) => getSortPosition(a) - getSortPosition(b));
}

function getSortPosition({ kind, tick }: LogRecord): number {
  // Ticks start at 0, so -1 sorts first.
  if (kind === 'app') return -1;
  // Adding half a tick sorts other records after the operations of the same tick.
  return kind === 'operation' ? tick : tick + 0.5;
}

/** Returns the tick of a testcase's last scripted action, before adding `getStartDelay`. */
export function findLastActTick(subject: ClassicSubject): number {
  switch (subject) {
    case 'create':
      return CREATE_TICK;
    case 'delete':
      return DELETE_TICK;
    case 'read':
    case 'update':
      return Math.max(...listGradedParts(subject).map(({ tick }) => tick));
    case 'single-failure':
    case 'multi-failure':
    case 'lossy-single-failure':
      return FAILURE_TICK;
  }
}
