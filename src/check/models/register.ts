import type { ClientOperation } from '../operation.ts';
import { expectCasPair, expectInput } from './expect-value.ts';
import type { ObjectModel } from './object-model.ts';
import type { OperationRow } from './search/columns.ts';
import { judgeAsRegisters } from './search/judge-as-registers.ts';

/**
 * The `register` model, as in Knossos. By default the register starts as `null`, which is an ordinary value
 * here: reading `null` after a write has completed is a stale read. (Knossos treats such a read as having an
 * unknown result.) It precedes `cas-register` in `judge-model.ts`, so it is picked if there is no `cas`.
 */
export const register = {
  name: 'register',
  claim: 'reads and writes of a register are linearizable',
  verbs: ['read', 'write'],
  initialType: 'any value',
  autoDetect: 'by-verbs',
  judge: (histories, options) => judgeAsRegisters(histories, 'register', toRegisterRow, options),
} as const satisfies ObjectModel;

/**
 * The `cas-register` model, as in Knossos: a register with a `cas` of `[from, to]` that succeeds only if it
 * holds `from`.
 */
export const casRegister = {
  ...register,
  name: 'cas-register',
  claim: 'reads, writes and compare-and-sets of a register are linearizable',
  verbs: ['read', 'write', 'cas'],
} as const satisfies ObjectModel;

/** Translates an operation to a row of the columnar history that the linearizability checker takes. */
function toRegisterRow(operation: ClientOperation): OperationRow {
  const { f: verb, output } = operation;
  if (verb === 'write') return { verb, written: expectInput(operation) };
  if (verb === 'cas') {
    const [observed, written] = expectCasPair(operation);
    return { verb, observed, written };
  }
  return { verb: 'read', observed: output };
}
