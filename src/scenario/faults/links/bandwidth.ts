import { assert } from '../../../lib/assert.ts';
import { formatLinks } from '../format-fault.ts';
import { linkFault } from './link-fault.ts';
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
export const bandwidth = linkFault({
  kind: 'bandwidth',
  meaning: 'the capacity of a link is limited',
  fields: (kit) => {
    const perTick = kit.integer(1, 1_000_000);
    const capacity = kit.valueOrObject(
      'packets a tick, or { packetsPerTick, queue }',
      perTick,
      kit.bandwidth,
    );
    const meaning = 'packets a tick; more wait in a queue, and are lost beyond its length';
    return { bandwidth: kit.described(capacity, meaning), ...kit.links };
  },
  createFault: (entry, chooseLinks): Bandwidth => {
    const capacity = entry.bandwidth;
    const links = chooseLinks(entry);
    return typeof capacity === 'number'
      ? { kind: 'bandwidth', links, packetsPerTick: capacity, queue: DEFAULT_QUEUE_LENGTH }
      : { kind: 'bandwidth', links, ...capacity };
  },
  formatEntry: ({ packetsPerTick, queue }, links) => ({ bandwidth: { packetsPerTick, queue }, ...links }),
  stage: () => 'bandwidth',
  /**
   * Models a link as a sequence of departure slots, `rate` per tick, so slot s departs in tick `floor(s /
   * rate)`. Each packet takes the link's next free slot. This is the only stateful rule: a packet's fate
   * depends on earlier packets on the same link.
   */
  createRule: ({ packetsPerTick: rate, queue }, { hosts }) => {
    assert(Number.isInteger(rate) && rate >= 1, `a link carries at least one packet a tick, not ${rate}`);
    assert(Number.isInteger(queue) && queue >= 0, `not the length of a queue: ${queue}`);
    const nextSlotByLink = new Map<number, number>();
    return (packet) => {
      const linkKey = packet.from * (hosts + 1) + packet.to;
      const nextSlot = nextSlotByLink.get(linkKey) ?? 0;
      const queueLength = nextSlot - (packet.leavesAt + 1) * rate;
      if (queueLength >= queue) return 'queue-full';
      const slot = Math.max(nextSlot, packet.leavesAt * rate);
      nextSlotByLink.set(linkKey, slot + 1);
      packet.leavesAt = Math.floor(slot / rate);
      return 'pass';
    };
  },
  describe: ({ packetsPerTick, queue, links }, names) =>
    `bandwidth of ${packetsPerTick} packets a tick ${formatLinks(links, names)}, with ${queue} waiting`,
  canDelayHeartbeats: () => true,
  streamFault: ({ packetsPerTick }) => ({ packetsPerTick }),
});
