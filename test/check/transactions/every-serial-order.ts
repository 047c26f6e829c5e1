import type { ClientOperation } from '../../../src/check/operation.ts';
import { hasOrder } from '../models/every-order.ts';
import { applySteps, type Lists, type Steps } from './small-transactions.ts';

/** Whether some serial order explains all reads. */
export function isSerializable(operations: readonly ClientOperation[]): boolean {
  return hasOrder<Lists>(operations, {
    initial: {},
    after: (lists, { outcome, output, input }) => {
      const after = applySteps(lists, (output ?? input) as Steps, outcome === 'ok');
      return after === undefined ? [] : [after];
    },
  });
}

/** Makes all operations concurrent. */
export function withoutTime(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  return operations.map((operation, index) => ({
    ...operation,
    call: index,
    return: Number.MAX_SAFE_INTEGER,
  }));
}
