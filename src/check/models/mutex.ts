import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { findLockPeriods, findOverlap, groupByOwner, isSequential } from './lock-periods.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { createTimeline, findFirstToReturn } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/** The `mutex` model, as in Knossos: acquires and releases must alternate. Anyone may release the lock. */
export const mutex = {
  name: 'mutex',
  claim: 'the lock is held by one client at a time',
  verbs: ['acquire', 'release'],
  autoDetect: 'by-verbs',
  judge: (histories) => judgeEach(histories, judgeMutex),
} as const satisfies ObjectModel;

/** The lock is not reentrant. */
const MAX_HOLD_COUNT = 1;

function judgeMutex(operations: ObjectHistory): ModelVerdict {
  const verdict = judgeAlternation(operations);
  if (verdict.kind === 'holds') return verdict;
  return findOwnerOverlap(operations) ?? verdict;
}

/**
 * Tries to explain a violation more clearly, as two owners holding the lock at once. Returns undefined unless
 * every owner is sequential and releases only its own lock.
 */
function findOwnerOverlap(operations: ObjectHistory): ModelVerdict | undefined {
  const historiesByOwner = groupByOwner(operations);
  if (!historiesByOwner.every(isSequential)) return undefined;
  const results = historiesByOwner.map((history) => findLockPeriods(history, MAX_HOLD_COUNT));
  const violations = results.flatMap(({ violation }) => violation ?? []);
  // This model lets anyone release another's lock, so such a release is no explanation.
  if (violations.some(({ anomaly }) => anomaly === 'release without lock')) return undefined;
  return violations[0] ?? findOverlap(results.flatMap(({ periods }) => periods));
}

/**
 * Greedily builds an alternating order, with each operation taking effect as late as possible: at its return.
 * If the lock is in the wrong state at that point, the pending opposite operation that returns first takes
 * effect just before. Operations of the same kind are interchangeable, so this choice is optimal.
 */
function judgeAlternation(operations: ObjectHistory): ModelVerdict {
  const pending = { acquire: new Set<ClientOperation>(), release: new Set<ClientOperation>() };
  const effectiveOperations: ClientOperation[] = [];
  for (const { operation, isCall } of createTimeline(operations)) {
    const kind = operation.f === 'acquire' ? 'acquire' : 'release';
    if (isCall) {
      pending[kind].add(operation);
      continue;
    }
    // Skip an operation that already took effect early.
    if (!pending[kind].delete(operation)) continue;
    const isLocked = effectiveOperations.at(-1)?.f === 'acquire';
    // An acquire of a held lock, or a release of a free one.
    if (isLocked === (kind === 'acquire')) {
      const pendingOpposites = isLocked ? pending.release : pending.acquire;
      const opposite = findFirstToReturn(pendingOpposites);
      if (opposite === undefined) return createOutOfTurnVerdict(effectiveOperations, operation);
      pendingOpposites.delete(opposite);
      effectiveOperations.push(opposite);
    }
    effectiveOperations.push(operation);
  }
  return holds;
}

/** Reports an operation that cannot follow the operations that have taken effect so far. */
function createOutOfTurnVerdict(
  effectiveOperations: readonly ClientOperation[],
  operation: ClientOperation,
): ModelVerdict {
  if (operation.f === 'release') {
    const why = 'the lock was released while nobody held it';
    // Show the last acquire and the release that freed the lock.
    return createBrokenVerdict('release without lock', why, [...effectiveOperations.slice(-2), operation]);
  }
  const why = 'the lock was acquired twice without a release in between';
  return createBrokenVerdict('double lock', why, [...effectiveOperations.slice(-1), operation]);
}
