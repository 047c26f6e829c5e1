/**
 * Normalizes tool-specific conventions in recorded results before a model checks them. Called by
 * `judgeEvents`.
 */
import { isList } from '../../lib/json.ts';
import type { EventTable } from './event-table.ts';
import { eventCode } from './event-table.ts';
import type { PairedEvents } from './pair-events.ts';
import { NO_END } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/** Operations for which a result of `false` means "refused". For all others, `false` is an ordinary value. */
const REFUSABLE_VERBS = ['cas', 'create', 'update', 'delete', 'acquire', 'release', 'enqueue', 'transfer'];

/**
 * Marks refusable operations that returned `false` as failed, such as a `tryLock` that did not get the lock.
 */
export function markRefusedAsFailed(table: EventTable, { size, call, end }: PairedEvents): void {
  const { type, verb, verbs, value, pairFirst, values } = table;
  const falseNumber = values.find(false);
  if (falseNumber === ABSENT) return;
  const isRefusable = verbs.map((name) => REFUSABLE_VERBS.includes(name));
  for (let id = 0; id < size; id++) {
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? NO_END;
    if (endRow === NO_END || type[endRow] !== eventCode.ok || isRefusable[verb[callRow] ?? 0] !== true)
      continue;
    // If the call's own argument was `false`, the completion is merely echoing it.
    // `pairFirst` must be `ABSENT`, or `false` would be only the second half of a pair.
    const echoesArgument = value[callRow] === falseNumber && pairFirst[callRow] === ABSENT;
    if (value[endRow] === falseNumber && pairFirst[endRow] === ABSENT && !echoesArgument)
      type[endRow] = eventCode.fail;
  }
}

const FINAL_READS_NOTE =
  'only final reads count, as Maelstrom has it: earlier ones may lag (--model counter: all count)';

/** If the history marks some reads as final, as Maelstrom does, clears the results of all other reads. */
export function ignoreEarlyReads(
  table: EventTable,
  { size, call, end }: PairedEvents,
  notes: string[],
): void {
  const { finalReads, type, verb, verbs } = table;
  if (finalReads.size === 0) return;
  for (let id = 0; id < size; id++) {
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? NO_END;
    if (endRow === NO_END || type[endRow] !== eventCode.ok || verbs[verb[callRow] ?? 0] !== 'read') continue;
    if (!finalReads.has(callRow) && !finalReads.has(endRow)) table.setValue(endRow, undefined);
  }
  notes.push(FINAL_READS_NOTE);
}

const VERSIONS_NOTE = 'values are taken for [version, value], as in tests of etcd; versions are not checked';

/**
 * Strips the version from `[version, value]` pairs, if the history uses them. In Jepsen's etcd tests, reads
 * are called with `[null, null]`, writes with `[null, value]`, and the completion fills in the version.
 */
export function dropVersions(table: EventTable, notes: string[]): void {
  if (!hasVersions(table)) return;
  for (let row = 0; row < table.size; row++) {
    const pair = table.valueAt(row);
    const isPair = pair !== undefined && pair !== null && isList(pair) && pair.length === 2;
    // Anything other than a pair is an error message, so drop it.
    table.setValue(row, isPair ? pair[1] : undefined);
  }
  notes.push(VERSIONS_NOTE);
}

/**
 * Returns true if every call has `[null, value]`, every success has a numeric or null version, and there is a
 * read.
 */
function hasVersions({ size, type, pairFirst, value, values }: EventTable): boolean {
  const nullNumber = values.find(null);
  if (nullNumber === ABSENT) return false;
  let hasReadCall = false;
  for (let row = 0; row < size; row++) {
    if (type[row] === eventCode.invoke) {
      if (pairFirst[row] !== nullNumber) return false;
      hasReadCall ||= value[row] === nullNumber;
    } else if (type[row] === eventCode.ok) {
      const version = values.at(pairFirst[row] ?? ABSENT);
      if (version !== null && typeof version !== 'number') return false;
    }
  }
  return hasReadCall;
}
