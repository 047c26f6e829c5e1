/** Functions that `Coordinator` uses to interpret a replica's reply to the write of `record`. */
import type { NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { Message } from '../message.ts';
import type { ReplicaReply } from './pending-operation.ts';

type WriteReplyMessage = Extract<Message, { kind: 'replicated' }>;

/** Returns whether the reply belongs to an earlier attempt of a write that was retried with a new version. */
export function isReplyToEarlierAttempt(message: WriteReplyMessage, record: StoredRecord): boolean {
  const { judgement, version } = message;
  if (version === undefined) return false;
  const order = compareVersion(version, record.version);
  // An acknowledgement echoes the version that was applied.
  if (judgement === 'applied') return order !== 0;
  // A refusal names the version that has overtaken the write. This attempt is above it, so it was not refused.
  return isOvertaken(message) && order < 0;
}

/** Returns whether the replica refused because it has a newer record or has promised a higher ballot. */
export function isOvertaken({ judgement }: WriteReplyMessage): boolean {
  return judgement === 'superseded' || judgement === 'promised';
}

/** Converts the message to the form that `PendingOperation` counts toward the quorum. */
export function toWriteReply(
  from: NodeId,
  { judgement, version }: WriteReplyMessage,
  record: StoredRecord,
): ReplicaReply {
  if (judgement === 'applied') return { from, record: undefined, success: true };
  // The replica may have applied a duplicate of this write, then stored a newer record, and only now refused
  // the write itself.
  const mayHaveApplied = version !== undefined && compareVersion(version, record.version) > 0;
  return { from, record: undefined, success: false, refusal: judgement, mayHaveApplied };
}
