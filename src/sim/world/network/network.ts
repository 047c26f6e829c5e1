import { assert, missing } from '../../../base/lib/assert.ts';
import { mixHash } from '../../../base/lib/hash.ts';
import type { Tick } from '../../../base/lib/numbers.ts';
import { NEVER, type Ratio } from '../../../base/lib/ratio.ts';
import type { LatencyShape } from '../../acts/latency-shape.ts';
import type { LinkFault } from '../../acts/link-fault.ts';
import type { DropReason } from '../../trace/event.ts';
import type { AnyMessage } from '../../trace/kinds.ts';
import type { RandomStreams } from '../random-streams.ts';
import { ActiveRules, createLinkRule, PERMANENT } from './active-rules.ts';
import { createLatencySource, type LatencySource } from './latency-shape.ts';
import { LinkCounter } from './link-counter.ts';
import type { Packet } from './link-rule.ts';
import { RandomShare } from './random-share.ts';

/** Callbacks through which `Network` reports the fate of each packet. `from` and `to` are node IDs. */
export interface PacketSink {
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
  readonly #measure: (message: AnyMessage) => number;
  /** The random share of all packets that is lost, set by `setLoss`. */
  readonly #baseLoss: RandomShare;
  /** Gives each packet its base latency, which latency faults override. */
  #getBaseLatency: LatencySource;
  /** The latency in ticks, if it is constant. */
  #constantLatency: number | undefined;
  readonly #activeRules = new ActiveRules();
  readonly #packetCounter: LinkCounter;
  /** The latency of every packet while it is constant and there is no fault or loss, so that rules can be skipped. */
  #fastPathLatency: number | undefined;
  /** Packets held back by a `hold` fault, in the order sent. */
  #heldPackets: { readonly packet: Packet; readonly message: AnyMessage }[] = [];
  /** Reused for every packet, so that the common case allocates nothing. */
  readonly #packet = createPacket(0, 0, 0 as Tick, 0);

