import type { RequestId } from './ids.ts';
import type { RangeListing } from './listing.ts';
import type { Operation } from './operation.ts';
import type { Ticks } from './time.ts';
import type { KeyVersion } from './version.ts';
import type { Selection, WatchPosition } from './watch-event.ts';

/** What a client sends to a node. `request` and `watch` are IDs that the node's driver chooses. */
export type ClientInput =
  /** A client sends an operation. */
  | {
      readonly kind: 'requested';
      readonly request: RequestId;
      readonly operation: Operation;
      readonly timeouts?: ClientTimeouts | undefined;
    }
  /** A client sends a batch of operations. Each gets its own reply. */
  | { readonly kind: 'requested-many'; readonly requests: readonly BatchedRequest[] }
  /** A client asks for a page of keys. */
  | {
      readonly kind: 'requested-keys';
      readonly request: RequestId;
      readonly listing: RangeListing;
      /** How long the client waits. A time below the operation timeout has no effect. */
      readonly timeout?: Ticks | undefined;
    }
  /** A client starts a watch, which lasts until `unwatched` or until this node stops. */
  | ({ readonly kind: 'watched' } & WatchOptions)
  /** Flow control: the client of a watch is ready for `more` additional events. */
  | { readonly kind: 'watch-wanted'; readonly watch: RequestId; readonly more: number }
  /** A client ends its watch. */
  | { readonly kind: 'unwatched'; readonly watch: RequestId };

/** Lengthens the timeouts of an operation whose client has chosen to wait. A shorter time has no effect. */
export interface ClientTimeouts {
  /** The time for this attempt, after which the client may make another. */
  readonly attempt: Ticks;
  /** How much longer the client waits. A write that has been sent gets all of it, as it cannot be repeated. */
  readonly total: Ticks;
}

/** One operation of a batch, with the ID that identifies its reply. */
export interface BatchedRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly timeouts?: ClientTimeouts | undefined;
  /** A read fails if a replica has a longer value. */
  readonly maxCharacters?: number | undefined;
  /** A read goes to the replicas even if the coordinator has cached the key. */
  readonly skipsCache?: boolean | undefined;
}

/** A client's request to watch keys. */
export interface WatchOptions {
  /** The ID of the watch. Shares its number space with the node's request IDs. */
  readonly watch: RequestId;
  readonly selection: Selection;
  /** How many events may be sent before the client asks for more. */
  readonly credit: number;
  /**
   * Resumes from a position that an earlier watch with the same selection reached, on any node. If absent,
   * all existing keys are reported.
   */
  readonly after?: WatchPosition;
  /** Skips the existing records, and reports only changes after the first `reached` event. */
  readonly fromNow?: true;
  /**
   * Versions that the client already has. These and older ones are not reported. At most `watchMemoryKeys`
   * entries are remembered.
   */
  readonly known?: readonly KeyVersion[];
}
