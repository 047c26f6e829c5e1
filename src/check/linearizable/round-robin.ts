/** Interleaves the linearizability searches of many keys under one shared budget. */
import { must } from '../../base/lib/assert.ts';
import type { Specification } from '../specification/specification.ts';
import { Search } from './search.ts';
import type { SubHistory } from './sub-history.ts';

/** Limits for one check, shared by all keys. Counts steps, not time, so that verdicts are deterministic. */
export interface Budget {
  readonly steps: number;
  /** Cache memory in 32-bit words. */
  readonly words: number;
}

/** A few seconds of search and 256 MiB of cache. */
export const defaultBudget: Budget = { steps: 100_000_000, words: 1 << 26 };

/** The result of searching all parts of a history. */
export type SearchResult =
  | { readonly kind: 'holds' }
  | {
      readonly kind: 'broken';
      /** The part that is not linearizable. */
      readonly partIndex: number;
      /** See `Search.blockingEvent`. */
      readonly blockingEvent: number;
    }
  | { readonly kind: 'undecided'; readonly reason: string };

/** Steps per turn. Starts at `FIRST_TURN_STEPS` and doubles each round up to `MAX_TURN_STEPS`. */
const FIRST_TURN_STEPS = 4096;
const MAX_TURN_STEPS = 1 << 20;

interface RunningSearch {
  readonly partIndex: number;
  readonly search: Search;
}

/**
 * Searches the parts of a history (usually one per key) round-robin, and stops at the first violation. Taking
 * turns keeps a part with an exponential search from hiding a quick violation in another part.
 */
export function searchRoundRobin(
  parts: readonly SubHistory[],
  specification: Specification,
  budget: Budget,
): SearchResult {
  // A plain number is the index of a part whose search has not started. Starting lazily saves memory.
  let pendingParts: readonly (RunningSearch | number)[] = [...parts.keys()];
  const start = (partIndex: number): RunningSearch => ({
    partIndex,
    search: new Search(must(parts[partIndex], 'part'), specification, { maxWords: budget.words }),
  });
  let remainingSteps = budget.steps;
  let undecidedReason = '';
  for (
    let stepsPerTurn = FIRST_TURN_STEPS;
    pendingParts.length > 0;
    stepsPerTurn = Math.min(stepsPerTurn * 2, MAX_TURN_STEPS)
  ) {
    const unfinished: RunningSearch[] = [];
    let usedWords = 0;
    for (const pendingPart of pendingParts) {
      if (remainingSteps <= 0)
        return { kind: 'undecided', reason: `not decided within ${budget.steps} steps` };
      const running = typeof pendingPart === 'number' ? start(pendingPart) : pendingPart;
      const { search, partIndex } = running;
      const turnSteps = Math.min(remainingSteps, stepsPerTurn);
      const status = search.run(turnSteps);
      if (status === 'broken') return { kind: status, partIndex, blockingEvent: search.blockingEvent };
      if (status === 'holds') continue;
      // Only unfinished turns are charged to the budget.
      remainingSteps -= turnSteps;
      usedWords += search.cacheWords;
      // A search that exceeds the memory limit is dropped. The others may still find a violation.
      if (status === 'running' && usedWords <= budget.words) unfinished.push(running);
      else undecidedReason = `not decided within ${budget.words} words of memory`;
    }
    pendingParts = unfinished;
  }
  return undecidedReason === '' ? { kind: 'holds' } : { kind: 'undecided', reason: undecidedReason };
}
