import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventLog } from './event-log.ts';
import { getKindCode, NO_MESSAGE, NONE, OUTCOMES } from './event-log.ts';

const INITIAL_ROWS = 1 << 14;

const SENT = getKindCode('sent');
const RECEIVED = getKindCode('received');
const DROPPED = getKindCode('dropped');

/** Writes events to the columns of an event log, and links those that belong together. */
export class EventLogWriter {
  #length = 0;
  #kind = new Uint8Array(INITIAL_ROWS);
  #tick = new Int32Array(INITIAL_ROWS);
  #node = new Int32Array(INITIAL_ROWS);
  #peer = new Int32Array(INITIAL_ROWS);
  #message = new Uint8Array(INITIAL_ROWS);
  #partner = new Int32Array(INITIAL_ROWS);
  /** For each message, the rows of its send events, one per receiver. */
  readonly #sendings = new WeakMap<AnyMessage, number[]>();
  /** The row of each request, by request number. */
  readonly #requests = new Map<number, number>();

  get length(): number {
    return this.#length;
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'sent':
        return this.#addSending(event);
      case 'received':
        return this.#addPacketEnd(
          RECEIVED,
          event.tick,
          event.node,
          event.from,
          event.message,
          event.from,
          event.node,
        );
      case 'dropped':
        return this.#addPacketEnd(
          DROPPED,
          event.tick,
          event.node,
          event.to,
          event.message,
          event.node,
          event.to,
        );
      case 'noted':
        return this.#addRow(getKindCode(event.note.kind), event.tick, event.node, findPeer(event.note));
      case 'requested':
      case 'keys-requested':
        this.#requests.set(event.request, this.#length);
        return this.#addRow(getKindCode(event.kind), event.tick, event.node, 0);
      case 'replied':
      case 'keys-replied':
      case 'gave-up':
        return this.#addReply(event);
      default:
        return this.#addRow(getKindCode(event.kind), event.tick, 'node' in event ? event.node : 0, 0);
    }
  }

  /** Returns the columns, cut to the number of events. */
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

  #addSending({ tick, node, to, message }: Extract<TraceEvent, { kind: 'sent' }>): void {
    const rows = this.#sendings.get(message);
    if (rows === undefined) this.#sendings.set(message, [this.#length]);
    else rows.push(this.#length);
    this.#addRow(SENT, tick, node, to, getKindCode(message.kind));
  }

  /** Pairs a delivery or drop with its send event. For a duplicated packet, the send keeps its first partner. */
  #addPacketEnd(
    kind: number,
    tick: number,
    node: number,
    peer: number,
    message: AnyMessage,
    from: number,
    to: number,
  ): void {
    const sendingRow = this.#sendings
      .get(message)
      ?.findLast((row) => this.#node[row] === from && this.#peer[row] === to);
    if (sendingRow !== undefined && this.#partner[sendingRow] === NONE)
      this.#partner[sendingRow] = this.#length;
    this.#addRow(kind, tick, node, peer, getKindCode(message.kind), sendingRow);
  }

  #addReply(event: Extract<TraceEvent, { kind: 'replied' | 'keys-replied' | 'gave-up' }>): void {
    const requestRow = this.#requests.get(event.request);
    if (requestRow !== undefined && this.#partner[requestRow] === NONE)
      this.#partner[requestRow] = this.#length;
    const node =
      'node' in event ? event.node : requestRow === undefined ? 0 : (this.#node[requestRow] as number);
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

/** The outcome of an operation; unknown if the client gave up. */
function getOutcome(
  event: Extract<TraceEvent, { kind: 'replied' | 'keys-replied' | 'gave-up' }>,
): (typeof OUTCOMES)[number] {
  if (event.kind === 'gave-up') return 'unknown';
  return event.kind === 'replied' ? event.outcome.kind : event.page.kind;
}

/** The other node that a note is about; 0 if there is none. */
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
