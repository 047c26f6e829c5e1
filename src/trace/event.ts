import type { NodeId, RequestId } from '../core/ids.ts';
import type { KeyPage, Listing } from '../core/listing/listing.ts';
import type { Operation, OperationResult } from '../core/operation.ts';
import type { StoredRecord } from '../core/record.ts';
import type { Tick } from '../core/time.ts';
import type { Timer } from '../core/timer.ts';
import type { Selection, WatchEvent, WatchPosition } from '../core/watch/watch-event.ts';
import type { Ratio } from '../lib/ratio.ts';
import type { AnyMessage, AnyNote } from './custom-protocol.ts';

/**
 * Why a packet did not reach a node: it was lost, its host was down, its link was cut, its checksum was wrong
 * on arrival, or the queue of its link was full.
 */
export type DropReason = 'loss' | 'receiver-down' | 'partition' | 'corrupt' | 'queue-full';

/** An event of a run. `tick` is the time of the simulation, `node` the node that it happened to. */
export type TraceEvent = RareEvent | PacketEvent;

/**
 * The events that users and checkers care about: faults, requests, replies and notes. They are rare compared to
 * packets, so each one is allocated as an object.
 */
export type RareEvent =
  | { readonly kind: 'host-created'; readonly tick: Tick; readonly node: NodeId }
  | { readonly kind: 'host-started'; readonly tick: Tick; readonly node: NodeId }
  /** Until it stops, the host runs a second process of this other node, from a copy of its disk. */
  | { readonly kind: 'node-copied'; readonly tick: Tick; readonly node: NodeId; readonly of: NodeId }
  | { readonly kind: 'host-crashed'; readonly tick: Tick; readonly node: NodeId }
  | { readonly kind: 'host-paused'; readonly tick: Tick; readonly node: NodeId }
  | { readonly kind: 'host-resumed'; readonly tick: Tick; readonly node: NodeId }
  /** Every input of the host is delayed by this many ticks from now on; 0 ends the delay. */
  | { readonly kind: 'host-slowed'; readonly tick: Tick; readonly node: NodeId; readonly byTicks: number }
  | { readonly kind: 'clock-changed'; readonly tick: Tick; readonly node: NodeId; readonly fault: string }
  | { readonly kind: 'disk-changed'; readonly tick: Tick; readonly node: NodeId; readonly fault: string }
  /** A booting node found damaged entries in its log: `torn` incomplete ones and `rotten` unreadable ones. */
  | {
      readonly kind: 'disk-damaged';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly torn: number;
      readonly rotten: number;
    }
  | {
      readonly kind: 'fault-installed';
      readonly tick: Tick;
      readonly fault: number;
      readonly name: string;
      /** For a partition: the groups of hosts that are cut off from each other. */
      readonly groups?: readonly (readonly number[])[];
    }
  | { readonly kind: 'fault-removed'; readonly tick: Tick; readonly fault: number }
  /** Records and members of a running node at the end of the run. For checkers; taken without changing the node. */
  | {
      readonly kind: 'surveyed';
      readonly tick: Tick;
      readonly node: NodeId;
      /** Members that it has not removed, including itself, ascending. */
      readonly members: readonly number[];
      readonly records: readonly SurveyedRecord[];
    }
  /** All faults have ended. */
  | { readonly kind: 'healed'; readonly tick: Tick }
  /** Each packet is lost with this probability from now on. */
  | { readonly kind: 'loss-changed'; readonly tick: Tick; readonly loss: Ratio }
  /** A node has recorded a note about what it did or decided. */
  | { readonly kind: 'noted'; readonly tick: Tick; readonly node: NodeId; readonly note: AnyNote }
  /**
   * A client sends a request to a coordinator. `expected` is the written value, or the one that a read should
   * return.
   */
  | {
      readonly kind: 'requested';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly request: RequestId;
      readonly operation: Operation;
      readonly expected: string | null;
      /** The client of a workload; undefined if the scenario itself contains the request. */
      readonly client?: number;
    }
  /** A client has given up waiting, so it does not know the result of its operation. */
  | { readonly kind: 'gave-up'; readonly tick: Tick; readonly request: RequestId; readonly client: number }
  | {
      readonly kind: 'replied';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly request: RequestId;
      readonly outcome: OperationResult;
    }
  /** A client lists keys at a coordinator. */
  | {
      readonly kind: 'keys-requested';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly request: RequestId;
      readonly listing: Listing;
      readonly client: number;
    }
  | {
      readonly kind: 'keys-replied';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly request: RequestId;
      readonly page: KeyPage;
    }
  /** A client begins to watch keys at a coordinator. `watch` is unique within the run. */
  | {
      readonly kind: 'watch-opened';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly watch: RequestId;
      readonly selection: Selection;
      readonly after?: WatchPosition;
      readonly client: number;
    }
  /** A watch has sent an event to its client. */
  | {
      readonly kind: 'watch-told';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly watch: RequestId;
      readonly told: WatchEvent;
    }
  /** The client has ended the watch, or its coordinator has failed. */
  | { readonly kind: 'watch-closed'; readonly tick: Tick; readonly node: NodeId; readonly watch: RequestId }
  /** A client calls a node of a custom protocol. `text` is the body of the message, as JSON. */
  | {
      readonly kind: 'called';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly client: number;
      /** Unique within the run. */
      readonly call: number;
      readonly text: string;
      /** The call reads the final state. */
      readonly isFinal?: true;
    }
  /** The reply to a call. Without text, the call has timed out. */
  | {
      readonly kind: 'returned';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly client: number;
      readonly call: number;
      readonly text?: string;
    }
  /** An act of the scenario was impossible, for example because too few nodes were up. */
  | { readonly kind: 'act-skipped'; readonly tick: Tick; readonly act: string; readonly reason: string };

/** A durable record of the node, and the replicas that should have it according to the node's ring. */
export interface SurveyedRecord extends StoredRecord {
  readonly replicas: readonly NodeId[];
}

/** Frequent events, which are allocated as objects only if there is a listener. */
export type PacketEvent =
  | {
      readonly kind: 'sent';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly to: NodeId;
      readonly message: AnyMessage;
    }
  | {
      readonly kind: 'dropped';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly to: NodeId;
      readonly message: AnyMessage;
      readonly reason: DropReason;
    }
  | {
      readonly kind: 'received';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly from: NodeId;
      readonly message: AnyMessage;
    }
  /** A timer of the node has fired. */
  | {
      readonly kind: 'elapsed';
      readonly tick: Tick;
      readonly node: NodeId;
      readonly timer: Timer;
      /** For timers of a custom protocol. */
      readonly name?: string;
    }
  /** The log entry with this index is durable. */
  | { readonly kind: 'appended'; readonly tick: Tick; readonly node: NodeId; readonly index: number };
