import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { getAmount, getInitialValue, getReadValue, judgeReadBounds } from './counter.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { type SearchModel, searchObjects } from './search/search-objects.ts';
import { createTimeline, findFirstToReturn, returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/** The `linearizable-counter` model: each read returns the exact value at some instant during its call. */
export const linearizableCounter = {
  name: 'linearizable-counter',
  claim: 'adds to the counter and its reads are linearizable',
  verbs: ['add', 'increment', 'decrement', 'read'],
  initialType: 'a number',
  judge(histories, options) {
    // Run the cheap checks first. They also explain a violation better than the search does.
    const boundsVerdict = judgeEach(histories, (operations) => judgeReadBounds(operations, options));
    if (boundsVerdict.kind === 'broken') return boundsVerdict;
    const singleAmountVerdict = judgeEach(histories.filter(hasSingleAmount), (operations) =>
      judgeSingleAmount(operations, options),
    );
    if (singleAmountVerdict.kind === 'broken') return singleAmountVerdict;
    const remainingObjects = histories.filter((operations) => !hasSingleAmount(operations));
    return searchObjects(remainingObjects, createSearchModel(options), options.budget);
  },
} as const satisfies ObjectModel;

function createSearchModel(options: ModelOptions): SearchModel<number> {
  const isRead = ({ f }: ClientOperation): boolean => f === 'read';
  return {
    initial: getInitialValue(options),
    step(state, operation) {
      if (!isRead(operation)) return state + getAmount(operation);
      const value = getReadValue(operation);
      return value === undefined || value === state ? state : undefined;
    },
    formatState: String,
    isRead,
    getEffectKey: getAmount,
    // A read depends on all adds, so shrinking a counterexample may not remove an add and keep a read.
    listRequired: (operation) => (isRead(operation) ? ['adds'] : []),
    listProvided: (operation) => (isRead(operation) ? [] : ['adds']),
  };
}

/** Returns true if all adds have the same amount. Only their count matters then, so no search is needed. */
function hasSingleAmount(operations: ObjectHistory): boolean {
  return new Set(listAdds(operations).map(getAmount)).size <= 1;
}

function listAdds(operations: ObjectHistory): ObjectHistory {
  return operations.filter(
    (operation) => operation.f !== 'read' && operation.outcome !== 'failed' && getAmount(operation) !== 0,
  );
}

/**
 * Checks a counter whose adds all have the same amount and whose reads have passed the bounds check. Applies
 * each add as late as possible: at its return, or earlier if a read needs it (picking the pending add that
 * returns first). A read is stale if it reflects fewer adds than had been applied when it was called.
 */
function judgeSingleAmount(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const [firstAdd] = listAdds(operations);
  const amount = firstAdd === undefined ? 1 : getAmount(firstAdd);
  const pendingAdds = new Set<ClientOperation>();
  // For each read, the number of adds applied when it was called.
  const appliedCountAtCall = new Map<ClientOperation, number>();
  let appliedCount = 0;
  for (const { operation, isCall } of createTimeline(operations)) {
    if (operation.f !== 'read') {
      if (isCall && getAmount(operation) !== 0) pendingAdds.add(operation);
      // An add that a read has already needed is no longer pending, and is not counted again.
      else if (!isCall && pendingAdds.delete(operation)) appliedCount++;
      continue;
    }
    if (isCall) appliedCountAtCall.set(operation, appliedCount);
    const value = isCall ? undefined : getReadValue(operation);
    if (value === undefined) continue;
    const requiredCount = (value - getInitialValue(options)) / amount;
    if (!Number.isInteger(requiredCount)) {
      const why = `a read returned ${value}, and all adds are of ${amount}`;
      return createBrokenVerdict('unexpected value', why, [operation]);
    }
    if (requiredCount < (appliedCountAtCall.get(operation) ?? 0))
      return createStaleReadVerdict(operations, operation, amount);
    for (; appliedCount < requiredCount; appliedCount++) {
      const nextAdd = findFirstToReturn(pendingAdds);
      if (nextAdd !== undefined) pendingAdds.delete(nextAdd);
    }
  }
  return holds;
}

/** Reports a stale read, with the earlier read and later adds that prove the counter had passed its value. */
function createStaleReadVerdict(
  operations: ObjectHistory,
  read: ClientOperation,
  amount: number,
): ModelVerdict {
  const completedOperations = operations.filter((operation) => returnPosition(operation) < read.call);
  const listAddsAfter = (earlierRead: ClientOperation): ObjectHistory =>
    listAdds(completedOperations).filter(({ call }) => call > returnPosition(earlierRead));
  // The adds that an earlier read reflects, plus those that were called after it returned.
  const countProvenAdds = (earlierRead: ClientOperation): number =>
    (getReadValue(earlierRead) ?? 0) / amount + listAddsAfter(earlierRead).length;
  // There is an earlier read: completed adds alone would have failed the bounds check.
  const reads = completedOperations.filter((operation) => getReadValue(operation) !== undefined);
  const highestRead = reads.reduce((a, b) => (countProvenAdds(b) > countProvenAdds(a) ? b : a));
  const why = `a read returned ${getReadValue(read)}, and the counter had already passed that value`;
  return createBrokenVerdict('stale read', why, [highestRead, ...listAddsAfter(highestRead), read]);
}
