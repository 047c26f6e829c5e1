import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { findFirstProofs, NO_ELEMENT, SetHistory, type SetRead } from './set-history.ts';
import { returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * The `linearizable-set` model: a grow-only set. Matches Knossos's `set` and Jepsen's `set-full` with
 * `:linearizable? true`.
 */
export const linearizableSet = {
  name: 'linearizable-set',
  claim: 'adds to the set and reads of all of it are linearizable',
  verbs: ['add', 'read'],
  judge: (histories) => judgeEach(histories, judgeSet),
} as const satisfies ObjectModel;

/** An element that was definitely added, and the first operation to prove it. */
interface KnownElement {
  /** Elements are numbered in the order of their first add. */
  readonly element: number;
  readonly provenBy: ClientOperation;
}

/**
 * Checks one set without a search. The history is linearizable exactly if (1) the reads form a chain under
 * inclusion, and (2) each read has an instant after the adds of all its elements were called, but before any
 * element it lacks was known to be in the set.
 */
function judgeSet(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations.filter(({ outcome }) => outcome !== 'failed'));
  const reads = history.reads.map((operation) => history.parseRead(operation));
  for (const read of reads) {
    const violation = history.findViolation(read);
    if (violation !== undefined) return violation;
  }
  const provenElements = findFirstProofs(history, reads)
    .flatMap((provenBy, element): readonly KnownElement[] =>
      provenBy === undefined ? [] : [{ element, provenBy }],
    )
    .sort((a, b) => returnPosition(a.provenBy) - returnPosition(b.provenBy));
  // Each read with the missing element that was known to be in the set earliest.
  const incompleteReads = reads.flatMap((read) => {
    const missing = provenElements.find(({ element }) => !read.elements.has(element));
    return missing === undefined ? [] : [{ read, missing, knownAt: returnPosition(missing.provenBy) }];
  });
  // Condition 2 fails if the missing element was in the set before the read was called...
  for (const { read, missing, knownAt } of incompleteReads)
    if (knownAt < read.operation.call) return createMissingVerdict(history, read, missing, reads);
  // ...or before the add of one of the read's own elements was called.
  for (const { read, missing, knownAt } of incompleteReads) {
    const { lastAdded } = read.elements;
    if (lastAdded !== NO_ELEMENT && knownAt < history.firstAdd(lastAdded).call)
      return createOrderVerdict(history, read, missing, lastAdded);
  }
  // Condition 1 comes last, because its counterexamples are the hardest to read.
  return findDisagreement(history, reads) ?? holds;
}

/** Reports a read that lacks a known element as lost, stale or resurrected, depending on the other reads. */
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
  const evidence = [add, provenBy, operation];
  if (laterRead === undefined)
    return createBrokenVerdict('lost', `${name} was there, and reads no longer have it`, evidence);
  if (earlierRead === undefined)
    return createBrokenVerdict('stale read', `${name} had been added, and a read does not have it`, evidence);
  const why = `${name} was read, then it was missing, then it was there again`;
  return createBrokenVerdict('resurrected', why, [add, earlierRead, operation, laterRead]);
}

/** Reports a read that contains `presentElement` but lacks an element that was in the set before it. */
function createOrderVerdict(
  history: SetHistory,
  { operation }: SetRead,
  { element, provenBy }: KnownElement,
  presentElement: number,
): ModelVerdict {
  const missingName = history.formatElement(element);
  const presentName = history.formatElement(presentElement);
  const why = `a read has ${presentName} and lacks ${missingName}, which was in the set before the add of ${presentName} was called`;
  const adds = [history.firstAdd(element), history.firstAdd(presentElement)];
  return createBrokenVerdict('not linearizable', why, [...adds, provenBy, operation]);
}

/** Finds two reads where neither is a subset of the other. */
function findDisagreement(history: SetHistory, reads: readonly SetRead[]): ModelVerdict | undefined {
  const bySize = [...reads].sort((a, b) => a.elements.size - b.elements.size);
  // In a chain, each read is a subset of the next larger one, so comparing neighbors suffices.
  for (const [index, read] of bySize.entries()) {
    const smallerRead = bySize[index - 1];
    const extraElement = smallerRead?.elements.findExtra(read.elements) ?? NO_ELEMENT;
    if (smallerRead === undefined || extraElement === NO_ELEMENT) continue;
    const missingElement = read.elements.findExtra(smallerRead.elements);
    const why = `one read has ${history.formatElement(extraElement)} and not ${history.formatElement(missingElement)}, another the other way round`;
    const adds = [history.firstAdd(extraElement), history.firstAdd(missingElement)];
    return createBrokenVerdict('not linearizable', why, [...adds, smallerRead.operation, read.operation]);
  }
  return undefined;
}
