/** Aggregates a sweep's batch results per testcase, grouping the seeds that fail in the same way. */

import { compareText } from '../../base/lib/order.ts';
import { addCoverage, type Coverage, intersectFaults } from '../run/recovery/coverage.ts';
import { type BatchResult, FAILURE_KINDS, type FailureKind } from './batch.ts';
import { DigestSum } from './digest-sum.ts';

/** Runs that failed in the same way. */
export interface FailureGroup {
  readonly kind: FailureKind;
  /** The shared fingerprint, which names the checker and the kind of violation. */
  readonly failure: string;
  readonly count: number;
  /** The smallest `MAX_SEEDS_PER_GROUP` failing seeds, in ascending order. */
  readonly seeds: readonly number[];
  /** With rounds: the kinds of faults that all of these runs had. */
  readonly faults?: readonly string[];
  /** Set in a report if the failure is known, and does not fail the sweep. */
  readonly isAccepted?: true;
}

/** The results for one testcase, named as in the JSON output. Workers and interruptions do not affect them. */
export interface TestcaseSummary {
  readonly runs: number;
  /** Runs that passed. */
  readonly held: number;
  /** Runs in which a check failed. */
  readonly broken: number;
  /** Runs in which no check failed, but one could not reach a verdict. */
  readonly undecided: number;
  /** Runs in which the simulator itself failed. */
  readonly crashed: number;
  /** The order-independent digest of all runs; see `DigestSum`. */
  readonly digest: string;
  /** Sorted by severity, then by frequency. */
  readonly groups: readonly FailureGroup[];
  /** Checks (by their `claim`) that had nothing to judge under some seeds, and how many. Sorted by name. */
  readonly vacuous: readonly { readonly claim: string; readonly count: number }[];
  /** Checks that had nothing to judge under any seed, and so were never really tested. */
  readonly unjudged: readonly string[];
  /** The smallest seeds whose second run differed from the first, if any did. Only runs of commands are repeated. */
  readonly unrepeatable?: readonly number[];
  /** With rounds: what all runs together have tested. */
  readonly tested?: Coverage;
}

const MAX_SEEDS_PER_GROUP = 10;

/** Accumulates the batch results of one testcase. The order in which they are added does not matter. */
export class TestcaseTally {
  readonly #counts = { held: 0, broken: 0, undecided: 0, crashed: 0 };
  readonly #digestSum = new DigestSum();
  readonly #groups = new Map<string, FailureGroup>();
  readonly #vacuousCounts = new Map<string, number>();
  #tested: Coverage | undefined;
  #unrepeatable: readonly number[] = [];

  add(result: BatchResult): void {
    for (const verdict of ['held', ...FAILURE_KINDS] as const) this.#counts[verdict] += result[verdict];
    this.#digestSum.merge(result.sum);
    this.#tested = addCoverage(this.#tested, result.tested);
    this.#unrepeatable = mergeSeeds(this.#unrepeatable, result.unrepeatable ?? []);
    for (const [claim, count] of result.vacuous)
      this.#vacuousCounts.set(claim, (this.#vacuousCounts.get(claim) ?? 0) + count);
    for (const [kind, failure, seeds, faults] of result.failures) {
      const key = `${kind} ${failure}`;
      const earlier = this.#groups.get(key) ?? { count: 0, seeds: [] };
      const firstSeeds = mergeSeeds(earlier.seeds, seeds);
      this.#groups.set(key, {
        kind,
        failure,
        count: earlier.count + seeds.length,
        seeds: firstSeeds,
        ...(faults && { faults: intersectFaults(this.#groups.get(key)?.faults, faults) }),
      });
    }
  }

  get groupCount(): number {
    return this.#groups.size;
  }

  get failedCount(): number {
    return this.#counts.broken + this.#counts.undecided + this.#counts.crashed;
  }

  get runCount(): number {
    return this.#counts.held + this.failedCount;
  }

  summary(): TestcaseSummary {
    const runs = this.runCount;
    const vacuous = [...this.#vacuousCounts]
      .map(([claim, count]) => ({ claim, count }))
      .sort((a, b) => compareText(a.claim, b.claim));
    return {
      runs,
      ...this.#counts,
      digest: `${this.#digestSum}`,
      groups: [...this.#groups.values()].sort(compareGroups),
      vacuous,
      unjudged: vacuous.filter(({ count }) => count === runs).map(({ claim }) => claim),
      ...(this.#tested && { tested: this.#tested }),
      ...(this.#unrepeatable.length === 0 ? {} : { unrepeatable: this.#unrepeatable }),
    };
  }
}

function mergeSeeds(some: readonly number[], others: readonly number[]): readonly number[] {
  return [...some, ...others].sort((a, b) => a - b).slice(0, MAX_SEEDS_PER_GROUP);
}

function compareGroups(a: FailureGroup, b: FailureGroup): number {
  const severityOrder = FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind);
  if (severityOrder !== 0) return severityOrder;
  return b.count - a.count || (a.failure < b.failure ? -1 : 1);
}

/** Combines the digests of all testcases into one. Unlike the order of seeds, their order matters. */
export function combineDigests(testcases: readonly TestcaseSummary[]): string {
  // The testcase's index takes the place of a seed.
  const sum = new DigestSum();
  for (const [index, { digest }] of testcases.entries()) sum.add(index, digest);
  return `${sum}`;
}

/** Says that some seeds did not repeat their runs. */
export function formatRepeatWarning(seeds: readonly number[]): string {
  const which = `${seeds.length === 1 ? 'seed' : 'seeds'} ${seeds.join(', ')}`;
  return `a second run of ${which} differed, so a failure may not reproduce; orrery verify shows where two runs differ`;
}
