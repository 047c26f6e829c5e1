import type { NodeId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { StoredRecord } from '../record.ts';
import { compareVersion } from '../version.ts';
import type { ReplicaReply } from './pending-operation.ts';

// What a coordinator concludes from the reply of a replica to its write of `record`.

type Replicated = Extract<Message, { kind: 'replicated' }>;

/** Whether the reply belongs to an earlier version of a write that was sent again. */
export function isOutdated(message: Replicated, record: StoredRecord): boolean {
  const { judgement, version } = message;
  if (version === undefined) return false;
  const order = compareVersion(version, record.version);
  return judgement === 'applied' ? order !== 0 : isOvertaken(message) && order < 0;
}

/** Whether the replica holds a newer record or has promised a higher ballot. */
export function isOvertaken({ judgement }: Replicated): boolean {
  return judgement === 'superseded' || judgement === 'promised';
}

/** The reply as it counts towards the quorum. */
export function toWriteReply(
  from: NodeId,
  { judgement, version }: Replicated,
  record: StoredRecord,
): ReplicaReply {
  if (judgement === 'applied') return { from, record: undefined, success: true };
  const mayHaveApplied = version !== undefined && compareVersion(version, record.version) > 0;
  return { from, record: undefined, success: false, refusal: judgement, mayHaveApplied };
}
