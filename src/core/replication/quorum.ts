import { assert } from '../../lib/assert.ts';
import type { NodeId } from '../ids.ts';
import type { StoredRecord } from '../record.ts';

/** The replies to one request so far. */
interface ReplyCounts {
  /** How many replicas were asked. */
  readonly asked: number;
  /** How many must succeed (W or R). */
  readonly needed: number;
  readonly succeeded: number;
  readonly refused: number;
  /** How many will never reply because they were removed from the group. */
  readonly removed: number;
}

export type QuorumDecision = 'waiting' | 'met' | 'impossible';

/**
 * Evaluates the replies so far by their number. With N replicas and R + W > N, every read quorum overlaps with
 * every write quorum.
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
