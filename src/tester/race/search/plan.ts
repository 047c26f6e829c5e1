/** Collects the trials of all strategies, and puts them in order. */
import type { RaceCast } from '../../plan/race-schedule.ts';
import type { RacePlan, RaceSettings } from '../../plan/services.ts';
import { isNamed, type KnownRequest } from '../operations.ts';
import { STRATEGIES } from '../strategies/all-strategies.ts';
import { PRIORITY, type RaceDepth, type RaceDropReason } from '../strategies/strategy.ts';

/** How many requests and trials may have the same operations. */
export const MAX_ALIKE: Readonly<Record<RaceDepth, number>> = { quick: 1, default: 3, thorough: Infinity };

export interface RankedTrial {
  readonly cast: RaceCast;
  readonly priority: number;
}

export interface Plan {
  readonly trials: readonly RankedTrial[];
  /** One for each trial that is not made. */
  readonly dropped: readonly RaceDropReason[];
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
  return kind === 'race' && second !== undefined
    ? only.crash !== true && isNamed(second, only.beside)
    : kind === 'leak' || only.beside === undefined;
}

export function planTrials(
  requests: readonly KnownRequest[],
  only: RacePlan,
  depth: RaceDepth,
  settings: RaceSettings,
): Plan {
  const operations = new Map(requests.map(({ index, operation }) => [index, operation]));
  const counts = new Map<string, number>();
  const isTooMany = ({ strategy, actors, from }: RaceCast): boolean => {
    const key = JSON.stringify([
      strategy,
      actors.map(
        ({ request, field, job }) => job ?? [operations.get(request), field, request === from.before],
      ),
    ]);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return (counts.get(key) ?? 0) > MAX_ALIKE[depth];
  };
  // The scenario of a finding tries its pair, whichever search has found it.
  const isWaived = (reason: RaceDropReason): boolean =>
    reason !== 'secret' && (depth === 'thorough' || (reason === 'unrelated' && only.schedule !== undefined));
  const trials: RankedTrial[] = [];
  const dropped: RaceDropReason[] = [];
  const all = STRATEGIES.flatMap(({ name, plan }) =>
    plan(requests, settings).map((trial) => ({ strategy: name, ...trial })),
  );
  for (const { priority, droppedFor, ...cast } of all.sort((a, b) => a.priority - b.priority)) {
    if (!isWanted(cast, requests, only)) continue;
    if (droppedFor !== undefined && !isWaived(droppedFor)) dropped.push(droppedFor);
    else if (isTooMany(cast)) dropped.push('alike');
    else if (depth === 'quick' && priority > PRIORITY.cut) dropped.push('quick');
    else trials.push({ cast, priority });
  }
  return { trials, dropped };
}
