/** Derives from acquires and releases when each client certainly held a lock. All models of locks use it. */
import { canonicalText } from '../../lib/json.ts';
import { addToList } from '../collections.ts';
import type { ClientOperation } from '../operation.ts';
import { isObject } from './expect-value.ts';
import type { ModelVerdict, ObjectHistory } from './object-model.ts';
import { createBrokenVerdict } from './verdicts.ts';

/**
 * The period in which a client certainly held the lock: from the end of its acquire to the call of its release.
 */
export interface LockPeriod {
  readonly acquire: ClientOperation;
  readonly release?: ClientOperation;
}

/** The lock periods of one owner, or a violation that its own operations prove. */
export type OwnerPeriods =
  | { readonly kind: 'valid'; readonly periods: readonly LockPeriod[] }
  | { readonly kind: 'broken'; readonly verdict: ModelVerdict };

/** The client in `{"client": …}`, as in Hazelcast's histories; by default the process. */
export function getOwner({ input, process }: ClientOperation): string {
  const named = isObject(input) ? (input['client'] ?? input['owner']) : undefined;
  return canonicalText(named ?? process);
}

/** The operations of each owner, without those that failed. */
export function groupByOwner(operations: ObjectHistory): readonly ObjectHistory[] {
  const owners = new Map<string, ClientOperation[]>();
  for (const operation of operations) {
    if (operation.outcome === 'failed') continue;
    const owner = getOwner(operation);
    addToList(owners, owner, operation);
  }
  return [...owners.values()];
}

/** Whether each operation ended before the next was called, so that their order is known. */
export function isSequential(operations: ObjectHistory): boolean {
  return operations.every(({ call }, index) => {
    const previousOperation = operations[index - 1];
    return (
      previousOperation === undefined ||
      (previousOperation.return !== undefined && previousOperation.return < call)
    );
  });
}

/**
 * Follows the operations of one owner in order.
 * @param depth how often it can acquire the lock before it releases it
 */
export function findLockPeriods(operations: ObjectHistory, depth: number): OwnerPeriods {
  const periods: LockPeriod[] = [];
  const openAcquires: ClientOperation[] = [];
  for (const operation of operations) {
    const { f, outcome } = operation;
    const [firstAcquire] = openAcquires;
    if (f === 'acquire') {
      // An acquire with an unknown result is no proof that the lock is held.
      if (outcome === 'unknown') continue;
      if (openAcquires.length >= depth)
        return { kind: 'broken', verdict: createDoubleLockVerdict(firstAcquire, operation) };
      openAcquires.push(operation);
    } else if (firstAcquire !== undefined) {
      openAcquires.pop();
      if (openAcquires.length === 0) periods.push({ acquire: firstAcquire, release: operation });
    } else if (outcome === 'ok') {
      return { kind: 'broken', verdict: createReleaseVerdict(operation) };
    }
  }
  const [firstAcquire] = openAcquires;
  return {
    kind: 'valid',
    periods: firstAcquire === undefined ? periods : [...periods, { acquire: firstAcquire }],
  };
}

function createDoubleLockVerdict(
  firstAcquire: ClientOperation | undefined,
  secondAcquire: ClientOperation,
): ModelVerdict {
  return createBrokenVerdict('double lock', 'one client acquired the lock again before it had released it', [
    firstAcquire,
    secondAcquire,
  ]);
}

function createReleaseVerdict(release: ClientOperation): ModelVerdict {
  return createBrokenVerdict('release without lock', 'a client released a lock that it did not hold', [
    release,
  ]);
}

/** Finds two periods that overlap, in O(n log n). */
export function findOverlap(periods: readonly LockPeriod[]): ModelVerdict | undefined {
  let previous: LockPeriod | undefined;
  for (const period of [...periods].sort((a, b) => acquireTime(a) - acquireTime(b))) {
    if (previous !== undefined && acquireTime(period) < releaseTime(previous)) {
      const operations = [previous.acquire, previous.release, period.acquire, period.release];
      return createBrokenVerdict('double lock', 'two clients held the lock at the same time', operations);
    }
    if (previous === undefined || releaseTime(period) > releaseTime(previous)) previous = period;
  }
  return undefined;
}

function acquireTime({ acquire }: LockPeriod): number {
  return acquire.return ?? Number.POSITIVE_INFINITY;
}

function releaseTime({ release }: LockPeriod): number {
  return release?.call ?? Number.POSITIVE_INFINITY;
}
