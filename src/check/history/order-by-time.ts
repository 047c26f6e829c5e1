/** Orders the events of a history by their times, for files whose lines are in another order. */
import type { EventTable } from './event-table.ts';
import { eventCode } from './event-table.ts';
import { createErrorAt } from './pair-events.ts';

/** The first row whose time is before that of the previous row; undefined if times never decrease. */
export function findDecreasingTime(table: EventTable): number | undefined {
  const { size, time } = table;
  let latestRow = 0;
  while (latestRow < size && Number.isNaN(time[latestRow])) latestRow++;
  for (let row = latestRow + 1; row < size; row++) {
    const difference = table.compareTimes(row, latestRow);
    if (difference < 0) return row;
    if (difference > 0) latestRow = row;
  }
  return undefined;
}

/**
 * Sorts events by time. Operations with events at the same time count as concurrent: calls come before returns, as far
 * as each process can have made them by then.
 * @throws HistoryError if an event has no time
 */
export function orderByTime(table: EventTable): void {
  const { size, time } = table;
  for (let row = 0; row < size; row++)
    if (Number.isNaN(time[row]))
      throw createErrorAt(table, row, 'no time; expected one on every line, to sort by');
  const rows = Int32Array.from({ length: size }, (_, row) => row);
  if (findDecreasingTime(table) !== undefined) rows.sort((a, b) => table.compareTimes(a, b) || a - b);
  for (let from = 0; from < size; ) {
    let to = from + 1;
    while (to < size && table.compareTimes(rows[to] ?? 0, rows[from] ?? 0) === 0) to++;
    if (to > from + 1) orderConcurrentEvents(table, rows.subarray(from, to));
    from = to;
  }
  table.reorder(rows);
}

/**
 * Orders rows with the same time in rounds: first every process that can calls, then those that call again
 * return, and so on; the last returns come at the end.
 */
function orderConcurrentEvents({ type, process }: EventTable, rows: Int32Array): void {
  const rounds = new Map<number, number>();
  const lastRows = new Map<number, number>();
  for (const row of rows) {
    const caller = process[row] ?? 0;
    const isCall = type[row] === eventCode.invoke;
    const previousRow = lastRows.get(caller);
    const firstRound = isCall ? 0 : 1;
    const round = previousRow === undefined ? firstRound : (rounds.get(previousRow) ?? 0) + 1;
    rounds.set(row, round);
    lastRows.set(caller, row);
  }
  for (const row of lastRows.values())
    if (type[row] !== eventCode.invoke) rounds.set(row, Number.MAX_SAFE_INTEGER);
  rows.sort((a, b) => (rounds.get(a) ?? 0) - (rounds.get(b) ?? 0) || a - b);
}
