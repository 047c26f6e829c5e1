import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { findLockPeriods, findOverlap, getOwner, groupByOwner, isSequential } from './lock-periods.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { SearchedObject } from './search/search-objects.ts';
import { searchObjects } from './search/search-objects.ts';
import { judgeEach } from './verdicts.ts';

/** The `maxDepth` of a lock that its holder cannot acquire again. */
const NOT_REENTRANT = 1;

/**
 * The `owner-mutex` model: a lock that only its holder may release, like `OwnerAwareMutex` in Jepsen's
 * Hazelcast tests. See `getOwner` for how holders are identified.
 */
export const ownerMutex = {
  name: 'owner-mutex',
  claim: 'the lock is held by one client at a time, which alone releases it',
  verbs: ['acquire', 'release'],
  isDefaultFor: () => false,
  judge: (objects, options) =>
    judgeEach(objects, (operations) => judgeOwnerMutex(operations, NOT_REENTRANT, options)),
} as const satisfies ObjectModel;

/**
 * Checks one lock. If each owner's operations are sequential, they give the periods in which it definitely
 * held the lock, and the history is linearizable exactly if no two periods overlap. Otherwise falls back to a
 * search.
 * @param maxDepth how many times an owner may hold the lock at once; 1 for a non-reentrant lock
 */
function judgeOwnerMutex(
  operations: ObjectHistory,
  maxDepth: number,
  { budget }: ModelOptions,
): ModelVerdict {
  const owners = groupByOwner(operations);
  if (!owners.every(isSequential)) return searchObjects([operations], createOwnedLock(maxDepth), budget);
  const results = owners.map((owner) => findLockPeriods(owner, maxDepth));
  for (const result of results) if (result.kind === 'broken') return result.verdict;
  return findOverlap(results.flatMap((result) => (result.kind === 'valid' ? result.periods : []))) ?? holds;
}

/** The lock's state during the search. */
interface LockState {
  readonly owner: string;
  /** 0 if the lock is free. */
  readonly holdCount: number;
}

const freeLock: LockState = { owner: '', holdCount: 0 };

function createOwnedLock(maxDepth: number): SearchedObject<LockState> {
  // Shrinking must keep or remove all of an owner's operations together, or it could create a false
  // violation.
  const listOwnerCondition = (operation: ClientOperation): readonly string[] => [getOwner(operation)];
  return {
    initial: freeLock,
    step({ owner, holdCount }, operation) {
      const requester = getOwner(operation);
      if (holdCount > 0 && requester !== owner) return undefined;
      if (operation.f === 'acquire')
        return holdCount < maxDepth ? { owner: requester, holdCount: holdCount + 1 } : undefined;
      if (holdCount === 0) return undefined;
      return holdCount === 1 ? freeLock : { owner, holdCount: holdCount - 1 };
    },
    formatState: ({ owner, holdCount }) => `${holdCount} ${owner}`,
    isRead: () => false,
    describeEffect: (operation) => [operation.f, getOwner(operation)],
    listRequired: listOwnerCondition,
    listProvided: listOwnerCondition,
  };
}

/**
 * The `reentrant-mutex` model: the holder may acquire the lock again, and must release it as many times. Like
 * `ReentrantMutex` in Jepsen's Hazelcast tests.
 */
export const reentrantMutex = {
  name: 'reentrant-mutex',
  claim: 'the lock is held by one client at a time, which releases it as often as it acquired it',
  verbs: ['acquire', 'release'],
  isDefaultFor: () => false,
  judge: (objects, options) =>
    judgeEach(objects, (operations) => judgeOwnerMutex(operations, Number.POSITIVE_INFINITY, options)),
} as const satisfies ObjectModel;
