/** Constructors and combinators for `ModelVerdict`. */
import type { ClientOperation } from '../operation.ts';
import { holds, vacuous } from '../verdict.ts';
import type { DependencyStep, ModelOptions, ModelVerdict, ObjectHistory, Violation } from './object-model.ts';

/**
 * Creates the verdict for a violation.
 * @param operations the evidence, in any order; duplicates and undefined entries are dropped
 * @param cycle for transactions, the dependency cycle
 */
export function createBrokenVerdict(
  anomaly: string,
  why: string,
  operations: Iterable<ClientOperation | undefined>,
  cycle?: readonly DependencyStep[],
): Violation {
  const uniqueOperations = [...new Set(operations)].filter((operation) => operation !== undefined);
  const sorted = uniqueOperations.sort((a, b) => a.call - b.call);
  return { kind: 'broken', anomaly, why, operations: sorted, ...(cycle === undefined ? {} : { cycle }) };
}

/** Creates the verdict for an object of which nothing was observed. It names the key, if there is one. */
export function createVacuousVerdict([first]: ObjectHistory, reason: string): ModelVerdict {
  return vacuous(first?.key === undefined ? reason : `key ${first.key}: ${reason}`);
}

/** Says who answered an operation and when, for a message. */
export function locateOperation(
  operation: ClientOperation,
  { locate }: ModelOptions,
): { readonly who: string; readonly when: string } {
  return locate?.(operation) ?? { who: `process ${operation.process}`, when: `line ${operation.line}` };
}

/**
 * Checks each part and combines the verdicts. Returns the first `broken`, otherwise the first `undecided`,
 * otherwise `holds` with the first note.
 */
export function judgeEach<Part>(parts: Iterable<Part>, judge: (part: Part) => ModelVerdict): ModelVerdict {
  let verdict: ModelVerdict = holds;
  for (const part of parts) {
    const partVerdict = judge(part);
    if (partVerdict.kind === 'broken') return partVerdict;
    // An `undecided` replaces any `holds`, and any verdict replaces a `holds` without a note.
    if (verdict.kind === 'holds' && (partVerdict.kind !== 'holds' || verdict.note === undefined))
      verdict = partVerdict;
  }
  return verdict;
}
