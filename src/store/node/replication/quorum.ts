import { assert } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';

/** A tally of the replicas' replies to one request. */
interface ReplyCounts {
  /** The number of replicas that were asked. */
  readonly asked: number;
  /** The quorum size (W or R). */
  readonly needed: number;
  readonly succeeded: number;
  readonly refused: number;
  /** The number of replicas that will never reply, because the failure detector has removed them. */
  readonly removed: number;
}

export type QuorumDecision = 'waiting' | 'met' | 'impossible';

/**
 * Returns whether a quorum has been met, has become impossible, or depends on outstanding replies. With N
 * replicas and R + W > N, every read quorum overlaps every write quorum.
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.5.
 */
export function decideQuorum(counts: ReplyCounts): QuorumDecision {
  const answered = counts.succeeded + counts.refused + counts.removed;
  assert(answered <= counts.asked, 'more replies than replicas:', answered);
  if (counts.succeeded >= counts.needed) return 'met';
  return counts.asked - counts.refused - counts.removed < counts.needed ? 'impossible' : 'waiting';
}

/** The reply of one replica to a read: its record, or undefined if it has none. */
export interface ReadReply {
  readonly from: NodeId;
  readonly record: StoredRecord | undefined;
}
