import type { HeartbeatList } from './heartbeat-list.ts';
import type { Seat } from './seat.ts';

export interface ClusterName {
  /** The sender's cluster name, or absent if it is empty. Messages from other clusters are ignored. */
  readonly cluster?: string;
}

/** The messages of joining, and of the `heartbeat` failure detector. A new one reaches `HeartbeatDetector.receive`. */
export type MembershipMessage = MembershipContent & ClusterName;

export type HeartbeatMessage = Exclude<MembershipMessage, { kind: 'refused' }>;

type MembershipContent =
  /** Asks an introducer (seed node) to admit the sender. `beat` is the sender's heartbeat. */
  | {
      readonly kind: 'join';
      readonly incarnation: number;
      readonly beat: number;
      /** The sender's zone and weight. Absent for the default. */
      readonly seat?: Seat;
    }
  /** The reply to `join`. */
  | { readonly kind: 'joined'; readonly members: HeartbeatList }
  /** Rejects a join request from a node of another cluster. */
  | { readonly kind: 'refused' }
  /** Periodic gossip. */
  | { readonly kind: 'gossip'; readonly members: HeartbeatList };

/** Adds the sender's cluster name to a message, unless the name is empty. */
export function withClusterName<Message extends ClusterName & { kind: string }>(
  message: Message,
  cluster: string,
): Message {
  return cluster === '' ? message : { ...message, cluster };
}
