import { createPointsTable, type PointsRow, type PointsTable } from '../../../../check/points-table.ts';
import { getStartDelay } from '../../conf/timeline.ts';
import type { LogRecord } from '../../logs/log-record.ts';
import { LOSSLESS_POINTS, LOSSY_POINTS } from '../grade-membership.ts';
import { findLastActTick } from '../grader.ts';
import type { RubricOptions } from '../store-rubric.ts';
import type { ClassicTestcaseKind } from '../subject.ts';
import { gradeMembershipLines } from './count-membership.ts';
import { gradeCreateLines, gradeDeleteLines, gradeStepLines } from './count-results.ts';
import { MemberLines } from './member-lines.ts';
import { StoreLines } from './store-lines.ts';

/**
 * Grades a `dbg.log` as the shell scripts of the course Cloud Computing Concepts do, by counting lines that
 * contain certain words. More lenient than `Grader`, and used for logs of other programs. Call `addLine` for
 * every line and `addRecord` for every parsed record, in any order, then call `grade`.
 */
export class CourseGrader {
  readonly #subject: ClassicTestcaseKind;
  readonly #assignedNodeCount: number;
  /** Nodes that announced themselves with an `APP` record. */
  readonly #startedNodes = new Set<number>();
  /** Nodes with any record. Differs from `#startedNodes` if the start of the log is missing. */
  readonly #loggedNodes = new Set<number>();
  readonly #memberLines = new MemberLines();
  readonly #storeLines = new StoreLines();

  /** @param assignedNodeCount the cluster size that the assignment requires */
  constructor(subject: ClassicTestcaseKind, assignedNodeCount: number) {
    this.#subject = subject;
    this.#assignedNodeCount = assignedNodeCount;
  }

  addRecord(record: LogRecord): void {
    this.#loggedNodes.add(record.node);
    if (record.kind === 'app') this.#startedNodes.add(record.node);
  }

  addLine(line: string): void {
    this.#memberLines.addLine(line);
    this.#storeLines.addLine(line);
  }

  get loggedNodeCount(): number {
    return this.#loggedNodes.size;
  }

  /** The tick of the testcase's last scripted action. */
  get lastActTick(): number {
    return findLastActTick(this.#subject) + getStartDelay(this.#loggedNodes.size);
  }

  grade(options: RubricOptions = {}): PointsTable {
    return createPointsTable(this.#rows(options));
  }

  #rows({ allowsHalfFailed }: RubricOptions): readonly PointsRow[] {
    // Starting fewer nodes than assigned does not reduce what must be logged.
    const requiredNodeCount = Math.max(this.#assignedNodeCount, this.#startedNodes.size);
    const { loggedNodeCount } = this;
    const half = Math.floor(requiredNodeCount / 2);
    const sizes = { loggedNodeCount, requiredNodeCount };
    switch (this.#subject) {
      case 'create':
        return gradeCreateLines(this.#storeLines, loggedNodeCount);
      case 'delete':
        return gradeDeleteLines(this.#storeLines, loggedNodeCount);
      case 'read':
      case 'update':
        return gradeStepLines(this.#subject, this.#storeLines, loggedNodeCount);
      case 'single-failure':
        return gradeMembershipLines(this.#memberLines, {
          ...sizes,
          failureCount: 1,
          points: LOSSLESS_POINTS,
        });
      case 'multi-failure':
        return gradeMembershipLines(this.#memberLines, {
          ...sizes,
          failureCount: half,
          points: LOSSLESS_POINTS,
        });
      case 'lossy-single-failure': {
        const failureCount = allowsHalfFailed && this.#memberLines.failedAddresses.length === half ? half : 1;
        return gradeMembershipLines(this.#memberLines, { ...sizes, failureCount, points: LOSSY_POINTS });
      }
    }
  }
}
