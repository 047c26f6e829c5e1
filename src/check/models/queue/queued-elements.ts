/** Pairs each enqueue with the dequeue that returned its element, to know when the element was in the queue. */
import { addToList } from '../../collections.ts';
import type { ClientOperation } from '../../operation.ts';
import { returnPosition } from '../timeline.ts';
import type { DequeuedElement, QueueOperations } from './queue-operations.ts';

/** An element with the operations that enqueued and dequeued it. */
export interface QueuedElement {
  readonly value: string;
  readonly enqueue: ClientOperation;
  /** The dequeue or drain that returned the element; absent if none did. */
  readonly dequeue?: ClientOperation;
  /** The position of the element in the result of a drain. */
  readonly positionInDrain: number;
}

/** Whether no value is enqueued twice, so that the enqueue of each dequeued element is known. */
export function hasUniqueValues({ enqueues }: QueueOperations): boolean {
  return [...enqueues.values()].every(
    (valueEnqueues) => valueEnqueues.filter(({ outcome }) => outcome !== 'failed').length <= 1,
  );
}

/**
 * Matches elements with their enqueues. Equal values are matched in order of their enqueues. This is one of
 * several possible matches, so it can prove that a history is valid, but not that it is invalid.
 */
export function matchElements({
  enqueues,
  dequeued,
  indeterminateDequeues,
}: QueueOperations): readonly QueuedElement[] {
  const dequeuedByValue = new Map<string, DequeuedElement[]>();
  for (const element of [...dequeued].sort(
    (a, b) => returnPosition(a.operation) - returnPosition(b.operation),
  )) {
    addToList(dequeuedByValue, element.value, element);
  }
  const elements: QueuedElement[] = [];
  const remainingElements: QueuedElement[] = [];
  for (const [value, valueEnqueues] of enqueues) {
    const successfulEnqueues = valueEnqueues
      .filter(({ outcome }) => outcome !== 'failed')
      .sort((a, b) => returnPosition(a) - returnPosition(b));
    for (const [rank, enqueue] of successfulEnqueues.entries()) {
      const match = dequeuedByValue.get(value)?.[rank];
      if (match !== undefined)
        elements.push({ value, enqueue, dequeue: match.operation, positionInDrain: match.positionInDrain });
      // An enqueue with an unknown result whose element nobody dequeued can be ignored.
      else if (enqueue.outcome === 'ok') remainingElements.push({ value, enqueue, positionInDrain: 0 });
    }
  }
  return [...elements, ...matchIndeterminateDequeues(remainingElements, indeterminateDequeues)];
}

/**
 * Matches elements that no dequeue returned with dequeues that have unknown results. Matching the oldest elements with
 * the earliest dequeues leaves the most possibilities; a drain can take all remaining elements.
 */
function matchIndeterminateDequeues(
  remainingElements: QueuedElement[],
  indeterminateDequeues: readonly ClientOperation[],
): readonly QueuedElement[] {
  const drainIndex = indeterminateDequeues.findIndex(({ f }) => f === 'drain');
  remainingElements.sort((a, b) => returnPosition(a.enqueue) - returnPosition(b.enqueue));
  return remainingElements.map((element, rank) => {
    const dequeue = indeterminateDequeues[drainIndex < 0 ? rank : Math.min(rank, drainIndex)];
    return dequeue === undefined ? element : { ...element, dequeue };
  });
}

/** Whether the match is possible: no element was dequeued before its enqueue was called. */
export function isMatchPossible(elements: readonly QueuedElement[]): boolean {
  return elements.every((element) => element.enqueue.call < findLatestDequeue(element));
}

/** The position of the earliest event at which the element can have left the queue. */
export function findEarliestDequeue({ dequeue }: QueuedElement): number {
  return dequeue?.call ?? Number.POSITIVE_INFINITY;
}

/** The position of the event by which the element had certainly left the queue. */
export function findLatestDequeue({ dequeue }: QueuedElement): number {
  return dequeue === undefined ? Number.POSITIVE_INFINITY : returnPosition(dequeue);
}
