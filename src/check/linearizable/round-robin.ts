/** Runs the searches of many keys round-robin, within one budget. */
import { must } from '../../lib/assert.ts';
import type { Specification } from '../specification/specification.ts';
import { Search } from './search.ts';
import type { SubHistory } from './sub-history.ts';

/**
 * Limits of a check, for all keys together. Steps instead of time, so that the same history always gets the
 * same verdict.
 */
export interface Budget {
  readonly steps: number;
  /** Words of four bytes, for the visited pairs. */
  readonly words: number;
}

/** Enough for a few seconds, and 256 MiB. */
export const defaultBudget: Budget = { steps: 100_000_000, words: 1 << 26 };

/** The result of searching all parts of a history. */
export type SearchResult =
  | { readonly kind: 'holds' }
  | {
      readonly kind: 'broken';
      /** Index of the part that is not linearizable. */
      readonly part: number;
      /** The event that no order got past. */
      readonly furthest: number;
    }
  | { readonly kind: 'undecided'; readonly reason: string };

/** Steps that each part gets in the first round, and at most in any later one. */
const FIRST_SLICE = 4096;
const MAX_SLICE = 1 << 20;

interface RunningSearch {
  readonly part: number;
  readonly search: Search;
}

/**
 * Searches the parts of a history in rounds. Each round gives every undecided part twice as many steps, so that a part
 * with an exponential search does not delay the refutation of another. Parts that are decided in the first round keep
 * no memory.
 */
export function searchRoundRobin(
  parts: readonly SubHistory[],
  specification: Specification,
  budget: Budget,
): SearchResult {
  let undecidedParts: readonly (RunningSearch | number)[] = parts.map((_, part) => part);
  let remainingSteps = budget.steps;
  let undecidedReason = '';
  for (let slice = FIRST_SLICE; undecidedParts.length > 0; slice = Math.min(slice * 2, MAX_SLICE)) {
    const unfinished: RunningSearch[] = [];
    let words = 0;
    for (const undecidedPart of undecidedParts) {
      if (remainingSteps <= 0)
        return { kind: 'undecided', reason: `not decided within ${budget.steps} steps` };
      const running =
        typeof undecidedPart === 'number'
          ? startSearch(parts, undecidedPart, specification, budget)
          : undecidedPart;
      const turnSteps = Math.min(remainingSteps, slice);
      const state = running.search.run(turnSteps);
      const { search, part } = running;
      if (state === 'broken') return { kind: state, part, furthest: search.furthest };
      if (state === 'holds') continue;
      remainingSteps -= turnSteps;
      words += search.words;
      if (state === 'running' && words <= budget.words) unfinished.push(running);
      else undecidedReason = `not decided within ${budget.words} words of memory`;
    }
    undecidedParts = unfinished;
  }
  return undecidedReason === '' ? { kind: 'holds' } : { kind: 'undecided', reason: undecidedReason };
}

function startSearch(
  parts: readonly SubHistory[],
  part: number,
  specification: Specification,
  budget: Budget,
): RunningSearch {
  const subHistory = must(parts[part], 'part of a history');
  return { part, search: new Search(subHistory, specification, { maxWords: budget.words }) };
}