  constructor(
    random: RandomStreams,
    latency: LatencyShape,
    hostCount: number,
    measure: (message: AnyMessage) => number = () => missing('a measure of packets'),
  ) {
    this.#measure = measure;
    this.#random = random;
    this.#hostCount = hostCount;
    this.#packetCounter = new LinkCounter(hostCount);
    this.#baseLoss = new RandomShare(random.openStream('network/loss'), NEVER);
    this.#activeRules.add({
      stage: 'loss',
      faultId: PERMANENT,
      decide: (packet) => (this.#baseLoss.includes(packet) ? 'loss' : 'pass'),
    });
    this.#getBaseLatency = createLatencySource(latency, random, 'network/latency');
    this.#constantLatency = findConstantLatency(latency);
    this.#activeRules.add({
      stage: 'latency',
      faultId: PERMANENT,
      decide: (packet) => {
        packet.latency = this.#getBaseLatency(packet);
        return 'pass';
      },
    });
    this.#rulesChanged();
  }

  /** Sends a packet and reports each resulting arrival or drop to `sink`. `sentAt` must never decrease. */
  send(from: number, to: number, sentAt: Tick, message: AnyMessage, sink: PacketSink): void {
    const indexInTick = this.#packetCounter.nextPacketIndex(from, to, sentAt);
    if (this.#fastPathLatency !== undefined) {
      sink.arrive(sentAt + this.#fastPathLatency, from, to, message, false);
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
    if (this.#activeRules.hasFaults) this.#applyRules(packet, message, 0, sink);
    else this.#applyPermanentRules(packet, message, sink);
  }

  /**
   * Fast path for a multicast whose packets all arrive in the same tick. The caller schedules the delivery.
   * @returns the arrival tick, or undefined if the caller must `send` each packet separately
   */
  tryFastMulticast(from: number, to: readonly number[], sentAt: Tick): number | undefined {
    if (this.#fastPathLatency === undefined) return undefined;
    // Count the packets anyway, so that later ones in this tick get the same indexes as on the slow path.
    for (const node of to) this.#packetCounter.nextPacketIndex(from, node, sentAt);
    return sentAt + this.#fastPathLatency;
  }

  /** Replaces the latency that the network was created with. */
  setBaseLatency(latency: LatencyShape): void {
    this.#getBaseLatency = createLatencySource(latency, this.#random, 'network/latency');
    this.#constantLatency = findConstantLatency(latency);
    this.#rulesChanged();
  }

  /** Sets the network-wide loss rate. `NEVER` turns loss off. */
  setLoss(ratio: Ratio): void {
    this.#baseLoss.set(ratio);
    this.#rulesChanged();
  }

  /** Activates a fault. `faultId` must be unique among active faults, and selects its random streams. */
  installFault(faultId: number, linkFault: LinkFault): void {
    this.#activeRules.add(createLinkRule(this.#random, faultId, linkFault, this.#hostCount));
    this.#rulesChanged();
  }

  /** Ends a fault, if it is active, and releases the packets that no other fault holds. */
  removeFault(faultId: number, now: Tick, sink: PacketSink): void {
    this.#activeRules.remove(faultId);
    this.#rulesChanged();
    this.#releaseHeldPackets(now, sink);
  }

  /** Ends all faults and the network-wide loss. */
  clearFaults(now: Tick, sink: PacketSink): void {
    this.#activeRules.clear();
    this.#baseLoss.set(NEVER);
    this.#rulesChanged();
    this.#releaseHeldPackets(now, sink);
  }

  /** Whether a fault with this ID or a higher one is active. */
  hasFaultFrom(faultId: number): boolean {
    return this.#activeRules.rules.some((rule) => rule.faultId >= faultId);
  }

  #rulesChanged(): void {
    const needsRules = this.#activeRules.hasFaults || !this.#baseLoss.isEmpty;
    this.#fastPathLatency = needsRules ? undefined : this.#constantLatency;
  }

  /** Runs the held packets through the active rules again. A remaining rule may hold them once more. */
  #releaseHeldPackets(now: Tick, sink: PacketSink): void {
    const heldPackets = this.#heldPackets;
    this.#heldPackets = [];
    for (const held of heldPackets) {
      held.packet.leavesAt = now;
      this.#applyRules(held.packet, held.message, 0, sink);
    }
  }

  /** Faster equivalent of `#applyRules` for the common case that no fault is active. */
  #applyPermanentRules(packet: Packet, message: AnyMessage, sink: PacketSink): void {
    const { from, to, sentAt } = packet;
    if (this.#baseLoss.includes(packet)) return sink.drop(from, to, message, 'loss');
    sink.arrive(sentAt + this.#getBaseLatency(packet), from, to, message, false);
  }

  /** Runs a packet through the rules from index `firstRule` on, and delivers it if all of them pass it. */
  #applyRules(packet: Packet, message: AnyMessage, firstRule: number, sink: PacketSink): void {
    const { rules } = this.#activeRules;
    for (let ruleIndex = firstRule; ruleIndex < rules.length; ruleIndex += 1) {
      const rule = rules[ruleIndex];
      if (rule === undefined) break;
      if (rule.needsBytes === true) packet.bytes = this.#measure(message);
      const verdict = rule.decide(packet);
      if (verdict === 'pass') continue;
      if (verdict === 'hold') {
        this.#heldPackets.push({ packet: copyPacket(packet), message });
      } else if (verdict === 'duplicate') {
        const copy = duplicatePacket(packet, rule.faultId);
        this.#applyRules(packet, message, ruleIndex + 1, sink);
        this.#applyRules(copy, message, ruleIndex + 1, sink);
      } else {
        sink.drop(packet.from, packet.to, message, verdict);
      }
      return;
    }
    assert(packet.latency >= 1, 'a packet must take at least one tick');
    const arrivalTick = packet.leavesAt + packet.extraDelay + packet.latency;
    sink.arrive(arrivalTick, packet.from, packet.to, message, packet.corrupt);
  }
}

function findConstantLatency(latency: LatencyShape): number | undefined {
  return latency.kind === 'uniform' && latency.min === latency.max ? latency.min : undefined;
}

/** Creates an undamaged packet that leaves at once. Its latency is left for a rule to set. */
export function createPacket(from: number, to: number, sentAt: Tick, indexInTick: number): Packet {
  return {
    from,
    to,
    sentAt,
    indexInTick,
    bytes: 0,
    corrupt: false,
    leavesAt: sentAt,
    extraDelay: 0,
    latency: 0,
  };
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
function duplicatePacket(original: Packet, faultId: number): Packet {
  const copy = copyPacket(original);
  // Any value that is unique to the fault would do, but changing this one would change existing runs.
  copy.indexInTick = mixHash(original.indexInTick, faultId + 1);
  return copy;
}
