/** The result of grading a classic testcase: a row for each requirement, with the points that it earned. */

/** One requirement with its points. A requirement earns all or none, unless it is graded for each node. */
export interface PointsRow {
  readonly claim: string;
  readonly points: number;
  readonly earned: number;
  /** False if the group is too small for the requirement. Its points then count neither as earned nor as missed. */
  readonly gradable: boolean;
  /** Summary of the records that show it, such as `90 joins`. */
  readonly seen: string;
}

export interface PointsTable {
  readonly rows: readonly PointsRow[];
  /** Points of all rows. */
  readonly total: number;
  readonly earned: number;
  /** Points of the gradable rows: the maximum that could be earned. */
  readonly gradable: number;
}

/**
 * The result of one requirement: `violation` is the violation, and `share` the part that was right nevertheless.
 */
export type Finding =
  | { readonly seen: string }
  | { readonly violation: string; readonly share?: CorrectShare };

/** `right` of `of` nodes met the requirement. */
export interface CorrectShare {
  readonly right: number;
  readonly of: number;
}

/** The row of a requirement that was checked: all points, or the share that was right. */
export function createGradedRow(claim: string, points: number, finding: Finding): PointsRow {
  if ('seen' in finding) return { claim, points, earned: points, gradable: true, seen: finding.seen };
  const { violation, share = { right: 0, of: 1 } } = finding;
  return {
    claim,
    points,
    earned: Math.floor((points * share.right) / share.of),
    gradable: true,
    seen: violation,
  };
}

/** The row of a requirement for which the group is too small. @param seen the reason */
export function createUngradableRow(claim: string, points: number, seen: string): PointsRow {
  return { claim, points, earned: 0, gradable: false, seen };
}

/** Whether points could be earned but were not. */
export function isMissed({ gradable, earned, points }: PointsRow): boolean {
  return gradable && earned < points;
}

export function createPointsTable(rows: readonly PointsRow[]): PointsTable {
  const sum = (pointsOf: (row: PointsRow) => number): number =>
    rows.reduce((total, row) => total + pointsOf(row), 0);
  return {
    rows,
    total: sum((row) => row.points),
    earned: sum((row) => row.earned),
    gradable: sum((row) => (row.gradable ? row.points : 0)),
  };
}
