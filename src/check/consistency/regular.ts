import { NO_RETURN } from '../history/history.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { findImpossibleRead, getCall, getReturn, INITIAL } from './key-history.ts';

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
    .filter((write) => getReturn(history, write) !== NO_RETURN)
    .sort((a, b) => getReturn(history, a) - getReturn(history, b));
  let nextIndex = 0;
  // Among the writes that returned before the current read was called, the write with the latest call.
  let latestWrite = INITIAL;
  for (const read of history.reads) {
    for (
      let write = completedWrites[nextIndex];
      write !== undefined && getReturn(history, write) < getCall(history, read);
      write = completedWrites[++nextIndex]
    ) {
      if (getCall(history, write) > getCall(history, latestWrite)) latestWrite = write;
    }
    const writer = history.writers.get(read) ?? INITIAL;
    // The read is fine unless its write had returned before `latestWrite` was called.
    if (getReturn(history, writer) >= getCall(history, latestWrite)) continue;
    const ids = [writer, latestWrite, read].filter((id) => id !== INITIAL);
    return broken(
      createHistoryWitness(
        history.operations,
        'a read of a value that a later write had replaced before the read began',
        ids,
      ),
    );
  }
  return holds;
}
