/** The frames of HTTP/2, and their bytes. Source: RFC 9113, sections 4 and 6. */

import { loadCodecs } from '../codecs/load-codecs.ts';
import { fromHeaderFields, type Headers, toHeaderFields } from './headers.ts';

/** With `isLast`, the sender ends its side of the stream. */
export type StreamFrame = { readonly stream: number } & (
  | { readonly kind: 'headers'; readonly headers: Headers; readonly isLast: boolean }
  | { readonly kind: 'data'; readonly data: Buffer; readonly isLast: boolean; readonly paddingBytes?: number }
  | { readonly kind: 'reset'; readonly code: number }
);

export type Frame =
  | StreamFrame
  | { readonly kind: 'settings' | 'ping'; readonly data: Buffer; readonly isAck: boolean }
  | { readonly kind: 'goaway'; readonly lastStream: number; readonly code: number; readonly data: Buffer }
  | { readonly kind: 'window'; readonly stream: number; readonly increment: number };

export const CLIENT_PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
/** Every peer accepts frames of this size, and this side announces no other. */
export const MAX_PAYLOAD_BYTES = 16_384;
export const NO_BYTES: Buffer = Buffer.alloc(0);

const HEAD_BYTES = 9;
const PRIORITY_BYTES = 5;
const WITHOUT_RESERVED_BIT = 0x7fff_ffff;
const TYPE = {
  data: 0,
  headers: 1,
  reset: 3,
  settings: 4,
  ping: 6,
  goaway: 7,
  window: 8,
  continuation: 9,
} as const;
const FLAG = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

export function encodeFrame(frame: Frame): Buffer {
  const type = TYPE[frame.kind];
  switch (frame.kind) {
    case 'headers':
      return encodeHeaders(frame);
    case 'data':
      return addHead(type, frame.isLast ? FLAG.endStream : 0, frame.stream, frame.data);
    case 'reset':
      return addHead(type, 0, frame.stream, toWord(frame.code));
    case 'window':
      return addHead(type, 0, frame.stream, toWord(frame.increment));
    case 'goaway':
      return addHead(type, 0, 0, Buffer.concat([toWord(frame.lastStream), toWord(frame.code), frame.data]));
    default:
      return addHead(type, frame.isAck ? FLAG.ack : 0, 0, frame.data);
  }
}

function encodeHeaders({ stream, headers, isLast }: Extract<Frame, { kind: 'headers' }>): Buffer {
  const block = loadCodecs().encodeHeaderBlock(toHeaderFields(headers));
  const parts: Buffer[] = [];
  for (let start = 0; start < block.length; start += MAX_PAYLOAD_BYTES) {
    const end = start + MAX_PAYLOAD_BYTES;
    const flags = (start === 0 && isLast ? FLAG.endStream : 0) | (end >= block.length ? FLAG.endHeaders : 0);
    parts.push(
      addHead(start === 0 ? TYPE.headers : TYPE.continuation, flags, stream, block.subarray(start, end)),
    );
  }
  return Buffer.concat(parts);
}

function addHead(type: number, flags: number, stream: number, payload: Buffer): Buffer {
  return Buffer.concat([toWord(payload.length * 256 + type), Buffer.of(flags), toWord(stream), payload]);
}

function toWord(number: number): Buffer {
  const word = Buffer.alloc(4);
  word.writeUInt32BE(number);
  return word;
}

/** Far more than Node accepts by default. */
const MAX_HEADER_BYTES = 1 << 20;

/** Reassembles frames from the chunks of a byte stream. */
export class FrameReader {
  readonly #decodeHeaders = loadCodecs().createHeaderDecoder();
  #unread = NO_BYTES;
  #awaitedPreface: string;
  /** The headers that a continuation is to complete. */
  #block = { bytes: NO_BYTES, isLast: false };

  constructor(role: 'client' | 'server') {
    this.#awaitedPreface = role === 'server' ? CLIENT_PREFACE : '';
  }

  /** @throws Error if the bytes are not HTTP/2 */
  read(bytes: Buffer): readonly Frame[] {
    const preface = bytes.toString('latin1', 0, this.#awaitedPreface.length);
    if (!this.#awaitedPreface.startsWith(preface)) throw new Error('the preface is wrong');
    this.#awaitedPreface = this.#awaitedPreface.slice(preface.length);
    this.#unread = Buffer.concat([this.#unread, bytes.subarray(preface.length)]);
    const frames: Frame[] = [];
    while (this.#unread.length >= HEAD_BYTES) {
      const end = HEAD_BYTES + this.#unread.readUIntBE(0, 3);
      if (end > HEAD_BYTES + MAX_PAYLOAD_BYTES) throw new Error('a frame is too large');
      if (this.#unread.length < end) break;
      const frame = this.#decode(this.#unread, this.#unread.subarray(HEAD_BYTES, end));
      if (frame !== undefined) frames.push(frame);
      this.#unread = this.#unread.subarray(end);
    }
    return frames;
  }

  #decode(head: Buffer, payload: Buffer): Frame | undefined {
    const type = head.readUInt8(3);
    const has = (flag: number): boolean => (head.readUInt8(4) & flag) !== 0;
    const stream = head.readUInt32BE(5) & WITHOUT_RESERVED_BIT;
    const readNumber = (): number => payload.readUInt32BE() & WITHOUT_RESERVED_BIT;
    const isPadded = type <= TYPE.headers && has(FLAG.padded);
    const data = isPadded ? payload.subarray(1, payload.length - payload.readUInt8()) : payload;
    switch (type) {
      case TYPE.data:
        return {
          kind: 'data',
          stream,
          data,
          isLast: has(FLAG.endStream),
          paddingBytes: payload.length - data.length,
        };
      case TYPE.headers:
        this.#block = {
          bytes: data.subarray(has(FLAG.priority) ? PRIORITY_BYTES : 0),
          isLast: has(FLAG.endStream),
        };
        return has(FLAG.endHeaders) ? this.#endBlock(stream) : undefined;
      case TYPE.continuation:
        if (this.#block.bytes.length > MAX_HEADER_BYTES) throw new Error('the headers are too large');
        this.#block.bytes = Buffer.concat([this.#block.bytes, data]);
        return has(FLAG.endHeaders) ? this.#endBlock(stream) : undefined;
      case TYPE.reset:
        return { kind: 'reset', stream, code: readNumber() };
      case TYPE.settings:
      case TYPE.ping:
        return { kind: type === TYPE.ping ? 'ping' : 'settings', data, isAck: has(FLAG.ack) };
      case TYPE.goaway:
        return {
          kind: 'goaway',
          lastStream: readNumber(),
          code: data.readUInt32BE(4),
          data: data.subarray(8),
        };
      case TYPE.window:
        return { kind: 'window', stream, increment: readNumber() };
      default:
        // A priority is only a hint, and unknown types must be ignored.
        return undefined;
    }
  }

  #endBlock(stream: number): Frame {
    const { bytes, isLast } = this.#block;
    return { kind: 'headers', stream, headers: fromHeaderFields(this.#decodeHeaders(bytes)), isLast };
  }
}
