import { assert } from '../../lib/assert.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** Sentinel for the index of an event that does not exist. */
const NONE = -1;

/**
 * The happened-before relation of a run: an event of a node comes after the previous event of that node, the end of a
 * packet after its sending, and a request of a client after the previous request of that client. Source:
 * Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 1978.
 *
 * Messages are compared by identity, since a run passes on the same object. The loss of a packet causes
 * nothing, because its sender does not notice it.
 */
export class CausalGraph {
  readonly events: readonly TraceEvent[];
  /** For each event, the previous event of the same node or client. */
  readonly #previous: Int32Array;
  /** For each delivery or drop, the send event; for each reply, the request. */
  readonly #origin: Int32Array;
  /** For each send event, its delivery and drop events. */
  readonly #ends = new Map<number, number[]>();

  constructor(events: readonly TraceEvent[]) {
    this.events = events;
    this.#previous = new Int32Array(events.length).fill(NONE);
    this.#origin = new Int32Array(events.length).fill(NONE);
    const chains = new Map<string, number>();
    const packets = new SentPackets();
    const requests = new Map<number, number>();
    for (const [eventIndex, event] of events.entries()) {
      const chain = findChain(event);
      if (chain !== undefined) {
        this.#previous[eventIndex] = chains.get(chain) ?? NONE;
        chains.set(chain, eventIndex);
      }
      switch (event.kind) {
        case 'sent':
          packets.add(event.message, event.node, event.to, eventIndex);
          break;
        case 'received':
          this.#addEnd(eventIndex, packets.find(event.message, event.from, event.node));
          break;
        case 'dropped':
          this.#addEnd(eventIndex, packets.find(event.message, event.node, event.to));
          break;
        case 'requested': {
          requests.set(event.request, eventIndex);
          if (event.client === undefined) break;
          this.#origin[eventIndex] = chains.get(`client ${event.client}`) ?? NONE;
          chains.set(`client ${event.client}`, eventIndex);
          break;
        }
        case 'replied':
        case 'gave-up': {
          const requestNumber = requests.get(event.request);
          const requested = requestNumber === undefined ? undefined : events[requestNumber];
          this.#origin[eventIndex] = requestNumber ?? NONE;
          if (requested?.kind === 'requested' && requested.client !== undefined)
            chains.set(`client ${requested.client}`, eventIndex);
          break;
        }
        default:
          break;
      }
    }
  }

  /** The direct causes of an event: at most two. */
  findCauses(eventIndex: number): readonly number[] {
    assert(eventIndex >= 0 && eventIndex < this.events.length, `no event ${eventIndex}`);
    return [this.#previous[eventIndex] ?? NONE, this.#origin[eventIndex] ?? NONE].filter(
      (cause) => cause !== NONE,
    );
  }

  /**
   * The delivery and drop events for a send event. There are several if the packet was duplicated, and none if it
   * is still in transit.
   */
  findEnds(sent: number): readonly number[] {
    return this.#ends.get(sent) ?? [];
  }

  /** The send event for a delivery or drop event. */
  findSending(end: number): number | undefined {
    const kind = this.events[end]?.kind;
    const sent = this.#origin[end] ?? NONE;
    return (kind === 'received' || kind === 'dropped') && sent !== NONE ? sent : undefined;
  }

  /** The causal past of these events, including the events themselves, as a mask with a 1 at the index of each. */
  findPast(targets: Iterable<number>): Uint8Array {
    const past = new Uint8Array(this.events.length);
    const remainingEvents = [...targets];
    for (
      let eventIndex = remainingEvents.pop();
      eventIndex !== undefined;
      eventIndex = remainingEvents.pop()
    ) {
      if (past[eventIndex] === 1) continue;
      past[eventIndex] = 1;
      remainingEvents.push(...this.findCauses(eventIndex));
    }
    return past;
  }

  #addEnd(eventIndex: number, sent: number | undefined): void {
    if (sent === undefined) return;
    this.#origin[eventIndex] = sent;
    const ends = this.#ends.get(sent);
    if (ends === undefined) this.#ends.set(sent, [eventIndex]);
    else ends.push(eventIndex);
  }
}

/** The name of the node whose events are ordered; undefined for events without one, such as a fault of a link. */
function findChain(event: TraceEvent): string | undefined {
  return 'node' in event && event.kind !== 'dropped' ? `node ${event.node}` : undefined;
}

/**
 * Finds the send event of a packet by its content. If the same message was sent twice on one link, returns the
 * later event.
 */
class SentPackets {
  readonly #sent = new Map<
    AnyMessage,
    { readonly from: number; readonly to: number; readonly eventIndex: number }[]
  >();

  add(message: AnyMessage, from: number, to: number, eventIndex: number): void {
    const sendings = this.#sent.get(message);
    if (sendings === undefined) this.#sent.set(message, [{ from, to, eventIndex }]);
    else sendings.push({ from, to, eventIndex });
  }

  find(message: AnyMessage, from: number, to: number): number | undefined {
    return this.#sent.get(message)?.findLast((sent) => sent.from === from && sent.to === to)?.eventIndex;
  }
}
