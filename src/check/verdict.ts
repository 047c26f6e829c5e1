/** The verdict that every checker returns, and the witness of a violation in a history. */
import type { History, Operation } from './history/history.ts';
import { operationAt } from './history/history.ts';

/**
 * The result of a checker. `broken` has a witness: a proof that a reader can follow by hand. `undecided` means that
 * the search exceeded its budget, or that the recording lacks information.
 */
export type Verdict<Witness> =
  | { readonly kind: 'holds' }
  | { readonly kind: 'broken'; readonly witness: Witness }
  | Undecided;

export interface Undecided {
  readonly kind: 'undecided';
  readonly reason: string;
  /** True if nothing happened to which the expectation applies. */
  readonly vacuous?: true;
}

export const holds: { readonly kind: 'holds' } = Object.freeze({ kind: 'holds' });

export function broken<Witness>(witness: Witness): Verdict<Witness> {
  return { kind: 'broken', witness };
}

export function undecided(reason: string): Undecided {
  return { kind: 'undecided', reason };
}

/** Undecided, because nothing happened to which the expectation applies. */
export function vacuous(reason: string): Undecided {
  return { kind: 'undecided', reason, vacuous: true };
}

/** Combines the verdicts of several parts: the first `broken`, or else the first `undecided`, or else `holds`. */
export function mergeVerdicts<Witness>(verdicts: Iterable<Verdict<Witness>>): Verdict<Witness> {
  let merged: Verdict<Witness> = holds;
  for (const verdict of verdicts) {
    if (verdict.kind === 'broken') return verdict;
    if (verdict.kind === 'undecided' && merged.kind === 'holds') merged = verdict;
  }
  return merged;
}

/** The proof that a history violates a model. */
export interface HistoryWitness {
  /** One sentence. */
  readonly why: string;
  /** The usual name in one or two words, such as `stale read`. */
  readonly anomaly?: string;
  /** Operations that contradict each other, by their calls; as few as could be found. */
  readonly operations: readonly Operation[];
  /** The longest legal order of the key's operations that the search found; undefined if it was decided without one. */
  readonly longest?: readonly Operation[];
}

export function createHistoryWitness(history: History, why: string, ids: Iterable<number>): HistoryWitness {
  return { why, operations: Array.from(ids, (id) => operationAt(history, id)) };
}
