import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Settings } from '../../settings.ts';
import { ticks } from '../../time.ts';
import type { Gossip } from './gossip.ts';
import { INDIRECT_PROBES, swimTimer } from './timers.ts';

/** A request for an indirect probe (SWIM: ping-req), which this node carries out for `asker`. */
interface IndirectProbe {
  readonly asker: NodeId;
  /** The number that the other node gave to the probe. */
  readonly sequence: number;
}

/**
 * The fraction of the probe timeout after which a helper sends a nack: it got no reply.
 * Source: Lifeguard, §IV-A (nack).
 */
const REPORT_AFTER = { numerator: 4, denominator: 5 } as const;

/**
 * Probes members for other nodes, and passes their replies on. If there is no reply, the asking node is notified, so
 * that it knows that messages still reach it.
 */
export class IndirectProbes {
  readonly #settings: Settings;
  readonly #gossip: Gossip;
  /** By the sequence number of this node's own probe, which is odd. Even numbers belong to `Prober`. */
  readonly #pendingProbes = new Map<number, IndirectProbe>();
  #lastSequence = -1;

  constructor(settings: Settings, gossip: Gossip) {
    this.#settings = settings;
    this.#gossip = gossip;
  }

  /** Probes the target for another node. */
  probe(request: IndirectProbe, target: NodeId, effects: Effects): void {
    this.#lastSequence += 2;
    const sequence = this.#lastSequence;
    this.#pendingProbes.set(sequence, request);
    const records = this.#gossip.recordsFor(target);
    this.#gossip.send(target, { kind: 'probe', sequence, records }, effects);
    const { numerator, denominator } = REPORT_AFTER;
    const wait = Math.ceil((this.#settings.probeTimeoutTicks * numerator) / denominator);
    effects.setTimer(swimTimer(INDIRECT_PROBES + sequence), ticks(wait));
  }

  /** The target has replied (SWIM: ack). */
  answered(sequence: number, effects: Effects): void {
    const request = this.#take(sequence);
    if (request === undefined) return;
    effects.cancelTimer(swimTimer(INDIRECT_PROBES + sequence));
    const records = this.#gossip.recordsFor(request.asker);
    this.#gossip.send(request.asker, { kind: 'probed', sequence: request.sequence, records }, effects);
  }

  /**
   * The target has not replied in time, so the asking node is sent a nack.
   * @param instance of the timer: `INDIRECT_PROBES` plus the sequence number of the probe
   */
  elapsed(instance: number, effects: Effects): void {
    const request = this.#take(instance - INDIRECT_PROBES);
    if (request === undefined) return;
    const records = this.#gossip.recordsFor(request.asker);
    this.#gossip.send(request.asker, { kind: 'not-probed', sequence: request.sequence, records }, effects);
  }

  #take(sequence: number): IndirectProbe | undefined {
    const request = this.#pendingProbes.get(sequence);
    this.#pendingProbes.delete(sequence);
    return request;
  }
}
