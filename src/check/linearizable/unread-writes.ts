/** Finds writes whose value nobody observes, so that the search can skip most of their orderings. */
import { NO_RETURN } from '../history/history.ts';
import { dependsOnUnnamedValue, isBlindWrite } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import { type SubHistory, selectOperations } from './sub-history.ts';

/**
 * Returns a flag for each position in the sub-history: 1 if the operation is a blind (unconditional) write
 * whose value no operation observes. All flags are 0 if there are verbs other than reads, blind writes and
 * `cas`.
 */
export function findUnreadWrites(subHistory: SubHistory): Uint8Array {
  const { history, ids } = subHistory;
  const { verb, observed, written } = history;
  const isUnread = new Uint8Array(ids.length);
  // Serves as a set of integers.
  const observedValues = new Numbering(ids.length + 1);
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    const code = verb[id] ?? 0;
    if (dependsOnUnnamedValue(code)) return isUnread;
    if (!isBlindWrite(code)) observedValues.findOrAdd(observed[id] ?? 0);
  }
  for (let i = 0; i < ids.length; i++) {
    const id = ids[i] ?? 0;
    if (isBlindWrite(verb[id] ?? 0) && !observedValues.has(written[id] ?? 0)) isUnread[i] = 1;
  }
  return isUnread;
}

/** Drops unread writes with an unknown outcome. It is always valid to assume that they never took effect. */
export function removeUnreadOpenWrites(subHistory: SubHistory): SubHistory {
  if (!subHistory.returns.includes(NO_RETURN)) return subHistory;
  const isUnread = findUnreadWrites(subHistory);
  return selectOperations(subHistory, (i, returnTime) => returnTime !== NO_RETURN || isUnread[i] === 0);
}
