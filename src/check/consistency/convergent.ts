import { NO_RETURN } from '../history/history.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds, undecided } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { getCall, getReturn, INITIAL } from './key-history.ts';

/**
 * Checks whether all processes read the same value after the last write. Compares the last read of each process, among
 * reads that were called at event `quietFrom` or later. By default that is when all writes had been called, and those
 * with a result had returned. A write without a result may take effect at any time after its call: if a later read
 * returns its value and an earlier one does not, the verdict is undecided.
 */
export function checkConvergent(
  history: KeyHistory,
  quietFrom: number = findEndOfWrites(history),
): Verdict<HistoryWitness> {
  const lastReads = new Map<number, number>();
  for (const read of history.reads)
    if (getCall(history, read) >= quietFrom) lastReads.set(history.operations.process[read] ?? 0, read);
  const reads = [...lastReads.values()].sort((a, b) => getCall(history, a) - getCall(history, b));
  if (reads.length < 2) return undecided('fewer than two processes read after the last write');
  const { observed } = history.operations;
  const isPending = (read: number) => getReturn(history, history.writers.get(read) ?? INITIAL) === NO_RETURN;
  const settledReads = reads.filter((read) => !isPending(read));
  const pendingReads = reads.filter(isPending);
  const [firstSettled] = settledReads;
  const differentRead = settledReads.find((read) => observed[read] !== observed[firstSettled ?? read]);
  if (firstSettled !== undefined && differentRead !== undefined)
    return createDisagreement(history, [firstSettled, differentRead]);
  // A value that was there is gone, though nothing was written meanwhile.
  const latestRead = settledReads.at(-1);
  const reverted =
    latestRead === undefined
      ? undefined
      : pendingReads.find((read) => getReturn(history, read) < getCall(history, latestRead));
  if (latestRead !== undefined && reverted !== undefined)
    return createDisagreement(history, [reverted, latestRead]);
  return reads.every((read) => observed[read] === observed[reads[0] ?? read])
    ? holds
    : undecided('a write without a result may have taken effect between the last reads');
}

function createDisagreement(history: KeyHistory, reads: readonly number[]): Verdict<HistoryWitness> {
  return broken(
    createHistoryWitness(history.operations, 'last reads, after all writes, of different values', reads),
  );
}

/** The event at which all writes were called, and those with a result had returned. */
function findEndOfWrites(history: KeyHistory): number {
  let endOfWrites = 0;
  for (const write of history.writes) {
    const end = getReturn(history, write);
    endOfWrites = Math.max(endOfWrites, getCall(history, write), end === NO_RETURN ? 0 : end);
  }
  return endOfWrites;
}
