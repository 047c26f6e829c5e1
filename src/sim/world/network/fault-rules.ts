/** What each network fault does to a packet. */
import { assert } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import { draw, scale } from '../../../base/lib/random.ts';
import {
  type Bandwidth,
  cutsGroups,
  type LinkFault,
  NO_GROUP,
  type Partition,
  type Reorder,
  type SinglePacket,
} from '../../acts/link-fault.ts';
import { hostNumber } from '../node-ids.ts';
import type { RandomStreams } from '../random-streams.ts';
import { createLatencySource } from './latency-shape.ts';
import type { PacketRule, RuleStage } from './link-rule.ts';
import { RandomShare } from './random-share.ts';

/** The step of the network's rule pipeline in which each effect is applied. */
const STAGE_BY_EFFECT = { lost: 'loss', twice: 'duplicate', late: 'reorder' } as const;
/** What the rule returns for the targeted packet. A late packet passes, with extra delay. */
const DECISION_BY_EFFECT = { lost: 'loss', twice: 'duplicate', late: 'pass' } as const;

export function getStage(fault: LinkFault): RuleStage {
  return fault.kind === 'packet' ? STAGE_BY_EFFECT[fault.effect.kind] : fault.kind;
}

/**
 * If the fault has `links`, the caller must pass only packets on those links to the rule.
 * @param streamName the name of the fault's random stream, and the prefix of any others
 */
export function createPacketRule(
  fault: LinkFault,
  hostCount: number,
  random: RandomStreams,
  streamName: string,
): PacketRule {
  switch (fault.kind) {
    case 'hold':
      return () => 'hold';
    case 'partition':
      return createPartitionRule(fault, hostCount);
    case 'loss':
    case 'duplicate': {
      const { kind: decision, ratio } = fault;
      const share = new RandomShare(random.openStream(streamName), ratio);
      return (packet) => (share.includes(packet) ? decision : 'pass');
    }
    case 'corrupt': {
      const share = new RandomShare(random.openStream(streamName), fault.ratio);
      return (packet) => {
        // The packet travels on, and the receiving host discards it.
        if (share.includes(packet)) packet.corrupt = true;
        return 'pass';
      };
    }
    case 'reorder':
      return createReorderRule(fault, random, streamName);
    case 'bandwidth':
      return fault.bytesPerTick === undefined
        ? createSlotRule(fault, hostCount)
        : createByteRule(fault.bytesPerTick, fault.queue);
    case 'latency': {
      const sampleLatency = createLatencySource(fault.shape, random, streamName);
      return (packet) => {
        packet.latency = sampleLatency(packet);
        return 'pass';
      };
    }
    case 'packet':
      return createSinglePacketRule(fault, hostCount);
  }
}

function createPartitionRule({ groups, oneWay }: Partition, hostCount: number): PacketRule {
  const groupByHost = new Int32Array(hostCount + 1).fill(NO_GROUP);
  for (const [index, group] of groups.entries()) {
    for (const host of group) {
      assert(Number.isInteger(host) && host >= 1 && host <= hostCount, `no host ${host} among ${hostCount}`);
      assert(groupByHost[host] === NO_GROUP, `host ${host} is in two groups of one partition`);
      groupByHost[host] = index;
    }
  }
  return (packet) => {
    const fromGroup = groupByHost[hostNumber(packet.from, hostCount)] as number;
    const toGroup = groupByHost[hostNumber(packet.to, hostCount)] as number;
    return cutsGroups(fromGroup, toGroup, oneWay) ? 'partition' : 'pass';
  };
}

function createReorderRule(
  { ratio, by: maxTicks }: Reorder,
  random: RandomStreams,
  streamName: string,
): PacketRule {
  assert(Number.isInteger(maxTicks) && maxTicks >= 1, 'the delay must be at least 1 tick');
  const share = new RandomShare(random.openStream(streamName), ratio);
  // Renaming a stream would change existing runs.
  const delays = random.openStream(`${streamName}/by`);
  return (packet) => {
    if (share.includes(packet))
      packet.extraDelay +=
        1 + scale(draw(delays, packet.from, packet.to, packet.sentAt, packet.indexInTick), maxTicks);
    return 'pass';
  };
}

/**
 * Models a link as a sequence of departure slots, `rate` per tick. Each packet takes the link's next free
 * slot. Only the rules of bandwidth have state: a packet's fate depends on earlier packets on the same link.
 */
function createSlotRule(
  { packetsPerTick: rate = 0, queue: maxQueueLength }: Bandwidth,
  hostCount: number,
): PacketRule {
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
}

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

function createSinglePacketRule(
  { from, to, sentAt, nth, effect }: SinglePacket,
  hostCount: number,
): PacketRule {
  assert(Number.isInteger(nth) && nth >= 1, `packets of a link are counted from 1: ${nth}`);
  return (packet) => {
    // `nth` counts from 1, and `indexInTick` from 0.
    if (packet.sentAt !== sentAt || packet.indexInTick !== nth - 1) return 'pass';
    if (hostNumber(packet.from, hostCount) !== from || hostNumber(packet.to, hostCount) !== to) return 'pass';
    if (effect.kind === 'late') packet.extraDelay += effect.by;
    return DECISION_BY_EFFECT[effect.kind];
  };
}
