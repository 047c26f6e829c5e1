import type { RunOutcome } from '../../explore/recorded/playback.ts';

/**
 * Lists the missed points and failed checks of a run in which no operation failed.
 * @returns undefined if the run met all expectations or could not be judged
 */
export function describeUnmetExpectations(
  outcome: Pick<RunOutcome, 'verdict' | 'points' | 'rows'>,
): string | undefined {
  if (outcome.verdict !== 'broken') return undefined;
  const missedPoints = (outcome.points?.rows ?? []).filter(
    ({ gradable, earned, points }) => gradable && earned < points,
  );
  const unmet = [
    ...missedPoints.map(({ claim, earned, points }) => `${claim} (${earned} of ${points} points)`),
    ...outcome.rows.flatMap(({ checker, wanted, verdict, met }) =>
      met ? [] : [`${checker} should be ${wanted}, and is ${verdict}`],
    ),
  ];
  return `No operation failed, but the run did not meet its expectations: ${unmet.join('; ')}`;
}
