/**
 * Read repair for `Coordinator`: before a quorum read returns a record, it writes the record back until a
 * quorum stores it. That keeps later reads from returning an older value.
 */

import type { NodeId } from '../../../base/model/ids.ts';
import { isNewer, recordAt, type StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Effects } from '../effect.ts';
import type { PendingOperation } from './pending-operation.ts';
import type { ReadReply } from './quorum.ts';

/**
 * Returns the newest record among the replies, and the replicas that replied with an older record or none.
 * @param isCounted selects the records to consider. The classic profile ignores tombstones.
 * @param now a value that has expired by this time is returned as its tombstone
 */
export function planReadRepair(
  replies: readonly ReadReply[],
  isCounted: (record: StoredRecord) => boolean,
  now: Tick,
): { readonly newest: StoredRecord | undefined; readonly staleReplicas: readonly NodeId[] } {
  let newest: StoredRecord | undefined;
  for (const { record } of replies) {
    if (record !== undefined && isCounted(record) && isNewer(record, newest)) newest = record;
  }
  if (newest === undefined) return { newest, staleReplicas: [] };
  const current = recordAt(newest, now);
  return {
    newest: current,
    staleReplicas: replies.filter(({ record }) => isNewer(current, record)).map(({ from }) => from),
  };
}

/** Sends the record that a read found to the stale replicas. The read then waits until a quorum stores it. */
export function beginReadRepair(
  read: PendingOperation,
  foundRecord: StoredRecord,
  staleReplicas: readonly NodeId[],
  effects: Effects,
): void {
  read.foundRecord = foundRecord;
  for (const { from } of read.replies) if (!staleReplicas.includes(from)) read.holders.push(from);
  read.stage = 'repairing';
  for (const replica of staleReplicas) sendRepair(read, foundRecord, replica, effects);
}

/** Handles a reply after the read has chosen its record: repairs the replica or counts it as current. */
export function repairLateReplica(
  read: PendingOperation,
  { from, record }: ReadReply,
  effects: Effects,
): void {
  const { foundRecord } = read;
  if (foundRecord === undefined) return;
  if (isNewer(foundRecord, record)) sendRepair(read, foundRecord, from, effects);
  else read.holders.push(from);
}

function sendRepair(
  { request, targets }: PendingOperation,
  record: StoredRecord,
  to: NodeId,
  effects: Effects,
): void {
  effects.send(to, { kind: 'store', request, records: [record], ...targets });
}
