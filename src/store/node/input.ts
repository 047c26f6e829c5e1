import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { Listing } from '../../base/model/listing.ts';
import type { Operation } from '../../base/model/operation.ts';
import type { Tick } from '../../base/model/time.ts';
import type { Message } from './message.ts';
import type { RingChangeRequest } from './ownership/ring-change-request.ts';
import type { Timer } from './timer.ts';
import type { WatchOptions } from './watch/watch.ts';

/**
 * An event that the driver (the simulator or the live server) passes to `Node.step`. `now` is the node's own
 * clock, which never runs backward. `request` and `watch` are IDs that the driver chooses.
 */
export type Input =
  /** The first input after each boot. */
  | { readonly kind: 'started'; readonly now: Tick }
  /** A message has arrived from another node. */
  | { readonly kind: 'received'; readonly now: Tick; readonly from: NodeId; readonly message: Message }
  /** A timer has fired. */
  | { readonly kind: 'elapsed'; readonly now: Tick; readonly timer: Timer }
  /** A client sends an operation. The node answers with `Effects.reply`. */
  | {
      readonly kind: 'requested';
      readonly now: Tick;
      readonly request: RequestId;
      readonly operation: Operation;
    }
  /** A client sends a batch of operations. Each gets its own reply. */
  | { readonly kind: 'requested-many'; readonly now: Tick; readonly requests: readonly BatchedRequest[] }
  /** A client asks for a page of keys. The node answers with `Effects.replyKeys`. */
  | {
      readonly kind: 'requested-keys';
      readonly now: Tick;
      readonly request: RequestId;
      readonly listing: Listing;
    }
  /** A client starts a watch, which lasts until `unwatched` or until this node stops. */
  | ({ readonly kind: 'watched'; readonly now: Tick } & WatchOptions)
  /** Flow control: the client of a watch is ready for `more` additional events. */
  | { readonly kind: 'watch-wanted'; readonly now: Tick; readonly watch: RequestId; readonly more: number }
  /** A client ends its watch. */
  | { readonly kind: 'unwatched'; readonly now: Tick; readonly watch: RequestId }
  /** An operator requests a change of the ring. */
  | { readonly kind: 'ring-change-requested'; readonly now: Tick; readonly change: RingChangeRequest }
  /** All log entries up to and including `index` are durable. */
  | { readonly kind: 'appended'; readonly now: Tick; readonly index: number }
  /** The snapshot that replaces all entries before index `upTo` is durable. */
  | { readonly kind: 'snapshotted'; readonly now: Tick; readonly upTo: number };

/** One operation of a batch, with the ID that identifies its reply. */
export interface BatchedRequest {
  readonly request: RequestId;
  readonly operation: Operation;
}
