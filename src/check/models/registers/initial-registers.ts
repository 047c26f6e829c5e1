import type { Json } from '../../../base/lib/json.ts';
import { isCommonInitialValue } from '../../history/initial-values.ts';
import type { ObjectHistory } from '../object-model.ts';
import { returnPosition } from '../timeline.ts';
import { type GetAccesses, type Registers, toAccessKey } from './accesses.ts';

/**
 * Infers the initial register values for the `multi-register` model. A read shows an initial value if it was
 * called before any write to that register returned, and returned before any write of that value was called.
 * Only common values such as 0 are inferred; others must be passed with `--initial`.
 */
export function guessInitialRegisters(operations: ObjectHistory, getAccesses: GetAccesses): Registers {
  // The earliest call of a write, by register and value.
  const firstWriteCalls = new Map<string, number>();
  // The earliest return of a write, by register.
  const firstWriteReturns = new Map<string, number>();
  for (const operation of operations) {
    if (operation.outcome === 'failed') continue;
    for (const access of getAccesses(operation)) {
      if (access.kind === 'read') continue;
      const accessKey = toAccessKey(access);
      const earliestCall = firstWriteCalls.get(accessKey) ?? Number.POSITIVE_INFINITY;
      firstWriteCalls.set(accessKey, Math.min(earliestCall, operation.call));
      const earliestReturn = firstWriteReturns.get(access.register) ?? Number.POSITIVE_INFINITY;
      firstWriteReturns.set(access.register, Math.min(earliestReturn, returnPosition(operation)));
    }
  }
  const initialValues = new Map<string, Json>();
  for (const operation of operations) {
    if (operation.outcome !== 'ok') continue;
    for (const access of getAccesses(operation)) {
      const { kind, register, value } = access;
      if (kind === 'write' || !isCommonInitialValue(value) || initialValues.has(register)) continue;
      const firstCallOfSameWrite = firstWriteCalls.get(toAccessKey(access)) ?? Number.POSITIVE_INFINITY;
      const firstReturnOfAnyWrite = firstWriteReturns.get(register) ?? Number.POSITIVE_INFINITY;
      const mayHaveReadWrite = firstCallOfSameWrite < returnPosition(operation);
      const mayPrecedeAllWrites = operation.call < firstReturnOfAnyWrite;
      if (!mayHaveReadWrite && mayPrecedeAllWrites) initialValues.set(register, value ?? null);
    }
  }
  return initialValues;
}
