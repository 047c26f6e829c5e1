import type { NodeId } from '../../../base/model/ids.ts';
import type { HeartbeatList } from './heartbeat-list.ts';
import type { Seat } from './seat.ts';
import type { Waves } from './waves/waves.ts';

/**
 * The messages of the failure detectors. Deeply immutable; the names are those of the trace format. In SWIM
 * messages, `records` holds piggybacked member updates in the packed format of `swim/record.ts`.
 */
export type MembershipMessage = MembershipContent & {
  /** The sender's cluster name, or absent if it is empty. Messages from other clusters are ignored. */
  readonly cluster?: string;
};

type MembershipContent =
  /** Asks an introducer (seed node) to admit the sender. `beat` is the sender's heartbeat. */
  | {
      readonly kind: 'join';
      readonly incarnation: number;
      readonly beat: number;
      /** The sender's zone and weight. Absent for the default. */
      readonly seat?: Seat;
    }
  /** `heartbeat` detector: the reply to `join`. */
  | { readonly kind: 'joined'; readonly members: HeartbeatList }
  /** Rejects a join request from a node of another cluster. */
  | { readonly kind: 'refused' }
  /** `heartbeat` detector: periodic gossip. */
  | { readonly kind: 'gossip'; readonly members: HeartbeatList }
  /** `waves` detector (heartbeats as bit sets): periodic gossip, and the reply to `join`. */
  | { readonly kind: 'waves'; readonly waves: Waves }
  /** SWIM ping. */
  | { readonly kind: 'probe'; readonly sequence: number; readonly records: Int32Array }
  /** SWIM ack. Echoes the `sequence` of the probe. */
  | { readonly kind: 'probed'; readonly sequence: number; readonly records: Int32Array }
  /** SWIM ping-req: asks the receiver to probe `target` and forward the ack. */
  | {
      readonly kind: 'probe-for-me';
      readonly sequence: number;
      readonly target: NodeId;
      readonly records: Int32Array;
    }
  /** Lifeguard nack: the target of a `probe-for-me` has not replied. */
  | { readonly kind: 'not-probed'; readonly sequence: number; readonly records: Int32Array }
  /** SWIM gossip, which gets no reply. */
  | { readonly kind: 'rumours'; readonly records: Int32Array }
  /**
   * SWIM state sync: carries all of the sender's records. With `since`, a position in an introducer's log of
   * member changes (`MemberHistory`), both this message and the reply carry only recent updates.
   */
  | { readonly kind: 'exchange'; readonly records: Int32Array; readonly since?: number }
  /** The reply to `exchange`. `upTo` is the value to send as `since` next time. */
  | { readonly kind: 'exchanged'; readonly records: Int32Array; readonly upTo?: number };

/** A record rather than a list, so that the compiler checks that no kind is missing. */
const KINDS: Readonly<Record<MembershipMessage['kind'], true>> = {
  join: true,
  joined: true,
  refused: true,
  gossip: true,
  waves: true,
  probe: true,
  probed: true,
  'probe-for-me': true,
  'not-probed': true,
  rumours: true,
  exchange: true,
  exchanged: true,
};

const KIND_SET: ReadonlySet<string> = new Set(Object.keys(KINDS));

export function isMembershipMessage(message: { readonly kind: string }): message is MembershipMessage {
  return KIND_SET.has(message.kind);
}

/** Adds the sender's cluster name to a message, unless the name is empty. */
export function withClusterName(message: MembershipMessage, cluster: string): MembershipMessage {
  return cluster === '' ? message : { ...message, cluster };
}
