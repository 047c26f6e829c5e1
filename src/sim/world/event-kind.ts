import type { NodeId } from '../../base/lib/numbers.ts';
import type { AnyMessage } from '../trace/kinds.ts';

/**
 * The kinds of events in `EventQueue`. Values must be below 32, since the queue packs a kind into 5 bits.
 *
 * To avoid allocation, an event is not an object but a kind, a target, two integer arguments and an optional
 * object reference. The comments below give their meaning for each kind. The target is a host number unless
 * stated otherwise. A boot count serves to drop events that were scheduled before the host's last boot.
 */
export const EVENT_KIND = {
  /** target: receiver's node ID; arg1: sender's; arg2: `NOT_DELAYED` or `ALREADY_DELAYED`; reference: message. */
  packetArrived: 0,
  /** The packet has a bad checksum. Same fields as `packetArrived`. */
  corruptPacketArrived: 1,
  /** No target; arg1: the sender's node ID; reference: the `Multicast`. */
  multicastArrived: 2,
  /** arg1: the timer; arg2: its generation, see `Timers`. */
  timerFired: 3,
  /** arg1: the log entry's index; arg2: the boot count. */
  entryDurable: 4,
  /** arg1: the index of the first log entry after the snapshot; arg2: the boot count. */
  snapshotDurable: 5,
  /** arg2: as for `packetArrived`; reference: the request callback. */
  requestArrived: 6,
  /** A timer of a client or operator. The target and both arguments go to `ExternalRequests.onClientTimer`. */
  clientTimerFired: 7,
  /** A crashed host is due to restart. arg2: the boot count. */
  restartDue: 8,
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
