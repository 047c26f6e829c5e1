import { addToList } from '../../check/collections.ts';
import type { SinglePacket } from '../../sim/acts/link-fault.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

/** A packet of a run, and what the network did to it. */
export interface TrackedPacket {
  /** The packet's identity: its link, its send tick, and its position among the link's packets then. */
  readonly packet: Omit<SinglePacket, 'effect'>;
  readonly message: AnyMessage;
  /** The ticks at which the packet or a duplicate reached the receiving host, even if the host was down. */
  readonly arrivalTicks: number[];
  /** Whether the receiving node processed the packet. */
  wasReceived: boolean;
  /**
   * Why the network dropped the packet: `lost` for random loss or corruption, `cut` for a partition or a full
   * queue. Undefined if the network did not drop it.
   */
  loss: 'lost' | 'cut' | undefined;
}

/**
 * Records what happens to each packet of a run, for the shrinker and the schedule explorer.
 *
 * Deliveries are matched to sends by the identity of the message object, which works because a node never
 * sends the same object twice on one link.
 */
export class PacketTracker {
  readonly packets: TrackedPacket[] = [];
  readonly #hostCount: number;
  /** For each message, the packets that carry it, one per receiver. */
  readonly #packetsByMessage = new Map<AnyMessage, TrackedPacket[]>();
  #currentTick = -1;
  /** Number of packets on each link in the current tick. */
  readonly #packetCountByLink = new Map<string, number>();

  constructor(hostCount: number) {
    this.#hostCount = hostCount;
  }

  add(event: TraceEvent): void {
    if (event.kind === 'sent') return this.#addSentPacket(event.tick, event.node, event.to, event.message);
    if (event.kind === 'received') {
      const packet = this.#findPacket(event.message, event.from, event.node);
      if (packet === undefined) return;
      packet.arrivalTicks.push(event.tick);
      packet.wasReceived = true;
    } else if (event.kind === 'dropped') {
      const packet = this.#findPacket(event.message, event.node, event.to);
      if (packet === undefined) return;
      // A packet that finds its receiver down did cross the network, so it counts as an arrival.
      if (event.reason === 'receiver-down') packet.arrivalTicks.push(event.tick);
      else packet.loss = event.reason === 'loss' || event.reason === 'corrupt' ? 'lost' : 'cut';
    }
  }

  #addSentPacket(tick: number, sender: number, receiver: number, message: AnyMessage): void {
    if (tick !== this.#currentTick) this.#packetCountByLink.clear();
    this.#currentTick = tick;
    const link = `${sender}>${receiver}`;
    const ordinal = (this.#packetCountByLink.get(link) ?? 0) + 1;
    this.#packetCountByLink.set(link, ordinal);
    const from = hostNumber(sender, this.#hostCount);
    const to = hostNumber(receiver, this.#hostCount);
    const packet = { kind: 'packet', from, to, sentAt: tick, nth: ordinal } as const;
    const tracked: TrackedPacket = { packet, message, arrivalTicks: [], wasReceived: false, loss: undefined };
    this.packets.push(tracked);
    addToList(this.#packetsByMessage, message, tracked);
  }

  #findPacket(message: AnyMessage, sender: number, receiver: number): TrackedPacket | undefined {
    const from = hostNumber(sender, this.#hostCount);
    const to = hostNumber(receiver, this.#hostCount);
    const candidates = this.#packetsByMessage.get(message) ?? [];
    return candidates.find(({ packet }) => packet.from === from && packet.to === to);
  }
}
