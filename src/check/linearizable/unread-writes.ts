/**
 * Finds writes whose value is never observed, so that the linearizability search can skip most of their
 * orderings.
 */
import { NO_RETURN } from '../history/history.ts';
import { isBlindWrite, verbCode } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import type { SubHistory } from './sub-history.ts';
import { selectOperations } from './sub-history.ts';

/**
 * Returns a flag for each position in the sub-history: 1 if the operation is a blind write whose value no
 * operation observes. All flags are 0 if the sub-history has anything but reads, blind writes and
 * compare-and-sets.
 */
export function findUnreadWrites(subHistory: SubHistory): Uint8Array {
  const { history, ids } = subHistory;
  const { verb, observed, written } = history;
  const isUnread = new Uint8Array(ids.length);
  const observedValues = new Numbering(ids.length + 1);
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    const code = verb[id] ?? 0;
    // Verbs after `put` (append, delete, create, update, `MISMATCH`) can depend on a write without naming its
    // value.
    if (code > verbCode.put) return isUnread;
    if (!isBlindWrite(code)) observedValues.findOrAdd(observed[id] ?? 0);
  }
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    if (isBlindWrite(verb[id] ?? 0) && !observedValues.has(written[id] ?? 0)) isUnread[i] = 1;
  }
  return isUnread;
}

/** Drops unread writes with an unknown outcome. It is always valid to assume that they never took effect. */
export function removeUnreadWrites(subHistory: SubHistory): SubHistory {
  if (!subHistory.returns.includes(NO_RETURN)) return subHistory;
  const isUnread = findUnreadWrites(subHistory);
  return selectOperations(subHistory, (i, end) => end !== NO_RETURN || isUnread[i] === 0);
}
