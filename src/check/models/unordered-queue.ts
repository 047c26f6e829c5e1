import { must } from '../../base/lib/assert.ts';
import type { ClientOperation } from '../operation.ts';
import { holds, undecided } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { classifyQueueOperations, type QueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { areEnqueuedBeforeDequeued, hasUniqueValues, matchElements } from './queue/queued-elements.ts';
import { findWronglyEmptyDequeue } from './queue/wrongly-empty.ts';
import { compareReturns, returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * The `unordered-queue` model, as in Knossos. Elements may be dequeued in any order, but at most as often as
 * they were enqueued. A dequeue may report an empty queue only if the queue could have been empty.
 */
export const unorderedQueue = {
  name: 'unordered-queue',
  claim: 'every element that came out had been enqueued, as often as it came out',
  verbs: queueVerbs,
  supportsAbsentOption: true,
  judge: (histories, options) => judgeEach(histories, (operations) => judgeQueue(operations, options)),
} as const satisfies ObjectModel;

function judgeQueue(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const queue = classifyQueueOperations(operations, options);
  const unmatchedVerdict = findUnmatchedDequeue(queue);
  if (unmatchedVerdict !== undefined || queue.emptyDequeues.length === 0) return unmatchedVerdict ?? holds;
  const elements = matchElements(queue);
  const wronglyEmpty = findWronglyEmptyDequeue(elements, queue.emptyDequeues);
  if (hasUniqueValues(queue)) return wronglyEmpty ?? holds;
  // With duplicates, `elements` is one of several matchings: it can prove the history valid, not invalid.
  return wronglyEmpty === undefined && areEnqueuedBeforeDequeued(elements)
    ? holds
    : undecided('values were enqueued more than once, and a dequeue found the queue empty');
}

/**
 * Finds a dequeue with no enqueue to match. In the most lenient order, enqueues take effect at their call and
 * dequeues at their return. So the n-th dequeue of a value to return needs the n-th enqueue of that value, in
 * call order, to have been called before.
 */
export function findUnmatchedDequeue({ dequeued, enqueues }: QueueOperations): ModelVerdict | undefined {
  const dequeuesByValue = new Map<string, ClientOperation[]>();
  const possibleEnqueues = new Map(
    [...enqueues].map(([value, valueEnqueues]) => [
      value,
      valueEnqueues.filter(({ outcome }) => outcome !== 'failed'),
    ]),
  );
  for (const { value, operation } of dequeued.toSorted((a, b) => compareReturns(a.operation, b.operation))) {
    const valueDequeues = dequeuesByValue.get(value) ?? [];
    const matchingEnqueue = possibleEnqueues.get(value)?.[valueDequeues.length];
    valueDequeues.push(operation);
    if (matchingEnqueue === undefined || matchingEnqueue.call > returnPosition(operation))
      return createUnmatchedVerdict(value, enqueues.get(value) ?? [], valueDequeues);
    dequeuesByValue.set(value, valueDequeues);
  }
  return undefined;
}

function createUnmatchedVerdict(
  value: string,
  enqueues: readonly ClientOperation[],
  dequeues: readonly ClientOperation[],
): ModelVerdict {
  const lastDequeue = must(dequeues.at(-1), 'dequeue');
  const operations = [...enqueues, ...dequeues];
  if (enqueues.length === 0)
    return createBrokenVerdict('unexpected', `${value} came out, which nobody had enqueued`, [lastDequeue]);
  if (enqueues.every(({ outcome }) => outcome === 'failed'))
    return createBrokenVerdict('unexpected', `${value} came out although its enqueue had failed`, operations);
  if (dequeues.length > 1) {
    const enqueueCount = enqueues.filter(
      ({ call, outcome }) => outcome !== 'failed' && call < returnPosition(lastDequeue),
    ).length;
    const enqueueTimes = enqueueCount === 1 ? 'once' : `${enqueueCount} times`;
    const why = `${value} came out ${dequeues.length} times, and had been enqueued ${enqueueTimes}`;
    // Keep the evidence short: only the last few enqueues and dequeues.
    return createBrokenVerdict('duplicated', why, [...enqueues.slice(-2), ...dequeues.slice(-3)]);
  }
  return createBrokenVerdict('unexpected', `${value} came out before it was enqueued`, operations);
}
