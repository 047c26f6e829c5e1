import { fileURLToPath } from 'node:url';
import type { MethodDefinition } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import type { Handshake } from '../../../store/node/cluster/handshake.ts';
import { Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import type { TraceContext } from '../tracing/tracing.ts';
import type { Address } from './address-book.ts';

/** Version of the encoding in `src/store/format/messages`. Nodes with different versions refuse each other. */
export const MESSAGE_FORMAT = 3;

/**
 * The fields of a `Hello` that depend only on the version. A node of 0.12.0 takes a peer without one of the flags for an
 * old one, and skips the comparison of their clocks, for example. So they are sent as long as 0.12.0 may be a peer.
 */
export const VERSION_FIELDS = {
  format: MESSAGE_FORMAT,
  scansRanges: true,
  transactions: true,
  cellFormat: 2,
  datesAndFloors: true,
  idsAndTime: true,
  readLimits: true,
  revision: 1,
};

/** The handshake: the first frame that each side sends on a peer stream. Mirrors `Hello` in `peers.proto`. */
export interface Hello extends Handshake {
  /** The sender's `MESSAGE_FORMAT`. */
  readonly format: number;
  /** The sender's own node ID, incarnation and address. */
  readonly self: Address;
  /** Offers a pipe, a faster plain socket for this stream's messages. The dialing node presents it there. */
  readonly pipeSecret?: Buffer | null | undefined;
  /** A random nonce that identifies the sending process. */
  readonly nonce: number;
  /** The newest of the flags. A peer without it speaks an older protocol under the same `format`, and is refused. */
  readonly readLimits?: boolean;
  /** Grows when kinds of messages are added under one `format`. A node of 0.14.0 does not say. */
  readonly revision?: number | undefined;
  /** The sender's `StoredTime.offset`. */
  readonly clockOffset?: number | undefined;
  /** Whether the sender evicts values. A node of 0.12.0 does not say. */
  readonly hasCapacity?: boolean | undefined;
}

/** One frame of a peer stream. Mirrors `Frame` in `peers.proto`; exactly one field is set. */
export interface Frame {
  /** The listener's challenge, or the dialer's proof. See `admission.ts`. */
  readonly proof?: string;
  readonly hello?: Hello | null;
  /** Addresses of nodes that the sender knows, which the receiver dials and passes on. */
  readonly addresses?: { readonly known: readonly Address[] } | null;
  /** A batch of encoded messages of the core, back to back. */
  readonly messages?: Buffer | null;
  /** The trace context of the messages that follow, if tracing is on. */
  readonly mark?: TraceContext | null;
  /** The sender's memory state: whether it has no room left for new data. */
  readonly room?: { readonly isFull?: boolean; readonly isExhausted?: boolean } | null;
}

/**
 * Loads `Peers.Talk`, the bidirectional streaming RPC between nodes, with a fast path for frames that carry
 * messages. `peers.proto` must be next to this file, or next to the bundle that contains it.
 */
export function loadTalkMethod(): MethodDefinition<Frame, Frame> {
  const definitions = loadSync(fileURLToPath(new URL('./peers.proto', import.meta.url)), { longs: Number });
  // The loader's types do not describe the methods of a particular service.
  const { Talk } = definitions['orrery.v1.Peers'] as unknown as {
    readonly Talk: MethodDefinition<Frame, Frame>;
  };
  const serialize = (frame: Frame): Buffer =>
    trySerializeMessagesFrame(frame) ?? Talk.requestSerialize(frame);
  const deserialize = (bytes: Buffer): Frame =>
    tryParseMessagesFrame(bytes) ?? Talk.requestDeserialize(bytes);
  return {
    ...Talk,
    requestSerialize: serialize,
    responseSerialize: serialize,
    requestDeserialize: deserialize,
    responseDeserialize: deserialize,
  };
}

/** Protobuf tag of `Frame.messages`: field number 3, wire type 2 (length-delimited). */
const MESSAGES_TAG = (3 << 3) | 2;

const writer = new Writer();

/**
 * Serializes a `messages` frame by hand, which is faster than the protobuf library. Nearly all frames are of
 * this kind. Returns undefined for any other frame.
 */
function trySerializeMessagesFrame({ messages }: Frame): Buffer | undefined {
  if (messages === undefined || messages === null) return undefined;
  writer.byte(MESSAGES_TAG);
  writer.uint(messages.length);
  writer.raw(messages);
  return writer.take();
}

/** Parses a frame that holds only `messages`, without copying. Returns undefined for any other frame. */
function tryParseMessagesFrame(bytes: Buffer): Frame | undefined {
  if (bytes[0] !== MESSAGES_TAG) return undefined;
  const reader = new Reader(bytes);
  reader.byte(); // Skip the tag.
  const length = reader.uint();
  return length === reader.remainingBytes ? { messages: bytes.subarray(bytes.length - length) } : undefined;
}
