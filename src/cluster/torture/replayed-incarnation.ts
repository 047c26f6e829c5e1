import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { Operation } from '../../base/model/operation.ts';
import type { PlacedRecord } from '../../sim/trace/event.ts';
import type { Note } from '../../store/node/note.ts';
import type { ReplayedFlight } from '../server/flight/replay-flight.ts';

/**
 * The result of replaying a flight record, the recorded inputs of one run (incarnation) of a real node. The
 * `replay` command prints it, and `mergeTraces` combines those of a torture run into one trace.
 */
export interface ReplayedIncarnation extends Omit<ReplayedFlight, 'header' | 'node'> {
  readonly node: NodeId;
  readonly incarnation: number;
  /** The node's clock at boot, in Unix milliseconds. */
  readonly startedAt: number;
  /** The node's diagnostic events. `at` is the machine's time, in Unix microseconds. */
  readonly notes: readonly { readonly at: number; readonly note: Note }[];
  /** The client requests that the node handled, under its own request IDs. */
  readonly requests: readonly {
    readonly at: number;
    readonly request: RequestId;
    readonly operation: Operation;
  }[];
  /** The node's final member list and stored records; undefined if it had left the ring. */
  readonly finalState:
    | { readonly members: readonly number[]; readonly records: readonly PlacedRecord[] }
    | undefined;
}

export const OTHER_RELEASE_REMARK =
  "another release wrote this record: today's code plays it and may act otherwise, and no digest is compared";
