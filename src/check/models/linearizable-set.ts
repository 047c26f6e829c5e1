import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { SetRead } from './set-history.ts';
import { findFirstProofs, SetHistory } from './set-history.ts';
import { returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/** Knossos's `set`, and Jepsen's `set-full` with `:linearizable? true`. */
export const linearizableSet = {
  name: 'linearizable-set',
  claim: 'adds to the set and reads of all of it are linearizable',
  verbs: ['add', 'read'],
  isLikely: () => false,
  judge: (objects) => judgeEach(objects, judgeSet),
} as const satisfies ObjectModel;

/** An element that was certainly in the set, and the operation that first proves it. */
interface KnownElement {
  readonly element: number;
  readonly provenBy: ClientOperation;
}

/**
 * Reads and adds can be put in order if and only if two conditions hold. Of any two reads, one contains all
 * elements of the other. And each read has a moment after the calls of all adds whose elements it contains, and
 * before any missing element was known to be in the set.
 */
function judgeSet(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations.filter(({ outcome }) => outcome !== 'failed'));
  const reads = history.reads.map((operation) => history.read(operation));
  for (const read of reads) {
    const violation = history.findViolation(read);
    if (violation !== undefined) return violation;
  }
  const provenElements = findFirstProofs(history, reads)
    .flatMap((provenBy, element): readonly KnownElement[] =>
      provenBy === undefined ? [] : [{ element, provenBy }],
    )
    .sort((a, b) => returnPosition(a.provenBy) - returnPosition(b.provenBy));
  const firstMissing = reads.map(({ elements }) =>
    provenElements.find(({ element }) => !elements.has(element)),
  );
  for (const [index, read] of reads.entries()) {
    const missingElement = firstMissing[index];
    if (missingElement !== undefined && returnPosition(missingElement.provenBy) < read.operation.call)
      return createMissingVerdict(history, read, missingElement, reads);
  }
  for (const [index, read] of reads.entries()) {
    const missingElement = firstMissing[index];
    const latestElement = read.elements.largest;
    if (
      missingElement !== undefined &&
      latestElement >= 0 &&
      returnPosition(missingElement.provenBy) < history.firstAdd(latestElement).call
    )
      return createOrderVerdict(history, read, missingElement, latestElement);
  }
  return findDisagreement(history, reads) ?? holds;
}

/** Names the anomaly of a read that lacks a known element: lost, stale or resurrected, depending on other reads. */
function createMissingVerdict(
  history: SetHistory,
  { operation }: SetRead,
  { element, provenBy }: KnownElement,
  reads: readonly SetRead[],
): ModelVerdict {
  const name = history.formatElement(element);
  const add = history.firstAdd(element);
  const readsWithElement = reads
    .filter(({ elements }) => elements.has(element))
    .map((read) => read.operation);
  const laterRead = readsWithElement.find(({ call }) => call > operation.call);
  const earlierRead = readsWithElement.find((read) => returnPosition(read) < operation.call);
  if (laterRead === undefined)
    return createBrokenVerdict('lost', `${name} was there, and reads no longer have it`, [
      add,
      provenBy,
      operation,
    ]);
  if (earlierRead === undefined)
    return createBrokenVerdict('stale read', `${name} had been added, and a read does not have it`, [
      add,
      provenBy,
      operation,
    ]);
  const why = `${name} was read, then it was missing, then it was there again`;
  return createBrokenVerdict('resurrected', why, [add, earlierRead, operation, laterRead]);
}

function createOrderVerdict(
  history: SetHistory,
  { operation }: SetRead,
  { element, provenBy }: KnownElement,
  latest: number,
): ModelVerdict {
  const missingName = history.formatElement(element);
  const presentName = history.formatElement(latest);
  const why = `a read has ${presentName} and lacks ${missingName}, which was in the set before the add of ${presentName} was called`;
  const adds = [history.firstAdd(element), history.firstAdd(latest)];
  return createBrokenVerdict('not linearizable', why, [...adds, provenBy, operation]);
}

/** Finds two reads, each of which has an element that the other lacks. */
function findDisagreement(history: SetHistory, reads: readonly SetRead[]): ModelVerdict | undefined {
  const bySize = [...reads].sort((a, b) => a.elements.size - b.elements.size);
  for (const [index, read] of bySize.entries()) {
    const smaller = bySize[index - 1];
    const extraElement = smaller?.elements.findExtra(read.elements) ?? -1;
    if (smaller === undefined || extraElement < 0) continue;
    const missingElement = read.elements.findExtra(smaller.elements);
    const why = `one read has ${history.formatElement(extraElement)} and not ${history.formatElement(missingElement)}, another the other way round`;
    const adds = [history.firstAdd(extraElement), history.firstAdd(missingElement)];
    return createBrokenVerdict('not linearizable', why, [...adds, smaller.operation, read.operation]);
  }
  return undefined;
}
