/** Aggregates a sweep's batch results per testcase, grouping the seeds that fail in the same way. */

import { compareText } from '../../../base/lib/order.ts';
import { type Caveat, mergeCaveats } from '../../../base/model/caveat.ts';
import { addCoverage, type Coverage, intersectFaults } from '../../run/recovery/coverage.ts';
import type { ReleasedKeys } from '../accepted/failure-key.ts';
import { type BatchResult, FAILURE_KINDS, type FailureKind } from './batch.ts';
import { DigestSum } from './digest-sum.ts';
import { type FactSummary, FactTally } from './fact-tally.ts';

/** A kind of fault that tells a group of failing runs from the passing runs. */
export interface SuspectFault {
  readonly fault: string;
  /** The number of passing runs that had the fault too. */
  readonly passed: number;
}

/** Runs that failed in the same way. */
export interface FailureGroup {
  readonly kind: FailureKind;
  /** The shared fingerprint, which names the checker and the kind of violation. */
  readonly failure: string;
  /** The keys that its runs had in earlier releases, without duplicates. Reports omit them. */
  readonly releasedKeys?: ReadonlyMap<string, ReleasedKeys>;
  /** Why the first of these seeds is undecided, or the lines of its states that differ. */
  readonly reason?: string;
  readonly count: number;
  /** The smallest `MAX_SEEDS_PER_GROUP` failing seeds, in ascending order. */
  readonly seeds: readonly number[];
  /** With rounds: the kinds of faults that all of these runs had. */
  readonly faults?: readonly string[];
  /** Those of `faults` that fewer than half of the passing runs had. Absent if there are none, or if no run passed. */
  readonly suspects?: readonly SuspectFault[];
  /** Set in a report if the failure is known, and does not fail the sweep. */
  readonly isAccepted?: true;
}

/** The results for one testcase, named as in the JSON output. Workers and interruptions do not affect them. */
export interface TestcaseSummary extends Partial<FactSummary> {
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
  readonly caveats?: readonly Caveat[] | undefined;
  /** Each run that has not passed, for the table of the seeds. Like `seedFacts`, it is not part of the JSON. */
  readonly failedSeeds?: readonly (readonly [seed: number, kind: FailureKind])[];
}

const MAX_SEEDS_PER_GROUP = 10;

/** Accumulates the batch results of one testcase. The order in which they are added does not matter. */
export class TestcaseTally {
  readonly #counts = { held: 0, broken: 0, undecided: 0, crashed: 0 };
  readonly #facts = new FactTally();
  readonly #digestSum = new DigestSum();
  readonly #groups = new Map<string, FailureGroup>();
  readonly #vacuousCounts = new Map<string, number>();
  readonly #passedFaultCounts = new Map<string, number>();
  #caveats: readonly Caveat[] | undefined;
  #tested: Coverage | undefined;
  #unrepeatable: readonly number[] = [];
  readonly #failedSeeds: Map<number, FailureKind> | undefined;

  constructor(listsSeeds = false) {
    this.#failedSeeds = listsSeeds ? new Map() : undefined;
  }

  add(result: BatchResult): void {
    for (const verdict of ['held', ...FAILURE_KINDS] as const) this.#counts[verdict] += result[verdict];
    this.#digestSum.merge(result.sum);
    this.#facts.add(result.facts);
    if (result.caveats) this.#caveats = mergeCaveats(this.#caveats, result.caveats);
    this.#tested = addCoverage(this.#tested, result.tested);
    this.#unrepeatable = mergeSeeds(this.#unrepeatable, result.unrepeatable ?? []);
    for (const [claim, count] of result.vacuous)
      this.#vacuousCounts.set(claim, (this.#vacuousCounts.get(claim) ?? 0) + count);
    for (const [fault, count] of result.passedFaults ?? [])
      this.#passedFaultCounts.set(fault, (this.#passedFaultCounts.get(fault) ?? 0) + count);
    for (const [kind, failure, seeds, faults] of result.failures) {
      for (const seed of seeds) this.#failedSeeds?.set(seed, kind);
      const key = `${kind} ${failure}`;
      const earlier = this.#groups.get(key) ?? { count: 0, seeds: [] };
      const firstSeeds = mergeSeeds(earlier.seeds, seeds);
      const releasedKeys = new Map(this.#groups.get(key)?.releasedKeys);
      for (const [own, released] of result.releasedKeys ?? [])
        if (own === failure) releasedKeys.set(released.join('\n'), released);
      const reason =
        firstSeeds[0] === seeds[0] ? new Map(result.reasons).get(failure) : this.#groups.get(key)?.reason;
      this.#groups.set(key, {
        ...(releasedKeys.size > 0 && { releasedKeys }),
        kind,
        failure,
        ...(reason !== undefined && { reason }),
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
      groups: [...this.#groups.values()].map((group) => this.#addSuspects(group)).sort(compareGroups),
      vacuous,
      unjudged: vacuous.filter(({ count }) => count === runs).map(({ claim }) => claim),
      ...this.#facts.summarize(),
      ...(this.#caveats && { caveats: this.#caveats }),
      ...(this.#failedSeeds && { failedSeeds: [...this.#failedSeeds] }),
      ...(this.#tested && { tested: this.#tested }),
      ...(this.#unrepeatable.length === 0 ? {} : { unrepeatable: this.#unrepeatable }),
    };
  }

  /**
   * A fault that is common in all runs is shared by the failing runs whatever their cause is, so it is no suspect. A few
   * passing runs do not clear a fault, because most bugs also need the fault to come at the right moment.
   */
  #addSuspects(group: FailureGroup): FailureGroup {
    if (group.kind !== 'broken') return group;
    const suspects = (group.faults ?? [])
      .map((fault) => ({ fault, passed: this.#passedFaultCounts.get(fault) ?? 0 }))
      .filter(({ passed }) => 2 * passed < this.#counts.held);
    return suspects.length === 0 ? group : { ...group, suspects };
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
