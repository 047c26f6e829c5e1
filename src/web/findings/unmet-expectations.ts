import { isMissed } from '../../check/points-table.ts';
import type { RunOutcome } from '../../runner/report/recording/playback.ts';
import { formatCheckerResult } from '../../runner/report/terminal/verdicts.ts';

/**
 * Builds the headline for a run that failed although no operation did. It lists the grading criteria that
 * lost points, and the checkers whose verdict was not the expected one.
 * @returns undefined if the run passed or could not be judged
 */
export function describeUnmetExpectations(
  outcome: Pick<RunOutcome, 'verdict' | 'points' | 'rows'>,
): string | undefined {
  if (outcome.verdict !== 'broken') return undefined;
  const missedCriteria = outcome.points?.rows.filter(isMissed) ?? [];
  const unmetChecks = outcome.rows.filter(({ met }) => !met);
  const descriptions = [
    ...missedCriteria.map(
      ({ claim, earned, points: maxPoints }) => `${claim} (${earned} of ${maxPoints} points)`,
    ),
    ...unmetChecks.map((check) => `${check.checker}: ${formatCheckerResult(check)}`),
  ];
  return `No operation failed, but the run did not meet its expectations: ${descriptions.join('; ')}`;
}
