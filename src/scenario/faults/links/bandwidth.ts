import { assert } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import type { LinkSet, PacketRule } from '../../../sim/world/network/link-rule.ts';
import { formatLinks } from '../format-fault.ts';
import { defineLinkFault } from './link-fault.ts';

/** Each link carries either `packetsPerTick` or `bytesPerTick`. Up to `queue` more packets wait their turn; the rest are dropped. */
export interface Bandwidth {
  readonly kind: 'bandwidth';
  readonly links: LinkSet;
  readonly packetsPerTick?: number;
  readonly bytesPerTick?: number;
  readonly queue: number;
}

const DEFAULT_QUEUE_LENGTH = 1000;
/** The assumed packet size, for converting a scenario's packet rate to bandwidth. */
const PACKET_BYTES = 1_400;

/** Defines the `bandwidth` fault of scenario files, which limits the throughput of network links. */
export const bandwidth = defineLinkFault({
  kind: 'bandwidth',
  helpText: 'the capacity of a link is limited',
  fields: ({ bandwidth: capacityObject, integer, links, required, valueOrObject }) => {
    const allowed = 'packets per tick, { packetsPerTick, queue } or { bytesPerTick, queue }';
    const capacity = valueOrObject(allowed, integer(1, 1_000_000), capacityObject);
    const helpText = 'packets per tick; excess packets are queued, and dropped when the queue is full';
    return { bandwidth: required(capacity, helpText), ...links };
  },
  createFault: (entry, chooseLinks): Bandwidth => {
    const capacity = entry.bandwidth;
    const links = chooseLinks(entry);
    return typeof capacity === 'number'
      ? { kind: 'bandwidth', links, packetsPerTick: capacity, queue: DEFAULT_QUEUE_LENGTH }
      : { kind: 'bandwidth', links, ...capacity };
  },
  formatEntry: ({ kind: _kind, links: _links, ...capacity }, links) => ({ bandwidth: capacity, ...links }),
  pipelineStage: () => 'bandwidth',
  /**
   * Models a link as a sequence of departure slots, `rate` per tick. Each packet takes the link's next free
   * slot. This is the only stateful rule: a packet's fate depends on earlier packets on the same link.
   */
  createRule: ({ packetsPerTick: rate = 0, bytesPerTick, queue: maxQueueLength }, { hostCount }) => {
    if (bytesPerTick !== undefined) return createByteRule(bytesPerTick, maxQueueLength);
    assert(Number.isInteger(rate) && rate >= 1, 'packetsPerTick must be a positive integer:', rate);
    assert(Number.isInteger(maxQueueLength) && maxQueueLength >= 0, 'invalid queue length:', maxQueueLength);
    const nextSlotByLink = new Map<number, number>();
    return (packet) => {
      const linkKey = packet.from * (hostCount + 1) + packet.to;
      const nextSlot = nextSlotByLink.get(linkKey) ?? 0;
      // The slots that are taken beyond the packet's own tick. Negative if that tick still has room.
      const queueLength = nextSlot - (packet.leavesAt + 1) * rate;
      if (queueLength >= maxQueueLength) return 'queue-full';
      const slot = Math.max(nextSlot, packet.leavesAt * rate);
      nextSlotByLink.set(linkKey, slot + 1);
      packet.leavesAt = Math.floor(slot / rate);
      return 'pass';
    };
  },
  describe: ({ packetsPerTick, bytesPerTick, queue, links }, wording) =>
    `bandwidth of ${bytesPerTick === undefined ? `${packetsPerTick} packets` : `${bytesPerTick} bytes`} a tick ${formatLinks(links, wording)}, with ${queue} waiting`,
  canDelayHeartbeats: () => true,
  tcpEffect: ({ packetsPerTick = 0, bytesPerTick = packetsPerTick * PACKET_BYTES }) => ({ bytesPerTick }),
});

/** Each byte takes the link's next free slot, and a packet leaves with its last byte. */
function createByteRule(rate: number, maxQueueLength: number): PacketRule {
  const links = new Map<string, { nextSlot: number; readonly departures: Queue<number> }>();
  return (packet) => {
    const linkKey = `${packet.from} ${packet.to}`;
    const link = links.get(linkKey) ?? { nextSlot: 0, departures: new Queue<number>() };
    links.set(linkKey, link);
    while ((link.departures.first ?? Infinity) <= packet.leavesAt) link.departures.shift();
    // The first of them is being sent, and the others wait.
    if (link.departures.length > maxQueueLength) return 'queue-full';
    link.nextSlot = Math.max(link.nextSlot, packet.leavesAt * rate) + Math.max(1, packet.bytes);
    packet.leavesAt = Math.floor((link.nextSlot - 1) / rate);
    link.departures.push(packet.leavesAt);
    return 'pass';
  };
}
