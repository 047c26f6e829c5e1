import type { Json } from '../../../lib/json.ts';
import { isCommonInitialValue } from '../../history/initial-values.ts';
import type { ObjectHistory } from '../object-model.ts';
import { returnPosition } from '../timeline.ts';
import type { GetAccesses, Registers } from './accesses.ts';
import { formatAccess } from './accesses.ts';

/**
 * Finds what registers held before the first write. A read shows it if it was called before any write of the
 * register had ended, and returned a value before any write of that value was called. Only values such as 0 are
 * accepted; any other must be given as the initial value.
 */
export function guessInitialRegisters(operations: ObjectHistory, getAccesses: GetAccesses): Registers {
  // By register and value, the call of the first write; by register, the end of the first write.
  const firstWriteCalls = new Map<string, number>();
  const firstWriteEnds = new Map<string, number>();
  for (const operation of operations) {
    if (operation.outcome === 'failed') continue;
    for (const access of getAccesses(operation)) {
      if (access.kind === 'read') continue;
      const name = formatAccess(access);
      firstWriteCalls.set(name, Math.min(firstWriteCalls.get(name) ?? operation.call, operation.call));
      firstWriteEnds.set(
        access.register,
        Math.min(firstWriteEnds.get(access.register) ?? returnPosition(operation), returnPosition(operation)),
      );
    }
  }
  const initialValues = new Map<string, Json>();
  for (const operation of operations) {
    if (operation.outcome !== 'ok') continue;
    for (const access of getAccesses(operation)) {
      const { kind, register, value } = access;
      if (kind === 'write' || !isCommonInitialValue(value) || initialValues.has(register)) continue;
      const isWritten =
        (firstWriteCalls.get(formatAccess(access)) ?? Number.POSITIVE_INFINITY) < returnPosition(operation);
      if (!isWritten && operation.call < (firstWriteEnds.get(register) ?? Number.POSITIVE_INFINITY))
        initialValues.set(register, value ?? null);
    }
  }
  return initialValues;
}
