import type { ClientOperation } from '../operation.ts';
import { badValue, expectInput } from './expect-value.ts';
import type { ObjectModel } from './object-model.ts';
import type { OperationRow } from './search/columns.ts';
import { isPair, judgeLinearizable, toReadRow } from './search/judge-linearizable.ts';

/**
 * Knossos's `register`. It starts with `null`, which is a normal value: a read that returns it after a write
 * has ended is stale. Knossos treats such a read as one with an unknown result.
 */
export const register = {
  name: 'register',
  claim: 'reads and writes of a register are linearizable',
  verbs: ['read', 'write'],
  initial: 'any value',
  isLikely: () => true,
  judge: (objects, options) => judgeLinearizable(objects, 'register', registerRow, options),
} as const satisfies ObjectModel;

function registerRow(operation: ClientOperation): OperationRow {
  if (operation.f === 'read') return toReadRow(operation);
  return { verb: 'write', written: expectInput(operation) };
}

/**
 * Knossos's `cas-register`: the value of `cas` is `[from, to]`, and it succeeds only if the register holds
 * `from`.
 */
export const casRegister = {
  name: 'cas-register',
  claim: 'reads, writes and compare-and-sets of a register are linearizable',
  verbs: ['read', 'write', 'cas'],
  initial: 'any value',
  isLikely: () => true,
  judge: (objects, options) => judgeLinearizable(objects, 'register', casRow, options),
} as const satisfies ObjectModel;

function casRow(operation: ClientOperation): OperationRow {
  if (operation.f !== 'cas') return registerRow(operation);
  if (!isPair(operation.input)) throw badValue(operation, operation.input, '[from, to]');
  const [observed, written] = operation.input;
  return { verb: 'cas', observed, written };
}
