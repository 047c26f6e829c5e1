/** Gives checkers the records that the live nodes held at the end of a run. */

import { compareText } from '../../base/lib/order.ts';
import type { Key, NodeId } from '../../base/model/ids.ts';
import { addToList, findMax } from '../../check/collections.ts';
import type { PlacedRecord } from '../../sim/trace/event.ts';
import type { FinalState, StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

/** One live node's record for a key at the end of the run. */
export interface FinalCopy {
  readonly node: NodeId;
  readonly record: PlacedRecord;
  /** True if the node considers itself a replica of the key. */
  readonly isReplica: boolean;
  readonly finalState: FinalState;
}

/** Groups the final records of all live nodes by key, with the keys sorted. */
export function findCopiesByKey(trace: StoreTrace): ReadonlyMap<Key, readonly FinalCopy[]> {
  const copies = new Map<Key, FinalCopy[]>();
  for (const finalState of trace.finalStates) {
    const { node } = finalState;
    for (const record of finalState.records)
      addToList(copies, record.key, { node, record, isReplica: record.replicas.includes(node), finalState });
  }
  return new Map([...copies].sort(([a], [b]) => compareText(a, b)));
}

/** Returns the copy with the highest version, or undefined if there are no copies. */
export function findNewestCopy(copies: readonly FinalCopy[]): FinalCopy | undefined {
  return findMax(copies, (a, b) => compareVersions(a.record.version, b.record.version));
}

/** Like `findNewestCopy`, but ignores nodes that are not replicas of the key, since no read asks them. */
export function findNewestReplicaCopy(copies: readonly FinalCopy[] = []): FinalCopy | undefined {
  return findNewestCopy(copies.filter(({ isReplica }) => isReplica));
}

/** Returns the final state of the copy's node, reduced to just this record, as evidence for a violation. */
export function toFinalStateEvent({ finalState, record }: FinalCopy): FinalState {
  return { ...finalState, records: [record] };
}
