import { addToList } from '../../collections.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelVerdict } from '../object-model.ts';
import { returnPosition } from '../timeline.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import { findNeverEmpty } from './never-empty.ts';
import type { QueuedElement } from './queued-elements.ts';
import { findEarliestDequeue, findLatestDequeue } from './queued-elements.ts';

/**
 * Finds a violation of FIFO order, in a history in which the enqueue of each element is known. The queue is linearizable
 * if and only if no two elements were reordered, and every dequeue that found it empty has a moment at which no element
 * was certainly in the queue. Comparing pairs is sufficient: enqueues and dequeues are interval orders, in which every
 * longer cycle contains a cycle of two elements. O(n log n).
 *
 * Source: Henzinger, Sezgin, Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013.
 */
export function findDisorder(
  elements: readonly QueuedElement[],
  emptyDequeues: readonly ClientOperation[],
): ModelVerdict | undefined {
  return findOvertaken(elements) ?? findDisorderedDrain(elements) ?? findNeverEmpty(elements, emptyDequeues);
}

/** Finds an element that was dequeued after one that had been enqueued later, or never. */
function findOvertaken(elements: readonly QueuedElement[]): ModelVerdict | undefined {
  const byCall = [...elements].sort((a, b) => a.enqueue.call - b.enqueue.call);
  const byEnd = [...elements].sort((a, b) => returnPosition(a.enqueue) - returnPosition(b.enqueue));
  let nextIndex = 0;
  let lastDequeued: QueuedElement | undefined;
  for (const element of byCall) {
    for (let candidate = byEnd[nextIndex]; candidate !== undefined; candidate = byEnd[++nextIndex]) {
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

/**
 * A drain dequeues elements one after the other: none of them may have been enqueued before one that it took
 * earlier.
 */
function findDisorderedDrain(elements: readonly QueuedElement[]): ModelVerdict | undefined {
  const drains = new Map<ClientOperation, QueuedElement[]>();
  for (const element of elements) {
    if (element.dequeue?.f !== 'drain' || element.dequeue.outcome !== 'ok') continue;
    addToList(drains, element.dequeue, element);
  }
  for (const elements of drains.values()) {
    let earliestEnqueued: QueuedElement | undefined;
    for (const element of elements.sort((a, b) => b.positionInDrain - a.positionInDrain)) {
      if (earliestEnqueued !== undefined && returnPosition(earliestEnqueued.enqueue) < element.enqueue.call)
        return createOvertakenVerdict(earliestEnqueued, element);
      if (
        earliestEnqueued === undefined ||
        returnPosition(element.enqueue) < returnPosition(earliestEnqueued.enqueue)
      )
        earliestEnqueued = element;
    }
  }
  return undefined;
}
