import { holds } from '../verdict.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { classifyQueueOperations, queueVerbs } from './queue/queue-operations.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * Jepsen's `total-queue` checker: every element that was enqueued is dequeued, in any order, and no other is.
 * For queues that are drained at the end. An element may be dequeued more than once, as in queues that deliver
 * again until they get an acknowledgement. An element whose enqueue failed or has an unknown result may be
 * dequeued. Only dequeues with a known result count.
 */
export const totalQueue = {
  name: 'total-queue',
  claim: 'every element that was enqueued came out, at least once, and no other',
  verbs: queueVerbs,
  takesAbsent: true,
  isLikely: (operations) => operations.some(({ f }) => f === 'drain'),
  judge: (objects, options) => judgeEach(objects, (operations) => judgeTotals(operations, options)),
} as const satisfies ObjectModel;

function judgeTotals(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const { enqueues, dequeued, indeterminateDequeues } = classifyQueueOperations(operations, options);
  const dequeueCounts = new Map<string, number>();
  for (const { value, operation } of dequeued) {
    if (!enqueues.has(value))
      return createBrokenVerdict('unexpected', `${value} came out, which nobody had enqueued`, [operation]);
    dequeueCounts.set(value, (dequeueCounts.get(value) ?? 0) + 1);
  }
  for (const [value, valueEnqueues] of enqueues) {
    const successfulEnqueues = valueEnqueues.filter(({ outcome }) => outcome === 'ok');
    const times = dequeueCounts.get(value) ?? 0;
    // Each dequeue accounts for one enqueue, so the next one is the first without a dequeue.
    const lost = successfulEnqueues[times];
    if (lost === undefined) continue;
    const doubt = indeterminateDequeues.length === 0 ? '' : ', unless a dequeue without an answer took it';
    const why =
      times === 0
        ? `${value} was enqueued and never came out${doubt}`
        : `${value} was enqueued ${successfulEnqueues.length} times and came out ${times} times${doubt}`;
    return createBrokenVerdict('lost', why, [lost]);
  }
  const repeated = [...dequeueCounts].filter(([value, times]) => times > (enqueues.get(value)?.length ?? 0));
  const [example] = repeated;
  if (example === undefined) return holds;
  const [value, times] = example;
  const otherElements = repeated.length === 1 ? '' : `, and ${repeated.length - 1} more did so`;
  return {
    kind: 'holds',
    note: `${value} came out ${times} times, more often than it went in${otherElements} (--model unordered-queue forbids that)`,
  };
}
