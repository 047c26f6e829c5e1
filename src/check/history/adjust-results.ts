/** Normalizes tool-specific conventions in recorded results, for `judgeEvents`. */

import { isPair } from '../json-shapes.ts';
import { type EventTable, eventCode } from './event-table.ts';
import { forEachSuccess, type PairedEvents } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/** Operations for which a result of `false` means "refused". For all others, `false` is an ordinary value. */
const REFUSABLE_VERBS = ['cas', 'create', 'update', 'delete', 'acquire', 'release', 'enqueue', 'transfer'];

/** Marks refusable operations that returned `false` as failed, such as a `tryLock` on a held lock. */
export function markRefusedAsFailed(table: EventTable, pairs: PairedEvents): void {
  if (table.valueTable.find(false) === ABSENT) return;
  forEachSuccess(table, pairs, (callRow, endRow) => {
    // If the call's own argument was `false`, the completion is merely echoing it.
    const isRefused = table.valueAt(endRow) === false && table.valueAt(callRow) !== false;
    if (isRefused && REFUSABLE_VERBS.includes(table.verbAt(callRow))) table.type[endRow] = eventCode.fail;
  });
}

/**
 * Strips the version from `[version, value]` values, if the history uses them. In Jepsen's etcd tests, reads
 * are called with `[null, null]`, writes with `[null, value]`, and the completion fills in the version.
 * @returns a note for the user if it did
 */
export function dropVersions(table: EventTable): readonly string[] {
  if (!hasVersions(table)) return [];
  for (let row = 0; row < table.size; row++) {
    const value = table.valueAt(row);
    // Anything else is an error message, so drop it.
    table.setValue(row, isPair(value) ? value[1] : undefined);
  }
  return ['values are read as [version, value], as in tests of etcd; versions are not checked'];
}

/**
 * Returns true if every call has `[null, value]`, every success has a numeric or null version, and there is a
 * read. The table stores the two elements of such a value in its columns `pairFirst` and `value`.
 */
function hasVersions({ size, type, pairFirst, value, valueTable }: EventTable): boolean {
  const nullNumber = valueTable.find(null);
  if (nullNumber === ABSENT) return false;
  let hasReadCall = false;
  for (let row = 0; row < size; row++) {
    if (type[row] === eventCode.invoke) {
      if (pairFirst[row] !== nullNumber) return false;
      hasReadCall ||= value[row] === nullNumber;
    } else if (type[row] === eventCode.ok) {
      const version = valueTable.at(pairFirst[row] ?? ABSENT);
      if (version !== null && typeof version !== 'number') return false;
    }
  }
  return hasReadCall;
}
