import { assert } from '../../lib/assert.ts';
import { absorb } from '../../lib/hash.ts';
import type { Tick } from '../../lib/numbers.ts';
import type { Ratio } from '../../lib/ratio.ts';
import { NEVER } from '../../lib/ratio.ts';
import type { LinkFault } from '../../scenario/faults/link-faults.ts';
import type { LatencyShape } from '../../scenario/faults/links/latency-shape.ts';
import type { Packet } from '../../scenario/faults/links/link-rule.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { DropReason } from '../../trace/event.ts';
import type { RandomStreams } from '../random-streams.ts';
import { ActiveRules, createLinkRule, PERMANENT } from './active-rules.ts';
import type { LatencySource } from './latency-shape.ts';
import { openLatency } from './latency-shape.ts';
import { LinkCounter } from './link-counter.ts';
import { RandomShare } from './random-share.ts';

/** Receives the packets that arrive, and notifications of lost ones. `from` and `to` are node numbers. */
export interface PacketReceiver {
  /**
   * @param arrivalTick a later tick than the present one
   * @param corrupt the receiver's checksum will not match
   */
  arrive(arrivalTick: number, from: number, to: number, message: AnyMessage, corrupt: boolean): void;
  drop(from: number, to: number, message: AnyMessage, reason: DropReason): void;
}

/**
 * The simulated network between the nodes of hosts 1 … N: decides what happens to each packet.
 * Each random choice is a function of seed, link, tick, number of the packet on that link in that tick,
 * purpose, and installation number of the fault. So adding or removing a fault changes no other random choice.
 */
export class Network {
  readonly #random: RandomStreams;
  readonly #hosts: number;
  /** The share of packets that are lost on all links. */
  readonly #lostPackets: RandomShare;
  /** The latency if no fault changes it. */
  readonly #latency: LatencySource;
  /** The latency in ticks, if it is constant. */
  readonly #constantLatency: number | undefined;
  readonly #activeRules = new ActiveRules();
  readonly #counter: LinkCounter;
  /** The latency of all packets, while it is constant and no fault is active; then no rule has to be applied. */
  #commonLatency: number | undefined;
  /** Packets that a fault holds back, in order of sending. */
  #heldPackets: { readonly packet: Packet; readonly message: AnyMessage }[] = [];
  /** Reused for every packet, so that the common case allocates nothing. */
  readonly #packet = createPacket(0, 0, 0 as Tick, 0);

