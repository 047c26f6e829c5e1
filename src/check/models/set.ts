/** The grow-only set models that allow stale reads but no lost elements: `set` and `set-full`. */

import { findMax } from '../collections.ts';
import { holds } from '../verdict.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { findFirstProofs, SetHistory } from './set-history.ts';
import { compareReturns, returnPosition } from './timeline.ts';
import { createBrokenVerdict, createVacuousVerdict, judgeEach } from './verdicts.ts';

/**
 * After Jepsen's `set` checker: the last read must contain every successfully added element, and no element
 * that was never added. Earlier reads are ignored.
 */
export const set = {
  name: 'set',
  claim: 'the last read has every element that was added, and no other',
  verbs: ['add', 'read'],
  autoDetect(operations) {
    // Fits a history that is never read, or that ends with its only read.
    const reads = operations.filter(({ f, output }) => f === 'read' && output !== undefined);
    const [read] = reads;
    if (read === undefined) return true;
    const followsAllAdds = operations.every(({ f, call }) => f === 'read' || call < read.call);
    return reads.length === 1 && followsAllAdds && Array.isArray(read.output);
  },
  judge: (histories) => judgeEach(histories, judgeLastRead),
} as const satisfies ObjectModel;

function judgeLastRead(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations);
  const lastRead = findMax(history.reads, compareReturns);
  if (lastRead === undefined)
    return createVacuousVerdict(operations, 'the set was never read, so nothing shows what it kept');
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
  autoDetect: (operations) => operations.some(({ f, output }) => f === 'read' && Array.isArray(output)),
  judge: (histories) => judgeEach(histories, judgeElements),
} as const satisfies ObjectModel;

function judgeElements(operations: ObjectHistory): ModelVerdict {
  const history = new SetHistory(operations);
  const reads = history.reads.map((operation) => history.parseRead(operation));
  for (const read of reads) {
    const violation = history.findViolation(read);
    if (violation !== undefined) return violation;
  }
  let survivingCount = 0;
  // `provenBy` is the first add or read that showed the element to be in the set.
  for (const [element, provenBy] of findFirstProofs(history, reads).entries()) {
    const add = history.firstAdd(element);
    const lastRead = reads.findLast(({ operation }) => returnPosition(operation) > add.call);
    if (lastRead === undefined) continue;
    if (lastRead.elements.has(element)) survivingCount++;
    else if (provenBy !== undefined && returnPosition(provenBy) < lastRead.operation.call) {
      const why = `${history.formatElement(element)} was there, and the last read does not have it`;
      return createBrokenVerdict('lost', why, [add, provenBy, lastRead.operation]);
    }
  }
  return survivingCount > 0
    ? holds
    : createVacuousVerdict(
        operations,
        'no read began after a successful add, so a lost element could not show',
      );
}
