import type { RunOutcome } from '../../explore/recorded/playback.ts';

/**
 * Builds the headline for a run that failed although no operation did, listing its missed points and unmet
 * checks.
 * @returns undefined if the run passed or could not be judged
 */
export function describeUnmetExpectations(
  outcome: Pick<RunOutcome, 'verdict' | 'points' | 'rows'>,
): string | undefined {
  if (outcome.verdict !== 'broken') return undefined;
  const missedPoints = (outcome.points?.rows ?? []).filter(
    ({ gradable, earned, points }) => gradable && earned < points,
  );
  const descriptions = [
    ...missedPoints.map(({ claim, earned, points }) => `${claim} (${earned} of ${points} points)`),
    ...outcome.rows.flatMap(({ checker, wanted, verdict, met }) =>
      met ? [] : [`${checker} should be ${wanted}, and is ${verdict}`],
    ),
  ];
  return `No operation failed, but the run did not meet its expectations: ${descriptions.join('; ')}`;
}
