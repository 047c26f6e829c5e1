/** The search of `orrery explore` for services: one fault at each point, then two, then random ones. */
import { must } from '../../base/lib/assert.ts';
import { hashText } from '../../base/lib/hash.ts';
import { Dice, MAX_SEED, openStream } from '../../base/lib/random.ts';
import { runInOrder } from '../../base/os/run-in-order.ts';
import type { AimedFault } from '../../sim/scenario/faults/aimed/aimed-fault.ts';
import { interleave, isAfterHeal, listFaults, type Terrain } from './fault-menu.ts';
import { mergeTimeouts, type Target } from './targets.ts';
import type { Trial, TrialFailure, TrialResult } from './trial.ts';

export type RunTrial = (trial: Trial) => Promise<TrialResult>;

export interface ExploreOptions {
  readonly seed: number;
  /** Each does one trial at a time. */
  readonly runners: readonly RunTrial[];
  /** Asked before each trial, with the number of those begun. */
  readonly isOutOfBudget: (runCount: number) => boolean;
  /** How many random runs in a row may show nothing new. */
  readonly patience: number;
  readonly ignores?: (failure: TrialFailure) => boolean;
  /** The names of failures that do not fail the search. */
  readonly accepted?: ReadonlySet<string>;
  readonly signal?: AbortSignal | undefined;
  /** Not called for an accepted failure. `soFar` is the result if the search were stopped now. */
  readonly onFinding?: (finding: ExploreFinding, soFar: FaultExploration) => void;
  readonly onProgress?: (doneCount: number, plannedCount: number) => void;
}

export interface ExploreFinding extends TrialFailure {
  /** The first run that showed it. */
  readonly trial: Trial;
  readonly isAccepted: boolean;
  runCount: number;
  /** The source positions of all its runs. */
  readonly places: Set<string>;
}

export interface Coverage {
  readonly done: number;
  readonly planned: number;
}

export interface FaultExploration {
  readonly verdict: 'passed' | 'failed' | 'undecided';
  readonly findings: readonly ExploreFinding[];
  /** A point is done when all its faults have been tried. */
  readonly points: Coverage;
  /** How many more points get no fault, because they come after `heal`. */
  readonly healedPoints: number;
  readonly singleFaults: Coverage;
  readonly secondFaults: Coverage;
  /** How many of the single faults were at a message that nobody read. */
  readonly unreadFaults: number;
  readonly randomRuns: number;
  readonly runs: number;
  /** Why the search cannot pass. */
  readonly doubts: readonly string[];
  /** The timeouts that no fault could outlast. */
  readonly untriedTimeouts: readonly number[];
}

/** A run from which random ones are derived. */
interface Parent {
  readonly trial: Trial;
  readonly targets: readonly Target[];
}

const SECOND_FAULTS_PER_POINT = 2;
/** Random runs are drawn in batches of a fixed size, so that they do not depend on the number of workers. */
const BATCH_SIZE = 16;
const MAX_RANDOM_FAULTS = 3;
const MAX_DOUBTS = 5;
const NOTHING: Coverage = { done: 0, planned: 0 };

/** A failure gets the same name in every search, for its file and for the line that accepts it. */
export function nameFailure({ checker, key }: TrialFailure): string {
  return `${checker}-${(hashText(key, 0) >>> 0).toString(16).padStart(8, '0')}`;
}

export function exploreFaults(options: ExploreOptions): Promise<FaultExploration> {
  return new Search(options).run();
}

