import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { StoredRecord } from '../record.ts';
import { isNewer, recordAt } from '../record.ts';
import type { Tick } from '../time.ts';
import type { PendingOperation } from './pending-operation.ts';
import type { ReadReply } from './quorum.ts';

// Read repair: a read returns a record only when a quorum holds it, so that no later read returns an older one.

/**
 * Finds the newest record among the replies, and the replicas that replied with an older one.
 * @param isCounted which records count; in the classic profile only those with a value
 * @param now a value that has expired by then is replaced by its tombstone, which every replica should get
 */
export function planReadRepair(
  replies: readonly ReadReply[],
  isCounted: (record: StoredRecord) => boolean,
  now: Tick,
): {
  readonly newest: StoredRecord | undefined;
  readonly stale: readonly NodeId[];
} {
  let newest: StoredRecord | undefined;
  for (const { record } of replies) {
    if (record !== undefined && isCounted(record) && isNewer(record, newest)) newest = record;
  }
  if (newest === undefined) return { newest, stale: [] };
  const current = recordAt(newest, now);
  return {
    newest: current,
    stale: replies.filter(({ record }) => isNewer(current, record)).map(({ from }) => from),
  };
}

/** Sends the record that a read has found to the stale replicas. The read then waits until a quorum holds it. */
export function beginReadRepair(
  read: PendingOperation,
  found: StoredRecord,
  stale: readonly NodeId[],
  effects: Effects,
): void {
  read.found = found;
  for (const { from } of read.replies) if (!stale.includes(from)) read.holders.push(from);
  read.stage = 'repairing';
  for (const replica of stale) sendRepair(read, found, replica, effects);
}

/** Handles a reply that arrives after the read has chosen its record: the replica holds that record, or is sent it. */
export function repairLateReplica(
  read: PendingOperation,
  { from, record }: ReadReply,
  effects: Effects,
): void {
  const { found } = read;
  if (found === undefined) return;
  if (isNewer(found, record)) sendRepair(read, found, from, effects);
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
