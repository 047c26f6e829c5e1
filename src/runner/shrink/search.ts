import { hashText } from '../../base/lib/hash.ts';
import { withImpliedEnd } from '../../scenario/expand/schedule.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type Failure, findFailures } from '../explain/identity/failures.ts';

/** Which failure shrinking must preserve, and its limits. */
export interface ShrinkSearchOptions {
  /** The fingerprint of the failure to keep. */
  readonly targetFingerprint: string;
  readonly getFingerprint: (failure: Failure) => string;
  /** The name of the failed checker, or `protocol` or `assertion` if an error aborted the run. */
  readonly checker: string;
  /** Maximum number of runs. */
  readonly runs: number;
  /** Polled before each run. Returning true stops the search, for example after a deadline. */
  readonly shouldStop?: (() => boolean) | undefined;
  /** An extra condition that a candidate must meet. Only called for candidates that reproduce the failure. */
  readonly admits?: ((candidate: Scenario) => boolean) | undefined;
  /** Called with each candidate that becomes the best. */
  readonly onKept?: ((scenario: Scenario, failure: Failure) => void) | undefined;
  /** Called after each run. */
  readonly onRun?: ((search: ShrinkSearch) => void) | undefined;
}

/**
 * Tracks the smallest failing scenario found so far. Each shrinking pass proposes candidates through
 * `keepIfFails`. Rejected candidates are remembered by hash, so that they are not run again.
 */
export class ShrinkSearch {
  readonly checker: string;
  readonly #options: ShrinkSearchOptions;
  readonly #rejectedHashes = new Set<string>();
  readonly #failures = new WeakMap<Scenario, Failure>();
  #best: Scenario;
  #runs = 0;

  constructor(scenario: Scenario, options: ShrinkSearchOptions) {
    this.#best = scenario;
    this.#options = options;
    this.checker = options.checker;
  }

  /** Whether the failure is that of an `eventually`. Known once a run has reproduced it. */
  get isLiveness(): boolean {
    return this.failure?.isLiveness === true;
  }

  get best(): Scenario {
    return this.#best;
  }

  /** How `best` fails. Known once a run has reproduced it. */
  get failure(): Failure | undefined {
    return this.#failures.get(this.#best);
  }

  get runs(): number {
    return this.#runs;
  }

  /** Whether the run limit or the deadline is reached, in which case `best` may not be minimal. */
  get isOutOfBudget(): boolean {
    const { runs, shouldStop } = this.#options;
    // The first run must complete, since it shows that there is a failure to shrink.
    return this.#runs >= runs || (this.#runs > 0 && shouldStop?.() === true);
  }

  /** Runs a candidate, and makes it `best` if it reproduces the failure. Returns whether it did. */
  keepIfFails(proposed: Scenario): boolean {
    if (this.isOutOfBudget) return false;
    const candidate = withImpliedEnd(proposed);
    const candidateText = JSON.stringify(candidate);
    // Two differently seeded hashes and the length make a collision unlikely. One would only skip a
    // candidate.
    const candidateHash = `${hashText(candidateText, 1)}.${hashText(candidateText, 2)}.${candidateText.length}`;
    if (this.#rejectedHashes.has(candidateHash)) return false;
    this.#runs += 1;
    const { targetFingerprint, getFingerprint, admits, onRun } = this.#options;
    const failure = findFailures(candidate, this.checker).find(
      (one) => getFingerprint(one) === targetFingerprint && !one.row?.witness?.isOfBaseline,
    );
    const isAccepted = failure !== undefined && (admits?.(candidate) ?? true);
    if (isAccepted) this.keep(candidate, failure);
    else this.#rejectedHashes.add(candidateHash);
    onRun?.(this);
    return isAccepted;
  }

  /** Makes a scenario `best` that is known to fail in this way. */
  keep(scenario: Scenario, failure: Failure): void {
    this.#best = scenario;
    this.#failures.set(scenario, failure);
    this.#options.onKept?.(scenario, failure);
  }

  /** Rolls `best` back to an earlier scenario. Used when a multi-step reduction does not pay off. */
  restore(earlier: Scenario): void {
    this.#best = earlier;
  }
}
