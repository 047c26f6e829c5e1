import { addToList } from '../../check/collections.ts';
import { assert } from '../../lib/assert.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';

/** Sentinel for the index of an event that does not exist. */
const NONE = -1;

/**
 * The happened-before relation of a run, used to find the events that led to a failure. Events are identified by
 * their index in the trace. An event has up to two direct causes:
 *
 * - The previous event on the same node. A drop has none, because the sender does not notice it.
 * - Its origin: the send of a delivered or dropped packet, the request of a reply, or the client's previous event
 *   for a request.
 *
 * See Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 1978.
 */
export class CausalGraph {
  readonly events: readonly TraceEvent[];
  /** For each event, the previous event on the same node. */
  readonly #previous: Int32Array;
  /** For each event, its origin as defined above. */
  readonly #origin: Int32Array;
  /** For each send event, its delivery and drop events. */
  readonly #ends = new Map<number, number[]>();

  constructor(events: readonly TraceEvent[]) {
    this.events = events;
    this.#previous = new Int32Array(events.length).fill(NONE);
    this.#origin = new Int32Array(events.length).fill(NONE);
    // A chain is the sequence of events of one node or one client.
    const lastEventByChain = new Map<string, number>();
    const packets = new SentPackets();
    const requestIndexById = new Map<number, number>();
    for (const [eventIndex, event] of events.entries()) {
      const chain = findChain(event);
      if (chain !== undefined) {
        this.#previous[eventIndex] = lastEventByChain.get(chain) ?? NONE;
        lastEventByChain.set(chain, eventIndex);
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
          requestIndexById.set(event.request, eventIndex);
          if (event.client === undefined) break;
          this.#origin[eventIndex] = lastEventByChain.get(`client ${event.client}`) ?? NONE;
          lastEventByChain.set(`client ${event.client}`, eventIndex);
          break;
        }
        case 'replied':
        case 'gave-up': {
          const requestIndex = requestIndexById.get(event.request);
          const requested = requestIndex === undefined ? undefined : events[requestIndex];
          this.#origin[eventIndex] = requestIndex ?? NONE;
          if (requested?.kind === 'requested' && requested.client !== undefined)
            lastEventByChain.set(`client ${requested.client}`, eventIndex);
          break;
        }
        default:
          break;
      }
    }
  }

  /** Returns the direct causes of an event, of which there are at most two. */
  findCauses(eventIndex: number): readonly number[] {
    assert(eventIndex >= 0 && eventIndex < this.events.length, `no event ${eventIndex}`);
    return [this.#previous[eventIndex] ?? NONE, this.#origin[eventIndex] ?? NONE].filter(
      (cause) => cause !== NONE,
    );
  }

  /**
   * Returns the delivery and drop events of a sent packet: several if it was duplicated, none if it is still
   * in flight.
   */
  findEnds(sendIndex: number): readonly number[] {
    return this.#ends.get(sendIndex) ?? [];
  }

  /** Returns the send event that belongs to a delivery or drop event. */
  findSendEvent(endIndex: number): number | undefined {
    const kind = this.events[endIndex]?.kind;
    const sendIndex = this.#origin[endIndex] ?? NONE;
    return (kind === 'received' || kind === 'dropped') && sendIndex !== NONE ? sendIndex : undefined;
  }

  /** Returns a mask over all events, with 1 for the targets and for everything that happened before them. */
  findPast(targets: Iterable<number>): Uint8Array {
    const past = new Uint8Array(this.events.length);
    const stack = [...targets];
    for (let eventIndex = stack.pop(); eventIndex !== undefined; eventIndex = stack.pop()) {
      if (past[eventIndex] === 1) continue;
      past[eventIndex] = 1;
      stack.push(...this.findCauses(eventIndex));
    }
    return past;
  }

  #addEnd(eventIndex: number, sendIndex: number | undefined): void {
    if (sendIndex === undefined) return;
    this.#origin[eventIndex] = sendIndex;
    addToList(this.#ends, sendIndex, eventIndex);
  }
}

/**
 * Returns the key of the node's chain, or undefined for drops and for events without a node, such as link
 * faults.
 */
function findChain(event: TraceEvent): string | undefined {
  return 'node' in event && event.kind !== 'dropped' ? `node ${event.node}` : undefined;
}

/**
 * Looks up the send event of a packet by its link and the identity of its message object, which the simulator
 * passes through unchanged. If the message was sent twice on one link, the later send wins.
 */
class SentPackets {
  readonly #sendsByMessage = new Map<
    AnyMessage,
    { readonly from: number; readonly to: number; readonly eventIndex: number }[]
  >();

  add(message: AnyMessage, from: number, to: number, eventIndex: number): void {
    addToList(this.#sendsByMessage, message, { from, to, eventIndex });
  }

  find(message: AnyMessage, from: number, to: number): number | undefined {
    return this.#sendsByMessage.get(message)?.findLast((send) => send.from === from && send.to === to)
      ?.eventIndex;
  }
}
