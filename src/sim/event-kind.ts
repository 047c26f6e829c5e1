import type { NodeId } from '../lib/numbers.ts';
import type { AnyMessage } from '../trace/custom-protocol.ts';

/**
 * The kinds of events in `EventQueue`, numbers below 32. For speed an event is not an object, but a kind, a target, two
 * integers `a` and `b`, and a reference. Each comment says what these mean for its kind.
 */
export const EVENT_KIND = {
  /**
   * A packet arrives at a node number. a: the sender's node number; b: 1 if it has been delayed at a slow host;
   * reference: the message.
   */
  arrive: 0,
  /** A packet arrives with a wrong checksum. a, b and reference are those of `arrive`. */
  arriveCorrupt: 1,
  /** A message arrives at several nodes. a: the sender's node number; reference: `Multicast`. */
  arriveAtAll: 2,
  /** A timer elapses at a host. a: timer; b: which setting of the timer this is, see `Timers`. */
  elapse: 3,
  /** An entry of the log becomes durable at a host. a: its index; b: number of the boot. */
  append: 4,
  /** A snapshot becomes durable at a host. a: index of the first entry after it; b: number of the boot. */
  snapshotWritten: 5,
  /** A request reaches a host. b: 1 if it has been delayed at a slow host; reference: the request. */
  request: 6,
  /** An event outside of the hosts, for `ExternalRequests.eventDue`, with the same three numbers. */
  external: 7,
  /** A crashed host starts again. b: number of the boot that crashed. */
  start: 8,
} as const;

/** A message to several nodes, which arrives at all of them in the same tick. */
export interface Multicast {
  readonly to: readonly NodeId[];
  readonly message: AnyMessage;
}
