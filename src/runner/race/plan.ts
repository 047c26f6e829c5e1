/** Collects the trials of all strategies, and puts them in order. */
import type { RaceCast } from '../../sim/scenario/race-schedule.ts';
import type { RacePlan } from '../../sim/scenario/services.ts';
import type { KnownRequest } from './operations.ts';
import { STRATEGIES } from './strategies/all-strategies.ts';
import type { RaceDropReason } from './strategies/strategy.ts';

/** How many trials may have the same operations. So the cost grows with those, and not with the length of the flow. */
const MAX_ALIKE = 3;

export interface Plan {
  /** The trials of each request by itself, and then all others. */
  readonly rounds: readonly (readonly RaceCast[])[];
  /** One for each trial that is not made. */
  readonly dropped: readonly RaceDropReason[];
}

export function isNamed(
  request: Pick<KnownRequest, 'route' | 'name'> | undefined,
  wanted: string | undefined,
): boolean {
  return wanted === undefined || request?.route === wanted || request?.name === wanted;
}

/** Whether a search that `only` narrows down includes a trial. */
export function isWanted(
  { strategy, actors }: RaceCast,
  requests: readonly KnownRequest[],
  only: RacePlan,
): boolean {
  const [first, second] = actors.map((actor) => requests.find(({ index }) => index === actor.request));
  const kind = STRATEGIES.find(({ name }) => name === strategy)?.kind;
  if (!isNamed(first, only.route)) return false;
  // A request that leaves its locks behind is not reported for each of its partners.
  return kind === 'race'
    ? only.crash !== true && isNamed(second, only.beside)
    : kind === 'leak' || only.beside === undefined;
}

export function planTrials(requests: readonly KnownRequest[], only: RacePlan): Plan {
  const operations = new Map(requests.map(({ index, operation }) => [index, operation]));
  const counts = new Map<string, number>();
  const isTooMany = ({ strategy, actors, from }: RaceCast): boolean => {
    const key = JSON.stringify([
      strategy,
      actors.map(({ request, field }) => [operations.get(request), field, request === from.before]),
    ]);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return (counts.get(key) ?? 0) > MAX_ALIKE;
  };
  const trials = STRATEGIES.flatMap(({ name, plan }) =>
    plan(requests).map(({ from, actors, rank, droppedFor }) => ({
      cast: { strategy: name, from, actors },
      rank,
      droppedFor,
    })),
  )
    .filter(({ cast }) => isWanted(cast, requests, only))
    .map((trial) =>
      trial.droppedFor === undefined && isTooMany(trial.cast)
        ? { ...trial, droppedFor: 'alike' as const }
        : trial,
    );
  // Trials from one state follow each other, since they share a snapshot and serial runs.
  const kept = trials
    .filter(({ droppedFor }) => droppedFor === undefined)
    .sort((a, b) => a.rank - b.rank || a.cast.from.before - b.cast.from.before);
  return {
    rounds: [kept.filter(({ rank }) => rank === 0), kept.filter(({ rank }) => rank > 0)].map((round) =>
      round.map(({ cast }) => cast),
    ),
    dropped: trials.flatMap(({ droppedFor }) => droppedFor ?? []),
  };
}
