/** Combines the checkers and the points of a run into the one verdict that decides its exit status. */
import type { PointsTable } from '../../check/points-table.ts';
import type { JudgedRow, JudgedRun } from './judge.ts';
import type { RunFacts } from './simulate.ts';

export type Verdict = 'holds' | 'broken' | 'undecided';

/** What people read for each verdict. Files and JSON keep the verdict itself. */
export const VERDICT_NAMES = { holds: 'passed', broken: 'failed', undecided: 'undecided' } as const;

/**
 * A graded testcase holds if all gradable points are earned, and is undecided if none are gradable.
 * An impossible state fails it in any case.
 */
export function getPointsVerdict(points: PointsTable, facts?: RunFacts): Verdict {
  if (facts?.violations.length) return 'broken';
  if (points.gradable === 0) return 'undecided';
  return points.earned === points.gradable ? 'holds' : 'broken';
}

/** The overall verdict holds if all expectations are met and all gradable points are earned. */
export function getScenarioVerdict({ met, facts }: JudgedRun, points: PointsTable | undefined): Verdict {
  const pointsVerdict = points === undefined ? 'holds' : getPointsVerdict(points);
  if (met === 'no' || pointsVerdict === 'broken' || facts?.violations.length) return 'broken';
  return met === 'yes' ? pointsVerdict : 'undecided';
}

/** Formats a checker's verdict, and says so if the testcase expects a failure. */
export function formatCheckerResult({ verdict, wanted }: Pick<JudgedRow, 'verdict' | 'wanted'>): string {
  if (wanted !== 'broken' || verdict === 'undecided') return VERDICT_NAMES[verdict];
  return verdict === 'broken' ? 'failed as expected' : 'passed unexpectedly';
}
