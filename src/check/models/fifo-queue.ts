import { holds } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { findDisorder } from './queue/fifo-order.ts';
import { classifyQueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { searchQueue } from './queue/queue-search.ts';
import { hasUniqueValues, isMatchPossible, matchElements } from './queue/queued-elements.ts';
import { findUnmatchedDequeue } from './unordered-queue.ts';
import { judgeEach } from './verdicts.ts';

/** The `fifo-queue` model, as in Knossos: each element is dequeued at most once, in enqueue order. */
export const fifoQueue = {
  name: 'fifo-queue',
  claim: 'enqueues and dequeues are linearizable, and elements come out in their order',
  verbs: queueVerbs,
  takesAbsent: true,
  isDefaultFor: () => true,
  judge: (objects, options) => judgeEach(objects, (operations) => judgeQueue(operations, options)),
} as const satisfies ObjectModel;

/** Checks one queue directly if possible. Duplicate values make that ambiguous, and may require a search. */
function judgeQueue(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const queue = classifyQueueOperations(operations, options);
  const unmatchedVerdict = findUnmatchedDequeue(queue.dequeued, queue.enqueues);
  if (unmatchedVerdict !== undefined) return unmatchedVerdict;
  const elements = matchElements(queue);
  const orderViolation = findDisorder(elements, queue.emptyDequeues);
  if (hasUniqueValues(queue)) return orderViolation ?? holds;
  // With duplicates, `elements` is only one of several matchings: it can prove the history valid, but not
  // invalid.
  return orderViolation === undefined && isMatchPossible(elements)
    ? holds
    : searchQueue(operations, queue, options.budget);
}
