import type { LogRecord } from '../../../trace/classic/log-record.ts';
import { getStartDelay } from '../deadlines.ts';
import { LOSSLESS_POINTS, LOSSY_POINTS } from '../grade-membership.ts';
import { findLastActTick } from '../grader.ts';
import type { PointsRow, PointsTable } from '../points-table.ts';
import { createPointsTable } from '../points-table.ts';
import type { ClassicSubject } from '../subject.ts';
import { countMembership } from './count-membership.ts';
import { countCreates, countDeletes, countParts } from './count-results.ts';
import { MemberLines } from './member-lines.ts';
import { StoreLines } from './store-lines.ts';

/**
 * Grades a log like the scripts of the course: by counting the lines with certain words. Pass it every line, in
 * any order, and every record, which determine the size of the group; then get the table.
 */
export class CourseGrader {
  readonly #subject: ClassicSubject;
  readonly #assigned: number;
  /** Nodes with a record `APP`, and nodes with any record. They differ if the beginning of the log is missing. */
  readonly #started = new Set<number>();
  readonly #group = new Set<number>();
  readonly #members = new MemberLines();
  readonly #store = new StoreLines();

  /** @param assigned number of nodes in the assignment */
  constructor(subject: ClassicSubject, assigned: number) {
    this.#subject = subject;
    this.#assigned = assigned;
  }

  add(record: LogRecord): void {
    this.#group.add(record.node);
    if (record.kind === 'app') this.#started.add(record.node);
  }

  addLine(line: string): void {
    this.#members.addLine(line);
    this.#store.addLine(line);
  }

  /** Number of nodes in the log. */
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
    // Starting fewer nodes than assigned does not reduce what must be logged.
    const nodes = Math.max(this.#assigned, this.#started.size);
    const group = this.nodes;
    const half = Math.floor(nodes / 2);
    switch (this.#subject) {
      case 'create':
        return countCreates(this.#store, group);
      case 'delete':
        return countDeletes(this.#store, group);
      case 'read':
      case 'update':
        return countParts(this.#subject, this.#store, group);
      case 'single-failure':
        return countMembership(this.#members, { group, nodes, failures: 1, points: LOSSLESS_POINTS });
      case 'multi-failure':
        return countMembership(this.#members, { group, nodes, failures: half, points: LOSSLESS_POINTS });
      case 'lossy-single-failure': {
        // A testcase may lose messages and let half of the nodes fail, but its log does not tell which one it
        // is.
        const failures = this.#members.failed.length === half ? half : 1;
        return countMembership(this.#members, { group, nodes, failures, points: LOSSY_POINTS });
      }
    }
  }
}
