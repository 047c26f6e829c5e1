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

/** Callbacks through which `Network` reports the fate of each packet. `from` and `to` are node IDs. */
export interface PacketReceiver {
  /**
   * Schedules a delivery.
   * @param arrivalTick always later than the current tick
   * @param corrupt whether the packet will fail the receiver's checksum
   */
  arrive(arrivalTick: number, from: number, to: number, message: AnyMessage, corrupt: boolean): void;
  drop(from: number, to: number, message: AnyMessage, reason: DropReason): void;
}

/**
 * The simulated network. For each packet sent, it runs the rules of the active faults to decide whether the
 * packet is dropped, held or duplicated, and when it arrives.
 *
 * Every random choice is a pure function of the seed, the packet's identity (link, tick, and index within
 * that tick) and the stream of the rule that asks. Adding or removing a fault therefore changes no other
 * random choice.
 */
export class Network {
  readonly #random: RandomStreams;
  readonly #hostCount: number;
  /** Network-wide packet loss, set by `setLoss`. */
  readonly #baseLoss: RandomShare;
  /** The base latency, which latency faults override. */
  readonly #latency: LatencySource;
  /** The latency in ticks, if it is constant. */
  readonly #constantLatency: number | undefined;
  readonly #activeRules = new ActiveRules();
  readonly #counter: LinkCounter;
  /** The latency of every packet while it is constant and there is no fault or loss, so that rules can be skipped. */
  #fastPathLatency: number | undefined;
  /** Packets held back by a `hold` fault, in the order sent. */
  #heldPackets: { readonly packet: Packet; readonly message: AnyMessage }[] = [];
  /** Reused for every packet, so that the common case allocates nothing. */
  readonly #packet = createPacket(0, 0, 0 as Tick, 0);

  constructor(random: RandomStreams, latency: LatencyShape, hostCount: number) {
    this.#random = random;
    this.#hostCount = hostCount;
    this.#counter = new LinkCounter(hostCount);
    const baseLoss = new RandomShare(random.openStream('network/loss'), NEVER);
    this.#baseLoss = baseLoss;
    this.#activeRules.add({
      stage: 'loss',
      fault: PERMANENT,
      decide: (packet) => (baseLoss.includes(packet) ? 'loss' : 'pass'),
    });
    const getLatency = openLatency(latency, random, 'network/latency');
    this.#latency = getLatency;
    this.#constantLatency =
      latency.kind === 'uniform' && latency.min === latency.max ? latency.min : undefined;
    this.#activeRules.add({
      stage: 'latency',
      fault: PERMANENT,
      decide: (packet) => {
        packet.latency = getLatency(packet);
        return 'pass';
      },
    });
    this.#rulesChanged();
  }

  /** Sends a packet and reports each resulting arrival or drop to `receiver`. `sentAt` must never decrease. */
  send(from: number, to: number, sentAt: Tick, message: AnyMessage, receiver: PacketReceiver): void {
    const indexInTick = this.#counter.next(from, to, sentAt);
    if (this.#fastPathLatency !== undefined) {
      receiver.arrive(sentAt + this.#fastPathLatency, from, to, message, false);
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
   * Fast path for a multicast whose packets all arrive in the same tick. The caller schedules the delivery.
   * @returns the arrival tick, or undefined if the caller must `send` each packet separately
   */
  sendToAll(from: number, to: readonly number[], sentAt: Tick): number | undefined {
    if (this.#fastPathLatency === undefined) return undefined;
    // Count the packets anyway, so that later ones in this tick get the same indexes as without the fast
    // path.
    for (const node of to) this.#counter.next(from, node, sentAt);
    return sentAt + this.#fastPathLatency;
  }

  /** Sets the network-wide loss rate. `NEVER` turns loss off. */
  setLoss(ratio: Ratio): void {
    this.#baseLoss.set(ratio);
    this.#rulesChanged();
  }

  /** Activates a fault. `faultNumber` must be unique among active faults, and selects its random streams. */
  install(faultNumber: number, linkFault: LinkFault): void {
    this.#activeRules.add(createLinkRule(this.#random, faultNumber, linkFault, this.#hostCount));
    this.#rulesChanged();
  }

  /** Ends a fault, if it is active, and releases the packets that no other fault holds. */
  remove(faultNumber: number, now: Tick, receiver: PacketReceiver): void {
    this.#activeRules.remove(faultNumber);
    this.#rulesChanged();
    this.#releaseHeldPackets(now, receiver);
  }

  /** Ends all faults and the network-wide loss. */
  clear(now: Tick, receiver: PacketReceiver): void {
    this.#activeRules.clear();
    this.#baseLoss.set(NEVER);
    this.#rulesChanged();
    this.#releaseHeldPackets(now, receiver);
  }

  #rulesChanged(): void {
    const needsRules = !this.#activeRules.hasNoFaults || !this.#baseLoss.isEmpty;
    this.#fastPathLatency = needsRules ? undefined : this.#constantLatency;
  }

  /** Runs the held packets through the active rules again. A remaining rule may hold them once more. */
  #releaseHeldPackets(now: Tick, receiver: PacketReceiver): void {
    const heldPackets = this.#heldPackets;
    this.#heldPackets = [];
    for (const held of heldPackets) {
      held.packet.leavesAt = now;
      this.#applyRules(held.packet, held.message, 0, receiver);
    }
  }

  /** Faster equivalent of `#applyRules` for the common case that no fault is active. */
  #applyPermanentRules(packet: Packet, message: AnyMessage, receiver: PacketReceiver): void {
    const { from, to, sentAt } = packet;
    if (this.#baseLoss.includes(packet)) return receiver.drop(from, to, message, 'loss');
    receiver.arrive(sentAt + this.#latency(packet), from, to, message, false);
  }

  /** Runs a packet through the rules from index `firstRule` on, and delivers it if all of them pass it. */
  #applyRules(packet: Packet, message: AnyMessage, firstRule: number, receiver: PacketReceiver): void {
    const { rules } = this.#activeRules;
    for (let ruleIndex = firstRule; ruleIndex < rules.length; ruleIndex += 1) {
      const rule = rules[ruleIndex];
      if (rule === undefined) break;
      const verdict = rule.decide(packet);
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

/** Creates an undamaged packet that leaves at once. Its latency is left for a rule to set. */
export function createPacket(from: number, to: number, sentAt: Tick, indexInTick: number): Packet {
  return { from, to, sentAt, indexInTick, corrupt: false, leavesAt: sentAt, extraDelay: 0, latency: 0 };
}

/** Copies a packet so that it can outlive the reused `#packet` object. */
function copyPacket(original: Packet): Packet {
  const copy = createPacket(original.from, original.to, original.sentAt, original.indexInTick);
  copy.corrupt = original.corrupt;
  copy.leavesAt = original.leavesAt;
  copy.extraDelay = original.extraDelay;
  return copy;
}

/** Copies a packet and gives the copy a new identity, so that it gets its own random draws. */
function duplicatePacket(original: Packet, faultNumber: number): Packet {
  const copy = copyPacket(original);
  copy.indexInTick = absorb(original.indexInTick, faultNumber + 1);
  return copy;
}
