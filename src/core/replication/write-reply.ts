import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { StoredRecord } from '../record.ts';
import { compareVersion } from '../version.ts';
import type { ReplicaReply } from './pending-operation.ts';

// Functions that `Coordinator` uses to interpret a replica's reply to the write of `record`.

type Replicated = Extract<Message, { kind: 'replicated' }>;

/**
 * Returns whether the reply belongs to an earlier attempt of a write that has been retried with a new
 * version.
 */
export function isReplyToEarlierAttempt(message: Replicated, record: StoredRecord): boolean {
  const { judgement, version } = message;
  if (version === undefined) return false;
  const order = compareVersion(version, record.version);
  // An acknowledgement echoes the version that was applied. A refusal names the version that outranks the
  // write, so if the current attempt is already above it, an earlier one was refused.
  return judgement === 'applied' ? order !== 0 : isOvertaken(message) && order < 0;
}

/** Returns whether the replica refused because it has a newer record or has promised a higher ballot. */
export function isOvertaken({ judgement }: Replicated): boolean {
  return judgement === 'superseded' || judgement === 'promised';
}

/** Converts the message to the form that `PendingOperation` counts toward the quorum. */
export function toWriteReply(
  from: NodeId,
  { judgement, version }: Replicated,
  record: StoredRecord,
): ReplicaReply {
  if (judgement === 'applied') return { from, record: undefined, success: true };
  // A newer record may have overwritten a duplicate of this write that the replica applied earlier.
  const mayHaveApplied = version !== undefined && compareVersion(version, record.version) > 0;
  return { from, record: undefined, success: false, refusal: judgement, mayHaveApplied };
}
