import type { RandomStream } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { CoreEffects } from '../effect.ts';
import type { MemberChange } from '../note.ts';
import type { RingMembers } from '../ring/ring-members.ts';
import type { CoreSettings } from '../settings.ts';
import type { HeartbeatMessage } from './membership-message.ts';
import type { Seat } from './seat.ts';

/** Called once for each change of a member's status, after the view has been updated. */
export type MembershipListener = (change: MemberChange, member: NodeId) => void;

/**
 * One node's view of which nodes are alive, suspected or down, as maintained by its failure detector. A
 * member is any node that is not down, and always includes the node itself. Views are local, and other nodes
 * may disagree.
 */
export interface MembershipView {
  /** This node's ID. */
  readonly self: NodeId;
  /** The number of members, including this node. */
  readonly size: number;
  /** Returns the IDs of all members, including suspected ones, in ascending order. */
  members(): Int32Array;
  /** Like `members`, but without this node. Returns the same array until the members change. */
  others(): Int32Array;
  /** Returns all members with their seats (zone and weight). */
  membersWithSeats(): RingMembers;
  /** Returns the IDs of the nodes that are down but still remembered, in ascending order. */
  removed(): Int32Array;
  isMember(id: NodeId): boolean;
  /** Returns whether the node is a member that may have failed. */
  isSuspected(id: NodeId): boolean;
  /** Returns a node's latest known incarnation (boot count), or `UNKNOWN_INCARNATION`. */
  getIncarnation(id: NodeId): number;
  /** Like `getIncarnation`, but also considers what peers have reported about a silent node. */
  getLatestIncarnation(id: NodeId): number;
  /** Returns a member's zone and weight, or `DEFAULT_SEAT` for an unknown node. */
  getSeat(id: NodeId): Seat;
  /** Returns a node's latest known heartbeat, for display. SWIM has no heartbeats. */
  getHeartbeat?(id: NodeId, now: Tick): Heartbeat | undefined;
}

export interface Heartbeat {
  readonly heartbeat: number;
  /** The time since the heartbeat was sent, by which its node is removed. */
  readonly ageTicks: number;
}

export interface DetectorOptions<Settings = CoreSettings> {
  readonly id: NodeId;
  /** This node's boot count. */
  readonly incarnation: number;
  readonly seat: Seat;
  /** The seed nodes to contact in order to join. A node that is in this list starts the cluster itself. */
  readonly introducers: readonly NodeId[];
  readonly settings: Settings;
  /** The other members that this node knew before it restarted, sorted by ID. Empty at the first boot. */
  readonly membersBeforeRestart: ReadonlyMap<NodeId, Seat>;
  /** The random stream `node/<id>/gossip`. */
  readonly random: RandomStream;
}

/**
 * A failure detector: `HeartbeatDetector`, or one that is handed in. `Membership` drives the detector, and passes it
 * only messages from the same cluster. Its timers must use the purpose `gossip`.
 */
export interface FailureDetector {
  readonly view: MembershipView;
  /** @param isAdmitted true if the node need not wait for an introducer: it is one, or remembers members */
  start(isAdmitted: boolean, now: Tick, effects: CoreEffects): void;
  /** Asks a node to admit this one and send its members. */
  requestMembers(introducer: NodeId, now: Tick, effects: CoreEffects): void;
  receive(from: NodeId, message: HeartbeatMessage, now: Tick, effects: CoreEffects): void;
  /** Called when one of the detector's timers fires. `instance` identifies the timer. */
  onTimer(instance: number, now: Tick, effects: CoreEffects): void;
}
