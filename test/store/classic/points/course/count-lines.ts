import type { PointsTable } from '../../../../../src/check/points-table.ts';
import { LogReader } from '../../../../../src/store/classic/logs/read-log.ts';
import { CourseGrader } from '../../../../../src/store/classic/points/course/course-grader.ts';
import type { ClassicTestcaseKind } from '../../../../../src/store/classic/points/subject.ts';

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
