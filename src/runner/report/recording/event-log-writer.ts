import type { TraceEvent } from '../../../sim/trace/event.ts';
import type { AnyMessage } from '../../../sim/trace/kinds.ts';
import { findMessageKinds, readMessageKind } from '../../run/message-kinds.ts';
import { type EventLog, getKindCode, NO_EVENT, NO_MESSAGE, OUTCOMES, OWN_CODES } from './event-log.ts';

/** The number of rows that the columns start with. It doubles whenever they are full. */
const INITIAL_CAPACITY = 1 << 14;
/** The value of the `node` and `peer` columns where they hold no node or outcome. Node IDs start at 1. */
const NO_NODE = 0;

type EventOf<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;
/** A reply to a client, or the client's timeout. */
type RequestEnd = EventOf<'replied' | 'keys-replied' | 'gave-up'>;

const SENT = getKindCode('sent');
const RECEIVED = getKindCode('received');
const DROPPED = getKindCode('dropped');

/**
 * Builds an `EventLog`, a trace in columnar form with one row per event. Events that belong together (a send
 * and its delivery, a request and its reply) get each other's row as their `partner`.
 */
export class EventLogWriter {
  #rowCount = 0;
  // The columns, which `EventLog` describes.
  #kinds = new Uint8Array(INITIAL_CAPACITY);
  #ticks = new Int32Array(INITIAL_CAPACITY);
  #nodes = new Int32Array(INITIAL_CAPACITY);
  #peersOrOutcomes = new Int32Array(INITIAL_CAPACITY);
  #messageKinds = new Uint8Array(INITIAL_CAPACITY);
  #partnerRows = new Int32Array(INITIAL_CAPACITY);
  /**
   * The rows of each message's send events, one per receiver. The simulator delivers the very object that was
   * sent, so its identity links a delivery to its send.
   */
  readonly #sendRowsByMessage = new WeakMap<AnyMessage, number[]>();
  readonly #rowByRequestId = new Map<number, number>();

