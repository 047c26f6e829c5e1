/** Converts the columns of an `EventTable` to one object for each operation, for models and reports. */
import type { ClientOperation } from '../operation.ts';
import type { EventTable } from './event-table.ts';
import { eventCode, UNNAMED } from './event-table.ts';
import type { PairedEvents } from './pair-events.ts';
import { NO_END, pairEvents } from './pair-events.ts';

/** Converts one operation of a history. @param id its position in order of the calls, from 0 */
export function clientOperationAt(table: EventTable, pairs: PairedEvents, id: number): ClientOperation {
  const call = pairs.call[id] ?? 0;
  const end = pairs.end[id] ?? NO_END;
  const type = end === NO_END ? eventCode.info : table.type[end];
  const key = table.key[call] ?? UNNAMED;
  const input = table.valueAt(call);
  const output = type === eventCode.ok ? table.valueAt(end) : undefined;
  const failedOrUnknown = type === eventCode.fail ? 'failed' : 'unknown';
  return {
    process: table.processes[table.process[call] ?? 0] ?? '',
    f: table.verbs[table.verb[call] ?? 0] ?? '',
    ...(key === UNNAMED ? {} : { key: table.keys[key] ?? '' }),
    ...(input === undefined ? {} : { input }),
    ...(output === undefined ? {} : { output }),
    call,
    ...(type === eventCode.info ? {} : { return: end }),
    outcome: type === eventCode.ok ? 'ok' : failedOrUnknown,
    line: table.line[call] ?? 0,
  };
}

/**
 * Lists the context of a witness: operations on the same object, in order of their calls. These are the operations of the
 * witness, and at most `max` around the first of them. Without a witness, they are the first ones of the history.
 * @param witness operations of the witness; may be empty
 */
export function operationsNear(
  table: EventTable,
  witness: readonly ClientOperation[],
  max: number,
): readonly ClientOperation[] {
  const pairs = pairEvents(table);
  const key = witness[0]?.key;
  const sameObject: ClientOperation[] = [];
  let witnessIndex = 0;
  for (let id = 0; id < pairs.size; id++) {
    const row = pairs.call[id] ?? 0;
    if (witness.length > 0 && table.keys[table.key[row] ?? 0] !== key) continue;
    if (row === witness[0]?.call) witnessIndex = sameObject.length;
    sameObject.push(clientOperationAt(table, pairs, id));
    if (witness.length === 0 && sameObject.length === max) break;
  }
  // A quarter of the context comes before the witness, as far as there is any.
  const from = Math.max(0, Math.min(witnessIndex - Math.floor(max / 4), sameObject.length - max));
  const context = sameObject.slice(from, from + max);
  const calls = new Set(context.map(({ call }) => call));
  return [...context, ...witness.filter(({ call }) => !calls.has(call))].sort((a, b) => a.call - b.call);
}
