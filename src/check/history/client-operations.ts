/** Converts rows of an `EventTable` to `ClientOperation` objects, for models and reports. */

import { lowerBound } from '../../base/lib/lower-bound.ts';
import type { ClientOperation } from '../operation.ts';
import type { EventTable } from './event-table.ts';
import { NO_END, type PairedEvents, pairEvents } from './pair-events.ts';

/** Returns the operation with index `id` in call order. */
export function clientOperationAt(table: EventTable, pairs: PairedEvents, id: number): ClientOperation {
  const callRow = pairs.callRows[id] ?? 0;
  const endRow = pairs.endRows[id] ?? NO_END;
  const outcome = table.outcomeAt(endRow);
  const key = table.keyAt(callRow);
  const input = table.valueAt(callRow);
  const output = outcome === 'ok' ? table.valueAt(endRow) : undefined;
  return {
    process: table.processAt(callRow),
    f: table.verbAt(callRow),
    ...(key === undefined ? {} : { key }),
    ...(input === undefined ? {} : { input }),
    ...(output === undefined ? {} : { output }),
    call: callRow,
    ...(outcome === 'unknown' ? {} : { return: endRow }),
    outcome,
    ...(table.finalReads.size > 0 && (table.finalReads.has(callRow) || table.finalReads.has(endRow))
      ? { final: true }
      : {}),
    line: table.line[callRow] ?? 0,
  };
}

/**
 * Returns the operations to show around a witness (the operations that prove a violation), in call order: the
 * witness itself, plus a window of at most `maxCount` operations on the same key around its first operation.
 * If `witness` is empty, returns the first `maxCount` operations of the history.
 */
export function operationsNear(
  table: EventTable,
  witness: readonly ClientOperation[],
  maxCount: number,
): readonly ClientOperation[] {
  const pairs = pairEvents(table);
  const [first] = witness;
  const rows =
    first === undefined ? pairs.callRows : pairs.callRows.filter((row) => table.keyAt(row) === first.key);
  // Start a quarter of the window before the witness, clamped to the available operations.
  const idealStart = rows.indexOf(first?.call ?? 0) - Math.floor(maxCount / 4);
  const start = first === undefined ? 0 : Math.max(0, Math.min(idealStart, rows.length - maxCount));
  const contextRows = rows.subarray(start, start + maxCount);
  const context = Array.from(contextRows, (row) =>
    clientOperationAt(table, pairs, lowerBound(pairs.callRows, row)),
  );
  const distantWitness = witness.filter(({ call }) => !contextRows.includes(call));
  return [...context, ...distantWitness].sort((a, b) => a.call - b.call);
}

/** Yields all operations in call order, without keeping them. */
export function* iterateOperations(table: EventTable, pairs: PairedEvents): Generator<ClientOperation> {
  for (let id = 0; id < pairs.size; id++) yield clientOperationAt(table, pairs, id);
}
