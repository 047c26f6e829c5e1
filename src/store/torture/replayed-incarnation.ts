import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { Operation } from '../../base/model/operation.ts';
import type { PlacedRecord } from '../../sim/trace/event.ts';
import type { Note } from '../node/note.ts';

/**
 * The result of replaying a flight record, the recorded inputs of one run (incarnation) of a real node. The
 * `replay` command prints it, and `mergeTraces` combines those of a torture run into one trace.
 */
export interface ReplayedIncarnation {
  readonly node: NodeId;
  readonly incarnation: number;
  /** The node's clock at boot and at the last input, in Unix milliseconds. */
  readonly startedAt: number;
  readonly endedAt: number;
  /** The node's diagnostic events. `at` is the machine's time, in Unix microseconds. */
  readonly notes: readonly { readonly at: number; readonly note: Note }[];
  /** The client requests that the node handled, under its own request IDs. */
  readonly requests: readonly {
    readonly at: number;
    readonly request: RequestId;
    readonly operation: Operation;
  }[];
  /** Messages sent and received, and inputs replayed. */
  readonly sentCount: number;
  readonly receivedCount: number;
  readonly inputCount: number;
  /** The final hash of all inputs and effects. */
  readonly digest: string;
  /** Whether another release wrote the record, whose digests are then not compared. */
  readonly ofOtherRelease: boolean;
  /** How many recorded digests the replay was compared with. */
  readonly checkedDigestCount: number;
  /** The number of inputs before the first digest mismatch; undefined if the replay matched throughout. */
  readonly inputCountAtMismatch: number | undefined;
  /** The node's final member list and stored records; undefined if it had left the ring. */
  readonly finalState:
    | { readonly members: readonly number[]; readonly records: readonly PlacedRecord[] }
    | undefined;
}

export const OTHER_RELEASE_REMARK =
  "another release wrote this record: today's code plays it and may act otherwise, and no digest is compared";
