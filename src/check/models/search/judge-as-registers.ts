import type { Family } from '../../history/verb.ts';
import { checkLinearizable } from '../../linearizable/check.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory } from '../object-model.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import { type OperationRow, toColumns } from './columns.ts';

/**
 * Checks register and key-value models with `checkLinearizable`, which is faster than `searchObjects`.
 * @param family whether keys start with the `initial` option (registers) or out missing (a store)
 * @param toRow translates each operation to a register or store operation
 */
export function judgeAsRegisters(
  histories: readonly ObjectHistory[],
  family: Family,
  toRow: (operation: ClientOperation) => OperationRow,
  { initial, budget }: ModelOptions,
): ModelVerdict {
  const operations = histories.flat().sort((a, b) => a.call - b.call);
  const verdict = checkLinearizable(toColumns(operations, family, toRow), { initial, budget });
  if (verdict.kind !== 'broken') return verdict;
  const { anomaly = 'not linearizable', why } = verdict.witness;
  const evidence = verdict.witness.operations.map(({ id }) => operations[id]);
  return createBrokenVerdict(anomaly, why, evidence);
}
