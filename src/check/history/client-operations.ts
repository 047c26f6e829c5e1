/** Converts rows of an `EventTable` to `ClientOperation` objects, for models and reports. */
import type { ClientOperation } from '../operation.ts';
import type { EventTable } from './event-table.ts';
import { eventCode, UNNAMED } from './event-table.ts';
import type { PairedEvents } from './pair-events.ts';
import { NO_END, pairEvents } from './pair-events.ts';

/** Returns the operation with index `id` in call order. */
export function clientOperationAt(table: EventTable, pairs: PairedEvents, id: number): ClientOperation {
  const callRow = pairs.call[id] ?? 0;
  const endRow = pairs.end[id] ?? NO_END;
  const type = endRow === NO_END ? eventCode.info : table.type[endRow];
  const keyNumber = table.key[callRow] ?? UNNAMED;
  const input = table.valueAt(callRow);
  const output = type === eventCode.ok ? table.valueAt(endRow) : undefined;
  const failedOrUnknown = type === eventCode.fail ? 'failed' : 'unknown';
  return {
    process: table.processes[table.process[callRow] ?? 0] ?? '',
    f: table.verbs[table.verb[callRow] ?? 0] ?? '',
    ...(keyNumber === UNNAMED ? {} : { key: table.keys[keyNumber] ?? '' }),
    ...(input === undefined ? {} : { input }),
    ...(output === undefined ? {} : { output }),
    call: callRow,
    ...(type === eventCode.info ? {} : { return: endRow }),
    outcome: type === eventCode.ok ? 'ok' : failedOrUnknown,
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
  const key = witness[0]?.key;
  const keyOperations: ClientOperation[] = [];
  let witnessIndex = 0;
  for (let id = 0; id < pairs.size; id++) {
    const row = pairs.call[id] ?? 0;
    if (witness.length > 0 && table.keys[table.key[row] ?? 0] !== key) continue;
    if (row === witness[0]?.call) witnessIndex = keyOperations.length;
    keyOperations.push(clientOperationAt(table, pairs, id));
    if (witness.length === 0 && keyOperations.length === maxCount) break;
  }
  // Start a quarter of the window before the witness, clamped to the available operations.
  const windowStart = Math.max(
    0,
    Math.min(witnessIndex - Math.floor(maxCount / 4), keyOperations.length - maxCount),
  );
  const context = keyOperations.slice(windowStart, windowStart + maxCount);
  const contextCalls = new Set(context.map(({ call }) => call));
  return [...context, ...witness.filter(({ call }) => !contextCalls.has(call))].sort(
    (a, b) => a.call - b.call,
  );
}
