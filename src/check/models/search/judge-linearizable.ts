import type { Json } from '../../../lib/json.ts';
import type { Family } from '../../history/verb.ts';
import { checkLinearizable } from '../../linearizable/check.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory } from '../object-model.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import type { OperationRow } from './columns.ts';
import { toColumns } from './columns.ts';

/**
 * Checks register and key-value models with `checkLinearizable`, which is faster than the generic
 * `searchObjects`.
 * @param toRow translates each operation to a register or store operation
 */
export function judgeLinearizable(
  objects: readonly ObjectHistory[],
  family: Family,
  toRow: (operation: ClientOperation) => OperationRow,
  { initial, budget }: ModelOptions,
): ModelVerdict {
  const operations = objects.flat().sort((a, b) => a.call - b.call);
  const verdict = checkLinearizable(toColumns(operations, family, toRow), { initial, budget });
  if (verdict.kind !== 'broken') return verdict;
  const { anomaly = 'not linearizable', why, operations: witnessOperations } = verdict.witness;
  return createBrokenVerdict(
    anomaly,
    why,
    witnessOperations.map(({ id }) => operations[id]),
  );
}

/** Translates a read. A successful read without a value proves nothing, so its outcome becomes unknown. */
export function toReadRow({ outcome, output }: ClientOperation): OperationRow {
  return output === undefined && outcome === 'ok'
    ? { verb: 'read', outcome: 'unknown' }
    : { verb: 'read', observed: output };
}

/** Returns true for a two-element array, such as the `[from, to]` of a compare-and-set. */
export function isPair(value: Json | undefined): value is readonly [Json, Json] {
  return Array.isArray(value) && value.length === 2;
}

/** Returns the distinct operation names. */
export function collectVerbs(operations: readonly ClientOperation[]): ReadonlySet<string> {
  return new Set(operations.map(({ f }) => f));
}
