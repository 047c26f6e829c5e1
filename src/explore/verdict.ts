/** Combines the checkers and the points of a run into the one verdict that decides its exit status. */
import type { PointsTable } from '../check/points/points-table.ts';
import type { JudgedRun } from './judge.ts';

export type Verdict = 'holds' | 'broken' | 'undecided';

/** The verdict from points: a classic testcase passes if all gradable points are earned, and is undecided without any. */
export function getPointsVerdict(points: PointsTable): Verdict {
  if (points.gradable === 0) return 'undecided';
  return points.earned === points.gradable ? 'holds' : 'broken';
}

/** The verdict from expectations and points: a scenario passes if all are met, and all gradable points are earned. */
export function getScenarioVerdict({ met }: JudgedRun, points: PointsTable | undefined): Verdict {
  const graded = points === undefined ? 'holds' : getPointsVerdict(points);
  if (met === 'no' || graded === 'broken') return 'broken';
  return met === 'yes' ? graded : 'undecided';
}
