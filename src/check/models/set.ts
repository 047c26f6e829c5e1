/** The grow-only set models that allow stale reads but no lost elements: `set`, `set-full` and `g-set`. */
import { holds } from '../verdict.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { SetRead } from './set-history.ts';
import { findFirstProofs, SetHistory } from './set-history.ts';
import { returnPosition } from './timeline.ts';
import { createBrokenVerdict, createUnreadVerdict, judgeEach } from './verdicts.ts';

/**
 * After Jepsen's `set` checker: the last read must contain every successfully added element, and no element
 * that was never added. Earlier reads are ignored.
 */
export const set = {
  name: 'set',
  claim: 'the last read has every element that was added, and no other',
  verbs: ['add', 'read'],
  isDefaultFor(operations) {
    // Fits a history that is never read, or that ends with its only read.
    const reads = operations.filter(({ f, output }) => f === 'read' && output !== undefined);
    const [read] = reads;
    if (read === undefined) return true;
    const followsAllAdds = operations.every(({ f, call }) => f === 'read' || call < read.call);
    return reads.length === 1 && followsAllAdds && Array.isArray(read.output);
  },
  judge: (objects) => judgeEach(objects, judgeLastRead),
} as const satisfies ObjectModel;

function judgeLastRead(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations);
  const [lastRead] = [...history.reads].sort((a, b) => returnPosition(b) - returnPosition(a));
  if (lastRead === undefined)
    return createUnreadVerdict('the set was never read, so nothing shows what it kept');
  const { elements, unexpected } = history.parseRead(lastRead);
  for (const [element, adds] of history.adds.entries()) {
    const successfulAdd = adds.find(({ outcome }) => outcome === 'ok');
    if (successfulAdd === undefined || elements.has(element)) continue;
    const why = `${history.formatElement(element)} was added, and the last read does not have it`;
    return createBrokenVerdict('lost', why, [successfulAdd, lastRead]);
  }
  if (unexpected === undefined) return holds;
  const why = `the last read has ${JSON.stringify(unexpected)}, which nobody asked to be added`;
  return createBrokenVerdict('unexpected', why, [lastRead]);
}

/**
 * After Jepsen's `set-full` checker: once an element has been added or read, it must not be lost. Stale reads
 * are allowed; `linearizable-set` forbids them. Unlike in Jepsen, reading an element that was never added is
 * a violation.
 */
export const setFull = {
  name: 'set-full',
  claim: 'no element that was added is lost; reads may find it late',
  verbs: ['add', 'read'],
  isDefaultFor: (operations) => operations.some(({ f, output }) => f === 'read' && Array.isArray(output)),
  judge: (objects) => judgeEach(objects, judgeElements),
} as const satisfies ObjectModel;

/** The same checker under the name of Maelstrom's `g-set` workload. */
export const gSet = { ...setFull, name: 'g-set', isDefaultFor: () => false } as const satisfies ObjectModel;

function judgeElements(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations);
  const reads = history.reads.map((operation) => history.parseRead(operation));
  for (const read of reads) {
    const violation = history.findViolation(read);
    if (violation !== undefined) return violation;
  }
  let survivingCount = 0;
  for (const [element, provenBy] of findFirstProofs(history, reads).entries()) {
    const add = history.firstAdd(element);
    const lastRead = findLastRead(reads, add.call);
    if (lastRead?.elements.has(element) === true) survivingCount++;
    else if (
      lastRead !== undefined &&
      provenBy !== undefined &&
      returnPosition(provenBy) < lastRead.operation.call
    ) {
      const why = `${history.formatElement(element)} was there, and the last read does not have it`;
      return createBrokenVerdict('lost', why, [add, provenBy, lastRead.operation]);
    }
  }
  return survivingCount > 0
    ? holds
    : createUnreadVerdict('no read found an element that was added, and none had to');
}

/** Returns the latest-called read among the reads that returned after event `addCall`. */
function findLastRead(reads: readonly SetRead[], addCall: number): SetRead | undefined {
  return reads.findLast(({ operation }) => returnPosition(operation) > addCall);
}
