import type { NodeId, RequestId } from './ids.ts';
import type { Listing } from './listing/listing.ts';
import type { Message } from './message.ts';
import type { Operation } from './operation.ts';
import type { RingChangeRequest } from './ownership/ring-change-request.ts';
import type { Tick } from './time.ts';
import type { Timer } from './timer.ts';
import type { WatchOptions } from './watch/watch.ts';

/** Everything that can happen to a node. `now` is the node's own clock, which never runs backwards. */
export type Input =
  /** The first input of each incarnation. */
  | { readonly kind: 'started'; readonly now: Tick }
  | { readonly kind: 'received'; readonly now: Tick; readonly from: NodeId; readonly message: Message }
  | { readonly kind: 'elapsed'; readonly now: Tick; readonly timer: Timer }
  | {
      readonly kind: 'requested';
      readonly now: Tick;
      readonly request: RequestId;
      readonly operation: Operation;
    }
  /** A client sends several operations together. Each gets its own reply. */
  | { readonly kind: 'requested-many'; readonly now: Tick; readonly requests: readonly Request[] }
  | {
      readonly kind: 'requested-keys';
      readonly now: Tick;
      readonly request: RequestId;
      readonly listing: Listing;
    }
  /** A client begins to watch keys. The watch ends with `unwatched` or when this node stops. */
  | ({ readonly kind: 'watched'; readonly now: Tick } & WatchOptions)
  /** The client of a watch accepts this many more events. */
  | {
      readonly kind: 'watch-wanted';
      readonly now: Tick;
      readonly watch: RequestId;
      readonly more: number;
    }
  | { readonly kind: 'unwatched'; readonly now: Tick; readonly watch: RequestId }
  /** An operator requests a change of the ring. */
  | { readonly kind: 'ring-change-requested'; readonly now: Tick; readonly change: RingChangeRequest }
  /** All log entries up to and including `index` are durable. */
  | { readonly kind: 'appended'; readonly now: Tick; readonly index: number }
  /** The snapshot that replaces all entries before index `upTo` is durable. */
  | { readonly kind: 'snapshotted'; readonly now: Tick; readonly upTo: number };

/** One operation of a client, with the number that its reply will have. */
export interface Request {
  readonly request: RequestId;
  readonly operation: Operation;
}
