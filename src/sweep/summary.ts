/** Sums up the results of batches for each testcase, and groups the seeds that fail in the same way. */
import { compareText } from '../lib/order.ts';
import type { BatchResult, FailureKind } from './batch.ts';
import { FAILURE_KINDS } from './batch.ts';
import { DigestSum } from './digest-sum.ts';

/** Runs that failed in the same way. */
export interface FailureGroup {
  readonly kind: FailureKind;
  /** Their common fingerprint: checker and kind of witness. */
  readonly failure: string;
  readonly count: number;
  /** The smallest seeds, ascending. */
  readonly seeds: readonly number[];
}

/** The results of one testcase. They depend neither on the number of workers nor on interruptions. */
export interface TestcaseSummary {
  readonly runs: number;
  readonly held: number;
  readonly broken: number;
  readonly undecided: number;
  readonly crashed: number;
  /** `DigestSum` over all runs. */
  readonly digest: string;
  /** The worst first, then the most frequent. */
  readonly groups: readonly FailureGroup[];
  /** Claims that were vacuous under some seeds, and the number of these seeds; ordered by name. */
  readonly vacuous: readonly { readonly claim: string; readonly count: number }[];
  /** Claims that were vacuous under every seed, so that nothing shows whether they hold. */
  readonly unjudged: readonly string[];
}

const MAX_SEEDS_PER_GROUP = 10;

interface GrowingGroup {
  readonly kind: FailureKind;
  readonly failure: string;
  count: number;
  seeds: number[];
}

/** Sums up the results of one testcase, in any order. */
export class TestcaseTally {
  #passed = 0;
  #broken = 0;
  #undecided = 0;
  #crashed = 0;
  readonly #sum = new DigestSum();
  readonly #groups = new Map<string, GrowingGroup>();
  readonly #vacuous = new Map<string, number>();

  add(result: BatchResult): void {
    this.#passed += result.held;
    this.#broken += result.broken;
    this.#undecided += result.undecided;
    this.#crashed += result.crashed;
    this.#sum.merge(result.sum);
    for (const [claim, count] of result.vacuous)
      this.#vacuous.set(claim, (this.#vacuous.get(claim) ?? 0) + count);
    for (const [kind, failure, seeds] of result.failures) {
      const key = `${kind} ${failure}`;
      const group = this.#groups.get(key) ?? { kind, failure, count: 0, seeds: [] };
      group.count += seeds.length;
      group.seeds = [...group.seeds, ...seeds].sort((a, b) => a - b).slice(0, MAX_SEEDS_PER_GROUP);
      this.#groups.set(key, group);
    }
  }

  get failed(): number {
    return this.#broken + this.#undecided + this.#crashed;
  }

  get runs(): number {
    return this.#passed + this.failed;
  }

  summary(): TestcaseSummary {
    const { runs } = this;
    const vacuous = [...this.#vacuous]
      .map(([claim, count]) => ({ claim, count }))
      .sort((a, b) => compareText(a.claim, b.claim));
    return {
      runs,
      held: this.#passed,
      broken: this.#broken,
      undecided: this.#undecided,
      crashed: this.#crashed,
      digest: `${this.#sum}`,
      groups: [...this.#groups.values()].sort(compareGroups),
      vacuous,
      unjudged: vacuous.filter(({ count }) => count === runs).map(({ claim }) => claim),
    };
  }
}

function compareGroups(a: GrowingGroup, b: GrowingGroup): number {
  const kinds = FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind);
  if (kinds !== 0) return kinds;
  return b.count - a.count || (a.failure < b.failure ? -1 : 1);
}

/** Combines the digests of all testcases to one, which depends on their order. */
export function combineDigests(testcases: readonly TestcaseSummary[]): string {
  const sum = new DigestSum();
  for (const [number, { digest }] of testcases.entries()) sum.add(number, digest);
  return `${sum}`;
}
