import { NO_RETURN } from '../history/history.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds, undecided } from '../verdict.ts';
import { getCallTime, getReturnTime, INITIAL, type KeyHistory } from './key-history.ts';

/**
 * Checks convergence of one key: once writes have stopped, every process's last read returns the same value.
 * A pending write (one with an unknown outcome) may take effect at any time, so the verdict is undecided if
 * only such a write could explain a difference.
 */
export function checkConvergent(history: KeyHistory): Verdict<HistoryWitness> {
  const reads = findLastReads(history);
  if (reads.length < 2) return undecided('fewer than two processes read after the last write');
  const conflict = findConflictingReads(history, reads);
  if (conflict !== undefined) {
    const why = 'the last reads returned different values after all writes had ended';
    return broken(createHistoryWitness(history.operations, why, conflict));
  }
  return new Set(reads.map((read) => history.operations.observed[read])).size === 1
    ? holds
    : undecided('a write without a result may have taken effect between the last reads');
}

/** Returns each process's last read, in call order, provided that it was called after all writes. */
function findLastReads(history: KeyHistory): readonly number[] {
  const writesEndAt = findEndOfWrites(history);
  const lateReads = history.reads.filter((read) => getCallTime(history, read) >= writesEndAt);
  const lastReadByProcess = new Map(lateReads.map((read) => [history.operations.process[read], read]));
  return [...lastReadByProcess.values()].sort((a, b) => getCallTime(history, a) - getCallTime(history, b));
}

/** Returns two reads whose difference no pending write explains. */
function findConflictingReads(history: KeyHistory, reads: readonly number[]): readonly number[] | undefined {
  const { observed } = history.operations;
  const sawPendingWrite = (read: number) =>
    getReturnTime(history, history.writers.get(read) ?? INITIAL) === NO_RETURN;
  const settledReads = reads.filter((read) => !sawPendingWrite(read));
  const [firstRead] = settledReads;
  const lastRead = settledReads.at(-1);
  if (firstRead === undefined || lastRead === undefined) return undefined;
  const differentRead = settledReads.find((read) => observed[read] !== observed[firstRead]);
  if (differentRead !== undefined) return [firstRead, differentRead];
  // A pending write may land late, but once it has been read, the older value must not come back.
  const readOfPendingWrite = reads.find(
    (read) => sawPendingWrite(read) && getReturnTime(history, read) < getCallTime(history, lastRead),
  );
  return readOfPendingWrite === undefined ? undefined : [readOfPendingWrite, lastRead];
}

/** Returns the index of the last call or return of any write. */
function findEndOfWrites(history: KeyHistory): number {
  let endOfWrites = 0;
  for (const write of history.writes) {
    const end = getReturnTime(history, write);
    endOfWrites = Math.max(endOfWrites, getCallTime(history, write), end === NO_RETURN ? 0 : end);
  }
  return endOfWrites;
}
