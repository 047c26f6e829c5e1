import type { EventTable } from './event-table.ts';
import { eventCode, eventTypes, UNNAMED } from './event-table.ts';
import { HistoryError } from './history-error.ts';

/** The end of an operation that has none. */
export const NO_END = -1;

/** Operations in order of their calls, as rows of an `EventTable`. */
export interface PairedEvents {
  readonly size: number;
  readonly call: Int32Array<ArrayBuffer>;
  /** `NO_END` if the history ends before. */
  readonly end: Int32Array<ArrayBuffer>;
}

/**
 * Finds the end of each call. A process waits for a result before its next call. After an `info` it may call
 * again, and the old operation remains open. An `info` may also mean something else than the end of an
 * operation: that the client crashed or connected.
 * @throws HistoryError at the first event that cannot follow those before it
 */
export function pairEvents(table: EventTable): PairedEvents {
  const { size, type, process } = table;
  const call = new Int32Array(countCalls(table));
  const end = new Int32Array(call.length).fill(NO_END);
  /** The open operation of each process, or `NO_END`. */
  const openOperations = new Int32Array(table.processes.length).fill(NO_END);
  let operations = 0;
  for (let row = 0; row < size; row++) {
    const processNumber = process[row] ?? 0;
    const id = openOperations[processNumber] ?? NO_END;
    if (type[row] === eventCode.invoke) {
      if (id !== NO_END)
        throw createErrorAt(
          table,
          row,
          `${formatProcess(table, row)} has an open operation; expected its ok, fail or info first`,
        );
      openOperations[processNumber] = operations;
      call[operations++] = row;
      continue;
    }
    const isInfo = type[row] === eventCode.info;
    if (id === NO_END && isInfo) continue;
    if (id === NO_END)
      throw createErrorAt(
        table,
        row,
        `${formatType(table, row)} of ${formatProcess(table, row)} without an open operation; expected an invoke before it`,
      );
    if (!isInfo) requireSameOperation(table, call[id] ?? 0, row);
    openOperations[processNumber] = NO_END;
    end[id] = row;
  }
  return { size: operations, call, end };
}

function countCalls({ size, type }: EventTable): number {
  let calls = 0;
  for (let row = 0; row < size; row++) if (type[row] === eventCode.invoke) calls++;
  return calls;
}

/** The end of an operation may omit its verb and key, but must not name other ones than the call. */
function requireSameOperation(table: EventTable, call: number, end: number): void {
  const { verb, key, verbs, keys } = table;
  if (verb[end] !== verb[call] && verb[end] !== UNNAMED)
    throw createErrorAt(
      table,
      end,
      `${formatType(table, end)} of ${verbs[verb[end] ?? 0]}; expected ${verbs[verb[call] ?? 0]}, the open operation of its process`,
    );
  if (key[end] !== key[call] && key[end] !== UNNAMED)
    throw createErrorAt(
      table,
      end,
      `${formatType(table, end)} for key ${JSON.stringify(keys[key[end] ?? 0])}; expected ${JSON.stringify(keys[key[call] ?? 0])}, the key of the open operation`,
    );
}

function formatType({ type }: EventTable, row: number): string {
  return eventTypes[type[row] ?? 0] ?? '';
}

function formatProcess({ process, processes }: EventTable, row: number): string {
  return `process ${JSON.stringify(processes[process[row] ?? 0])}`;
}

/** An error that points to the line of an event. */
export function createErrorAt(table: EventTable, row: number, problem: string): HistoryError {
  return new HistoryError(table.line[row] ?? 0, problem);
}
