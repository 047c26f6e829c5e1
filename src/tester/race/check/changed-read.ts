/** Compares the result of a read with what it returns when the other actor goes first. */
import type { Difference } from './differences.ts';
import { isIgnored } from './normalize.ts';
import type { Observation, Statement } from './observation.ts';
import { replaceTokens } from './tokens.ts';

export interface ReadComparison {
  readonly run: Observation;
  readonly otherFirst: Observation | undefined;
  readonly differences: readonly Difference[];
  readonly ignored: readonly string[];
}

/** Ignored data does not count, and a time counts only in a column that ends up wrong. */
export function hasOtherResult(
  read: Statement,
  { run, otherFirst, differences, ignored }: ReadComparison,
): boolean {
  const text = maskTimes(read.summary);
  const listAlike = ({ statements }: Observation): readonly Statement[] =>
    statements.filter(({ by, summary }) => by === 0 && maskTimes(summary) === text);
  const twin = otherFirst && listAlike(otherFirst)[listAlike(run).indexOf(read)];
  const tables = read.tables.reads.filter((table) => !isIgnored(ignored, table));
  const mask = (value: string | null, index: number): string | null => {
    const name = read.result?.columns?.[index];
    if (value === null || tables.some((table) => isIgnored(ignored, table, name))) return null;
    const isWrong = differences.some(
      ({ table, column }) => tables.includes(table) && column && (name?.endsWith(column) ?? true),
    );
    return isWrong ? value : maskTimes(value);
  };
  const format = ({ result }: Statement): string =>
    JSON.stringify([
      result?.rowCount,
      (result?.rows ?? [[result?.summary ?? null]]).map((row) => row.map(mask)),
    ]);
  return twin !== undefined && tables.length > 0 && format(twin) !== format(read);
}

function maskTimes(value: string): string {
  return replaceTokens(value, ({ kind, text }) => (kind === 'time' ? '(time)' : text));
}
