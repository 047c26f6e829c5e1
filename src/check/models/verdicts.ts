/** Creates and combines the verdicts of models. */
import type { ClientOperation } from '../operation.ts';
import type { DependencyStep } from '../transactions/anomaly.ts';
import { holds } from '../verdict.ts';
import type { ModelVerdict } from './object-model.ts';

/**
 * Creates the verdict for a violation.
 * @param operations that prove it, in any order; duplicates and missing ones are removed
 * @param cycle of transactions that depend on each other
 */
export function createBrokenVerdict(
  anomaly: string,
  why: string,
  operations: Iterable<ClientOperation | undefined>,
  cycle?: readonly DependencyStep[],
): ModelVerdict {
  const uniqueOperations = [...new Set(operations)].filter((operation) => operation !== undefined);
  const sorted = uniqueOperations.sort((a, b) => a.call - b.call);
  return { kind: 'broken', anomaly, why, operations: sorted, ...(cycle === undefined ? {} : { cycle }) };
}

/**
 * The history passes because no read could have contradicted the model.
 * @param note says so, in one sentence
 */
export function createUnreadVerdict(note: string): ModelVerdict {
  return { kind: 'holds', note };
}

/**
 * Combines the verdicts of parts that are checked separately: the first `broken` wins, then the first
 * `undecided`, then the first that holds with a note.
 */
export function judgeEach<Part>(parts: Iterable<Part>, judge: (part: Part) => ModelVerdict): ModelVerdict {
  let verdict: ModelVerdict = holds;
  for (const part of parts) {
    const partVerdict = judge(part);
    if (partVerdict.kind === 'broken') return partVerdict;
    if (verdict.kind === 'holds' && (partVerdict.kind !== 'holds' || verdict.note === undefined))
      verdict = partVerdict;
  }
  return verdict;
}
