/** The table that `grade --log` prints for a course: one row per student, one result per testcase. */

import { must } from '../../base/lib/assert.ts';
import { isMissed, type PointsTable } from '../../check/points-table.ts';
import type { Verdict } from '../../runner/run/verdict.ts';
import { CourseGrader } from '../../store/classic/points/course/course-grader.ts';
import { findTestcaseKind } from '../../store/classic/points/subject.ts';
import type { LogResult } from './grade-log.ts';

export interface GradedCourse {
  /** The detailed result for each log, for JSON output. */
  readonly logs: readonly LogResult[];
  readonly rows: readonly CourseRow[];
}

/** Either a single log, or a student with logs for several testcases. */
export interface CourseRow {
  /** The student's name, derived from folder or file names. */
  readonly student: string;
  /** The path of the log, or of a folder that has none; undefined for a student with several logs. */
  readonly path?: string;
  readonly results: readonly TestcaseResult[];
}

export type CourseVerdict = Verdict | 'missing' | 'unreadable';
/** `gradable` is `total` minus the points that the student's cluster was too small to test. */
type PointsSum = Pick<PointsTable, 'earned' | 'gradable' | 'total'>;

export interface TestcaseResult {
  readonly testcase: string;
  readonly verdict: CourseVerdict;
  /** Zero for a missing log; undefined for one that cannot be graded. */
  readonly points: PointsSum | undefined;
  /** Why points were missed, and other remarks. */
  readonly remarks: readonly Remark[];
}

export interface Remark {
  readonly text: string;
  /** The grading criterion that the remark is about, if there is exactly one. */
  readonly criterion?: string;
}

export function createResult(log: LogResult): TestcaseResult {
  if ('error' in log) return createUnreadableResult(log.testcase, log.problem ?? log.error);
  const { testcase, verdict, points } = log;
  const remarks = [...log.remarks.map((text) => ({ text })), ...listMissedPoints(points)];
  return { testcase, verdict, points, remarks };
}

export function createUnreadableResult(testcase: string, reason: string): TestcaseResult {
  return { testcase, verdict: 'unreadable', points: undefined, remarks: [{ text: reason }] };
}

/** @param hint what the student handed in instead */
export function createMissingResult(testcase: string, hint?: string): TestcaseResult {
  // An empty grader yields the testcase's total points, which do not depend on the number of nodes.
  const { total } = new CourseGrader(must(findTestcaseKind(testcase), testcase), /* nodes */ 1).grade();
  const text = hint === undefined ? 'no log' : `no log; ${hint}`;
  return { testcase, verdict: 'missing', points: { earned: 0, gradable: total, total }, remarks: [{ text }] };
}

/** Lists the reasons for missed points. A reason shared by several criteria appears once. */
function listMissedPoints({ rows }: PointsTable): readonly Remark[] {
  const missed = rows.filter(isMissed);
  return [...new Set(missed.map((row) => row.seen))].map((reason) => {
    const [first, ...more] = missed.filter((row) => row.seen === reason);
    return first === undefined || more.length > 0
      ? { text: reason }
      : { text: reason, criterion: first.claim };
  });
}

/** Ordered from worst to best. */
export const COURSE_VERDICTS = ['unreadable', 'broken', 'missing', 'undecided', 'holds'] as const;

export function worstVerdict(results: readonly TestcaseResult[]): CourseVerdict {
  const worst = COURSE_VERDICTS.find((verdict) => results.some((result) => result.verdict === verdict));
  return must(worst, 'the verdict of at least one testcase');
}

/** Adds up the points. Returns `undefined` if any log is unreadable, since a partial sum would mislead. */
export function sumPoints(results: readonly TestcaseResult[]): PointsSum | undefined {
  const sum = { earned: 0, gradable: 0, total: 0 };
  for (const { points } of results) {
    if (points === undefined) return undefined;
    sum.earned += points.earned;
    sum.gradable += points.gradable;
    sum.total += points.total;
  }
  return sum;
}
