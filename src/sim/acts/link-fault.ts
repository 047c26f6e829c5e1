/** The faults of the network. `sim/world/network/fault-rules.ts` has what they do to packets. */
import type { Ratio } from '../../base/lib/ratio.ts';
import type { LatencyShape } from './latency-shape.ts';

export type LinkFault =
  | ShareFault<'loss'>
  /** The selected packets arrive twice. Faults stack: two on one link can yield four copies. */
  | ShareFault<'duplicate'>
  /** The selected packets arrive with a bad checksum. They appear in the trace but never reach the node. */
  | ShareFault<'corrupt'>
  /** Replaces the latency of some links. If several such faults cover a link, the last one installed wins. */
  | { readonly kind: 'latency'; readonly links: LinkSet; readonly shape: LatencyShape }
  /** Buffers packets at the sender while any such fault covers their link, then releases them in order. */
  | { readonly kind: 'hold'; readonly links: LinkSet }
  | Reorder
  | Bandwidth
  | SinglePacket
  | Partition;

/** All directed links from a host in `from` to a host in `to`. An omitted side means all hosts. */
export interface LinkSet {
  readonly from?: readonly number[];
  readonly to?: readonly number[];
}

/** A fault that affects a random share (`ratio`) of the packets on some links. */
export interface ShareFault<Kind extends string = string> {
  readonly kind: Kind;
  readonly links: LinkSet;
  readonly ratio: Ratio;
}

/** Delays the selected packets. The delay is added after any bandwidth queue, so it blocks no other packets. */
export interface Reorder extends ShareFault<'reorder'> {
  /** The maximum delay, in ticks. */
  readonly by: number;
}

/** Each link carries either `packetsPerTick` or `bytesPerTick`. Up to `queue` more packets wait their turn; the rest are dropped. */
export interface Bandwidth {
  readonly kind: 'bandwidth';
  readonly links: LinkSet;
  readonly packetsPerTick?: number;
  readonly bytesPerTick?: number;
  readonly queue: number;
}

/** The effect of a fault on a single packet. */
export type PacketEffect =
  | { readonly kind: 'lost' }
  | { readonly kind: 'twice' }
  /** The packet arrives `by` ticks late. */
  | { readonly kind: 'late'; readonly by: number };

/** Targets the `nth` packet (from 1) that host `from` sends to host `to` in tick `sentAt`. Duplicates do not match. */
export interface SinglePacket {
  readonly kind: 'packet';
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  readonly nth: number;
  readonly effect: PacketEffect;
}

/**
 * Cuts the links between hosts in different groups. Hosts in no group keep all their links, and packets in
 * flight still arrive. With `oneWay`, only packets from an earlier group to a later one are dropped.
 */
export interface Partition {
  readonly kind: 'partition';
  readonly groups: readonly (readonly number[])[];
  readonly oneWay: boolean;
}

/** The faults that a network can have from its start. The index is both the act's number and the fault's ID. */
export const NETWORK_FAULTS = ['loss', 'duplicate', 'corrupt', 'reorder', 'bandwidth'] as const;

/** Returns the links that a fault affects. Partitions have groups of hosts instead. */
export function getLinks(fault: Exclude<LinkFault, Partition>): LinkSet {
  // The `packet` fault has no `links`: it names the sender and receiver of a single link.
  return 'links' in fault ? fault.links : { from: [fault.from], to: [fault.to] };
}

/** Returns whether the partition drops packets from host `from` to host `to`. */
export function cutsLink({ groups, oneWay }: Omit<Partition, 'kind'>, from: number, to: number): boolean {
  const findGroup = (host: number) => groups.findIndex((group) => group.includes(host));
  return cutsGroups(findGroup(from), findGroup(to), oneWay);
}

/** What `findIndex` returns for a host that is in no group. */
export const NO_GROUP = -1;

/** Like `cutsLink`, for the indexes of the hosts' groups. */
export function cutsGroups(fromGroup: number, toGroup: number, oneWay: boolean): boolean {
  if (fromGroup === NO_GROUP || toGroup === NO_GROUP) return false;
  return oneWay ? fromGroup < toGroup : fromGroup !== toGroup;
}
