import type { Json } from '../../../lib/json.ts';
import type { Family } from '../../history/verb.ts';
import { checkLinearizable } from '../../linearizable/check.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory } from '../object-model.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import type { OperationRow } from './columns.ts';
import { toColumns } from './columns.ts';

/**
 * Judges registers and key-value stores with `checkLinearizable`, which is faster than the general search.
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

/** The row of a read. If its value is unknown, it counts as one with an unknown result, since it proves nothing. */
export function toReadRow({ outcome, output }: ClientOperation): OperationRow {
  return output === undefined && outcome === 'ok'
    ? { verb: 'read', outcome: 'unknown' }
    : { verb: 'read', observed: output };
}

/** `[from, to]`: the expected and the new value of a compare-and-set. */
export function isPair(value: Json | undefined): value is readonly [Json, Json] {
  return Array.isArray(value) && value.length === 2;
}

/** The different verbs of the operations. */
export function collectVerbs(operations: readonly ClientOperation[]): ReadonlySet<string> {
  return new Set(operations.map(({ f }) => f));
}