  /** @param hosts the largest host number */
  constructor(random: RandomStreams, latency: LatencyShape, hosts: number) {
    this.#random = random;
    this.#hosts = hosts;
    this.#counter = new LinkCounter(hosts);
    const lost = new RandomShare(random.openStream('network/loss'), NEVER);
    this.#lostPackets = lost;
    this.#activeRules.add({
      stage: 'loss',
      fault: PERMANENT,
      judge: (packet) => (lost.includes(packet) ? 'loss' : 'pass'),
    });
    const getLatency = openLatency(latency, random, 'network/latency');
    this.#latency = getLatency;
    this.#constantLatency =
      latency.kind === 'uniform' && latency.min === latency.max ? latency.min : undefined;
    this.#activeRules.add({
      stage: 'latency',
      fault: PERMANENT,
      judge: (packet) => {
        packet.latency = getLatency(packet);
        return 'pass';
      },
    });
    this.#rulesChanged();
  }

  /** Sends a packet. Ticks must not decrease from call to call. `receiver` is notified of each arrival or loss. */
  send(from: number, to: number, sentAt: Tick, message: AnyMessage, receiver: PacketReceiver): void {
    const indexInTick = this.#counter.next(from, to, sentAt);
    if (this.#commonLatency !== undefined) {
      receiver.arrive(sentAt + this.#commonLatency, from, to, message, false);
      return;
    }
    const packet = this.#packet;
    packet.from = from;
    packet.to = to;
    packet.sentAt = sentAt;
    packet.indexInTick = indexInTick;
    packet.corrupt = false;
    packet.leavesAt = sentAt;
    packet.extraDelay = 0;
    if (this.#activeRules.hasNoFaults) this.#applyPermanentRules(packet, message, receiver);
    else this.#applyRules(packet, message, 0, receiver);
  }

  /**
   * Sends a packet to several nodes, if all get the same latency.
   * @returns the tick of arrival; undefined if the packets must be sent one by one
   */
  sendToAll(from: number, to: readonly number[], sentAt: Tick): number | undefined {
    if (this.#commonLatency === undefined) return undefined;
    for (const node of to) this.#counter.next(from, node, sentAt);
    return sentAt + this.#commonLatency;
  }

  /** Sets the share of packets that are lost on all links; NEVER: none. */
  setLoss(ratio: Ratio): void {
    this.#lostPackets.set(ratio);
    this.#rulesChanged();
  }

  /** @param fault installation number, for its random streams and its removal; unique among active faults */
  install(fault: number, linkFault: LinkFault): void {
    this.#activeRules.add(createLinkRule(this.#random, fault, linkFault, this.#hosts));
    this.#rulesChanged();
  }

  /** Ends a fault, and releases packets that only it held back. Does nothing if there is no such fault. */
  remove(fault: number, now: Tick, receiver: PacketReceiver): void {
    this.#activeRules.remove(fault);
    this.#rulesChanged();
    this.#release(now, receiver);
  }

  /** Ends all faults and the loss of packets. */
  clear(now: Tick, receiver: PacketReceiver): void {
    this.#activeRules.clear();
    this.#lostPackets.set(NEVER);
    this.#rulesChanged();
    this.#release(now, receiver);
  }

  #rulesChanged(): void {
    const needsRandomNumbers = !this.#activeRules.hasNoFaults || !this.#lostPackets.isEmpty;
    this.#commonLatency = needsRandomNumbers ? undefined : this.#constantLatency;
  }

  /** Held packets pass through all active rules again; another rule may hold them further. */
  #release(now: Tick, receiver: PacketReceiver): void {
    const heldPackets = this.#heldPackets;
    this.#heldPackets = [];
    for (const held of heldPackets) {
      held.packet.leavesAt = now;
      this.#applyRules(held.packet, held.message, 0, receiver);
    }
  }

  /** `#applyRules` for the common case that no fault is active: calls the permanent rules directly (bench: kernel). */
  #applyPermanentRules(packet: Packet, message: AnyMessage, receiver: PacketReceiver): void {
    const { from, to, sentAt } = packet;
    if (this.#lostPackets.includes(packet)) return receiver.drop(from, to, message, 'loss');
    receiver.arrive(sentAt + this.#latency(packet), from, to, message, false);
  }

  /** Applies all rules from `firstRule` on. */
  #applyRules(packet: Packet, message: AnyMessage, firstRule: number, receiver: PacketReceiver): void {
    const { rules } = this.#activeRules;
    for (let ruleIndex = firstRule; ruleIndex < rules.length; ruleIndex += 1) {
      const rule = rules[ruleIndex];
      if (rule === undefined) break;
      const verdict = rule.judge(packet);
      if (verdict === 'pass') continue;
      if (verdict === 'hold') {
        this.#heldPackets.push({ packet: copyPacket(packet), message });
      } else if (verdict === 'duplicate') {
        const copy = duplicatePacket(packet, rule.fault);
        this.#applyRules(packet, message, ruleIndex + 1, receiver);
        this.#applyRules(copy, message, ruleIndex + 1, receiver);
      } else {
        receiver.drop(packet.from, packet.to, message, verdict);
      }
      return;
    }
    assert(packet.latency >= 1, 'a packet arrives later than it was sent');
    const arrivalTick = packet.leavesAt + packet.extraDelay + packet.latency;
    receiver.arrive(arrivalTick, packet.from, packet.to, message, packet.corrupt);
  }
}

export function createPacket(from: number, to: number, sentAt: Tick, indexInTick: number): Packet {
  return { from, to, sentAt, indexInTick, corrupt: false, leavesAt: sentAt, extraDelay: 0, latency: 0 };
}

/** A copy that can be stored, since packets are reused. */
function copyPacket(original: Packet): Packet {
  const copy = createPacket(original.from, original.to, original.sentAt, original.indexInTick);
  copy.corrupt = original.corrupt;
  copy.leavesAt = original.leavesAt;
  copy.extraDelay = original.extraDelay;
  return copy;
}

/** A duplicate with the same content, and with random choices of its own from now on. */
function duplicatePacket(original: Packet, fault: number): Packet {
  const copy = copyPacket(original);
  copy.indexInTick = absorb(original.indexInTick, fault + 1);
  return copy;
}
