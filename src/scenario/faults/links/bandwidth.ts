/** The fault `bandwidth`: a link carries only so many packets in a tick. */
import { assert } from '../../../lib/assert.ts';
import { formatLinks } from '../format-fault.ts';
import { linkFault } from './link-fault.ts';
import type { LinkSet } from './link-rule.ts';

/** A link transfers this many packets per tick. Others wait in a queue, and are lost if it is full. */
export interface Bandwidth {
  readonly kind: 'bandwidth';
  readonly links: LinkSet;
  readonly packetsPerTick: number;
  readonly queue: number;
}

const DEFAULT_QUEUE_LENGTH = 1000;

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
   * A link is a sequence of departure slots, `packetsPerTick` for each tick, so slot s belongs to tick ⌊s /
   * packetsPerTick⌋. Its only state is the first free slot. This is the only rule with state, so what happens
   * to a packet depends on earlier ones on the same link; it makes no random choices.
   */
  createRule: ({ packetsPerTick: rate, queue }, { hosts }) => {
    assert(Number.isInteger(rate) && rate >= 1, `a link carries at least one packet a tick, not ${rate}`);
    assert(Number.isInteger(queue) && queue >= 0, `not the length of a queue: ${queue}`);
    const firstFree = new Map<number, number>();
    return (packet) => {
      const link = packet.from * (hosts + 1) + packet.to;
      const free = firstFree.get(link) ?? 0;
      if (free - (packet.leavesAt + 1) * rate >= queue) return 'queue-full';
      const slot = Math.max(free, packet.leavesAt * rate);
      firstFree.set(link, slot + 1);
      packet.leavesAt = Math.floor(slot / rate);
      return 'pass';
    };
  },
  describe: ({ packetsPerTick, queue, links }, names) =>
    `bandwidth of ${packetsPerTick} packets a tick ${formatLinks(links, names)}, with ${queue} waiting`,
  canDelayHeartbeats: () => true,
  streamFault: ({ packetsPerTick }) => ({ packetsPerTick }),
});
