import { NO_RETURN } from '../history/history.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds, undecided } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { getCall, getReturn, INITIAL } from './key-history.ts';

/**
 * Checks convergence of one key: once writes have stopped, every process's last read returns the same value.
 * A write with an unknown outcome may take effect at any time, so the verdict is undecided if only such a
 * write could explain a difference.
 * @param quietFrom only reads called at or after this event index count
 */
export function checkConvergent(
  history: KeyHistory,
  quietFrom: number = findEndOfWrites(history),
): Verdict<HistoryWitness> {
  const lastReadByProcess = new Map<number, number>();
  for (const read of history.reads)
    if (getCall(history, read) >= quietFrom)
      lastReadByProcess.set(history.operations.process[read] ?? 0, read);
  const reads = [...lastReadByProcess.values()].sort((a, b) => getCall(history, a) - getCall(history, b));
  if (reads.length < 2) return undecided('fewer than two processes read after the last write');
  const { observed } = history.operations;
  // A pending write is one with an unknown outcome.
  const sawPendingWrite = (read: number) =>
    getReturn(history, history.writers.get(read) ?? INITIAL) === NO_RETURN;
  const readsOfCompletedWrites = reads.filter((read) => !sawPendingWrite(read));
  const readsOfPendingWrites = reads.filter(sawPendingWrite);
  const [firstRead] = readsOfCompletedWrites;
  const differentRead = readsOfCompletedWrites.find((read) => observed[read] !== observed[firstRead ?? read]);
  if (firstRead !== undefined && differentRead !== undefined)
    return createDisagreement(history, [firstRead, differentRead]);
  // A pending write may land late, but once it has been read, the older value must not come back.
  const latestRead = readsOfCompletedWrites.at(-1);
  const revertedRead =
    latestRead === undefined
      ? undefined
      : readsOfPendingWrites.find((read) => getReturn(history, read) < getCall(history, latestRead));
  if (latestRead !== undefined && revertedRead !== undefined)
    return createDisagreement(history, [revertedRead, latestRead]);
  return reads.every((read) => observed[read] === observed[reads[0] ?? read])
    ? holds
    : undecided('a write without a result may have taken effect between the last reads');
}

function createDisagreement(history: KeyHistory, reads: readonly number[]): Verdict<HistoryWitness> {
  return broken(
    createHistoryWitness(history.operations, 'last reads, after all writes, of different values', reads),
  );
}

/** Returns the index of the last call or return of any write. */
function findEndOfWrites(history: KeyHistory): number {
  let endOfWrites = 0;
  for (const write of history.writes) {
    const end = getReturn(history, write);
    endOfWrites = Math.max(endOfWrites, getCall(history, write), end === NO_RETURN ? 0 : end);
  }
  return endOfWrites;
}
