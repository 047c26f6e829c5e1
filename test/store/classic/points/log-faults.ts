import type { ExecutionContext } from 'ava';
import type { PointsTable } from '../../../../src/check/points-table.ts';
import { Grader } from '../../../../src/store/classic/points/grader.ts';
import type { ClassicTestcaseKind } from '../../../../src/store/classic/points/subject.ts';
import { readLog } from '../logs/read-whole-log.ts';
import type { ExampleLog } from './example-logs.ts';

/** Changes a correct log in one place. */
export type Fault = (log: ExampleLog) => ExampleLog;

export function grade(subject: ClassicTestcaseKind, log: ExampleLog): PointsTable {
  return Grader.fromRecords(subject, readLog(log.join('\n')).records).grade();
}

/** Selects lines that contain a text, or that a function accepts. */
type LineSelector = string | ((line: string) => boolean);

export function without(selector: LineSelector, index = 0): Fault {
  return (log) => log.toSpliced(find(log, selector, index), 1);
}

export function twice(selector: LineSelector): Fault {
  return (log) => {
    const lineIndex = find(log, selector, 0);
    return log.toSpliced(lineIndex, 0, ...log.slice(lineIndex, lineIndex + 1));
  };
}

export function change(
  selector: LineSelector,
  from: string | RegExp,
  to: string | ((part: string) => string),
): Fault {
  return (log) => {
    const lineIndex = find(log, selector, 0);
    const line = log[lineIndex] ?? '';
    const pattern = typeof from === 'string' ? new RegExp(from.replace(/[[\]]/g, '\\$&'), 'g') : from;
    return log.with(
      lineIndex,
      typeof to === 'string' ? line.replace(pattern, to) : line.replace(pattern, to),
    );
  };
}

/** Adds a line before the selected one. */
export function before(selector: LineSelector, line: string): Fault {
  return (log) => log.toSpliced(find(log, selector, 0), 0, line);
}

export function atEnd(...lines: readonly string[]): Fault {
  return (log) => [...log, ...lines];
}

/** Asserts which rows, counted from 0, earn nothing; all others earn their points. */
export function assertLost(t: ExecutionContext, table: PointsTable, lost: readonly number[]): void {
  t.deepEqual(
    table.rows.flatMap(({ earned, gradable }, i) => (gradable && earned === 0 ? [i] : [])),
    lost,
    JSON.stringify(table.rows, undefined, 1),
  );
}

function find(log: ExampleLog, selector: LineSelector, index: number): number {
  const isSelected = typeof selector === 'string' ? (line: string) => line.includes(selector) : selector;
  const lineIndex = log.flatMap((line, i) => (isSelected(line) ? [i] : []))[index];
  if (lineIndex === undefined) throw new Error(`no such line: ${selector}`);
  return lineIndex;
}