class Search {
  readonly #options: ExploreOptions;
  readonly #findings = new Map<string, ExploreFinding>();
  readonly #features = new Set<string>();
  readonly #doubts = new Set<string>();
  readonly #parents: Parent[] = [];
  /** What no run has reached so far. */
  #unreached: readonly string[] | undefined;
  readonly #missCounts = { unread: 0, unreached: 0 };
  /** Of the phases that have ended. */
  #coverage = {
    points: NOTHING,
    healedPoints: 0,
    singleFaults: NOTHING,
    secondFaults: NOTHING,
    randomRuns: 0,
    untriedTimeouts: [] as readonly number[],
  };
  #doneCount = 0;
  #begunCount = 0;
  #plannedCount = 0;
  #runsSinceNews = 0;

  constructor(options: ExploreOptions) {
    this.#options = options;
  }

  async run(): Promise<FaultExploration> {
    let baseline: TrialResult | undefined;
    await this.#runTrials([{ seed: this.#options.seed, faults: [] }], (_, result) => {
      baseline = result;
    });
    if (this.#findings.size > 0) this.#doubts.add('the scenario fails as it is, so no fault was tried');
    // Every fault would seem to cause this failure.
    if (baseline === undefined || this.#findings.size > 0) return this.#conclude();
    const { targets, terrain } = baseline;
    const { points, singleFaults, seconds, longestMs } = await this.#trySingleFaults(targets, terrain);
    this.#coverage = { ...this.#coverage, points, singleFaults };
    const secondFaults = await this.#runTrials(seconds);
    this.#coverage = { ...this.#coverage, secondFaults };
    const randomRuns = await this.#tryRandomFaults(terrain);
    const healedPoints = targets.filter((target) => !target.isRepeat && isAfterHeal(target, terrain)).length;
    if (healedPoints > 0 && terrain.healedBy === 'swarm')
      this.#doubts.add(
        `the swarm heals at ${terrain.healTick} ms by default, before the last points; set heal, or remove swarm`,
      );
    if (points.planned + healedPoints === 0)
      this.#doubts.add('no service talks to another or writes a file, so no fault could be aimed');
    else if (points.planned === 0) this.#doubts.add('no point comes before heal; set a later one');
    if (points.done < points.planned)
      this.#doubts.add('the budget ended before each point had all its faults');
    const { unread, unreached } = this.#missCounts;
    // Up to its fault, such a run is the same as the one that showed the point.
    if (unreached > 0)
      this.#doubts.add(
        `${unreached} of the runs with one fault never came to its point, so the runs of this scenario do not repeat`,
      );
    if (unread > 0 && unread === singleFaults.done)
      this.#doubts.add('no fault happened, since nobody reads the messages');
    for (const goal of this.#unreached ?? []) this.#doubts.add(`no run reached ${goal}`);
    const untriedTimeouts = mergeTimeouts(terrain.timeouts.flat()).filter((ms) => ms > longestMs);
    this.#coverage = { ...this.#coverage, healedPoints, randomRuns, untriedTimeouts };
    return this.#conclude();
  }

  async #trySingleFaults(targets: readonly Target[], terrain: Terrain) {
    const { seed } = this.#options;
    const rank = ({ isRepeat, isRoutine, aim }: Target): number =>
      4 * Number(isRepeat) + 2 * Number(isRoutine) + Number(aim.kind !== 'reply');
    const menus = targets
      .toSorted((a, b) => rank(a) - rank(b))
      .map((target) => listFaults(target, terrain).map((fault) => ({ seed, faults: [fault], target })))
      .filter(({ length }) => length > 0);
    const trials = interleave(menus);
    const recoveries = new Map<string, readonly Trial[]>();
    const singleFaults = await this.#runTrials(trials, ({ faults, target }, { recovery, failures, miss }) => {
      if (miss !== undefined && failures.length === 0) this.#missCounts[miss] += 1;
      const { effect, forTicks, host } = must(faults[0], 'a fault');
      // A message that only comes late leaves nothing to recover from, unless that shows in a new point.
      const isKnown = ({ likeness }: Target): boolean => targets.some((known) => known.likeness === likeness);
      if (failures.some((failure) => this.#findings.has(failure.key))) return;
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
    });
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
    const dice = new Dice(openStream(this.#options.seed, 'explore'));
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
    while (this.#parents.length > 0 && this.#runsSinceNews < this.#options.patience) {
      const { done, planned } = await this.#runTrials(Array.from({ length: BATCH_SIZE }, drawTrial));
      runCount += done;
      if (done < planned) break;
    }
    return runCount;
  }

  async #runTrials<T extends Trial>(
    trials: readonly T[],
    onResult?: (trial: T, result: TrialResult) => void,
  ): Promise<Coverage> {
    const { runners, isOutOfBudget, signal, onProgress } = this.#options;
    this.#plannedCount += trials.length;
    const done = await runInOrder(trials, {
      workers: runners.map((run) => ({ seed, faults }: T) => {
        this.#begunCount += 1;
        return run({ seed, faults });
      }),
      signal,
      shouldStop: () => this.#begunCount > 0 && isOutOfBudget(this.#begunCount),
      onResult: (trial, result) => {
        this.#doneCount += 1;
        this.#add({ seed: trial.seed, faults: trial.faults }, result);
        onResult?.(trial, result);
        onProgress?.(this.#doneCount, this.#plannedCount);
      },
    });
    return { done, planned: trials.length };
  }

  #add(trial: Trial, result: TrialResult): void {
    const { ignores, accepted, onFinding } = this.#options;
    const { features, targets, doubts, unreached } = result;
    const failures = result.failures.filter(
      (failure) => trial.faults.length === 0 || ignores?.(failure) !== true,
    );
    const knownCount = this.#features.size + this.#findings.size;
    for (const feature of features) this.#features.add(feature);
    for (const doubt of doubts) if (this.#doubts.size < MAX_DOUBTS) this.#doubts.add(doubt);
    if (result.failures.length === 0)
      this.#unreached = (this.#unreached ?? unreached).filter((goal) => unreached.includes(goal));
    for (const failure of failures) {
      const finding = this.#findings.get(failure.key) ?? {
        ...failure,
        trial,
        isAccepted: accepted?.has(nameFailure(failure)) === true,
        runCount: 0,
        places: new Set(),
      };
      this.#findings.set(failure.key, finding);
      finding.runCount += 1;
      if (failure.place !== undefined) finding.places.add(failure.place);
      if (finding.runCount === 1 && !finding.isAccepted)
        onFinding?.(finding, this.#conclude({ isStopped: true }));
    }
    const isNew = this.#features.size + this.#findings.size > knownCount;
    this.#runsSinceNews = isNew ? 0 : this.#runsSinceNews + 1;
    if (isNew && failures.length === 0 && targets.length > 0) this.#parents.push({ trial, targets });
  }

  #conclude({ isStopped } = { isStopped: this.#options.signal?.aborted }): FaultExploration {
    const findings = [...this.#findings.values()];
    const doubts = [...this.#doubts, ...(isStopped ? ['the search was stopped'] : [])];
    const hasFailed = findings.some(({ isAccepted }) => !isAccepted);
    const verdict = hasFailed ? 'failed' : doubts.length > 0 ? 'undecided' : 'passed';
    return {
      verdict,
      findings,
      ...this.#coverage,
      runs: this.#doneCount,
      unreadFaults: this.#missCounts.unread,
      doubts,
    };
  }
}
