import type { RunOutcome } from '../../explore/recorded/film.ts';

/**
 * Says which points and checks a run without a failed operation missed.
 * @returns undefined if it met everything, or could not be judged
 */
export function describeUnmetDemands(
  outcome: Pick<RunOutcome, 'verdict' | 'points' | 'rows'>,
): string | undefined {
  if (outcome.verdict !== 'broken') return undefined;
  const missedPoints = (outcome.points?.rows ?? []).filter(
    ({ gradable, earned, points }) => gradable && earned < points,
  );
  const missed = [
    ...missedPoints.map(({ claim, earned, points }) => `${claim} (${earned} of ${points} points)`),
    ...outcome.rows.flatMap(({ checker, wanted, verdict, met }) =>
      met ? [] : [`${checker} should be ${wanted}, and is ${verdict}`],
    ),
  ];
  return `No operation failed, but the run missed what it was to show: ${missed.join('; ')}`;
}
