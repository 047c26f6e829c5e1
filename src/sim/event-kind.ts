import type { NodeId } from '../lib/numbers.ts';
import type { AnyMessage } from '../trace/custom-protocol.ts';

/**
 * The kinds of events in `EventQueue`. Values must be below 32, since the queue packs a kind into 5 bits.
 *
 * To avoid allocation, an event is not an object but a kind, a target, two integers `a` and `b`, and an
 * optional object reference. The comments below give their meaning for each kind. The target is a host number
 * unless stated otherwise.
 */
export const EVENT_KIND = {
  /**
   * A packet arrives. target: receiver's node ID; a: sender's node ID; b: `NOT_DELAYED` or `ALREADY_DELAYED`;
   * reference: the message.
   */
  arrive: 0,
  /** A packet arrives with a bad checksum. Same fields as `arrive`. */
  arriveCorrupt: 1,
  /** A multicast arrives. No target; a: sender's node ID; reference: the `Multicast`. */
  arriveAtAll: 2,
  /** A timer fires. a: the timer; b: its generation, see `Timers`. */
  elapse: 3,
  /** A log entry becomes durable. a: the entry's index; b: the host's boot count at the time of the write. */
  append: 4,
  /** A snapshot becomes durable. a: index of the first log entry after it; b: the host's boot count. */
  snapshotWritten: 5,
  /** A request reaches a host. b: as for `arrive`; reference: the request callback. */
  request: 6,
  /** An event of a client or operator. Target, a and b are passed on to `ExternalRequests.onEventDue`. */
  external: 7,
  /** A crashed host restarts. b: the host's boot count at the time of scheduling. */
  start: 8,
} as const;

/** Fills a field of an event that its kind does not use. */
export const UNUSED = 0;

// Whether a slow host has delayed a packet or request. The mark keeps it from being delayed twice.
export const NOT_DELAYED = 0;
export const ALREADY_DELAYED = 1;

/** A message that arrives at several nodes in the same tick, queued as a single event. */
export interface Multicast {
  readonly to: readonly NodeId[];
  readonly message: AnyMessage;
}
