import { lowerBound } from '../../../base/lib/lower-bound.ts';
import { ConnectionDecoder } from './decoder.ts';
import type { Exchange, Side } from './exchange.ts';

/** The beginning of a request or a reply. */
export interface Message {
  readonly writer: Side;
  readonly exchange: Exchange;
}

/** When a request began to be written and read, and when the last of its reply was. */
export interface ExchangeTimes<Time> {
  readonly sent: Time;
  readonly arrived?: Time;
  readonly answered?: Time;
  readonly returned?: Time;
}

interface SentRequest<Time> {
  readonly exchange: Exchange;
  readonly sent: Time;
}

/** Without a history, bytes wait for the decoder up to this number. */
const MAX_UNDECODED_BYTES = 262_144;

/** When the bytes of one direction were written, or read. */
class Progress<Time> {
  readonly #ends: number[] = [];
  readonly #times: Time[] = [];

  add(end: number, at: Time): void {
    this.#ends.push(end);
    this.#times.push(at);
  }

  findTime(offset: number): Time | undefined {
    return this.#times[lowerBound(this.#ends, offset + 1)];
  }
}

/** Follows the writes and reads of a connection. They are decoded only when somebody asks, since most runs never do. */
export class ConnectionFollower<Time> {
  readonly key: string;
  /** It is as far as the last `decode`. */
  readonly decoder: ConnectionDecoder;
  /** How many bytes each side has written, and read. */
  readonly written = { client: 0, server: 0 };
  readonly read = { client: 0, server: 0 };
  /** Only in a history: what the client has written, and what the server has if it speaks HTTP. */
  sent = '';
  received = '';
  lastWriter: Side | undefined;
  lastReplyAt: Time | undefined;
  /** Called whenever bytes of an exchange are decoded. */
  onChange: ((exchange: Exchange) => void) | undefined;
  readonly #history: Record<'written' | 'read', Record<Side, Progress<Time>>> | undefined;
  #undecoded: { readonly writer: Side; readonly bytes: string; readonly at: Time }[] = [];
  #undecodedBytes = 0;
  readonly #begun = { client: new WeakSet<Exchange>(), server: new WeakSet<Exchange>() };
  /** The requests whose replies the client has not read to their end. */
  readonly #unanswered = new Map<Exchange, Time>();

  /** @param keeps with `unanswered`, a long connection takes no more memory than a short one */
  constructor(key: string, keeps: 'history' | 'unanswered') {
    const bySide = (): Record<Side, Progress<Time>> => ({ client: new Progress(), server: new Progress() });
    this.key = key;
    this.decoder = new ConnectionDecoder(key);
    this.#history = keeps === 'history' ? { written: bySide(), read: bySide() } : undefined;
  }

  add(writer: Side, bytes: string, at: Time): void {
    if (this.#history === undefined && this.#undecodedBytes > MAX_UNDECODED_BYTES) this.decode();
    this.#undecoded.push({ writer, bytes, at });
    this.#undecodedBytes += bytes.length;
    this.written[writer] += bytes.length;
    this.#history?.written[writer].add(this.written[writer], at);
    this.lastWriter = writer;
    if (writer === 'server') this.lastReplyAt = at;
  }

  addRead(reader: Side, byteCount: number, at: Time): void {
    this.read[reader] += byteCount;
    this.#history?.read[reader].add(this.read[reader], at);
  }

  /**
   * Returns the messages that have begun since the last call.
   * @param isUrgent whether a first message must count at once, even if it is too short to be recognized
   */
  decode(isUrgent = false): readonly Message[] {
    if (this.#undecoded.length === 0) return [];
    const { decoder } = this;
    const messages: Message[] = [];
    const begin = (writer: Side, exchange: Exchange): boolean => {
      if (this.#begun[writer].has(exchange)) return false;
      this.#begun[writer].add(exchange);
      messages.push({ writer, exchange });
      return true;
    };
    for (const { writer, bytes, at } of this.#undecoded) {
      this.#keep(writer, bytes);
      const isFirst = decoder.exchanges.length === 0;
      const changed = decoder.write(writer, bytes);
      if (isUrgent && isFirst) decoder.end();
      for (const exchange of isFirst ? decoder.exchanges : changed) {
        if (exchange.role !== 'push' && begin('client', exchange)) this.#unanswered.set(exchange, at);
        if (exchange.reply !== undefined) begin('server', exchange);
        this.onChange?.(exchange);
      }
    }
    this.#undecoded = [];
    this.#undecodedBytes = 0;
    if (this.#history === undefined) decoder.forgetFinished();
    this.#findOldest();
    return messages;
  }

  /** Returns the oldest request whose reply the client lacks. Later ones may just wait behind it. */
  findUnanswered(): SentRequest<Time> | undefined {
    this.decode();
    return this.#findOldest();
  }

  /** Needs a history. A push counts as sent when the server has written all of it. */
  findTimes({ request, reply, result, role }: Exchange): ExchangeTimes<Time> | undefined {
    const { written, read } = this.#history ?? {};
    const lastByte = result === undefined || reply === undefined ? Infinity : reply.end - 1;
    const answered = written?.server.findTime(lastByte);
    const returned = read?.client.findTime(lastByte);
    const sent = role === 'push' ? answered : written?.client.findTime(request.start);
    const arrived = role === 'push' ? undefined : read?.server.findTime(request.start);
    if (sent === undefined) return undefined;
    return {
      sent,
      ...(arrived !== undefined && { arrived }),
      ...(answered !== undefined && { answered }),
      ...(returned !== undefined && { returned }),
    };
  }

  #keep(writer: Side, bytes: string): void {
    if (this.#history === undefined) return;
    if (writer === 'client') this.sent += bytes;
    else if (this.decoder.protocol === 'http') this.received += bytes;
  }

  #findOldest(): SentRequest<Time> | undefined {
    for (const [exchange, sent] of this.#unanswered) {
      const { expects, result, isPartial, reply } = exchange;
      const isRead = result !== undefined && !isPartial && (reply?.end ?? 0) <= this.read.client;
      if (!isRead && expects !== 'nothing') return { exchange, sent };
      this.#unanswered.delete(exchange);
    }
    return undefined;
  }
}
