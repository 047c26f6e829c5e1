import { defineLinkFault, formatLinks } from './link-fault.ts';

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
  createFault: (entry, chooseLinks) => {
    const capacity = entry.bandwidth;
    const links = chooseLinks(entry);
    return typeof capacity === 'number'
      ? { kind: 'bandwidth', links, packetsPerTick: capacity, queue: DEFAULT_QUEUE_LENGTH }
      : { kind: 'bandwidth', links, ...capacity };
  },
  formatEntry: ({ kind: _kind, links: _links, ...capacity }, links) => ({ bandwidth: capacity, ...links }),
  describe: ({ packetsPerTick, bytesPerTick, queue, links }, wording) =>
    `bandwidth of ${bytesPerTick === undefined ? `${packetsPerTick} packets` : `${bytesPerTick} bytes`} a tick ${formatLinks(links, wording)}, with ${queue} waiting`,
  canDelayHeartbeats: () => true,
  tcpEffect: ({ packetsPerTick = 0, bytesPerTick = packetsPerTick * PACKET_BYTES }) => ({ bytesPerTick }),
});
