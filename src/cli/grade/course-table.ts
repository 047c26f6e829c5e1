/** The table that `grade --log` prints for a course: one row per student, one cell per testcase. */
import { relative } from 'node:path';
import { CourseGrader } from '../../check/points/course/course-grader.ts';
import type { PointsTable } from '../../check/points/points-table.ts';
import { isMissed } from '../../check/points/points-table.ts';
import { findSubject } from '../../check/points/subject.ts';
import type { Verdict } from '../../explore/verdict.ts';
import { must } from '../../lib/assert.ts';
import { list } from '../../lib/words.ts';
import type { JudgedLog } from './judge-log.ts';
import { withoutPosition } from './judge-log.ts';

/**
 * The result of grading one log. The field names are those of the released JSON output: `log` is the path of the
 * file, `as` is the testcase (as in `--as`), and `mistake` is the error message if the log cannot be graded.
 */
export type CourseLog = { readonly log: string; readonly as: string } & (
  | JudgedLog
  | { readonly mistake: string }
);

/** A row of the course table: either a single log, or a student with logs for several testcases. */
export interface CourseRow {
  /** The student's name, derived from folder or file names. */
  readonly student: string;
  /** The path of the log, or of a folder that has none; undefined for a student with several logs. */
  readonly path?: string;
  readonly cells: readonly CourseCell[];
}

export type CourseVerdict = Verdict | 'missing' | 'unreadable';
type PointsSum = Pick<PointsTable, 'earned' | 'gradable' | 'total'>;

/** The result of one testcase. */
export interface CourseCell {
  readonly testcase: string;
  readonly verdict: CourseVerdict;
  /** Zero for a missing log; undefined for one that cannot be graded. */
  readonly points: PointsSum | undefined;
  /** Why points were missed, and other remarks. `claim` is the grading criterion that a remark is about. */
  readonly remarks: readonly { readonly text: string; readonly claim?: string }[];
}

/** Context for wording a cell's remarks. */
interface RemarkContext {
  /** The course folder. Paths in remarks are relative to it, because remarks are sent to students. */
  readonly folder?: string;
  /** Description of another log by the same student, mentioned if this one is missing. */
  readonly otherLog?: string | undefined;
}

/**
 * Creates the cell for one student and testcase.
 * @param logs the student's logs for this testcase; none is reported as missing, several as unreadable
 */
export function createCell(
  testcase: string,
  logs: readonly CourseLog[],
  { folder = '', otherLog }: RemarkContext = {},
): CourseCell {
  const [result] = logs;
  if (result === undefined) {
    // An empty grader yields the testcase's total points, which do not depend on the number of nodes.
    const { total } = new CourseGrader(
      must(findSubject(testcase), testcase),
      /* assignedNodeCount */ 1,
    ).table();
    const points = { earned: 0, gradable: total, total };
    const text = otherLog === undefined ? 'no log' : `no log; ${otherLog}`;
    return { testcase, verdict: 'missing', points, remarks: [{ text }] };
  }
  const unreadable = { testcase, verdict: 'unreadable', points: undefined } as const;
  if (logs.length > 1)
    return {
      ...unreadable,
      remarks: [{ text: `${list(logs.map(({ log: path }) => relative(folder, path)))}: keep one` }],
    };
  if ('mistake' in result) {
    const { log: path, mistake: errorMessage } = result;
    return { ...unreadable, remarks: [{ text: withoutPosition(errorMessage, path) }] };
  }
  const { verdict, points, remarks } = result;
  return {
    testcase,
    verdict,
    points,
    remarks: [...remarks.map((text) => ({ text })), ...listMissedPoints(points)],
  };
}

/** Lists the reasons for missed points. A reason shared by several claims appears once, without a claim. */
function listMissedPoints({ rows }: PointsTable): CourseCell['remarks'] {
  const missed = rows.filter(isMissed);
  return [...new Set(missed.map(({ seen }) => seen))].map((text) => {
    const [first, ...more] = missed.filter(({ seen }) => seen === text);
    return first === undefined || more.length > 0 ? { text } : { text, claim: first.claim };
  });
}

/** Ordered from worst to best. */
export const COURSE_VERDICTS = ['unreadable', 'broken', 'missing', 'undecided', 'holds'] as const;

export function worstVerdict(cells: readonly CourseCell[]): CourseVerdict {
  return must(
    COURSE_VERDICTS.find((verdict) => cells.some((cell) => cell.verdict === verdict)),
    'a testcase in a line',
  );
}

/**
 * Adds up the points of all cells. Returns `undefined` if any is unreadable, since a partial sum would
 * mislead.
 */
export function sumPoints(cells: readonly CourseCell[]): PointsSum | undefined {
  const sum = { earned: 0, gradable: 0, total: 0 };
  for (const { points } of cells) {
    if (points === undefined) return undefined;
    sum.earned += points.earned;
    sum.gradable += points.gradable;
    sum.total += points.total;
  }
  return sum;
}
