import type { PointsTable } from '../../check/points/points-table.ts';
import { isMissed } from '../../check/points/points-table.ts';
import { printable } from '../../trace/format/name.ts';
import type { Paint } from './paint.ts';
import type { Cell } from './table.ts';
import { formatTable, INDENT_CELL } from './table.ts';

type Row = PointsTable['rows'][number];

/**
 * Formats the score table of a graded run. Each row has a pass mark, the points, the graded claim and what
 * was observed.
 */
export function formatPoints({ rows }: Pick<PointsTable, 'rows'>, paint: Paint): readonly string[] {
  return formatTable(
    rows.map((row) => [
      INDENT_CELL,
      createMark(row, paint),
      { text: row.gradable ? `${row.earned}/${row.points}` : `–/${row.points}`, right: true },
      { text: row.claim },
      { text: printable(row.seen), paint: paint.faint },
    ]),
  );
}

/** Formats only the rows that lost points. Returns no lines if the run is not graded. */
export function formatMissedPoints(points: PointsTable | undefined, paint: Paint): readonly string[] {
  return formatPoints({ rows: points?.rows.filter(isMissed) ?? [] }, paint);
}

function createMark(row: Row, paint: Paint): Cell {
  if (!row.gradable) return { text: '–', paint: paint.faint };
  return row.earned === row.points ? { text: '✓', paint: paint.good } : { text: '✗', paint: paint.bad };
}

/** Formats a score such as `40/40`, or `–/40` if the cluster is too small for any claim to be graded. */
export function formatShare({ earned, gradable, total }: Omit<PointsTable, 'rows'>): string {
  return gradable === 0 ? `–/${total}` : `${earned}/${gradable}`;
}

/** Formats a score with its unit, such as `40/40 points`. */
export function formatTotal(points: PointsTable): string {
  return points.gradable === 0
    ? `none of ${points.total} points can be graded`
    : `${formatShare(points)} points`;
}
