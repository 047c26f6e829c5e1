/** What the searches of `orrery explore` share: running trials, grouping their failures, and the verdict. */

import { type Caveat, mergeCaveats } from '../../../base/model/caveat.ts';
import { runInOrder } from '../../../base/os/run-in-order.ts';
import type { Coverage as ClusterCoverage } from '../../../runner/run/recovery/coverage.ts';
import type { AcceptedKeys } from '../../../runner/search/accepted/accepted-keys.ts';
import type { Trial, TrialFailure, TrialResult } from './trial.ts';
import { isCalm } from './trial.ts';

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
  /** The keys of failures that do not fail the search. */
  readonly accepted?: AcceptedKeys;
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
  readonly caveats?: readonly Caveat[] | undefined;
  /** The timeouts that no fault could outlast. */
  readonly untriedTimeouts: readonly number[];
  /** Only for a scenario with rounds, whose `points` are the kinds of rare moments. */
  readonly rounds?: {
    readonly aimedRuns: number;
    readonly plainRuns: number;
    /** Those with the faults of an earlier finding. */
    readonly repeatedRuns?: number;
    readonly tested: ClusterCoverage | undefined;
  };
}

export interface DoneRun {
  readonly trial: Trial;
  readonly result: TrialResult;
  /** Whether it had a feature or a failure that no earlier run had. */
  readonly isNew: boolean;
  readonly hasFailed: boolean;
}

const MAX_DOUBTS = 5;
const NOTHING: Coverage = { done: 0, planned: 0 };

export class Search {
  readonly options: ExploreOptions;
  readonly findings = new Map<string, ExploreFinding>();
  readonly doubts = new Set<string>();
  /** Of the phases that have ended. */
  coverage: Omit<FaultExploration, 'verdict' | 'findings' | 'runs' | 'doubts'> = {
    points: NOTHING,
    healedPoints: 0,
    singleFaults: NOTHING,
    secondFaults: NOTHING,
    randomRuns: 0,
    untriedTimeouts: [],
    unreadFaults: 0,
  };
  readonly #features = new Set<string>();
  /** What no run has reached so far. */
  #unreached: readonly string[] | undefined;
  #caveats: readonly Caveat[] | undefined;
  #doneCount = 0;
  #begunCount = 0;
  #plannedCount = 0;
  readonly #onRun: (run: DoneRun) => void;

  constructor(options: ExploreOptions, onRun: (run: DoneRun) => void) {
    this.options = options;
    this.#onRun = onRun;
  }

  /** Runs the trial without faults. Returns nothing if that fails, since every fault would seem to cause the failure. */
  async runBaseline(trial: Trial): Promise<TrialResult | undefined> {
    let baseline: TrialResult | undefined;
    await this.runTrials([trial], (_, result) => {
      baseline = result;
    });
    if (this.findings.size === 0) return baseline;
    this.doubts.add('the scenario fails as it is, so no fault was tried');
    return undefined;
  }

  /** Call this after the last run. */
  doubtUnreached(otherGoals: readonly string[] = []): void {
    for (const goal of [...(this.#unreached ?? []), ...otherGoals]) this.doubts.add(`no run reached ${goal}`);
  }

  async runTrials<T extends Trial>(
    trials: readonly T[],
    onResult?: (trial: T, result: TrialResult) => void,
  ): Promise<Coverage> {
    const { runners, isOutOfBudget, signal, onProgress } = this.options;
    this.#plannedCount += trials.length;
    const done = await runInOrder(trials, {
      workers: runners.map((run) => (trial: T) => {
        this.#begunCount += 1;
        return run(toPlainTrial(trial));
      }),
      signal,
      shouldStop: () => this.#begunCount > 0 && isOutOfBudget(this.#begunCount),
      onResult: (trial, result) => {
        this.#doneCount += 1;
        this.#add(result.played ?? toPlainTrial(trial), result);
        onResult?.(trial, result);
        onProgress?.(this.#doneCount, this.#plannedCount);
      },
    });
    return { done, planned: trials.length };
  }

  #add(trial: Trial, result: TrialResult): void {
    const { ignores, accepted, onFinding } = this.options;
    const { features, doubts, unreached } = result;
    const failures = result.failures.filter((failure) => isCalm(trial) || ignores?.(failure) !== true);
    if (result.tally?.caveats) this.#caveats = mergeCaveats(this.#caveats, result.tally.caveats);
    const knownCount = this.#features.size + this.findings.size;
    for (const feature of features) this.#features.add(feature);
    for (const doubt of doubts) if (this.doubts.size < MAX_DOUBTS) this.doubts.add(doubt);
    // A checker of a cluster that has seen something only without faults has not been put to the test.
    if (result.failures.length === 0 && trial.rounds?.kind !== 'calm')
      this.#unreached = (this.#unreached ?? unreached).filter((goal) => unreached.includes(goal));
    for (const failure of failures) {
      const isAccepted = accepted?.acceptsFailure(failure.key, [failure.releasedKeys]) === true;
      const known = this.findings.get(failure.key);
      // A released key may accept only some runs with this failure. Then the first other run takes their place.
      const finding: ExploreFinding =
        known && (isAccepted || !known.isAccepted)
          ? known
          : { ...failure, trial, isAccepted, runCount: 0, places: new Set() };
      this.findings.set(failure.key, finding);
      finding.runCount += 1;
      if (failure.place !== undefined) finding.places.add(failure.place);
      if (finding.runCount === 1 && !finding.isAccepted)
        onFinding?.(finding, this.conclude({ isStopped: true }));
    }
    const isNew = this.#features.size + this.findings.size > knownCount;
    this.#onRun({ trial, result, isNew, hasFailed: failures.length > 0 });
  }

  conclude({ isStopped } = { isStopped: this.options.signal?.aborted }): FaultExploration {
    const findings = [...this.findings.values()];
    const doubts = [...this.doubts, ...(isStopped ? ['the search was stopped'] : [])];
    const hasFailed = findings.some(({ isAccepted }) => !isAccepted);
    const verdict = hasFailed ? 'failed' : doubts.length > 0 ? 'undecided' : 'passed';
    return {
      verdict,
      findings,
      ...this.coverage,
      runs: this.#doneCount,
      doubts,
      ...(this.#caveats && { caveats: this.#caveats }),
    };
  }
}

/** Leaves out what a search has attached to a trial for itself. */
function toPlainTrial({ seed, faults, rounds }: Trial): Trial {
  return { seed, faults, ...(rounds && { rounds }) };
}
