import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { findLockPeriods, findOverlap, groupByOwner, isSequential } from './lock-periods.ts';
import type { ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { createTimeline, findFirstToReturn } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/** Knossos's `mutex`: acquires and releases alternate, no matter which process calls them. */
export const mutex = {
  name: 'mutex',
  claim: 'the lock is held by one client at a time',
  verbs: ['acquire', 'release'],
  isLikely: () => true,
  judge: (objects) => judgeEach(objects, judgeMutex),
} as const satisfies ObjectModel;

function judgeMutex(operations: ObjectHistory): ModelVerdict {
  const verdict = judgeAlternation(operations);
  if (verdict.kind === 'holds') return verdict;
  return findOwnerOverlap(operations) ?? verdict;
}

/** A witness with the lock periods of each process, if every process released only the lock that it held. */
function findOwnerOverlap(operations: ObjectHistory): ModelVerdict | undefined {
  const owners = groupByOwner(operations);
  if (!owners.every(isSequential)) return undefined;
  const judged = owners.map((owner) => findLockPeriods(owner, 1));
  const violations = judged.flatMap((result) => (result.kind === 'broken' ? [result.verdict] : []));
  if (
    violations.some(
      (violation) => violation.kind === 'broken' && violation.anomaly === 'release without lock',
    )
  )
    return undefined;
  return (
    violations[0] ?? findOverlap(judged.flatMap((result) => (result.kind === 'valid' ? result.periods : [])))
  );
}

/**
 * Puts acquires and releases in an alternating order, each as late as possible: an operation takes effect when
 * it ends, and if the lock needs an opposite operation before it, the one with the earliest end takes effect
 * just before. Operations of a kind are interchangeable, so no other choice leaves more possibilities.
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
    if (!pending[kind].delete(operation)) continue;
    const isLocked = effectiveOperations.at(-1)?.f === 'acquire';
    if (isLocked === (kind === 'acquire')) {
      const opposite = findFirstToReturn(pending[isLocked ? 'release' : 'acquire']);
      if (opposite === undefined) return createTurnVerdict(effectiveOperations, operation);
      pending[isLocked ? 'release' : 'acquire'].delete(opposite);
      effectiveOperations.push(opposite);
    }
    effectiveOperations.push(operation);
  }
  return holds;
}

/** @param effectiveOperations the operations that have taken effect so far */
function createTurnVerdict(
  effectiveOperations: readonly ClientOperation[],
  operation: ClientOperation,
): ModelVerdict {
  if (operation.f === 'release') {
    const why = 'the lock was released while nobody held it';
    return createBrokenVerdict('release without lock', why, [...effectiveOperations.slice(-2), operation]);
  }
  const why = 'the lock was acquired twice without a release in between';
  return createBrokenVerdict('double lock', why, [...effectiveOperations.slice(-1), operation]);
}
