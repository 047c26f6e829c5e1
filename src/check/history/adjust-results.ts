/** Undoes conventions of the tools that record histories, so that the models see plain results. */
import { isList } from '../../lib/json.ts';
import type { EventTable } from './event-table.ts';
import { eventCode } from './event-table.ts';
import type { PairedEvents } from './pair-events.ts';
import { NO_END } from './pair-events.ts';
import { ABSENT } from './value-table.ts';

/** Operations whose result `false` means a refusal. For others, `false` is the value that was read or written. */
const REFUSABLE_VERBS = ['cas', 'create', 'update', 'delete', 'acquire', 'release', 'enqueue', 'transfer'];

/** Marks operations with the result `false` as failed, such as a `tryLock` that did not get the lock. */
export function markRefusedAsFailed(table: EventTable, { size, call, end }: PairedEvents): void {
  const { type, verb, verbs, value, pairFirst, values } = table;
  const falseValue = values.find(false);
  if (falseValue === ABSENT) return;
  const isRefusable = verbs.map((name) => REFUSABLE_VERBS.includes(name));
  for (let id = 0; id < size; id++) {
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? NO_END;
    if (endRow === NO_END || type[endRow] !== eventCode.ok || isRefusable[verb[callRow] ?? 0] !== true)
      continue;
    const isRepeated = value[callRow] === falseValue && pairFirst[callRow] === ABSENT;
    if (value[endRow] === falseValue && pairFirst[endRow] === ABSENT && !isRepeated)
      type[endRow] = eventCode.fail;
  }
}

const FINAL_READS_NOTE =
  'only final reads count, as Maelstrom has it: earlier ones may lag (--model counter: all count)';

/** If the history has final reads of a counter, ignores the results of earlier ones. */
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
 * Removes the versions that Jepsen's tests of etcd store beside values: reads are called with `[null, null]`,
 * writes with `[null, value]`, and their ends add the version.
 */
export function dropVersions(table: EventTable, notes: string[]): void {
  if (!hasVersions(table)) return;
  for (let row = 0; row < table.size; row++) {
    const pair = table.valueAt(row);
    const isPair = pair !== undefined && pair !== null && isList(pair) && pair.length === 2;
    // A value that is no pair is an error message.
    table.setValue(row, isPair ? pair[1] : undefined);
  }
  notes.push(VERSIONS_NOTE);
}

/** Whether all calls have a pair with null in place of the version, and all results a number or null. */
function hasVersions({ size, type, pairFirst, value, values }: EventTable): boolean {
  const nullValue = values.find(null);
  if (nullValue === ABSENT) return false;
  let hasReadCall = false;
  for (let row = 0; row < size; row++) {
    if (type[row] === eventCode.invoke) {
      if (pairFirst[row] !== nullValue) return false;
      hasReadCall ||= value[row] === nullValue;
    } else if (type[row] === eventCode.ok) {
      const version = values.at(pairFirst[row] ?? ABSENT);
      if (version !== null && typeof version !== 'number') return false;
    }
  }
  return hasReadCall;
}
