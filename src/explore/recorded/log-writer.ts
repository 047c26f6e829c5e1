import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventLog } from './event-log.ts';
import { getKindCode, NO_MESSAGE, NONE, OUTCOMES } from './event-log.ts';

const INITIAL_ROWS = 1 << 14;

const SENT = getKindCode('sent');
const RECEIVED = getKindCode('received');
const DROPPED = getKindCode('dropped');

/**
 * Builds an `EventLog` one event at a time, pairing sends with their deliveries and requests with their
 * replies.
 */
export class EventLogWriter {
  #length = 0;
  #kind = new Uint8Array(INITIAL_ROWS);
  #tick = new Int32Array(INITIAL_ROWS);
  #node = new Int32Array(INITIAL_ROWS);
  #peer = new Int32Array(INITIAL_ROWS);
  #message = new Uint8Array(INITIAL_ROWS);
  #partner = new Int32Array(INITIAL_ROWS);
  /** For each message, the rows of its send events, one per receiver. */
  readonly #sendRowsByMessage = new WeakMap<AnyMessage, number[]>();
  /** The row of each request, by request number. */
  readonly #requestRows = new Map<number, number>();

  get length(): number {
    return this.#length;
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'sent':
        return this.#addSend(event);
      case 'received':
      case 'dropped':
        return this.#addPacketEnd(event);
      case 'noted':
        return this.#addRow(getKindCode(event.note.kind), event.tick, event.node, findPeer(event.note));
      case 'requested':
      case 'keys-requested':
        this.#requestRows.set(event.request, this.#length);
        return this.#addRow(getKindCode(event.kind), event.tick, event.node, 0);
      case 'replied':
      case 'keys-replied':
      case 'gave-up':
        return this.#addReply(event);
      default:
        return this.#addRow(getKindCode(event.kind), event.tick, 'node' in event ? event.node : 0, 0);
    }
  }

  /** Returns the log, with its columns trimmed to the number of events. */
  finish(): EventLog {
    const end = this.#length;
    return {
      length: end,
      kind: this.#kind.slice(0, end),
      tick: this.#tick.slice(0, end),
      node: this.#node.slice(0, end),
      peer: this.#peer.slice(0, end),
      message: this.#message.slice(0, end),
      partner: this.#partner.slice(0, end),
    };
  }

  #addSend({ tick, node, to, message }: Extract<TraceEvent, { kind: 'sent' }>): void {
    const rows = this.#sendRowsByMessage.get(message);
    if (rows === undefined) this.#sendRowsByMessage.set(message, [this.#length]);
    else rows.push(this.#length);
    this.#addRow(SENT, tick, node, to, getKindCode(message.kind));
  }

  /** Pairs a delivery or drop with its send event. For a duplicated packet, the send keeps its first partner. */
  #addPacketEnd(event: Extract<TraceEvent, { kind: 'received' | 'dropped' }>): void {
    const { tick, node, message } = event;
    // A delivery is recorded at the receiver, and a drop at the sender.
    const isDelivery = event.kind === 'received';
    const from = isDelivery ? event.from : node;
    const to = isDelivery ? node : event.to;
    const sendRow = this.#sendRowsByMessage
      .get(message)
      ?.findLast((row) => this.#node[row] === from && this.#peer[row] === to);
    if (sendRow !== undefined && this.#partner[sendRow] === NONE) this.#partner[sendRow] = this.#length;
    const peer = isDelivery ? from : to;
    this.#addRow(isDelivery ? RECEIVED : DROPPED, tick, node, peer, getKindCode(message.kind), sendRow);
  }

  #addReply(event: Extract<TraceEvent, { kind: 'replied' | 'keys-replied' | 'gave-up' }>): void {
    const requestRow = this.#requestRows.get(event.request);
    if (requestRow !== undefined && this.#partner[requestRow] === NONE)
      this.#partner[requestRow] = this.#length;
    const coordinator = requestRow === undefined ? 0 : (this.#node[requestRow] as number);
    const node = 'node' in event ? event.node : coordinator;
    this.#addRow(
      getKindCode(event.kind),
      event.tick,
      node,
      OUTCOMES.indexOf(getOutcome(event)),
      NO_MESSAGE,
      requestRow,
    );
  }

  #addRow(
    kind: number,
    tick: number,
    node: number,
    peer: number,
    message = NO_MESSAGE,
    partner = NONE,
  ): void {
    const row = this.#length;
    if (row === this.#kind.length) this.#grow();
    this.#kind[row] = kind;
    this.#tick[row] = tick;
    this.#node[row] = node;
    this.#peer[row] = peer;
    this.#message[row] = message;
    this.#partner[row] = partner;
    this.#length += 1;
  }

  #grow(): void {
    const capacity = this.#kind.length * 2;
    this.#kind = copyInto(this.#kind, new Uint8Array(capacity));
    this.#tick = copyInto(this.#tick, new Int32Array(capacity));
    this.#node = copyInto(this.#node, new Int32Array(capacity));
    this.#peer = copyInto(this.#peer, new Int32Array(capacity));
    this.#message = copyInto(this.#message, new Uint8Array(capacity));
    this.#partner = copyInto(this.#partner, new Int32Array(capacity));
  }
}

/** Returns the outcome of an operation, which is `unknown` if the client timed out. */
function getOutcome(
  event: Extract<TraceEvent, { kind: 'replied' | 'keys-replied' | 'gave-up' }>,
): (typeof OUTCOMES)[number] {
  if (event.kind === 'gave-up') return 'unknown';
  return event.kind === 'replied' ? event.outcome.kind : event.page.kind;
}

/** Returns the other node that a note is about, or 0 if there is none. */
function findPeer(note: Extract<TraceEvent, { kind: 'noted' }>['note']): number {
  if ('member' in note) return note.member;
  if ('target' in note && typeof note.target === 'number') return note.target;
  if ('owner' in note) return note.owner;
  return 'introducer' in note ? note.introducer : 0;
}

function copyInto<Column extends Uint8Array | Int32Array>(column: Column, target: Column): Column {
  target.set(column);
  return target;
}
