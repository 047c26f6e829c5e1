import type { History } from '../history/history.ts';
import { NO_RETURN, outcomeCode } from '../history/history.ts';
import { isReadOnly } from '../history/verb.ts';

/**
 * Some operations of a history, in order of their calls, without those that assert nothing: failed ones, and
 * reads without a result. `returns` is `NO_RETURN` for an operation that may not have happened.
 */
export interface SubHistory {
  readonly history: History;
  readonly ids: Int32Array;
  readonly returns: Int32Array;
}

/** Selects some operations of a history. @param ids in order of their calls */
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
 * The sub-history as it was known at event `lastEvent`: later calls are missing, and operations with later returns are
 * open. If this part is not linearizable, neither is the whole.
 */
export function truncateAt(subHistory: SubHistory, lastEvent: number): SubHistory {
  const { history, ids, returns } = subHistory;
  return selectOperations(
    { history, ids, returns: returns.map((end) => (end <= lastEvent ? end : NO_RETURN)) },
    (i, end) =>
      (history.call[ids[i] ?? 0] ?? 0) <= lastEvent &&
      !(end === NO_RETURN && isReadOnly(history.verb[ids[i] ?? 0] ?? 0)),
  );
}

/** The operations whose position and return satisfy `keep`. */
export function selectOperations(
  subHistory: SubHistory,
  keep: (position: number, end: number) => boolean,
): SubHistory {
  const { history, ids, returns } = subHistory;
  return {
    history,
    ids: ids.filter((_, i) => keep(i, returns[i] ?? NO_RETURN)),
    returns: returns.filter((end, i) => keep(i, end)),
  };
}
