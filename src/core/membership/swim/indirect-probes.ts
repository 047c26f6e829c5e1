import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Settings } from '../../settings.ts';
import { ticks } from '../../time.ts';
import type { Gossip } from './gossip.ts';
import { FIRST_NACK_INSTANCE, swimTimer } from './timers.ts';

/** A ping-req that this node is carrying out on behalf of `asker`. */
interface IndirectProbe {
  readonly asker: NodeId;
  /** The asker's sequence number, which the reply must echo. */
  readonly sequence: number;
}

/**
 * The fraction of the probe timeout after which a nack is sent.
 * Source: Lifeguard, §IV-A.
 */
const NACK_TIMEOUT_FRACTION = { numerator: 4, denominator: 5 } as const;

/**
 * The helper side of SWIM's indirect probes (ping-req): pings a target on behalf of another node, and
 * forwards the ack. If the target does not reply, it sends a nack, which shows the asker that its own network
 * works.
 */
export class IndirectProbes {
  readonly #settings: Settings;
  readonly #gossip: Gossip;
  /** Keyed by the sequence number of this node's ping. These are odd; `Prober` uses the even numbers. */
  readonly #pendingProbes = new Map<number, IndirectProbe>();
  #lastSequence = -1;

  constructor(settings: Settings, gossip: Gossip) {
    this.#settings = settings;
    this.#gossip = gossip;
  }

  /** Handles a ping-req by pinging `target`. */
  probe(request: IndirectProbe, target: NodeId, effects: Effects): void {
    this.#lastSequence += 2;
    const sequence = this.#lastSequence;
    this.#pendingProbes.set(sequence, request);
    const records = this.#gossip.recordsFor(target);
    this.#gossip.send(target, { kind: 'probe', sequence, records }, effects);
    const { numerator, denominator } = NACK_TIMEOUT_FRACTION;
    const nackTimeout = Math.ceil((this.#settings.probeTimeoutTicks * numerator) / denominator);
    effects.setTimer(swimTimer(FIRST_NACK_INSTANCE + sequence), ticks(nackTimeout));
  }

  /** Handles an ack from the target by forwarding it to the asker. */
  handleAck(sequence: number, effects: Effects): void {
    const request = this.#takePending(sequence);
    if (request === undefined) return;
    effects.cancelTimer(swimTimer(FIRST_NACK_INSTANCE + sequence));
    const records = this.#gossip.recordsFor(request.asker);
    this.#gossip.send(request.asker, { kind: 'probed', sequence: request.sequence, records }, effects);
  }

  /**
   * Called when the target has not replied in time. Sends the asker a nack.
   * @param instance the timer instance: `FIRST_NACK_INSTANCE` plus the sequence number of the ping
   */
  onAckTimeout(instance: number, effects: Effects): void {
    const request = this.#takePending(instance - FIRST_NACK_INSTANCE);
    if (request === undefined) return;
    const records = this.#gossip.recordsFor(request.asker);
    this.#gossip.send(request.asker, { kind: 'not-probed', sequence: request.sequence, records }, effects);
  }

  #takePending(sequence: number): IndirectProbe | undefined {
    const request = this.#pendingProbes.get(sequence);
    this.#pendingProbes.delete(sequence);
    return request;
  }
}
