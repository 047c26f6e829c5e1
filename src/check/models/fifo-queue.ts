import { holds } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { findDisorder } from './queue/fifo-order.ts';
import { classifyQueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { searchQueue } from './queue/queue-search.ts';
import { hasUniqueValues, isMatchPossible, matchElements } from './queue/queued-elements.ts';
import { findUnmatchedDequeue } from './unordered-queue.ts';
import { judgeEach } from './verdicts.ts';

/** Knossos's `fifo-queue`: elements are dequeued in the order in which they were enqueued, each once. */
export const fifoQueue = {
  name: 'fifo-queue',
  claim: 'enqueues and dequeues are linearizable, and elements come out in their order',
  verbs: queueVerbs,
  takesAbsent: true,
  isLikely: () => true,
  judge: (objects, options) => judgeEach(objects, (operations) => judgeQueue(operations, options)),
} as const satisfies ObjectModel;

function judgeQueue(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const queue = classifyQueueOperations(operations, options);
  const unmatched = findUnmatchedDequeue(queue.dequeued, queue.enqueues);
  if (unmatched !== undefined) return unmatched;
  const elements = matchElements(queue);
  const disorder = findDisorder(elements, queue.emptyDequeues);
  if (hasUniqueValues(queue)) return disorder ?? holds;
  return disorder === undefined && isMatchPossible(elements)
    ? holds
    : searchQueue(operations, queue, options.budget);
}
