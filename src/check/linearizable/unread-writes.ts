/** Writes whose value no operation observes. The search need not try all their orders. */
import { NO_RETURN } from '../history/history.ts';
import { isBlindWrite, verbCode } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import type { SubHistory } from './sub-history.ts';
import { selectOperations } from './sub-history.ts';

/**
 * Finds writes whose value no operation observes.
 * @returns 1 at the position of each such write; only 0 if any operation depends on whether the key is present
 */
export function findUnreadWrites(subHistory: SubHistory): Uint8Array {
  const { history, ids } = subHistory;
  const { verb, observed, written } = history;
  const unread = new Uint8Array(ids.length);
  const observedValues = new Numbering(ids.length + 1);
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    const code = verb[id] ?? 0;
    // The codes above `put` are those of operations that depend on the presence or the text of the key.
    if (code > verbCode.put) return unread;
    if (!isBlindWrite(code)) observedValues.findOrAdd(observed[id] ?? 0);
  }
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    if (isBlindWrite(verb[id] ?? 0) && !observedValues.has(written[id] ?? 0)) unread[i] = 1;
  }
  return unread;
}

/** Leaves out writes with an unknown result that are never read: they may not have happened, and nothing shows it. */
export function removeUnreadWrites(subHistory: SubHistory): SubHistory {
  if (!subHistory.returns.includes(NO_RETURN)) return subHistory;
  const unread = findUnreadWrites(subHistory);
  return selectOperations(subHistory, (i, end) => end !== NO_RETURN || unread[i] === 0);
}
