import { hashText } from '../../lib/hash.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { findFailures } from '../failures.ts';

/** Which failure shrinking must preserve, and its limits. */
export interface ShrinkSearchOptions {
  /** The fingerprint of the failure to keep. */
  readonly targetFingerprint: string;
  /** The failed checker; `protocol` or `assertion` if the run itself ended. */
  readonly checker: string;
  /** Maximum number of runs. */
  readonly runs: number;
  /** Called before each run: true ends the shrinking, for example after a deadline. */
  readonly isOver?: (() => boolean) | undefined;
  /** A further condition on candidates, tested only for those that fail. */
  readonly admits?: ((candidate: Scenario) => boolean) | undefined;
  /** Called after each run. */
  readonly onRun?: ((search: ShrinkSearch) => void) | undefined;
}

/**
 * The state of a shrink: the smallest failing scenario so far. The passes propose candidates, and each one that fails
 * in the same way replaces it. No candidate is run twice.
 */
export class ShrinkSearch {
  readonly checker: string;
  readonly #options: ShrinkSearchOptions;
  readonly #rejected = new Set<string>();
  #best: Scenario;
  #runs = 0;

  /** @param first the scenario to shrink */
  constructor(first: Scenario, options: ShrinkSearchOptions) {
    this.#best = first;
    this.#options = options;
    this.checker = options.checker;
  }

  get best(): Scenario {
    return this.#best;
  }

  get runs(): number {
    return this.#runs;
  }

  /** Whether the limit is reached, so that the best scenario may not be minimal. */
  get isOutOfBudget(): boolean {
    const { runs, isOver } = this.#options;
    // The first run must complete, since it shows that there is a failure to shrink.
    return this.#runs >= runs || (this.#runs > 0 && isOver?.() === true);
  }

  /** Runs a candidate, which becomes the best scenario if it fails in the same way. @returns whether it did */
  keepIfFails(candidate: Scenario): boolean {
    const candidateText = JSON.stringify(candidate);
    const candidateHash = `${hashText(candidateText, 1)}.${hashText(candidateText, 2)}.${candidateText.length}`;
    if (this.isOutOfBudget || this.#rejected.has(candidateHash)) return false;
    this.#runs += 1;
    const { targetFingerprint, admits, onRun } = this.#options;
    const failures = findFailures(candidate);
    const isAccepted =
      failures.some(({ fingerprint }) => fingerprint === targetFingerprint) && (admits?.(candidate) ?? true);
    if (isAccepted) this.#best = candidate;
    else this.#rejected.add(candidateHash);
    onRun?.(this);
    return isAccepted;
  }

  /** Returns to an earlier best scenario, because the steps after it did not help. */
  restore(earlier: Scenario): void {
    this.#best = earlier;
  }
}
