import { addToList } from '../check/collections.ts';
import type { SinglePacket } from '../scenario/faults/links/packet.ts';
import { hostNumber } from '../sim/identity.ts';
import type { AnyMessage } from '../trace/custom-protocol.ts';
import type { TraceEvent } from '../trace/event.ts';

/** A packet of a run, and what the network did to it. */
export interface TrackedPacket {
  readonly packet: Omit<SinglePacket, 'effect'>;
  readonly message: AnyMessage;
  /** Ticks at which it or a duplicate arrived. */
  readonly arrivalTicks: number[];
  /** Whether a node received it. */
  wasReceived: boolean;
  /** Undefined if it arrived, even at a host that was down. */
  loss: 'lost' | 'cut' | undefined;
}

/** Follows packets by their message: a node sends the same object on a link only once. */
export class PacketTracker {
  readonly packets: TrackedPacket[] = [];
  readonly #hosts: number;
  /** For each message, the packets that carry it, one per receiver. */
  readonly #packetsByMessage = new Map<AnyMessage, TrackedPacket[]>();
  #tick = -1;
  /** Number of packets on each link in the current tick. */
  readonly #counts = new Map<string, number>();

  constructor(hosts: number) {
    this.#hosts = hosts;
  }

  add(event: TraceEvent): void {
    if (event.kind === 'sent') return this.#addSending(event.tick, event.node, event.to, event.message);
    if (event.kind === 'received') {
      const packet = this.#findPacket(event.message, event.from, event.node);
      if (packet === undefined) return;
      packet.arrivalTicks.push(event.tick);
      packet.wasReceived = true;
    } else if (event.kind === 'dropped') {
      const packet = this.#findPacket(event.message, event.node, event.to);
      if (packet === undefined) return;
      if (event.reason === 'receiver-down') packet.arrivalTicks.push(event.tick);
      else packet.loss = event.reason === 'loss' || event.reason === 'corrupt' ? 'lost' : 'cut';
    }
  }

  #addSending(tick: number, node: number, peer: number, message: AnyMessage): void {
    if (tick !== this.#tick) this.#counts.clear();
    this.#tick = tick;
    const link = `${node}>${peer}`;
    const indexInTick = (this.#counts.get(link) ?? 0) + 1;
    this.#counts.set(link, indexInTick);
    const from = hostNumber(node, this.#hosts);
    const to = hostNumber(peer, this.#hosts);
    const packet = { kind: 'packet', from, to, sentAt: tick, nth: indexInTick } as const;
    const tracked: TrackedPacket = { packet, message, arrivalTicks: [], wasReceived: false, loss: undefined };
    this.packets.push(tracked);
    addToList(this.#packetsByMessage, message, tracked);
  }

  #findPacket(message: AnyMessage, node: number, peer: number): TrackedPacket | undefined {
    const from = hostNumber(node, this.#hosts);
    const to = hostNumber(peer, this.#hosts);
    const packetsByMessage = this.#packetsByMessage.get(message) ?? [];
    return packetsByMessage.find(({ packet }) => packet.from === from && packet.to === to);
  }
}
