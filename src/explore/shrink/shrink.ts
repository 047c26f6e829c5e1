/** The entry point of shrinking: repeats all passes until none makes the scenario smaller. */
import type { Expectation } from '../../scenario/expectation.ts';
import { CHECKER_NAMES } from '../../scenario/expectation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Failure } from '../failures.ts';
import { findFailures } from '../failures.ts';
import { parseFingerprint } from '../fingerprint.ts';
import { removeActGroups, removeHostsFromFaults } from './act-groups.ts';
import { removeHosts } from './fewer-hosts.ts';
import { replaceRandomFaults, simplifyLatency, weakenFaults } from './network.ts';
import { simplifyNumbers, startHostsTogether } from './normalize.ts';
import { ShrinkSearch } from './search.ts';
import type { Size } from './size.ts';
import { measureSize } from './size.ts';
import { closeGaps, endEarlier, shortenFaults } from './times.ts';
import { replaceWorkload, shortenWorkload } from './workload.ts';

export interface ShrinkOptions {
  /** Maximum number of runs. The best scenario by then is the result, though it may not be minimal. */
  readonly runs: number;
  /** Called before each run: true ends the shrinking, for example after a deadline. */
  readonly isOver?: () => boolean;
  /**
   * A further condition on the result besides failing in the same way: for example, that it passes with another
   * build of the core.
   */
  readonly admits?: (candidate: Scenario) => boolean;
  /** Called after each run with the number of runs and the current size. */
  readonly onProgress?: (runs: number, size: Size) => void;
}

export interface Shrunk {
  readonly scenario: Scenario;
  /** The failure of the scenario in its last run. */
  readonly failure: Failure;
  readonly runs: number;
  readonly before: Size;
  readonly after: Size;
  /** Whether the scenario is minimal: no part of it can be removed. */
  readonly isMinimal: boolean;
}

/** Reductions, beginning with those that speed up later runs the most. */
const PASSES: readonly ((search: ShrinkSearch) => void)[] = [
  endEarlier,
  removeActGroups,
  shortenWorkload,
  endEarlier,
  separateRequests,
  removeHosts,
  simplifyLatency,
  replaceRandomFaults,
  startHostsTogether,
  removeHostsFromFaults,
  weakenFaults,
  shortenFaults,
  closeGaps,
  endEarlier,
];

/**
 * Finds a small scenario that fails like this one: the same checker with the same kind of witness. Each step is
 * a run. Random choices depend on names, so removing something changes no other choice.
 * @param targetFingerprint fingerprint of the failure
 * @returns undefined if the scenario does not fail in that way
 */
export function shrink(
  scenario: Scenario,
  targetFingerprint: string,
  options: ShrinkOptions,
): Shrunk | undefined {
  const { checker } = parseFingerprint(targetFingerprint);
  const originalSize = measureSize(scenario);
  const search = new ShrinkSearch(scenario, {
    targetFingerprint: targetFingerprint,
    checker,
    runs: options.runs,
    isOver: options.isOver,
    admits: options.admits,
    onRun: ({ runs, best }) => options.onProgress?.(runs, measureSize(best)),
  });
  if (!search.keepIfFails(scenario)) return undefined;
  search.keepIfFails({ ...scenario, expectations: selectExpectation(scenario, checker) });
  for (let previousLength = Number.POSITIVE_INFINITY; ; ) {
    for (const pass of PASSES) pass(search);
    const textLength = JSON.stringify(search.best).length;
    if (search.isOutOfBudget || textLength >= previousLength) break;
    previousLength = textLength;
  }
  simplifyNumbers(search);
  const result = search.best;
  const failure = findFailures(result).find(({ fingerprint }) => fingerprint === targetFingerprint);
  if (failure === undefined) return undefined;
  const isMinimal = !search.isOutOfBudget;
  return {
    scenario: result,
    failure,
    runs: search.runs + 1,
    before: originalSize,
    after: measureSize(result),
    isMinimal,
  };
}

/** The violated expectation: one of the scenario, or one of every run. None if the run ended with an error. */
function selectExpectation({ expectations }: Scenario, name: string): readonly Expectation[] {
  const checker = CHECKER_NAMES.find((checkerName) => checkerName === name);
  if (checker === undefined) return [];
  return [
    expectations.find((expectation) => expectation.checker === checker) ?? { checker, wanted: 'holds' },
  ];
}

/** Maximum number of separate requests. More are harder to read than a workload. */
const MAX_REQUESTS = 10;

/** Replaces the workload by the requests that matter, if there are few. */
function separateRequests(search: ShrinkSearch): void {
  const scenarioBefore = search.best;
  const candidate = replaceWorkload(scenarioBefore);
  if (candidate === undefined || !search.keepIfFails(candidate)) return;
  removeActGroups(search);
  const remainingOperations = measureSize(search.best).operations;
  if (remainingOperations > MAX_REQUESTS && 4 * remainingOperations > measureSize(scenarioBefore).operations)
    search.restore(scenarioBefore);
}
