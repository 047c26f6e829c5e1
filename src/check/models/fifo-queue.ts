import { holds } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { findFifoViolation } from './queue/fifo-order.ts';
import { classifyQueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { searchQueue } from './queue/queue-search.ts';
import { areEnqueuedBeforeDequeued, hasUniqueValues, matchElements } from './queue/queued-elements.ts';
import { findUnmatchedDequeue } from './unordered-queue.ts';
import { judgeEach } from './verdicts.ts';

/** The `fifo-queue` model, as in Knossos: each element is dequeued at most once, in enqueue order. */
export const fifoQueue = {
  name: 'fifo-queue',
  claim: 'enqueues and dequeues are linearizable, and elements come out in their order',
  verbs: queueVerbs,
  supportsAbsentOption: true,
  autoDetect: 'by-verbs',
  judge: (histories, options) => judgeEach(histories, (operations) => judgeQueue(operations, options)),
} as const satisfies ObjectModel;

/** Checks one queue directly if possible. Duplicate values make that ambiguous, and may require a search. */
function judgeQueue(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const queue = classifyQueueOperations(operations, options);
  const unmatchedDequeue = findUnmatchedDequeue(queue);
  if (unmatchedDequeue !== undefined) return unmatchedDequeue;
  const elements = matchElements(queue);
  const orderViolation = findFifoViolation(elements, queue.emptyDequeues);
  if (hasUniqueValues(queue)) return orderViolation ?? holds;
  // With duplicates, `elements` is one of several matchings: it can prove the history valid, not invalid.
  return orderViolation === undefined && areEnqueuedBeforeDequeued(elements)
    ? holds
    : searchQueue(operations, queue, options.budget);
}
