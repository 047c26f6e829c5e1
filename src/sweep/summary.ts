/** Aggregates a sweep's batch results per testcase, grouping the seeds that fail in the same way. */
import { compareText } from '../lib/order.ts';
import type { BatchResult, FailureKind } from './batch.ts';
import { FAILURE_KINDS } from './batch.ts';
import { DigestSum } from './digest-sum.ts';

/** Runs that failed in the same way. */
export interface FailureGroup {
  readonly kind: FailureKind;
  /** The shared fingerprint, which names the checker and the kind of violation. */
  readonly failure: string;
  readonly count: number;
  /** The smallest `MAX_SEEDS_PER_GROUP` failing seeds, in ascending order. */
  readonly seeds: readonly number[];
}

/** The results for one testcase. They do not depend on the number of workers or on interruptions. */
export interface TestcaseSummary {
  readonly runs: number;
  /** Number of runs that passed. The name is fixed by the JSON output. */
  readonly held: number;
  readonly broken: number;
  readonly undecided: number;
  readonly crashed: number;
  /** The order-independent digest of all runs; see `DigestSum`. */
  readonly digest: string;
  /** Sorted by severity, then by frequency. */
  readonly groups: readonly FailureGroup[];
  /** Checks that had nothing to judge under some seeds, with the number of those seeds. Sorted by name. */
  readonly vacuous: readonly { readonly claim: string; readonly count: number }[];
  /** Checks that had nothing to judge under any seed, and so were never really tested. */
  readonly unjudged: readonly string[];
}

const MAX_SEEDS_PER_GROUP = 10;

interface MutableFailureGroup {
  readonly kind: FailureKind;
  readonly failure: string;
  count: number;
  seeds: number[];
}

/** Accumulates the batch results of one testcase. The order in which they are added does not matter. */
export class TestcaseTally {
  #passed = 0;
  #broken = 0;
  #undecided = 0;
  #crashed = 0;
  readonly #digestSum = new DigestSum();
  readonly #groups = new Map<string, MutableFailureGroup>();
  readonly #vacuousCounts = new Map<string, number>();

  add(result: BatchResult): void {
    this.#passed += result.held;
    this.#broken += result.broken;
    this.#undecided += result.undecided;
    this.#crashed += result.crashed;
    this.#digestSum.merge(result.sum);
    for (const [claim, count] of result.vacuous)
      this.#vacuousCounts.set(claim, (this.#vacuousCounts.get(claim) ?? 0) + count);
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
    const vacuous = [...this.#vacuousCounts]
      .map(([claim, count]) => ({ claim, count }))
      .sort((a, b) => compareText(a.claim, b.claim));
    return {
      runs,
      held: this.#passed,
      broken: this.#broken,
      undecided: this.#undecided,
      crashed: this.#crashed,
      digest: `${this.#digestSum}`,
      groups: [...this.#groups.values()].sort(compareGroups),
      vacuous,
      unjudged: vacuous.filter(({ count }) => count === runs).map(({ claim }) => claim),
    };
  }
}

function compareGroups(a: MutableFailureGroup, b: MutableFailureGroup): number {
  const severityOrder = FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind);
  if (severityOrder !== 0) return severityOrder;
  return b.count - a.count || (a.failure < b.failure ? -1 : 1);
}

/**
 * Combines the digests of all testcases into one. Unlike the order of seeds, the order of testcases matters.
 */
export function combineDigests(testcases: readonly TestcaseSummary[]): string {
  // The testcase's index takes the place of a seed.
  const sum = new DigestSum();
  for (const [index, { digest }] of testcases.entries()) sum.add(index, digest);
  return `${sum}`;
}
