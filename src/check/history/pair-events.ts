import { UNNAMED_PROCESS } from './event.ts';
import { type EventTable, eventCode, eventTypes, UNNAMED } from './event-table.ts';
import { HistoryError } from './history-error.ts';

/** The completion row of an operation that was still in flight when the history ended. */
export const NO_END = -1;
const NO_OPERATION = -1;

/** The operations of a history in call order, as the `EventTable` rows of their calls and completions. */
export interface PairedEvents {
  readonly size: number;
  readonly callRows: Int32Array<ArrayBuffer>;
  readonly endRows: Int32Array<ArrayBuffer>;
}

/**
 * Matches each call with the next completion (`ok`, `fail` or `info`) of the same process. A process has at
 * most one operation in flight. An `info` without a pending call is skipped, since tools also use it to log
 * crashes and reconnects.
 * @throws HistoryError at the first event that breaks these rules
 */
export function pairEvents(table: EventTable): PairedEvents {
  const { size, type, process } = table;
  const callRows = new Int32Array(countCalls(table));
  const endRows = new Int32Array(callRows.length).fill(NO_END);
  const openIdByProcess = new Int32Array(table.processNames.length).fill(NO_OPERATION);
  let operationCount = 0;
  for (let row = 0; row < size; row++) {
    const processIndex = process[row] ?? 0;
    const openId = openIdByProcess[processIndex] ?? NO_OPERATION;
    if (type[row] === eventCode.invoke) {
      if (openId !== NO_OPERATION) {
        const problem =
          table.processAt(row) === UNNAMED_PROCESS
            ? 'operations overlap and have no process; expected one on each event, such as "process": 0'
            : `${formatProcess(table, row)} has an open operation; expected its ok, fail or info first`;
        throw createErrorAt(table, row, problem);
      }
      openIdByProcess[processIndex] = operationCount;
      callRows[operationCount++] = row;
    } else if (openId !== NO_OPERATION) {
      if (type[row] !== eventCode.info) requireSameOperation(table, callRows[openId] ?? 0, row);
      openIdByProcess[processIndex] = NO_OPERATION;
      endRows[openId] = row;
    } else if (type[row] !== eventCode.info) {
      const problem = `${formatType(table, row)} of ${formatProcess(table, row)} without an open operation; expected an invoke before it`;
      throw createErrorAt(table, row, problem);
    }
  }
  return { size: operationCount, callRows, endRows };
}

/** Calls `visit` for each operation that ended with `ok`. */
export function forEachSuccess(
  table: EventTable,
  { size, callRows, endRows }: PairedEvents,
  visit: (callRow: number, endRow: number) => void,
): void {
  for (let id = 0; id < size; id++) {
    const endRow = endRows[id] ?? NO_END;
    if (table.outcomeAt(endRow) === 'ok') visit(callRows[id] ?? 0, endRow);
  }
}

function countCalls({ size, type }: EventTable): number {
  let callCount = 0;
  for (let row = 0; row < size; row++) if (type[row] === eventCode.invoke) callCount++;
  return callCount;
}

/** Throws if a completion names a different verb or key than its call. It may omit either. */
function requireSameOperation(table: EventTable, callRow: number, endRow: number): void {
  const { verb, key } = table;
  if (verb[endRow] !== verb[callRow] && verb[endRow] !== UNNAMED) {
    const problem = `${formatType(table, endRow)} of ${table.verbAt(endRow)}; expected ${table.verbAt(callRow)}, the open operation of its process`;
    throw createErrorAt(table, endRow, problem);
  }
  if (key[endRow] !== key[callRow] && key[endRow] !== UNNAMED) {
    const problem = `${formatType(table, endRow)} for key ${JSON.stringify(table.keyAt(endRow))}; expected ${JSON.stringify(table.keyAt(callRow))}, the key of the open operation`;
    throw createErrorAt(table, endRow, problem);
  }
}

function formatType({ type }: EventTable, row: number): string {
  return eventTypes[type[row] ?? 0] ?? '';
}

function formatProcess(table: EventTable, row: number): string {
  return `process ${JSON.stringify(table.processAt(row))}`;
}

/** Creates a `HistoryError` for the file line of the given row. */
export function createErrorAt(table: EventTable, row: number, problem: string): HistoryError {
  return new HistoryError(table.line[row] ?? 0, problem);
}
