import { type History, NO_RETURN, outcomeCode } from '../history/history.ts';
import { isReadOnly } from '../history/verb.ts';

/**
 * The input to the linearizability search: a subset of a history's operations, usually those of one key. It
 * excludes operations that constrain nothing, namely failed operations and reads without a result.
 */
export interface SubHistory {
  readonly history: History;
  /** Operation IDs in call order. An index into this array is called a position. */
  readonly ids: Int32Array;
  /** By position: the return time, or `NO_RETURN` if the operation may not have taken effect. */
  readonly returns: Int32Array;
}

/** Creates a sub-history from `ids`, which must be in call order. */
export function createSubHistory(history: History, ids: Int32Array): SubHistory {
  const keptIds = new Int32Array(ids.length);
  const returns = new Int32Array(ids.length);
  let count = 0;
  for (const id of ids) {
    const outcome = history.outcome[id];
    if (outcome === outcomeCode.failed) continue;
    if (outcome === outcomeCode.unknown && isReadOnly(history.verb[id] ?? 0)) continue;
    keptIds[count] = id;
    returns[count++] = history.return[id] ?? NO_RETURN;
  }
  if (count === ids.length) return { history, ids: keptIds, returns };
  return { history, ids: keptIds.slice(0, count), returns: returns.slice(0, count) };
}

/**
 * Returns the sub-history as of event `lastEvent`: later calls are dropped, and operations that return later
 * get an unknown outcome. If the result is not linearizable, neither is the original.
 */
export function truncateAt(subHistory: SubHistory, lastEvent: number): SubHistory {
  const { history, ids, returns } = subHistory;
  const knownReturns = returns.map((returnTime) => (returnTime <= lastEvent ? returnTime : NO_RETURN));
  return selectOperations({ history, ids, returns: knownReturns }, (position, returnTime) => {
    const id = ids[position] ?? 0;
    // A read that loses its result constrains nothing.
    if (returnTime === NO_RETURN && isReadOnly(history.verb[id] ?? 0)) return false;
    return (history.call[id] ?? 0) <= lastEvent;
  });
}

/** Returns the operations for which `keep(position, returnTime)` is true. */
export function selectOperations(
  subHistory: SubHistory,
  keep: (position: number, returnTime: number) => boolean,
): SubHistory {
  const { history, ids, returns } = subHistory;
  return {
    history,
    ids: ids.filter((_, position) => keep(position, returns[position] ?? NO_RETURN)),
    returns: returns.filter((returnTime, position) => keep(position, returnTime)),
  };
}
