import { assert } from '../../../../base/lib/assert.ts';
import { formatLinks } from '../format-fault.ts';
import { defineLinkFault } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** Each link carries `packetsPerTick` packets per tick. Up to `queue` more wait their turn; the rest are dropped. */
export interface Bandwidth {
  readonly kind: 'bandwidth';
  readonly links: LinkSet;
  readonly packetsPerTick: number;
  readonly queue: number;
}

const DEFAULT_QUEUE_LENGTH = 1000;

/** Defines the `bandwidth` fault of scenario files, which limits the throughput of network links. */
export const bandwidth = defineLinkFault({
  kind: 'bandwidth',
  helpText: 'the capacity of a link is limited',
  fields: ({ bandwidth: capacityObject, integer, links, required, valueOrObject }) => {
    const allowed = 'packets per tick, or { packetsPerTick, queue }';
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
  formatEntry: ({ packetsPerTick, queue }, links) => ({ bandwidth: { packetsPerTick, queue }, ...links }),
  pipelineStage: () => 'bandwidth',
  /**
   * Models a link as a sequence of departure slots, `rate` per tick. Each packet takes the link's next free
   * slot. This is the only stateful rule: a packet's fate depends on earlier packets on the same link.
   */
  createRule: ({ packetsPerTick: rate, queue: maxQueueLength }, { hostCount }) => {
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
  describe: ({ packetsPerTick, queue, links }, wording) =>
    `bandwidth of ${packetsPerTick} packets a tick ${formatLinks(links, wording)}, with ${queue} waiting`,
  canDelayHeartbeats: () => true,
  tcpEffect: ({ packetsPerTick }) => ({ packetsPerTick }),
});
