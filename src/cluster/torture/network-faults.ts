import { draw, type RandomStream, scale } from '../../base/lib/random.ts';
import { threshold } from '../../base/lib/ratio.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import type { TcpEffect } from '../../scenario/faults/links/link-fault.ts';
import type { LatencyShape } from '../../sim/acts/latency-shape.ts';
import { cutsLink, getLinks, type LinkFault } from '../../sim/acts/link-fault.ts';

/** Over TCP, a lost packet shows up as a retransmission delay, which is at least 200 ms in practice. */
const RETRANSMISSION_MS = 200;
/** An exponential latency is capped at this multiple of its mean. */
const MAX_LATENCY_FACTOR = 8;

// The indexes of a packet's random draws. Each fault decides on packet loss with a draw of its own, at index
// `FIRST_LOSS_DRAW + faultNumber`.
const LATENCY_DRAW = 0;
const LATENCY_TAIL_DRAW = 1;
const FIRST_LOSS_DRAW = 2;

/**
 * The current network faults of a torture run, in which real node processes talk through TCP proxies. Each
 * `LinkProxy` asks whether the link from one host to another is cut, and what latency and bandwidth it has.
 */
export class NetworkFaults {
  readonly #baseLatency: LatencyShape;
  readonly #randomStream: RandomStream;
  /** The active faults, by their number in the scenario. */
  readonly #faults = new Map<number, { readonly fault: LinkFault; readonly effect: TcpEffect }>();

  constructor(baseLatency: LatencyShape, randomStream: RandomStream) {
    this.#baseLatency = baseLatency;
    this.#randomStream = randomStream;
  }

  /** Activates a fault and returns undefined, or returns the reason why it cannot apply to a TCP stream. */
  tryInstall(faultNumber: number, fault: LinkFault): string | undefined {
    const { tcpEffect } = getLinkFault(fault);
    // An unsupported kind of fault has the reason in place of a function.
    if (typeof tcpEffect === 'string') return tcpEffect;
    this.#faults.set(faultNumber, { fault, effect: tcpEffect(fault) });
    return undefined;
  }

  remove(faultNumber: number): void {
    this.#faults.delete(faultNumber);
  }

  clear(): void {
    this.#faults.clear();
  }

  /** Whether the link delivers nothing at all. */
  isCut(from: number, to: number): boolean {
    for (const { fault, effect } of this.#faults.values())
      if (effect.isCut === true && affects(fault, from, to)) return true;
    return false;
  }

  /** Returns the random delay of a packet. Seed, link and packet number determine the random draws. */
  delayMs(from: number, to: number, packetNumber: number): number {
    const random = (drawIndex: number) => draw(this.#randomStream, from, to, packetNumber, drawIndex);
    let latency = this.#baseLatency;
    let retransmissionMs = 0;
    for (const [faultNumber, { fault, effect }] of this.#faults) {
      if (!affects(fault, from, to)) continue;
      const { lost: lossRatio } = effect;
      if (effect.latency !== undefined) latency = effect.latency;
      if (lossRatio !== undefined && random(FIRST_LOSS_DRAW + faultNumber) < threshold(lossRatio))
        retransmissionMs += RETRANSMISSION_MS;
    }
    return drawLatency(latency, random(LATENCY_DRAW), random(LATENCY_TAIL_DRAW)) + retransmissionMs;
  }

  /** Returns the link's bandwidth; infinite if it is not throttled. One tick is one millisecond. */
  bytesPerMs(from: number, to: number): number {
    let bandwidth = Number.POSITIVE_INFINITY;
    for (const { fault, effect } of this.#faults.values())
      if (effect.bytesPerTick !== undefined && affects(fault, from, to))
        bandwidth = Math.min(bandwidth, effect.bytesPerTick);
    return bandwidth;
  }
}

function affects(fault: LinkFault, sender: number, receiver: number): boolean {
  if (fault.kind === 'partition') return cutsLink(fault, sender, receiver);
  const { from, to } = getLinks(fault);
  // A fault that names no senders or no receivers applies to all of them.
  return (from?.includes(sender) ?? true) && (to?.includes(receiver) ?? true);
}

/**
 * Samples a latency in milliseconds from two random uint32 values. Simulated packets take at least one tick,
 * but real ones can take no time, so ranges are shifted down by one.
 */
function drawLatency(shape: LatencyShape, random: number, tailRandom: number): number {
  switch (shape.kind) {
    case 'uniform':
      return scaleToRange(shape, random) - 1;
    case 'exponential':
      // Inverse transform sampling, with `random` mapped to the open interval (0, 1).
      return Math.min(MAX_LATENCY_FACTOR * shape.mean, -Math.log((random + 1) / (2 ** 32 + 1)) * shape.mean);
    case 'bimodal':
      return scaleToRange(tailRandom < threshold(shape.tail) ? shape.slow : shape.fast, random) - 1;
  }
}

function scaleToRange({ min, max }: { readonly min: number; readonly max: number }, random: number): number {
  return min + scale(random, max - min + 1);
}
