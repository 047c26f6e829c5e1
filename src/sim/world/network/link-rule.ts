import type { Tick } from '../../../base/lib/numbers.ts';

/** The order in which the network applies the rules of active faults to a packet. The README has the reasons. */
export const RULE_STAGES = [
  'hold',
  'partition',
  'loss',
  'corrupt',
  'duplicate',
  'reorder',
  'bandwidth',
  'latency',
] as const;

export type RuleStage = (typeof RULE_STAGES)[number];

/**
 * A rule's verdict. `pass` continues with the next rule, `hold` buffers the packet, and `duplicate` continues
 * with two copies. The remaining values drop the packet and give the reason.
 */
export type PacketDecision = 'pass' | 'hold' | 'duplicate' | 'loss' | 'partition' | 'queue-full';

/**
 * The metadata of a packet in flight, which rules read and modify. Rules never see the payload.
 *
 * The node IDs `from` and `to`, `sentAt` and `indexInTick` identify the packet and key all random choices
 * about it. Rules must not change these, and must not keep the object, because the network reuses it.
 */
export interface Packet {
  from: number;
  to: number;
  sentAt: Tick;
  /** The packet's index among those sent on this link in this tick. A duplicate gets a hashed index. */
  indexInTick: number;
  /** The size by `TraceFormat.measureMessage`. It is set only for a rule that limits bytes. */
  bytes: number;
  /** Whether the packet will fail the receiver's checksum. */
  corrupt: boolean;
  /** The tick at which the packet leaves the sender, after any hold or bandwidth queue. */
  leavesAt: number;
  /** Ticks of delay added on top of the latency, for example by reordering. */
  extraDelay: number;
  /** Ticks in transit. */
  latency: number;
}

/** Decides what happens to a packet, and may modify it. A rule must not depend on other rules. */
export type PacketRule = (packet: Packet) => PacketDecision;
