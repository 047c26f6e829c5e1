import type { RandomStream } from '../../lib/random.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { MemberChange } from '../note.ts';
import type { RingMembers } from '../ring/ring-members.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import type { MembershipMessage } from './membership-message.ts';
import type { Seat } from './seat.ts';

/** Called once for each change, after the view has changed. */
export type MembershipListener = (change: MemberChange, member: NodeId) => void;

/**
 * One node's view of which nodes are alive, suspected or down. The node itself is always alive in it. It is an
 * opinion, not an agreement: other nodes may never share it.
 */
export interface MembershipView {
  /** The node that has this view. */
  readonly self: NodeId;
  /** The number of members, including the node itself. */
  readonly size: number;
  /** Identities of all members, ascending: all nodes that are not down, including suspected ones. */
  members(): Int32Array;
  /** Identities of all members except the node itself, ascending. Returns a new array only after a change. */
  others(): Int32Array;
  /** All members with their seats. */
  membersWithSeats(): RingMembers;
  /** Identities of all nodes that are down and not forgotten yet, ascending. */
  removed(): Int32Array;
  isMember(id: NodeId): boolean;
  /** Whether the node is a member that may have failed. */
  isSuspected(id: NodeId): boolean;
  /** The newest known incarnation of a node, or UNKNOWN_INCARNATION. */
  getIncarnation(id: NodeId): number;
  /** The newest known incarnation, including those that other nodes report of a silent member. */
  getLatestIncarnation(id: NodeId): number;
  /** The seat of a member; PLAIN_SEAT for an unknown node. */
  getSeat(id: NodeId): Seat;
}

export interface DetectorOptions {
  readonly id: NodeId;
  /** Higher at each boot of the same node. */
  readonly incarnation: number;
  readonly seat: Seat;
  /** Nodes that admit others to the group. A node that is one of them starts the group. */
  readonly introducers: readonly NodeId[];
  readonly settings: Settings;
  /** Other members of the ring that an earlier incarnation knew last, ascending; empty at the first boot. */
  readonly remembered: ReadonlyMap<NodeId, Seat>;
  /** The node's own random stream `node/<id>/gossip`. */
  readonly random: RandomStream;
}

/**
 * Detects which nodes are alive. It only gets messages of its own cluster, and its timers have the purpose
 * `gossip`.
 */
export interface FailureDetector {
  readonly view: MembershipView;
  /** @param isReady whether the node need not wait for admission: it starts the group, or remembers members */
  start(isReady: boolean, now: Tick, effects: Effects): void;
  /** Asks a node for its member list, and to be admitted. The reply is `joined`, `exchanged` or `waves`. */
  requestMembers(introducer: NodeId, now: Tick, effects: Effects): void;
  receive(from: NodeId, message: MembershipMessage, now: Tick, effects: Effects): void;
  /** @param instance which of the detector's timers has elapsed */
  elapsed(instance: number, now: Tick, effects: Effects): void;
}
