import { formatCount } from '../../base/lib/words.ts';
import { holds } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { classifyQueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * The `total-queue` model, after Jepsen's checker, for tests that drain the queue at the end. Every
 * successfully enqueued element must be dequeued, in any order, and nothing may be dequeued without an
 * attempted enqueue. Duplicates are allowed, as with at-least-once delivery. Dequeues with an unknown outcome
 * do not count.
 */
export const totalQueue = {
  name: 'total-queue',
  claim: 'every element that was enqueued came out, at least once, and no other',
  verbs: queueVerbs,
  supportsAbsentOption: true,
  autoDetect: (operations) => operations.some(({ f }) => f === 'drain'),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeTotals(operations, options)),
} as const satisfies ObjectModel;

function judgeTotals(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const {
    enqueues: enqueuesByValue,
    dequeued,
    indeterminateDequeues,
  } = classifyQueueOperations(operations, options);
  const dequeueCounts = new Map<string, number>();
  for (const { value, operation } of dequeued) {
    if (!enqueuesByValue.has(value))
      return createBrokenVerdict('unexpected', `${value} came out, which nobody had enqueued`, [operation]);
    dequeueCounts.set(value, (dequeueCounts.get(value) ?? 0) + 1);
  }
  for (const [value, valueEnqueues] of enqueuesByValue) {
    const successfulEnqueues = valueEnqueues.filter(({ outcome }) => outcome === 'ok');
    const dequeueCount = dequeueCounts.get(value) ?? 0;
    // Each dequeue accounts for one enqueue, so any enqueue beyond the count was lost.
    const lostEnqueue = successfulEnqueues[dequeueCount];
    if (lostEnqueue === undefined) continue;
    const caveat = indeterminateDequeues.length === 0 ? '' : ', unless a dequeue without an answer took it';
    const why =
      dequeueCount === 0
        ? `${value} was enqueued and never came out${caveat}`
        : `${value} was enqueued ${successfulEnqueues.length} times and came out ${dequeueCount} times${caveat}`;
    return createBrokenVerdict('lost', why, [lostEnqueue]);
  }
  // Duplicates are legal, but worth a note.
  const duplicates = [...dequeueCounts].filter(
    ([value, dequeueCount]) => dequeueCount > (enqueuesByValue.get(value)?.length ?? 0),
  );
  const [example] = duplicates;
  if (example === undefined) return holds;
  const [value, dequeueCount] = example;
  const otherElements =
    duplicates.length === 1 ? '' : `, as did ${formatCount(duplicates.length - 1, 'other element')}`;
  return {
    kind: 'holds',
    note: `${value} came out ${dequeueCount} times, more often than it went in${otherElements} (--model unordered-queue forbids that)`,
  };
}
