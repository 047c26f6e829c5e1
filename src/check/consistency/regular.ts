import { NO_RETURN } from '../history/history.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { findImpossibleRead, getCall, getReturn, INITIAL } from './key-history.ts';

/**
 * Checks a regular register: a read returns the value of a concurrent write, or of a write that no other completed write
 * followed before the read began. Reads need not agree with each other.
 * Source: Lamport 1986; for several writers, MWR1 of Shao, Welch, Pierce and Lee 2011.
 */
export function checkRegular(history: KeyHistory): Verdict<HistoryWitness> {
  const impossibleRead = findImpossibleRead(history);
  if (impossibleRead !== undefined) return broken(impossibleRead);
  const completedWrites = history.writes
    .filter((write) => getReturn(history, write) !== NO_RETURN)
    .sort((a, b) => getReturn(history, a) - getReturn(history, b));
  let nextIndex = 0;
  /** The latest called write among those that ended before the current read. */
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
