/** The outcome of one seed, and the sum of those of a batch: a range of seeds that one worker runs. */
import { formatFingerprint } from '../explore/fingerprint.ts';
import { DigestSum } from './digest-sum.ts';
import type { SeedRange } from './seed-range.ts';

/** The outcome of one run, reduced to what a sweep reports. */
export interface SeedOutcome {
  /** `crashed`: the simulator itself failed, which is a bug of this program. */
  readonly verdict: 'passed' | FailureKind;
  /** Fingerprints of the claims that failed: equal for runs that fail in the same way. */
  readonly failures: readonly string[];
  /** Claims for which the run had nothing to judge; these are no failures. */
  readonly vacuous: readonly string[];
  /** Sixteen hexadecimal digits over all events of the run. */
  readonly digest: string;
}

export type FailureKind = 'broken' | 'undecided' | 'crashed';

/** All kinds, the worst first. */
export const FAILURE_KINDS: readonly FailureKind[] = ['crashed', 'broken', 'undecided'];

/** The digest of a run that did not end. */
const NO_DIGEST = '0'.repeat(16);

/** Creates the outcome of a crash. @param reason without details that differ between seeds, since failures are grouped by it */
export function crashedOutcome(reason: string): SeedOutcome {
  const failures = [formatFingerprint({ checker: 'crash', reason })];
  return { verdict: 'crashed', failures, vacuous: [], digest: NO_DIGEST };
}

/** A range of seeds of one testcase. */
export interface Batch extends SeedRange {
  /** Its index in the list of testcases of the sweep. */
  readonly testcase: number;
}

/** A failure and the seeds that have it. */
export type BatchFailure = readonly [kind: FailureKind, name: string, seeds: readonly number[]];

/** The outcomes of all seeds of a batch, summed up. Also the format of a line of the journal. */
export interface BatchResult extends Batch {
  /** Number of seeds under which all claims were met. Journals on disk have this name. */
  readonly held: number;
  readonly broken: number;
  readonly undecided: number;
  readonly crashed: number;
  /** `DigestSum` over all runs. */
  readonly sum: string;
  readonly failures: readonly BatchFailure[];
  /** For each claim that was vacuous under some seeds, the number of these seeds. */
  readonly vacuous: readonly (readonly [claim: string, seeds: number])[];
}

/** Sums up the outcomes of consecutive seeds. */
export class BatchTally {
  readonly #testcase: number;
  readonly #from: number;
  #nextSeed: number;
  readonly #counts = { passed: 0, broken: 0, undecided: 0, crashed: 0 };
  readonly #sum = new DigestSum();
  readonly #failures = new Map<string, [kind: FailureKind, name: string, seeds: number[]]>();
  readonly #vacuous = new Map<string, number>();

  constructor(testcase: number, from: number) {
    this.#testcase = testcase;
    this.#from = from;
    this.#nextSeed = from;
  }

  /** Adds the outcome of the next seed. */
  add({ verdict, failures, vacuous, digest }: SeedOutcome): void {
    const seed = this.#nextSeed;
    this.#nextSeed += 1;
    this.#counts[verdict] += 1;
    this.#sum.add(seed, digest);
    for (const claim of vacuous) this.#vacuous.set(claim, (this.#vacuous.get(claim) ?? 0) + 1);
    if (verdict === 'passed') return;
    for (const name of new Set(failures)) {
      const group = this.#failures.get(`${verdict} ${name}`);
      if (group === undefined) this.#failures.set(`${verdict} ${name}`, [verdict, name, [seed]]);
      else {
        const [, , seeds] = group;
        seeds.push(seed);
      }
    }
  }

  /** The result of the seeds so far; there must be at least one. */
  result(): BatchResult {
    return {
      testcase: this.#testcase,
      from: this.#from,
      to: this.#nextSeed - 1,
      held: this.#counts.passed,
      broken: this.#counts.broken,
      undecided: this.#counts.undecided,
      crashed: this.#counts.crashed,
      sum: `${this.#sum}`,
      failures: [...this.#failures.values()],
      vacuous: [...this.#vacuous],
    };
  }
}
