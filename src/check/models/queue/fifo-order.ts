import { addToList } from '../../collections.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelVerdict } from '../object-model.ts';
import { returnPosition } from '../timeline.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import { findNeverEmpty } from './never-empty.ts';
import type { QueuedElement } from './queued-elements.ts';
import { findEarliestDequeue, findLatestDequeue } from './queued-elements.ts';

/**
 * Finds a FIFO violation in O(n log n), given each element's enqueue and dequeue. The queue is linearizable
 * exactly if no two elements are reordered and no dequeue wrongly found it empty. Checking pairs suffices
 * because real time is an interval order, in which every longer cycle contains a cycle of two.
 *
 * Source: Henzinger, Sezgin, Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013.
 */
export function findDisorder(
  elements: readonly QueuedElement[],
  emptyDequeues: readonly ClientOperation[],
): ModelVerdict | undefined {
  return findOvertaken(elements) ?? findDisorderedDrain(elements) ?? findNeverEmpty(elements, emptyDequeues);
}

/** Finds an element that was still in the queue when an element enqueued after it was dequeued. */
function findOvertaken(elements: readonly QueuedElement[]): ModelVerdict | undefined {
  const byCall = [...elements].sort((a, b) => a.enqueue.call - b.enqueue.call);
  const byReturn = [...elements].sort((a, b) => returnPosition(a.enqueue) - returnPosition(b.enqueue));
  let nextIndex = 0;
  // Among the elements enqueued strictly before the current element, the last to leave the queue.
  let lastDequeued: QueuedElement | undefined;
  for (const element of byCall) {
    for (let candidate = byReturn[nextIndex]; candidate !== undefined; candidate = byReturn[++nextIndex]) {
      if (returnPosition(candidate.enqueue) > element.enqueue.call) break;
      if (lastDequeued === undefined || findEarliestDequeue(candidate) > findEarliestDequeue(lastDequeued))
        lastDequeued = candidate;
    }
    if (lastDequeued !== undefined && findEarliestDequeue(lastDequeued) > findLatestDequeue(element))
      return createOvertakenVerdict(lastDequeued, element);
  }
  return undefined;
}

function createOvertakenVerdict(overtaken: QueuedElement, overtaking: QueuedElement): ModelVerdict {
  const operations = [overtaken.enqueue, overtaking.enqueue, overtaken.dequeue, overtaking.dequeue];
  const order = `${overtaken.value} was enqueued before ${overtaking.value}`;
  return overtaken.dequeue?.outcome === 'ok'
    ? createBrokenVerdict('reordered', `${order} and came out after it`, operations)
    : createBrokenVerdict('lost', `${order}, which came out, and never came out itself`, operations);
}

/** Finds a drain whose result lists two elements in the opposite order of their enqueues. */
function findDisorderedDrain(elements: readonly QueuedElement[]): ModelVerdict | undefined {
  const drains = new Map<ClientOperation, QueuedElement[]>();
  for (const element of elements) {
    if (element.dequeue?.f !== 'drain' || element.dequeue.outcome !== 'ok') continue;
    addToList(drains, element.dequeue, element);
  }
  for (const drainedElements of drains.values()) {
    let oldestBehind: QueuedElement | undefined;
    // Walk the result backward. `oldestBehind` is the first to be enqueued among the elements listed later.
    for (const element of drainedElements.sort((a, b) => b.positionInDrain - a.positionInDrain)) {
      if (oldestBehind !== undefined && returnPosition(oldestBehind.enqueue) < element.enqueue.call)
        return createOvertakenVerdict(oldestBehind, element);
      if (
        oldestBehind === undefined ||
        returnPosition(element.enqueue) < returnPosition(oldestBehind.enqueue)
      )
        oldestBehind = element;
    }
  }
  return undefined;
}
