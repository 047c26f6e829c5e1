import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { findLockPeriods, findOverlap, getOwner, groupByOwner, isSequential } from './lock-periods.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import type { SearchedObject } from './search/search-objects.ts';
import { searchObjects } from './search/search-objects.ts';
import { judgeEach } from './verdicts.ts';

/**
 * A lock that only its owner can release: `OwnerAwareMutex` of Hazelcast's Jepsen tests. `getOwner` defines the
 * owner.
 */
export const ownerMutex = {
  name: 'owner-mutex',
  claim: 'the lock is held by one client at a time, which alone releases it',
  verbs: ['acquire', 'release'],
  isLikely: () => false,
  judge: (objects, options) => judgeEach(objects, (operations) => judgeOwnerMutex(operations, 1, options)),
} as const satisfies ObjectModel;

/**
 * The operations of each owner show when it certainly held the lock. If no two of these times overlap, the
 * history is linearizable: each acquire can take effect when it ends, and each release when it is called.
 *
 * @param depth how often the owner can acquire the lock before it releases it
 */
function judgeOwnerMutex(operations: ObjectHistory, depth: number, { budget }: ModelOptions): ModelVerdict {
  const owners = groupByOwner(operations);
  if (!owners.every(isSequential)) return searchObjects([operations], createOwnedLock(depth), budget);
  const results = owners.map((owner) => findLockPeriods(owner, depth));
  for (const result of results) if (result.kind === 'broken') return result.verdict;
  return findOverlap(results.flatMap((result) => (result.kind === 'valid' ? result.periods : []))) ?? holds;
}

/** State of the lock in the search. */
interface LockState {
  readonly owner: string;
  /** Acquires that are not yet released; 0 if the lock is free. */
  readonly count: number;
}

const freeLock: LockState = { owner: '', count: 0 };

function createOwnedLock(depth: number): SearchedObject<LockState> {
  // When the witness is reduced, all operations of an owner are kept or removed together: without some of them,
  // the others could be valid.
  const owners = (operation: ClientOperation): readonly string[] => [getOwner(operation)];
  return {
    initial: freeLock,
    step({ owner, count }, operation) {
      const requester = getOwner(operation);
      if (count > 0 && requester !== owner) return undefined;
      if (operation.f === 'acquire')
        return count < depth ? { owner: requester, count: count + 1 } : undefined;
      if (count === 0) return undefined;
      return count === 1 ? freeLock : { owner, count: count - 1 };
    },
    formatState: ({ owner, count }) => `${count} ${owner}`,
    isRead: () => false,
    describeEffect: (operation) => [operation.f, getOwner(operation)],
    listRequired: owners,
    listProvided: owners,
  };
}

/**
 * A lock that its owner can acquire several times, and that is free after the same number of releases:
 * Hazelcast's `ReentrantMutex`.
 */
export const reentrantMutex = {
  name: 'reentrant-mutex',
  claim: 'the lock is held by one client at a time, which releases it as often as it acquired it',
  verbs: ['acquire', 'release'],
  isLikely: () => false,
  judge: (objects, options) =>
    judgeEach(objects, (operations) => judgeOwnerMutex(operations, Number.POSITIVE_INFINITY, options)),
} as const satisfies ObjectModel;
