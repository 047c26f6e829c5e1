import type { Json } from '../../../base/lib/json.ts';
import { getOrAddNumber } from '../../collections.ts';
import { createColumns, type History, NO_RETURN, type Outcome, outcomeCode } from '../../history/history.ts';
import { ABSENT, ValueTable } from '../../history/value-table.ts';
import { type Family, type Verb, verbCode } from '../../history/verb.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ObjectHistory } from '../object-model.ts';

/** A model's translation of one operation into the fields of a `History` row. */
export interface OperationRow {
  readonly verb: Verb;
  readonly observed?: Json | undefined;
  readonly written?: Json | undefined;
  /** Overrides the operation's own outcome. */
  readonly outcome?: Outcome;
}

/**
 * Converts operation objects to the columnar `History` of the linearizability search, row by row.
 * @param operations in call order within each key
 */
export function toColumns(
  operations: ObjectHistory,
  family: Family,
  toRow: (operation: ClientOperation) => OperationRow,
): History {
  const size = operations.length;
  const processes = new Map<number | string, number>();
  const keys = new Map<string | undefined, number>();
  const values = new ValueTable();
  const columns = createColumns(size);
  for (const [id, operation] of operations.entries()) {
    const row = toRow(operation);
    const outcome = row.outcome ?? operation.outcome;
    columns.process[id] = getOrAddNumber(processes, operation.process);
    columns.key[id] = getOrAddNumber(keys, operation.key);
    columns.verb[id] = verbCode[row.verb];
    columns.observed[id] = row.observed === undefined ? ABSENT : values.intern(row.observed);
    columns.written[id] = row.written === undefined ? ABSENT : values.intern(row.written);
    columns.call[id] = operation.call;
    columns.return[id] = outcome === 'unknown' ? NO_RETURN : (operation.return ?? NO_RETURN);
    columns.outcome[id] = outcomeCode[outcome];
  }
  return {
    family,
    size,
    ...columns,
    keys: [...keys.keys()],
    processes: [...processes.keys()],
    values,
  };
}
