import { fileURLToPath } from 'node:url';
import type { MethodDefinition } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import type { TraceMark } from '../tracing/tracing.ts';
import type { Address } from './address-book.ts';

/** Version of the format of messages, whose fields are in `src/trace/messages`. */
export const MESSAGE_FORMAT = 3;

export interface Hello extends RingIdentity {
  readonly format: number;
  readonly cluster: string;
  readonly self: Address;
  /** Replication factor; 0 if unknown. */
  readonly replicas: number;
  /** Secret that opens a pipe beside this stream; missing if there can be none. */
  readonly pass?: Buffer | null;
  /** The random nonce of the process; absent in older versions. */
  readonly name?: number;
}

/** Identifies the ring that a node belongs to. Both are missing if it knows none. */
export interface RingIdentity {
  /** Differs between clusters that were founded separately, even if they have the same name. */
  readonly ring?: string;
  readonly epoch?: number;
}

/** A frame of a stream, as in `peers.proto`; exactly one field is present. */
export interface Frame {
  readonly hello?: Hello | null;
  readonly addresses?: { readonly known: readonly Address[] } | null;
  readonly messages?: Buffer | null;
  readonly mark?: TraceMark | null;
  readonly room?: { readonly isFull?: boolean } | null;
}

/**
 * The only method of the service. The .proto file lies beside this file, or beside the bundle that contains it.
 */
export function loadTalkMethod(): MethodDefinition<Frame, Frame> {
  const loaded = loadSync(fileURLToPath(new URL('./peers.proto', import.meta.url)), { longs: Number });
  const { Talk } = loaded['orrery.v1.Peers'] as unknown as {
    readonly Talk: MethodDefinition<Frame, Frame>;
  };
  const write = (frame: Frame): Buffer => writeMessages(frame) ?? Talk.requestSerialize(frame);
  const read = (bytes: Buffer): Frame => readMessages(bytes) ?? Talk.requestDeserialize(bytes);
  const serializers = { requestSerialize: write, responseSerialize: write };
  return { ...Talk, ...serializers, requestDeserialize: read, responseDeserialize: read };
}

/** Tag of the field `messages`: its number 3, and wire type 2 for a field with a length (Protocol Buffers, "Encoding"). */
const MESSAGES_TAG = (3 << 3) | 2;

const writer = new Writer();

/**
 * Nearly all frames hold messages that are encoded already. Writing those directly is faster than the library,
 * which encodes the others.
 */
function writeMessages({ messages }: Frame): Buffer | undefined {
  if (messages === undefined || messages === null) return undefined;
  writer.byte(MESSAGES_TAG);
  writer.uint(messages.length);
  writer.raw(messages);
  return writer.take();
}

function readMessages(bytes: Buffer): Frame | undefined {
  if (bytes[0] !== MESSAGES_TAG) return undefined;
  const reader = new Reader(bytes);
  reader.byte();
  const length = reader.uint();
  return length === reader.left ? { messages: bytes.subarray(bytes.length - length) } : undefined;
}
