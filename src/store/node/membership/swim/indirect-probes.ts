import type { NodeId } from '../../../../base/model/ids.ts';
import { ticks } from '../../../../base/model/time.ts';
import type { Effects } from '../../effect.ts';
import type { Settings } from '../../settings.ts';
import type { Gossip } from './gossip.ts';
import { FIRST_NACK_INSTANCE, swimTimer } from './timers.ts';

/** A ping-req that this node is carrying out. */
interface IndirectProbe {
  readonly requester: NodeId;
  /** The requester's sequence number, which the reply must echo. */
  readonly requesterSequence: number;
}

/** The fraction of the probe timeout after which a nack is sent. Source: Lifeguard, §IV-A. */
const NACK_TIMEOUT_FRACTION = { numerator: 4, denominator: 5 } as const;

/**
 * The helper side of SWIM's indirect probes. On a ping-req (`probe-for-me`) it sends a ping (`probe`) to the
 * target, and forwards the ack (`probed`). If the target does not reply, it sends a nack (`not-probed`),
 * which shows the requester that its own network works.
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

  handlePingRequest(request: IndirectProbe, target: NodeId, effects: Effects): void {
    this.#lastSequence += 2;
    const sequence = this.#lastSequence;
    this.#pendingProbes.set(sequence, request);
    this.#gossip.sendProbeMessage(target, 'probe', sequence, effects);
    const { numerator, denominator } = NACK_TIMEOUT_FRACTION;
    const nackTimeout = Math.ceil((this.#settings.probeTimeoutTicks * numerator) / denominator);
    effects.setTimer(swimTimer(FIRST_NACK_INSTANCE + sequence), ticks(nackTimeout));
  }

  /** Handles an ack from the target by forwarding it to the requester. */
  handleAck(sequence: number, effects: Effects): void {
    const request = this.#takePending(sequence);
    if (request === undefined) return;
    effects.cancelTimer(swimTimer(FIRST_NACK_INSTANCE + sequence));
    this.#gossip.sendProbeMessage(request.requester, 'probed', request.requesterSequence, effects);
  }

  /**
   * Called when the target has not replied in time. Sends the requester a nack.
   * @param instance the timer instance: `FIRST_NACK_INSTANCE` plus the sequence number of the ping
   */
  onAckTimeout(instance: number, effects: Effects): void {
    const request = this.#takePending(instance - FIRST_NACK_INSTANCE);
    if (request === undefined) return;
    this.#gossip.sendProbeMessage(request.requester, 'not-probed', request.requesterSequence, effects);
  }

  #takePending(sequence: number): IndirectProbe | undefined {
    const request = this.#pendingProbes.get(sequence);
    this.#pendingProbes.delete(sequence);
    return request;
  }
}
