import { CourseGrader } from '../../../../src/check/points/course/course-grader.ts';
import type { PointsTable } from '../../../../src/check/points/points-table.ts';
import type { ClassicTestcaseKind } from '../../../../src/check/points/subject.ts';
import { LogReader } from '../../../../src/trace/classic/read-log.ts';

/** What the counts of the course make of a log. */
export function countLines(subject: ClassicTestcaseKind, text: string, assigned = 10): PointsTable {
  const grader = new CourseGrader(subject, assigned);
  const reader = new LogReader(
    (record) => grader.addRecord(record),
    (line) => grader.addLine(line),
  );
  reader.feed(text);
  reader.end();
  return grader.grade();
}
