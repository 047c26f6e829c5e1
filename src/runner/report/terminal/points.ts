import { isMissed, type PointsTable } from '../../../check/points-table.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { RunFacts } from '../../run/simulate.ts';
import type { Paint } from './paint.ts';
import { createStatusCell, formatTable, INDENT_CELL } from './table.ts';

/** Formats the score table of a graded run: a pass mark, the points, the claim and what was observed. */
export function formatPointsTable({ rows }: Pick<PointsTable, 'rows'>, paint: Paint): readonly string[] {
  return formatTable(
    rows.map(({ gradable: isGradable, earned, points: maxPoints, claim, seen }) => [
      INDENT_CELL,
      createStatusCell(isGradable ? earned === maxPoints : undefined, paint),
      { text: `${isGradable ? earned : '–'}/${maxPoints}`, right: true },
      { text: claim },
      { text: sanitize(seen), paint: paint.faint },
    ]),
  );
}

/** Formats only the rows that lost points. Returns no lines if the run is not graded. */
export function formatMissedPoints(table: PointsTable | undefined, paint: Paint): readonly string[] {
  return formatPointsTable({ rows: table?.rows.filter(isMissed) ?? [] }, paint);
}

/** Formats a score such as `40/40`, or `–/40` if the cluster is too small for any claim to be graded. */
export function formatPointsScore({
  earned,
  gradable: gradablePoints,
  total,
}: Omit<PointsTable, 'rows'>): string {
  return gradablePoints === 0 ? `–/${total}` : `${earned}/${gradablePoints}`;
}

/** Formats a score with its unit, such as `40/40 points`. */
export function formatTotal(table: PointsTable, facts?: RunFacts): string {
  if (isWithheld(table, facts)) return 'points withheld';
  return table.gradable === 0
    ? `none of ${table.total} points can be graded`
    : `${formatPointsScore(table)} points`;
}

/** After an impossible state, only a partial score is shown. */
export function isWithheld({ earned, gradable }: PointsTable, facts: RunFacts | undefined): boolean {
  return Boolean(facts?.violations.length) && !facts?.keepsPoints && earned === gradable;
}
