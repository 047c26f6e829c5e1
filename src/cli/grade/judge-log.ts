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
  /** Number of lines that were parsed as records. */
  readonly records: number;
  /** Number of lines that could not be parsed. */
  readonly unknown: number;
  /** Caveats about the verdict, such as a truncated log. */
  readonly remarks: readonly string[];
}

/** The rules by which a log is graded. */
export interface LogGrading {
  /** Which classic testcase the log is for. */
  readonly subject: ClassicSubject;
  /** The number of nodes that the assignment requires. */
  readonly assignedNodes: number;
  /**
   * If true, each criterion is all-or-nothing, as for the simulator's own runs. Otherwise partial credit is
   * given.
   */
  readonly strict: boolean;
}

/** The line range of one run in a log that contains several. */
export type RunLines = LineNumbers & Partial<Pick<LoggedRun, 'gluedLine'>>;

const ALL_LINES: RunLines = { from: 1, before: Number.POSITIVE_INFINITY };

/**
 * Grades a log file.
 * @param lines the line range of the run to grade, if the log contains several runs
 * @throws UserError if the file cannot be read or has no records
 */
export function judgeLog(file: string, grading: LogGrading, lines = ALL_LINES): JudgedLog {
  return readLogFile(file, (feedLog) => {
    const range = new LineRange(lines);
    const feedRange: ReadChunks = (feed) => feedLog((chunk) => feed(range.take(chunk)));
    return judgeRecords(file, grading, feedRange, lines.gluedLine);
  });
}

/** @param gluedLine the number of a line that has the next run's header stuck to its end */
function judgeRecords(
  file: string,
  { subject, assignedNodes, strict }: LogGrading,
  feedLog: ReadChunks,
  gluedLine?: number,
): JudgedLog {
  // The course grader takes records as they stream by. The strict one gets them all at the end.
  const courseGrader = new CourseGrader(subject, assignedNodes);
  const records: LogRecord[] = [];
  let lastTick = 0;
  const reader = new LogReader(
    (record) => {
      lastTick = Math.max(lastTick, record.tick);
      if (strict) records.push(record);
      else courseGrader.add(record);
    },
    strict ? undefined : (line) => courseGrader.addLine(line),
    gluedLine,
  );
  feedLog((chunk) => reader.feed(chunk));
  reader.end();
  if (reader.recordCount === 0) throw notALogError(file);
  const grader = strict ? Grader.fromRecords(subject, records) : courseGrader;
  const points = grader.table();
  const counts = { records: reader.recordCount, unknown: reader.unknownLineCount };
  const sizeRemarks = createSizeRemarks(points, grader.loggedNodeCount, assignedNodes);
  const pointsVerdict = getPointsVerdict(points);
  const verdict = pointsVerdict === 'holds' && sizeRemarks.length > 0 ? 'undecided' : pointsVerdict;
  const endRemarks =
    verdict === 'broken' ? createTruncationRemarks(reader, lastTick, grader.lastActTick) : [];
  return { verdict, points, ...counts, remarks: [...sizeRemarks, ...endRemarks] };
}

/** Creates the error for a file without any records. */
export function notALogError(file: string): UserError {
  return badInput(`${file}:1:1: not a dbg.log; allowed: lines like ' 1.0.0.0:0 [0] APP'`);
}

/** Strips the leading file position from a message: `read.log:1:1: not a dbg.log` becomes `not a dbg.log`. */
export function withoutPosition(message: string, log: string): string {
  return message.startsWith(log) ? message.slice(log.length).replace(/^(:\d+)*: /, '') : message;
}

/** Returns remarks if the log looks truncated, which could explain missed points. */
function createTruncationRemarks(
  { isCutOff }: LogReader,
  lastTick: number,
  lastActTick: number,
): readonly string[] {
  return [
    ...(isCutOff ? ['the last line has no line end: the log may have been cut off'] : []),
    ...(lastTick <= lastActTick
      ? [`the log ends at tick ${lastTick}; the last act of the testcase begins at ${lastActTick}`]
      : []),
  ];
}

/**
 * Returns a remark if the log has fewer nodes than assigned and did not earn all points. This keeps a small
 * cluster from passing by skipping the criteria that need more nodes.
 */
function createSizeRemarks(
  { rows }: PointsTable,
  nodeCount: number,
  assignedNodes: number,
): readonly string[] {
  if (nodeCount === 0 || nodeCount >= assignedNodes || rows.every((row) => row.gradable && !isMissed(row)))
    return [];
  return [
    `${count(nodeCount, 'node')} instead of ${assignedNodes}: too few for all claims; --nodes ${nodeCount} if that was the assignment`,
  ];
}