  get length(): number {
    return this.#rowCount;
  }

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'sent':
        return this.#addSend(event);
      case 'received':
      case 'dropped':
        return this.#addDeliveryOrDrop(event);
      case 'noted':
        return this.#addRow(getKindCode(event.note.kind), event.tick, event.node, findPeer(event.note));
      case 'requested':
      case 'keys-requested':
        this.#rowByRequestId.set(event.request, this.#rowCount);
        return this.#addRow(getKindCode(event.kind), event.tick, event.node);
      case 'replied':
      case 'keys-replied':
      case 'gave-up':
        return this.#addRequestEnd(event);
      default:
        return this.#addRow(getKindCode(event.kind), event.tick, 'node' in event ? event.node : NO_NODE);
    }
  }

  /** Returns the log, with its columns trimmed to the number of events. */
  finish(): EventLog {
    const length = this.#rowCount;
    return {
      length,
      kind: this.#kinds.slice(0, length),
      tick: this.#ticks.slice(0, length),
      node: this.#nodes.slice(0, length),
      peer: this.#peersOrOutcomes.slice(0, length),
      message: this.#messageKinds.slice(0, length),
      partner: this.#partnerRows.slice(0, length),
    };
  }

  #addSend({ tick, node, to, message }: EventOf<'sent'>): void {
    const rows = this.#sendRowsByMessage.get(message);
    if (rows === undefined) this.#sendRowsByMessage.set(message, [this.#rowCount]);
    else rows.push(this.#rowCount);
    this.#addRow(SENT, tick, node, to, getKindCode(message.kind));
  }

  #addDeliveryOrDrop(event: EventOf<'received' | 'dropped'>): void {
    const { tick, node, message } = event;
    // A delivery is recorded at the receiver, and a drop at the sender.
    const isDelivery = event.kind === 'received';
    const sender = isDelivery ? event.from : node;
    const receiver = isDelivery ? node : event.to;
    const sendRow = this.#sendRowsByMessage
      .get(message)
      ?.findLast((row) => this.#nodes[row] === sender && this.#peersOrOutcomes[row] === receiver);
    const peer = isDelivery ? sender : receiver;
    this.#addRow(isDelivery ? RECEIVED : DROPPED, tick, node, peer, getKindCode(message.kind));
    if (sendRow !== undefined) this.#pairLastRowWith(sendRow);
  }

  #addRequestEnd(event: RequestEnd): void {
    const requestRow = this.#rowByRequestId.get(event.request);
    // A timeout happens at the client and names no node, so it is shown at the node that got the request.
    const coordinator = requestRow === undefined ? NO_NODE : (this.#nodes[requestRow] as number);
    const node = 'node' in event ? event.node : coordinator;
    // These events have no peer, so that column holds the outcome instead.
    const outcomeCode = OUTCOMES.indexOf(getOutcome(event));
    this.#addRow(getKindCode(event.kind), event.tick, node, outcomeCode);
    if (requestRow !== undefined) this.#pairLastRowWith(requestRow);
  }

  #addRow(kindCode: number, tick: number, node: number, peer = NO_NODE, messageCode = NO_MESSAGE): void {
    const row = this.#rowCount;
    if (row === this.#kinds.length) this.#grow();
    this.#kinds[row] = kindCode;
    this.#ticks[row] = tick;
    this.#nodes[row] = node;
    this.#peersOrOutcomes[row] = peer;
    this.#messageKinds[row] = messageCode;
    this.#partnerRows[row] = NO_EVENT;
    this.#rowCount += 1;
  }

  /** Pairs the event that was just added with the send or request that it ends. */
  #pairLastRowWith(startRow: number): void {
    const endRow = this.#rowCount - 1;
    this.#partnerRows[endRow] = startRow;
    // A duplicated packet, or a request that is answered after its timeout, ends twice. The first end counts.
    if (this.#partnerRows[startRow] === NO_EVENT) this.#partnerRows[startRow] = endRow;
  }

  #grow(): void {
    const capacity = this.#kinds.length * 2;
    this.#kinds = copyInto(this.#kinds, new Uint8Array(capacity));
    this.#ticks = copyInto(this.#ticks, new Int32Array(capacity));
    this.#nodes = copyInto(this.#nodes, new Int32Array(capacity));
    this.#peersOrOutcomes = copyInto(this.#peersOrOutcomes, new Int32Array(capacity));
    this.#messageKinds = copyInto(this.#messageKinds, new Uint8Array(capacity));
    this.#partnerRows = copyInto(this.#partnerRows, new Int32Array(capacity));
  }
}

function getOutcome(event: RequestEnd): (typeof OUTCOMES)[number] {
  if (event.kind === 'gave-up') return 'unknown';
  return event.kind === 'replied' ? event.outcome.kind : event.page.kind;
}

/** Returns the other node that a note (a node's report for the trace) is about, or `NO_NODE`. */
function findPeer(note: EventOf<'noted'>['note']): number {
  if ('member' in note) return note.member;
  if ('target' in note && typeof note.target === 'number') return note.target;
  if ('owner' in note) return note.owner;
  return 'introducer' in note ? note.introducer : NO_NODE;
}

function copyInto<Column extends Uint8Array | Int32Array>(source: Column, target: Column): Column {
  target.set(source);
  return target;
}

/** Gives each kind of an own node's messages a code of its own in `log.message`, and returns those. */
export function recodeMessages(
  log: EventLog,
  events: readonly TraceEvent[],
): readonly [name: string, code: number][] {
  const next = { ...OWN_CODES };
  const kinds = [...findMessageKinds(events)].slice(0, OWN_CODES.count);
  const codes = new Map(
    kinds.map(([name, isPeriodic]) => [name, next[isPeriodic ? 'firstPeriodic' : 'first']++]),
  );
  for (const [row, event] of events.entries()) {
    const name = readMessageKind(event);
    const code = name === undefined ? undefined : codes.get(name);
    if (code !== undefined) log.message[row] = code;
  }
  return [...codes];
}
