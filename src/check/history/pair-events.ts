import type { EventTable } from './event-table.ts';
import { eventCode, eventTypes, UNNAMED } from './event-table.ts';
import { HistoryError } from './history-error.ts';

/** Marks an operation that has no completion event. */
export const NO_END = -1;

/**
 * The operations of a history in call order, each as the `EventTable` rows of its call and its completion.
 */
export interface PairedEvents {
  readonly size: number;
  readonly call: Int32Array<ArrayBuffer>;
  /** `NO_END` if the operation was still in flight when the history ended. */
  readonly end: Int32Array<ArrayBuffer>;
}

/**
 * Matches each call with the next completion (`ok`, `fail` or `info`) of the same process. A process has at
 * most one operation in flight. An `info` without a pending call is skipped, since tools also use it to log
 * crashes and reconnects.
 * @throws HistoryError at the first event that breaks these rules
 */
export function pairEvents(table: EventTable): PairedEvents {
  const { size, type, process } = table;
  // `call` and `end` hold rows, and are indexed by operation ID.
  const call = new Int32Array(countCalls(table));
  const end = new Int32Array(call.length).fill(NO_END);
  // For each process, the ID of its operation in flight, or `NO_END`.
  const openOperations = new Int32Array(table.processes.length).fill(NO_END);
  let operationCount = 0;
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
      openOperations[processNumber] = operationCount;
      call[operationCount++] = row;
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
  return { size: operationCount, call, end };
}

function countCalls({ size, type }: EventTable): number {
  let callCount = 0;
  for (let row = 0; row < size; row++) if (type[row] === eventCode.invoke) callCount++;
  return callCount;
}

/** Throws if a completion names a different verb or key than its call. It may omit either. */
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

/** Creates a `HistoryError` for the file line of the given row. */
export function createErrorAt(table: EventTable, row: number, problem: string): HistoryError {
  return new HistoryError(table.line[row] ?? 0, problem);
}
