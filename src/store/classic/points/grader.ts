import { createPointsTable, type PointsRow, type PointsTable } from '../../../check/points-table.ts';
import { getStartDelay } from '../conf/timeline.ts';
import type { LogRecord } from '../logs/log-record.ts';
import {
  FAILURE_TICK,
  gradeMembership,
  LOSS_TICK,
  LOSSLESS_POINTS,
  LOSSY_POINTS,
} from './grade-membership.ts';
import { CREATE_TICK, DELETE_TICK, gradeCreate, gradeDelete, gradeReadsOrUpdates } from './grade-store.ts';
import { LoggedCluster } from './logged-cluster.ts';
import { MembershipLog } from './membership-log.ts';
import { OperationLog } from './operation-log.ts';
import { listGradedSteps, type RubricOptions } from './store-rubric.ts';
import type { ClassicTestcaseKind } from './subject.ts';

/**
 * Grades a run of a classic (`*.conf`) testcase from its `dbg.log` alone, using the strict rules. Call `addRecord`
 * with the `APP` records, which announce the nodes, and then with all other records in time order. Then call
 * `grade`. `CourseGrader` is the lenient alternative.
 */
export class Grader {
  readonly #subject: ClassicTestcaseKind;
  readonly #cluster = new LoggedCluster();
  readonly #operations = new OperationLog();
  readonly #membershipLog = new MembershipLog(this.#cluster);

  constructor(subject: ClassicTestcaseKind) {
    this.#subject = subject;
  }

  /** Creates a grader from a complete log, whose records may be in any order. */
  static fromRecords(subject: ClassicTestcaseKind, records: Iterable<LogRecord>): Grader {
    const grader = new Grader(subject);
    for (const record of [...records].sort((a, b) => getSortPosition(a) - getSortPosition(b)))
      grader.addRecord(record);
    return grader;
  }

  addRecord(record: LogRecord): void {
    switch (record.kind) {
      case 'app':
      case 'failed':
        return this.#cluster.add(record);
      case 'joined':
      case 'removed':
        return this.#membershipLog.add(record);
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
    return this.#cluster.size;
  }

  /** The tick of the testcase's last scripted action. */
  get lastActTick(): number {
    return findLastActTick(this.#subject) + getStartDelay(this.#cluster.size);
  }

  grade(options: RubricOptions = {}): PointsTable {
    return createPointsTable(this.#rows(options));
  }

  #rows(options: RubricOptions): readonly PointsRow[] {
    const cluster = this.#cluster;
    const startDelay = getStartDelay(cluster.size);
    const log = { cluster, operations: this.#operations };
    const plan = { failTick: FAILURE_TICK + startDelay, points: LOSSLESS_POINTS };
    const half = Math.floor(cluster.size / 2);
    switch (this.#subject) {
      case 'create':
        return gradeCreate(log);
      case 'delete':
        return gradeDelete(log);
      case 'read':
      case 'update':
        return gradeReadsOrUpdates(this.#subject, log, options);
      case 'single-failure':
        return gradeMembership(cluster, this.#membershipLog, { ...plan, failureCounts: [1] });
      case 'multi-failure':
        return gradeMembership(cluster, this.#membershipLog, { ...plan, failureCounts: [half] });
      case 'lossy-single-failure':
        return gradeMembership(cluster, this.#membershipLog, {
          ...plan,
          lossTick: LOSS_TICK + startDelay,
          points: LOSSY_POINTS,
          failureCounts: options.allowsHalfFailed ? [...new Set([1, half])] : [1],
        });
    }
  }
}

/** Orders records for `addRecord`: `APP` records first, then by tick, with operations before their results. */
function getSortPosition({ kind, tick }: LogRecord): number {
  // Ticks start at 0, so -1 sorts first.
  if (kind === 'app') return -1;
  // Adding half a tick sorts other records after the operations of the same tick.
  return kind === 'operation' ? tick : tick + 0.5;
}

/** Returns the tick of a testcase's last scripted action, before adding `getStartDelay`. */
export function findLastActTick(subject: ClassicTestcaseKind): number {
  switch (subject) {
    case 'create':
      return CREATE_TICK;
    case 'delete':
      return DELETE_TICK;
    case 'read':
    case 'update':
      return Math.max(...listGradedSteps(subject).map(({ tick }) => tick));
    case 'single-failure':
    case 'multi-failure':
    case 'lossy-single-failure':
      return FAILURE_TICK;
  }
}
