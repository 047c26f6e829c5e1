import { formatCount } from '../../base/lib/words.ts';
import { findMax } from '../../check/collections.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import { countMissedWrites, countNewReplicas, type MovementOptions } from './movement-needs.ts';
import type { StoreTrace } from './store-trace.ts';

/** Allowed transfers as a percentage of the minimum. The slack covers two replicas sending one record. */
const MAX_SENT_PERCENT = 105;

/**
 * Checks that rebalancing sends little more than the minimum number of records. The minimum is one record
 * each time a node becomes a replica of a key in any node's view, plus one for each write that a replica
 * missed.
 *
 * Needs the `records-sent` notes and the notes about writes, and assumes that the same members imply the same
 * ring. Records that a restarted node still has on disk are not deducted from the minimum.
 */
export function checkMinimalMovement(trace: StoreTrace, options: MovementOptions): Judgement {
  const newReplicaCount = countNewReplicas(trace, options);
  const missedWriteCount = countMissedWrites(trace);
  const necessaryCount = newReplicaCount + missedWriteCount;
  const sentCount = trace.transfers.reduce((total, { note }) => total + note.records, 0);
  const seen = `${formatCount(sentCount, 'record')} sent, ${newReplicaCount} for new replicas and ${missedWriteCount} for missed writes`;
  if (sentCount === 0 && necessaryCount === 0) return { verdict: vacuous('no record had to move'), seen };
  if (sentCount * 100 <= necessaryCount * MAX_SENT_PERCENT) return { verdict: holds, seen };
  const largestTransfer = findMax(trace.transfers, (a, b) => a.note.records - b.note.records);
  const why = `rebalancing sent ${formatCount(sentCount, 'record')} where ${necessaryCount} were needed`;
  const events = largestTransfer === undefined ? [] : [largestTransfer.event];
  return { verdict: broken({ kind: 'more records sent than needed', why, events }), seen };
}
