/** The table in which `grade --log` shows a whole course: a line for each student, a cell for each testcase. */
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
 * A log of a course with its points, or with the reason why it cannot be graded. `as` is its testcase, as in `--as`.
 */
export type CourseLog = { readonly log: string; readonly as: string } & (
  | JudgedLog
  | { readonly mistake: string }
);

/** A line in the table of a course: one log, or one student with the logs of several testcases. */
export interface CourseLine {
  /** The name from folders or files. */
  readonly student: string;
  /** The log, or a folder without a log; undefined for a student with several logs. */
  readonly path?: string;
  readonly cells: readonly CourseCell[];
}

export type CourseVerdict = Verdict | 'missing' | 'unreadable';
type PointsSum = Pick<PointsTable, 'earned' | 'gradable' | 'total'>;

/** The result of one testcase. */
export interface CourseCell {
  readonly as: string;
  readonly verdict: CourseVerdict;
  /** Zero for a missing log; undefined for one that cannot be graded. */
  readonly points: PointsSum | undefined;
  /** Reasons for missed points, with the claim that they concern, and other remarks. */
  readonly remarks: readonly { readonly text: string; readonly claim?: string }[];
}

/** Remarks are sent to students, so they must not contain paths above the folder of the course. */
interface RemarkContext {
  /** The folder of the course. */
  readonly folder?: string;
  /** Describes another log of the same student. */
  readonly otherLog?: string | undefined;
}

/** @param logs of this testcase; there should be exactly one */
export function createCell(
  testcase: string,
  logs: readonly CourseLog[],
  { folder = '', otherLog }: RemarkContext = {},
): CourseCell {
  const [log] = logs;
  if (log === undefined) {
    const { total } = new CourseGrader(must(findSubject(testcase), testcase), 1).table();
    const points = { earned: 0, gradable: total, total };
    const text = otherLog === undefined ? 'no log' : `no log; ${otherLog}`;
    return { as: testcase, verdict: 'missing', points, remarks: [{ text }] };
  }
  const unreadable = { as: testcase, verdict: 'unreadable', points: undefined } as const;
  if (logs.length > 1)
    return {
      ...unreadable,
      remarks: [
        { text: `${list(logs.map((duplicateLog) => relative(folder, duplicateLog.log)))}: keep one` },
      ],
    };
  if ('mistake' in log) return { ...unreadable, remarks: [{ text: withoutPosition(log.mistake, log.log) }] };
  const { verdict, points, remarks } = log;
  return {
    as: testcase,
    verdict,
    points,
    remarks: [...remarks.map((text) => ({ text })), ...listMissedPoints(points)],
  };
}

/** A reason for which several claims missed their points is listed once. */
function listMissedPoints({ rows }: PointsTable): CourseCell['remarks'] {
  const missed = rows.filter(isMissed);
  return [...new Set(missed.map(({ seen }) => seen))].map((text) => {
    const [first, ...more] = missed.filter(({ seen }) => seen === text);
    return first === undefined || more.length > 0 ? { text } : { text, claim: first.claim };
  });
}

/** From the worst to the best. */
export const COURSE_VERDICTS = ['unreadable', 'broken', 'missing', 'undecided', 'holds'] as const;

export function worstVerdict(cells: readonly CourseCell[]): CourseVerdict {
  return must(
    COURSE_VERDICTS.find((verdict) => cells.some((cell) => cell.verdict === verdict)),
    'a testcase in a line',
  );
}

/** @returns undefined if any log cannot be graded, since a partial sum would be misleading */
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
