import type { NodeId } from '../../../base/model/ids.ts';
import type { ClusterName } from '../core/membership/membership-message.ts';
import type { Waves } from './waves/waves.ts';

/**
 * The messages that only the detectors `waves` and `swim` send. In SWIM messages, `records` holds piggybacked member
 * updates in the packed format of `swim/record.ts`.
 */
export type DetectorMessage = DetectorContent & ClusterName;

type DetectorContent =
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
