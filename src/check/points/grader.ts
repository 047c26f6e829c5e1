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
 * Grades the run of a classic testcase by its `dbg.log` alone, from any program. Pass it every record ordered
 * by time, with the `APP` records first; then get the table.
 */
export class Grader {
  readonly #subject: ClassicSubject;
  readonly #group = new Group();
  readonly #operations = new OperationLog();
  readonly #members = new MembershipLog(this.#group, removalTicks);

  constructor(subject: ClassicSubject) {
    this.#subject = subject;
  }

  /** Reads a whole log, whose lines may be in any order. */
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
      case 'app-store':
      case 'group-started':
      case 'join-requested':
        return;
    }
  }

  /** The size of the group. */
  get nodes(): number {
    return this.#group.size;
  }

  /** The tick at which the last part of the testcase begins. */
  get lastAct(): number {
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
        return gradeMembership(this.#group, this.#members, { ...plan, failures: (n) => [halve(n)] });
      case 'lossy-single-failure': {
        // A testcase may have packet loss and let half of the nodes fail, but its log does not tell which one
        // it is.
        const failures = (nodes: number): readonly number[] => [...new Set([1, halve(nodes)])];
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

/** Grades a whole log at once. */
export function gradePoints(subject: ClassicSubject, records: Iterable<LogRecord>): PointsTable {
  return Grader.fromRecords(subject, records).table();
}

function halve(nodes: number): number {
  return Math.floor(nodes / 2);
}

/**
 * Orders the records of a log whose lines may be in any order, such as grouped by node. `APP` records come
 * first, and within each tick operations come before results; otherwise the order is kept.
 */
function sortByTime(records: Iterable<LogRecord>): readonly LogRecord[] {
  return [...records].sort((one, other) => getSortPosition(one) - getSortPosition(other));
}

function getSortPosition({ kind, tick }: LogRecord): number {
  // Ticks begin at 0, so this comes before everything else.
  if (kind === 'app') return -1;
  // Half a tick puts results after all operations of their tick, and before the next tick.
  return kind === 'operation' ? tick : tick + 0.5;
}

/** The tick at which the last part of a testcase begins, in a small group. */
export function findLastActTick(subject: ClassicSubject): number {
  switch (subject) {
    case 'create':
      return CREATE_TICK;
    case 'delete':
      return DELETE_TICK;
    case 'read':
    case 'update':
      return Math.max(...listGradedParts(subject).map(({ at }) => at));
    case 'single-failure':
    case 'multi-failure':
    case 'lossy-single-failure':
      return FAILURE_TICK;
  }
}
