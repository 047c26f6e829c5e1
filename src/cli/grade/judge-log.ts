/** Grades one `dbg.log` that another program wrote, for `grade --log`. */
import { CourseGrader } from '../../check/points/course/course-grader.ts';
import { Grader } from '../../check/points/grader.ts';
import type { PointsTable } from '../../check/points/points-table.ts';
import { isMissed } from '../../check/points/points-table.ts';
import type { ClassicSubject } from '../../check/points/subject.ts';
import type { Verdict } from '../../explore/verdict.ts';
import { getPointsVerdict } from '../../explore/verdict.ts';
import { count } from '../../lib/words.ts';
import type { LineNumbers } from '../../trace/classic/line-range.ts';
import { LineRange } from '../../trace/classic/line-range.ts';
import type { LogRecord } from '../../trace/classic/log-record.ts';
import { LogReader } from '../../trace/classic/read-log.ts';
import type { LoggedRun } from '../../trace/classic/run-finder.ts';
import type { UserError } from '../user-error.ts';
import { badInput } from '../user-error.ts';
import type { ReadChunks } from './read-log-file.ts';
import { readLogFile } from './read-log-file.ts';

export interface JudgedLog {
  readonly verdict: Verdict;
  readonly points: PointsTable;
  /** Number of lines that are records, and of unknown lines. */
  readonly records: number;
  readonly unknown: number;
  /** Reasons to doubt the verdict, such as a log that was cut off. */
  readonly remarks: readonly string[];
}

/** The rules by which a log is graded. */
export interface LogGrading {
  readonly subject: ClassicSubject;
  /** The number of nodes in the assignment. */
  readonly assignedNodes: number;
  /** Whether a claim earns all of its points or none, as for runs of this program, instead of points for each count. */
  readonly strict: boolean;
}

/** The lines of one run in a log of several. */
export type RunLines = LineNumbers & Partial<Pick<LoggedRun, 'gluedLine'>>;

const ALL_LINES: RunLines = { from: 1, before: Number.POSITIVE_INFINITY };

/**
 * Grades the log of another program.
 * @param lines those of the run, if the log holds several
 */
export function judgeLog(file: string, grading: LogGrading, lines = ALL_LINES): JudgedLog {
  return readLogFile(file, (feedLog) => {
    const range = new LineRange(lines);
    return judgeRecords(
      file,
      grading,
      (feed) => feedLog((chunk) => feed(range.take(chunk))),
      lines.gluedLine,
    );
  });
}

function judgeRecords(
  file: string,
  { subject, assignedNodes, strict }: LogGrading,
  feedLog: ReadChunks,
  gluedLine?: number,
): JudgedLog {
  const course = new CourseGrader(subject, assignedNodes);
  const records: LogRecord[] = [];
  let lastTick = 0;
  const reader = new LogReader(
    (record) => {
      lastTick = Math.max(lastTick, record.tick);
      if (strict) records.push(record);
      else course.add(record);
    },
    strict ? undefined : (line) => course.addLine(line),
    gluedLine,
  );
  feedLog((chunk) => reader.feed(chunk));
  reader.end();
  if (reader.records === 0) throw notALogError(file);
  const grader = strict ? Grader.fromRecords(subject, records) : course;
  const points = grader.table();
  const counts = { records: reader.records, unknown: reader.unknown };
  const sizeRemarks = createSizeRemarks(points, grader.nodes, assignedNodes);
  const verdict =
    sizeRemarks.length > 0 && getPointsVerdict(points) === 'holds' ? 'undecided' : getPointsVerdict(points);
  const endRemarks = verdict === 'broken' ? createEndRemarks(reader, lastTick, grader.lastAct) : [];
  return { verdict, points, ...counts, remarks: [...sizeRemarks, ...endRemarks] };
}

/** The error for a file without a single record. */
export function notALogError(file: string): UserError {
  return badInput(`${file}:1:1: not a dbg.log; allowed: lines like ' 1.0.0.0:0 [0] APP'`);
}

/** Removes the position from a message: `read.log:1:1: not a dbg.log` as `not a dbg.log`. */
export function withoutPosition(mistake: string, log: string): string {
  return mistake.startsWith(log) ? mistake.slice(log.length).replace(/^(:\d+)*: /, '') : mistake;
}

/** Missed claims may be due to a log that was cut off. */
function createEndRemarks({ isCutOff }: LogReader, end: number, lastAct: number): readonly string[] {
  return [
    ...(isCutOff ? ['the last line has no line end: the log may have been cut off'] : []),
    ...(end <= lastAct
      ? [`the log ends at tick ${end}; the last act of the testcase begins at ${lastAct}`]
      : []),
  ];
}

/** A log with fewer nodes than assigned cannot earn points by skipping what needs them. */
function createSizeRemarks({ rows }: PointsTable, nodes: number, assigned: number): readonly string[] {
  if (nodes === 0 || nodes >= assigned || rows.every((row) => row.gradable && !isMissed(row))) return [];
  return [
    `${count(nodes, 'node')} instead of ${assigned}: too few for all claims; --nodes ${nodes} if that was the assignment`,
  ];
}
