import type { ClientOperation } from '../operation.ts';
import { createValueError, expectInput } from './expect-value.ts';
import type { ObjectModel } from './object-model.ts';
import type { OperationRow } from './search/columns.ts';
import { isPair, judgeLinearizable, toReadRow } from './search/judge-linearizable.ts';

/**
 * The `register` model, as in Knossos. The register starts as `null`, which is an ordinary value here:
 * reading `null` after a write has completed is a stale read. (Knossos treats such a read as having an
 * unknown result.)
 */
export const register = {
  name: 'register',
  claim: 'reads and writes of a register are linearizable',
  verbs: ['read', 'write'],
  initial: 'any value',
  isDefaultFor: () => true,
  judge: (objects, options) => judgeLinearizable(objects, 'register', toRegisterRow, options),
} as const satisfies ObjectModel;

function toRegisterRow(operation: ClientOperation): OperationRow {
  if (operation.f === 'read') return toReadRow(operation);
  return { verb: 'write', written: expectInput(operation) };
}

/**
 * The `cas-register` model, as in Knossos: a register with a `cas` of `[from, to]` that succeeds only if it
 * holds `from`.
 */
export const casRegister = {
  name: 'cas-register',
  claim: 'reads, writes and compare-and-sets of a register are linearizable',
  verbs: ['read', 'write', 'cas'],
  initial: 'any value',
  isDefaultFor: () => true,
  judge: (objects, options) => judgeLinearizable(objects, 'register', toCasRegisterRow, options),
} as const satisfies ObjectModel;

function toCasRegisterRow(operation: ClientOperation): OperationRow {
  if (operation.f !== 'cas') return toRegisterRow(operation);
  if (!isPair(operation.input)) throw createValueError(operation, operation.input, '[from, to]');
  const [observed, written] = operation.input;
  return { verb: 'cas', observed, written };
}
