import { NO_RETURN } from '../history/history.ts';
import { broken, createHistoryWitness, type HistoryWitness, holds, type Verdict } from '../verdict.ts';
import { findImpossibleRead, getCallTime, getReturnTime, INITIAL, type KeyHistory } from './key-history.ts';

/**
 * Checks that one key behaves as a regular register: each read returns either a concurrent write, or a write
 * that had not definitely been overwritten when the read began. Unlike with linearizability, reads need not
 * agree with each other.
 * Source: Lamport 1986; for multiple writers, MWR1 in Shao, Welch, Pierce and Lee 2011.
 */
export function checkRegular(history: KeyHistory): Verdict<HistoryWitness> {
  const impossibleRead = findImpossibleRead(history);
  if (impossibleRead !== undefined) return broken(impossibleRead);
  const completedWrites = history.writes
    .filter((write) => getReturnTime(history, write) !== NO_RETURN)
    .sort((a, b) => getReturnTime(history, a) - getReturnTime(history, b));
  let nextIndex = 0;
  // Among the writes that returned before the current read was called, the write with the latest call.
  let latestWrite = INITIAL;
  // Reads are in call order, so one sweep over the writes serves all of them.
  for (const read of history.reads) {
    for (; nextIndex < completedWrites.length; nextIndex++) {
      const write = completedWrites[nextIndex] ?? INITIAL;
      if (getReturnTime(history, write) >= getCallTime(history, read)) break;
      if (getCallTime(history, write) > getCallTime(history, latestWrite)) latestWrite = write;
    }
    const sourceWrite = history.writers.get(read) ?? INITIAL;
    // The read is fine unless its write had returned before `latestWrite` was called.
    if (getReturnTime(history, sourceWrite) >= getCallTime(history, latestWrite)) continue;
    const ids = [sourceWrite, latestWrite, read].filter((id) => id !== INITIAL);
    const why = 'a read of a value that a later write had replaced before the read began';
    return broken(createHistoryWitness(history.operations, why, ids));
  }
  return holds;
}
