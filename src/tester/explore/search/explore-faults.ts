/** The search of `orrery explore` for services: one fault at each point, then two, then random ones. */

import { must } from '../../../base/lib/assert.ts';
import { Dice, MAX_SEED, openStream } from '../../../base/lib/random.ts';
import type { AimedFault } from '../../../sim/acts/aimed-fault.ts';
import { interleave, isAfterHeal, listFaults, type Terrain } from './fault-menu.ts';
import { type ExploreOptions, type FaultExploration, Search } from './search.ts';
import { mergeTimeouts, type Target } from './targets.ts';
import type { Trial } from './trial.ts';

/** A run from which random ones are derived. */
interface Parent {
  readonly trial: Trial;
  readonly targets: readonly Target[];
}

const SECOND_FAULTS_PER_POINT = 2;
/** Random runs are drawn in batches of a fixed size, so that they do not depend on the number of workers. */
const BATCH_SIZE = 16;
const MAX_RANDOM_FAULTS = 3;

/** @param firstTrials the runs near an earlier finding */
export function exploreFaults(
  options: ExploreOptions,
  firstTrials: readonly Trial[] = [],
): Promise<FaultExploration> {
  return new PointSearch(options).run(firstTrials);
}

class PointSearch {
  readonly #search: Search;
  readonly #parents: Parent[] = [];
  readonly #missCounts = { unread: 0, unreached: 0 };
  #runsSinceNews = 0;

  constructor(options: ExploreOptions) {
    this.#search = new Search(options, ({ trial, result: { targets }, isNew, hasFailed }) => {
      this.#runsSinceNews = isNew ? 0 : this.#runsSinceNews + 1;
      if (isNew && !hasFailed && targets.length > 0) this.#parents.push({ trial, targets });
    });
  }

  async run(firstTrials: readonly Trial[]): Promise<FaultExploration> {
    const search = this.#search;
    const baseline = await search.runBaseline({ seed: search.options.seed, faults: [] });
    if (baseline === undefined) return search.conclude();
    await search.runTrials(firstTrials);
    const { targets, terrain } = baseline;
    const { points, singleFaults, seconds, longestMs } = await this.#trySingleFaults(targets, terrain);
    search.coverage = { ...search.coverage, points, singleFaults, unreadFaults: this.#missCounts.unread };
    const secondFaults = await search.runTrials(seconds);
    search.coverage = { ...search.coverage, secondFaults };
    const randomRuns = await this.#tryRandomFaults(terrain);
    const healedPoints = targets.filter((target) => !target.isRepeat && isAfterHeal(target, terrain)).length;
    if (healedPoints > 0 && terrain.healedBy === 'swarm')
      search.doubts.add(
        `the swarm heals at ${terrain.healTick} ms by default, before the last points; set heal, or remove swarm`,
      );
    if (points.planned + healedPoints === 0)
      search.doubts.add('no service talks to another or writes a file, so no fault could be aimed');
    else if (points.planned === 0) search.doubts.add('no point comes before heal; set a later one');
    if (points.done < points.planned)
      search.doubts.add('the budget ended before each point had all its faults');
    const { unread, unreached } = this.#missCounts;
    // Up to its fault, such a run is the same as the one that showed the point.
    if (unreached > 0)
      search.doubts.add(
        `${unreached} of the runs with one fault never came to its point, so the runs of this scenario do not repeat`,
      );
    if (unread > 0 && unread === singleFaults.done)
      search.doubts.add('no fault happened, since nobody reads the messages');
    search.doubtUnreached();
    const untriedTimeouts = mergeTimeouts(terrain.timeouts.flat()).filter((ms) => ms > longestMs);
    search.coverage = { ...search.coverage, healedPoints, randomRuns, untriedTimeouts };
    return search.conclude();
  }

  async #trySingleFaults(targets: readonly Target[], terrain: Terrain) {
    const { seed } = this.#search.options;
    const rank = ({ isRepeat, isRoutine, aim }: Target): number =>
      4 * Number(isRepeat) + 2 * Number(isRoutine) + Number(aim.kind !== 'reply');
    const menus = targets
      .toSorted((a, b) => rank(a) - rank(b))
      .map((target) => listFaults(target, terrain).map((fault) => ({ seed, faults: [fault], target })))
      .filter(({ length }) => length > 0);
    const trials = interleave(menus);
    const recoveries = new Map<string, readonly Trial[]>();
    const singleFaults = await this.#search.runTrials(
      trials,
      ({ faults, target }, { recovery, failures, miss }) => {
        if (miss !== undefined && failures.length === 0) this.#missCounts[miss] += 1;
        const { effect, forTicks, host } = must(faults[0], 'a fault');
        // A message that only comes late leaves nothing to recover from, unless that shows in a new point.
        const isKnown = ({ likeness }: Target): boolean =>
          targets.some((known) => known.likeness === likeness);
        if (failures.some((failure) => this.#search.findings.has(failure.key))) return;
        for (const next of recovery) {
          if ((effect === 'hold' || effect === 'pause') && isKnown(next)) continue;
          const key = JSON.stringify([effect, forTicks === undefined, host, target.isRoutine, next.likeness]);
          const seconds = listFaults(next, terrain).slice(0, SECOND_FAULTS_PER_POINT);
          if (!recoveries.has(key))
            recoveries.set(
              key,
              seconds.map((second) => ({ seed, faults: [...faults, second] })),
            );
        }
      },
    );
    const unfinished = new Set(trials.slice(singleFaults.done).map(({ target }) => target));
    return {
      points: { done: menus.length - unfinished.size, planned: menus.length },
      singleFaults,
      seconds: interleave([...recoveries.values()]),
      longestMs: trials.reduce((longest, { faults }) => Math.max(longest, faults[0]?.forTicks ?? 0), 0),
    };
  }

  /** Changes runs that showed something new, the latest most often. Returns how many it has tried. */
  async #tryRandomFaults(terrain: Terrain): Promise<number> {
    const dice = new Dice(openStream(this.#search.options.seed, 'explore'));
    const drawTrial = (): Trial => {
      const count = this.#parents.length;
      const { trial, targets } = must(
        this.#parents[Math.max(dice.below(count), dice.below(count))],
        'a parent',
      );
      const menu = listFaults({ ...dice.pick(targets), isRepeat: false }, terrain);
      const added: readonly AimedFault[] = menu.length === 0 ? [] : [dice.pick(menu)];
      const seed =
        dice.below(2) === 0 ? trial.seed : (trial.seed + 1 + dice.below(1_000_000)) % (MAX_SEED + 1);
      return { seed, faults: [...trial.faults.slice(1 - MAX_RANDOM_FAULTS), ...added] };
    };
    let runCount = 0;
    this.#runsSinceNews = 0;
    while (this.#parents.length > 0 && this.#runsSinceNews < this.#search.options.patience) {
      const { done, planned } = await this.#search.runTrials(Array.from({ length: BATCH_SIZE }, drawTrial));
      runCount += done;
      if (done < planned) break;
    }
    return runCount;
  }
}
