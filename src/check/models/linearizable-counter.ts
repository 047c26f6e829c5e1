import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { getAmount, getInitialValue, getReadValue, judgeReads } from './counter.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { SearchedObject } from './search/search-objects.ts';
import { searchObjects } from './search/search-objects.ts';
import { createTimeline, findFirstToReturn, returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/** A linearizable counter: each read returns the exact value at one moment between its call and its end. */
export const linearizableCounter = {
  name: 'linearizable-counter',
  claim: 'adds to the counter and its reads are linearizable',
  verbs: ['add', 'increment', 'decrement', 'read'],
  initial: 'a number',
  isLikely: () => false,
  judge(objects, options) {
    // Checking the bounds of each read is fast, and explains a fault better than the search does.
    const bounded = judgeEach(objects, (operations) => judgeReads(operations, options));
    if (bounded.kind === 'broken') return bounded;
    const counted = judgeEach(objects.filter(hasSingleAmount), (operations) =>
      judgeSingleAmount(operations, options),
    );
    if (counted.kind === 'broken') return counted;
    const remainingObjects = objects.filter((operations) => !hasSingleAmount(operations));
    return searchObjects(remainingObjects, createCounter(options), options.budget);
  },
} as const satisfies ObjectModel;

function createCounter(options: ModelOptions): SearchedObject<number> {
  const isRead = ({ f }: ClientOperation): boolean => f === 'read';
  return {
    initial: getInitialValue(options),
    step(state, operation) {
      if (!isRead(operation)) return state + getAmount(operation);
      return (getReadValue(operation) ?? state) === state ? state : undefined;
    },
    formatState: String,
    isRead,
    describeEffect: (operation) => getAmount(operation),
    // The value of a read depends on all adds.
    listRequired: (operation) => (isRead(operation) ? ['adds'] : []),
    listProvided: (operation) => (isRead(operation) ? [] : ['adds']),
  };
}

/** Whether all adds have the same amount, so that only their number matters. Such histories need no search. */
function hasSingleAmount(operations: ObjectHistory): boolean {
  return new Set(listAdds(operations).map(getAmount)).size <= 1;
}

function listAdds(operations: ObjectHistory): ObjectHistory {
  return operations.filter(
    (operation) => operation.f !== 'read' && operation.outcome !== 'failed' && getAmount(operation) !== 0,
  );
}

/**
 * Checks a counter whose reads are known to be within their bounds. Simulates a counter in which each add takes effect as
 * late as possible: when it ends, or when a read that ends requires one more. In that case the add with the earliest end
 * is chosen. So this counter is always as low as possible. A read is stale if its value is lower than the counter was at
 * its call.
 */
function judgeSingleAmount(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const [step] = listAdds(operations);
  const amount = step === undefined ? 1 : getAmount(step);
  const pending = new Set<ClientOperation>();
  /** For each read, the number of adds that had taken effect when it was called. */
  const stepsAtCall = new Map<ClientOperation, number>();
  let steps = 0;
  for (const { operation, isCall } of createTimeline(operations)) {
    if (operation.f !== 'read') {
      if (isCall && getAmount(operation) !== 0) pending.add(operation);
      else if (!isCall && pending.delete(operation)) steps++;
      continue;
    }
    if (isCall) stepsAtCall.set(operation, steps);
    const value = isCall ? undefined : getReadValue(operation);
    if (value === undefined) continue;
    const requiredSteps = (value - getInitialValue(options)) / amount;
    if (!Number.isInteger(requiredSteps))
      return createBrokenVerdict(
        'unexpected value',
        `a read returned ${value}, and all adds are of ${amount}`,
        [operation],
      );
    if (requiredSteps < (stepsAtCall.get(operation) ?? 0))
      return createStaleReadVerdict(operations, operation, amount);
    for (; steps < requiredSteps; steps++) {
      const nextAdd = findFirstToReturn(pending);
      if (nextAdd !== undefined) pending.delete(nextAdd);
    }
  }
  return holds;
}

/** The witness: the stale read, and the earlier read and adds that prove the highest value. */
function createStaleReadVerdict(
  operations: ObjectHistory,
  read: ClientOperation,
  amount: number,
): ModelVerdict {
  const endedOperations = operations.filter((operation) => returnPosition(operation) < read.call);
  const listAddsAfter = (earlierRead: ClientOperation): ObjectHistory =>
    listAdds(endedOperations).filter(({ call }) => call > returnPosition(earlierRead));
  const countStepsAfter = (earlierRead: ClientOperation): number =>
    (getReadValue(earlierRead) ?? 0) / amount + listAddsAfter(earlierRead).length;
  const reads = endedOperations.filter((operation) => getReadValue(operation) !== undefined);
  const highestRead = reads.reduce((a, b) => (countStepsAfter(b) > countStepsAfter(a) ? b : a));
  const why = `a read returned ${getReadValue(read)}, and the counter had already passed that value`;
  return createBrokenVerdict('stale read', why, [highestRead, ...listAddsAfter(highestRead), read]);
}
