import type { ClientOperation } from '../../../src/check/operation.ts';
import { applySteps, type Lists, type Steps } from './small-transactions.ts';

/** Whether snapshot isolation explains all reads: tries every order of beginnings and commits. */
export function hasSnapshots(operations: readonly ClientOperation[]): boolean {
  const extend = (
    lists: Lists,
    snapshots: ReadonlyMap<ClientOperation, Lists>,
    ended: ReadonlySet<ClientOperation>,
  ): boolean => {
    const remaining = operations.filter(
      (transaction) => transaction.outcome !== 'failed' && !ended.has(transaction),
    );
    if (remaining.every(({ outcome }) => outcome === 'unknown')) return true;
    return remaining.some((transaction) => {
      const steps = (transaction.output ?? transaction.input) as Steps;
      const snapshot = snapshots.get(transaction);
      if (snapshot === undefined)
        return (
          applySteps(lists, steps, transaction.outcome === 'ok') !== undefined &&
          extend(lists, new Map([...snapshots, [transaction, lists]]), ended)
        );
      const appended = steps.filter(([verb]) => verb === 'append');
      // The first to commit wins.
      const isLate = appended.some(([, key]) => lists[key]?.length !== snapshot[key]?.length);
      const after = applySteps(lists, appended, true);
      return !isLate && after !== undefined && extend(after, snapshots, new Set([...ended, transaction]));
    });
  };
  return extend({}, new Map(), new Set());
}
