/**
 * Supports histories that record only how operations ended, as Elle's examples do. When each was called is
 * unknown, so there are two extreme readings: just before its end, or as early as its process allows.
 */
import { UNNAMED_PROCESS } from './event.ts';
import { type EventTable, eventCode } from './event-table.ts';
import type { PairedEvents } from './pair-events.ts';
import { returnsOnlyResult } from './verb.ts';

export function hasOnlyCompletions({ size, type }: EventTable): boolean {
  const types = type.subarray(0, size);
  return !types.includes(eventCode.invoke) && types.includes(eventCode.ok);
}

/** Puts a call with the same value directly before each event. */
export function addLatestCalls(table: EventTable): void {
  table.reorder(Int32Array.from({ length: 2 * table.size }, (_, row) => row >> 1));
  for (let row = 0; row < table.size; row += 2) {
    table.type[row] = eventCode.invoke;
    if (table.processAt(row) === UNNAMED_PROCESS)
      table.process.fill(table.addProcess(table.line[row] ?? 0), row, row + 2);
  }
}

/** Clears the values of added calls where they are results. Call once keys have been split from the values. */
export function clearResultsInCalls(table: EventTable): void {
  for (let row = 0; row < table.size; row += 2)
    if (returnsOnlyResult(table.verbAt(row)) || table.verbAt(row) === 'echo') table.setValue(row, undefined);
}

/** Moves each call to just after the previous completion of its process, or else to the start. */
export function moveCallsEarly(table: EventTable, { callRows, endRows }: PairedEvents): void {
  const places = new Float64Array(table.size).map((_, row) => row);
  const lastEnds = new Map<number | undefined, number>();
  for (const [id, callRow] of callRows.entries()) {
    places[callRow] = (lastEnds.get(table.process[callRow]) ?? -1) + 0.5;
    lastEnds.set(table.process[callRow], endRows[id] ?? 0);
  }
  table.reorder(Int32Array.from(places.keys()).sort((a, b) => (places[a] ?? 0) - (places[b] ?? 0) || a - b));
}
