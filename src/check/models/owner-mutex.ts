import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { findLockPeriods, findOverlap, getOwner, groupByOwner, isSequential } from './lock-periods.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { type SearchModel, searchObjects } from './search/search-objects.ts';
import { judgeEach } from './verdicts.ts';

/** The `maxHoldCount` of a lock that its owner cannot acquire again. */
const NOT_REENTRANT = 1;

/**
 * The `owner-mutex` model: a lock that only its owner may release, like `OwnerAwareMutex` in Jepsen's
 * Hazelcast tests. See `getOwner` for how owners are identified.
 */
export const ownerMutex = {
  name: 'owner-mutex',
  claim: 'the lock is held by one client at a time, which alone releases it',
  verbs: ['acquire', 'release'],
  judge: (histories, options) =>
    judgeEach(histories, (operations) => judgeOwnerMutex(operations, NOT_REENTRANT, options)),
} as const satisfies ObjectModel;

/**
 * Checks one lock. If each owner's operations are sequential, they give the periods in which it definitely
 * held the lock, and the history is linearizable exactly if no two periods overlap. Otherwise falls back to a
 * search.
 * @param maxHoldCount how many times an owner may hold the lock at once
 */
function judgeOwnerMutex(
  operations: ObjectHistory,
  maxHoldCount: number,
  { budget }: ModelOptions,
): ModelVerdict {
  const historiesByOwner = groupByOwner(operations);
  if (!historiesByOwner.every(isSequential))
    return searchObjects([operations], createOwnedLock(maxHoldCount), budget);
  const results = historiesByOwner.map((history) => findLockPeriods(history, maxHoldCount));
  const [violation] = results.flatMap((result) => result.violation ?? []);
  return violation ?? findOverlap(results.flatMap(({ periods }) => periods)) ?? holds;
}

/** The lock's state during the search. */
interface LockState {
  readonly owner: string;
  /** 0 if the lock is free. */
  readonly holdCount: number;
}

const FREE_LOCK: LockState = { owner: '', holdCount: 0 };

function createOwnedLock(maxHoldCount: number): SearchModel<LockState> {
  // Shrinking a counterexample removes an operation together with all that require what it provides. Each
  // operation both requires and provides its owner, since removing only some could create a false violation.
  const listOwner = (operation: ClientOperation): readonly string[] => [getOwner(operation)];
  return {
    initial: FREE_LOCK,
    step({ owner, holdCount }, operation) {
      const requester = getOwner(operation);
      if (holdCount > 0 && requester !== owner) return undefined;
      if (operation.f === 'acquire')
        return holdCount < maxHoldCount ? { owner: requester, holdCount: holdCount + 1 } : undefined;
      if (holdCount === 0) return undefined;
      return holdCount === 1 ? FREE_LOCK : { owner, holdCount: holdCount - 1 };
    },
    formatState: ({ owner, holdCount }) => `${holdCount} ${owner}`,
    isRead: () => false,
    getEffectKey: (operation) => [operation.f, getOwner(operation)],
    listRequired: listOwner,
    listProvided: listOwner,
  };
}

/**
 * The `reentrant-mutex` model: the owner may acquire the lock again, and must release it as many times. Like
 * `ReentrantMutex` in Jepsen's Hazelcast tests.
 */
export const reentrantMutex = {
  name: 'reentrant-mutex',
  claim: 'the lock is held by one client at a time, which releases it as often as it acquired it',
  verbs: ['acquire', 'release'],
  judge: (histories, options) =>
    judgeEach(histories, (operations) => judgeOwnerMutex(operations, Number.POSITIVE_INFINITY, options)),
} as const satisfies ObjectModel;
