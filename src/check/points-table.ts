/** The result of grading a classic (`*.conf`) testcase: one row per requirement, with the points earned. */

/** One requirement and its points. Most requirements are all or nothing. */
export interface PointsRow {
  /** The requirement, as a sentence. */
  readonly claim: string;
  /** The most that can be earned. */
  readonly points: number;
  readonly earned: number;
  /** False if the cluster is too small for the test. The points are then neither earned nor missed. */
  readonly gradable: boolean;
  /** What the log showed, such as `90 joins`, or why points were not earned. */
  readonly seen: string;
  readonly operation?: MissedOperation;
}

/** The client's operation that has lost the points, and the line of the log that is to blame, if any is. */
export interface MissedOperation {
  readonly key: string;
  readonly tick: number;
  readonly line?: string;
}

export interface PointsTable {
  readonly rows: readonly PointsRow[];
  /** The points of all rows. */
  readonly total: number;
  readonly earned: number;
  /** The points of the gradable rows, which is the most that could be earned. */
  readonly gradable: number;
}

/** The result of checking one requirement: what the log showed if it was met, or else a violation. */
export type ClaimResult =
  | { readonly seen: string }
  | {
      readonly violation: string;
      readonly operation?: MissedOperation;
      /** Partial credit: `correct` out of `total` nodes met the requirement. */
      readonly share?: { readonly correct: number; readonly total: number };
    };

export const NO_NODES: ClaimResult = { violation: 'the log has no APP line, so it names no nodes' };

/** Creates the row for a requirement that was checked. Partial credit is rounded down. */
export function createGradedRow(claim: string, points: number, finding: ClaimResult): PointsRow {
  if ('seen' in finding) return { claim, points, earned: points, gradable: true, seen: finding.seen };
  const { violation, operation, share = { correct: 0, total: 1 } } = finding;
  const earned = Math.floor((points * share.correct) / share.total);
  return { claim, points, earned, gradable: true, seen: violation, ...(operation && { operation }) };
}

/** Creates the row for a requirement that the cluster is too small to test. */
export function createUngradableRow(claim: string, points: number, reason: string): PointsRow {
  return { claim, points, earned: 0, gradable: false, seen: reason };
}

/** Returns true if the row lost points that could have been earned. */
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
