import type { ClientOperation } from '../../../src/check/operation.ts';
import { applySteps, type Lists, type Steps } from './small-transactions.ts';

/** Whether `earlier` must commit before `later` begins. */
export type MustPrecede = (earlier: ClientOperation, later: ClientOperation) => boolean;

/**
 * Whether snapshot isolation explains all reads: tries every order of beginnings and commits.
 * @param maxOpen how many transactions may run at once; 1 gives serializability
 */
export function hasSnapshots(
  operations: readonly ClientOperation[],
  mustPrecede: MustPrecede = () => false,
  maxOpen = Number.POSITIVE_INFINITY,
): boolean {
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
          snapshots.size - ended.size < maxOpen &&
          !remaining.some((other) => other.outcome === 'ok' && mustPrecede(other, transaction)) &&
          applySteps(lists, steps, transaction.outcome === 'ok') !== undefined &&
          extend(lists, new Map([...snapshots, [transaction, lists]]), ended)
        );
      const writes = steps.filter(([verb]) => verb !== 'r');
      // The first to commit wins.
      const isLate = writes.some(([, key]) => lists[key] !== snapshot[key]);
      const after = applySteps(lists, writes, true);
      return !isLate && after !== undefined && extend(after, snapshots, new Set([...ended, transaction]));
    });
  };
  return extend({}, new Map(), new Set());
}
