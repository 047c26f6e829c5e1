import type { NodeId } from '../../../base/model/ids.ts';
import { messageField } from '../../../store/format/message.ts';
import type { MemoryState } from '../../../store/node/memory-policy.ts';
import type { Message } from '../../../store/node/message.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import type { TraceContext } from '../tracing/tracing.ts';
import type { Address } from './address-book.ts';
import { type Frame, type Hello, MESSAGE_FORMAT } from './frame.ts';
import { LENGTH_PREFIX_BYTES, type Pipe } from './pipe.ts';

/** Limit on unsent bytes per peer. Further messages are dropped, as on a congested network. */
const MAX_BACKLOG_BYTES = 64 * 1024 * 1024;
/** The initial HTTP/2 window: the most that a gRPC server accepts per round trip (RFC 9113, §6.9.2). */
const WINDOW_BYTES = 65_535;

/** The methods that the client and server ends of a bidirectional gRPC call have in common. */
export interface Call {
  readonly writable: boolean;
  write(frame: Frame, onWritten?: () => void): boolean;
  end(): unknown;
  on(event: 'data', listener: (frame: Frame) => void): unknown;
  on(event: 'end' | 'close', listener: () => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
}

/** When a peer connected, and when its data last arrived, as `performance.now()` times. */
export interface Arrivals {
  readonly connectedAt: number;
  anyAt: number;
  /** For a large frame, or a part of one. */
  largeAt: number;
}

export const NO_ARRIVALS: Readonly<Arrivals> = {
  connectedAt: Infinity,
  anyAt: -Infinity,
  largeAt: -Infinity,
};

export interface StreamListener {
  /** Called with the peer's handshake. Returns the reason to refuse the peer, or undefined to accept it. */
  readonly onHello: (stream: PeerStream, hello: Hello) => string | undefined;
  /** Called with each later handshake. Returns the same as `onHello`. */
  readonly onHelloChanged: (hello: Hello) => string | undefined;
  readonly onAddresses: (stream: PeerStream, addresses: readonly Address[]) => void;
  /** Called with the trace context of the messages that follow, if the peer has tracing on. */
  readonly onTraceContext: (stream: PeerStream, context: TraceContext) => void;
  readonly onMessage: (stream: PeerStream, message: Message) => void;
  /**
   * Called once when the stream closes. `reason` is undefined after a clean shutdown. It is shown after the
   * peer's address, so "it" in a reason is the peer.
   */
  readonly onClosed: (stream: PeerStream, reason: string | undefined) => void;
}

export interface PeerStreamOptions {
  /** True if this node dialed the peer, false if the peer dialed this node. */
  readonly isOutbound: boolean;
  /** Terminates the gRPC call with an error. */
  readonly abortCall: (reason: string) => void;
  readonly listener: StreamListener;
}

/**
 * A bidirectional gRPC stream to another node, owned by `Mesh`. Messages sent during one event loop turn are
 * batched into one frame, which goes over the `Pipe` (a faster plain socket) if one is attached. An invalid
 * frame from the peer closes the stream, and the rest of that frame is dropped.
 */
export class PeerStream {
  readonly isOutbound: boolean;
  readonly arrivals: Arrivals = { ...NO_ARRIVALS, connectedAt: performance.now() };
  readonly #call: Call;
  readonly #listener: StreamListener;
  readonly #abortCall: (reason: string) => void;
  readonly #sendBuffer = new Writer();
  #isFlushScheduled = false;
  #pipe: Pipe | undefined;
  #isTraced = false;
  /** Message bytes that were written to the gRPC call and are still buffered there. */
  #callBacklogBytes = 0;
  #isClosed = false;
  #wasAborted = false;
  /** The peer's handshake; undefined until it arrives. */
  receivedHello: Hello | undefined;
  peerMemoryState: MemoryState = 'free';
  /** Whether the peer has accepted this node's handshake, which it shows by sending its addresses. */
  isAccepted = false;

  constructor(call: Call, { isOutbound, abortCall, listener }: PeerStreamOptions) {
    this.#call = call;
    this.isOutbound = isOutbound;
    this.#abortCall = abortCall;
    this.#listener = listener;
    call.on('data', (frame: Frame) => this.#receiveFrame(frame));
    call.on('end', () => {
      // The peer has half-closed the stream. It can still receive, so flush first.
      this.#flush();
      this.#close(undefined);
    });
    call.on('close', () => this.#close(undefined));
    call.on('error', (error) => this.#close(formatCloseReason(error)));
  }

  get peerId(): NodeId | undefined {
    return this.receivedHello?.self.node;
  }

  sendHello(hello: Hello): void {
    this.#write({ hello });
  }

  sendAddresses(known: readonly Address[]): void {
    this.#write({ addresses: { known } });
  }

  sendTraceContext(context: TraceContext): void {
    this.#isTraced = true;
    this.#write({ mark: context });
  }

  sendMemoryState(state: MemoryState): void {
    this.#write({ room: { isFull: state !== 'free', isExhausted: state === 'exhausted' } });
  }

  /** Routes messages through `pipe` for as long as it is open. */
  attachPipe(pipe: Pipe): void {
    this.#pipe?.end();
    this.#pipe = pipe;
    pipe.onPartialFrame = () => {
      this.arrivals.anyAt = this.arrivals.largeAt = performance.now();
    };
    if (this.#isClosed) pipe.destroy();
  }

  /** Queues an encoded message for the next frame. Drops the message if the backlog is too large. */
  send(message: Uint8Array): void {
    const backlogBytes = this.#callBacklogBytes + (this.#pipe?.backlogBytes ?? 0);
    if (backlogBytes + this.#sendBuffer.length > MAX_BACKLOG_BYTES) return;
    // Leave room for the pipe's length prefix. If the frame goes over the gRPC call, `#flush` cuts it off.
    if (this.#sendBuffer.length === 0) this.#sendBuffer.skip(LENGTH_PREFIX_BYTES);
    this.#sendBuffer.raw(message);
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    setImmediate(() => this.#flush());
  }

  /** Flushes and half-closes the stream. Incoming frames are delivered until the peer closes its side. */
  end(): void {
    this.#flush();
    this.#pipe?.end();
    if (!this.#isClosed) this.#call.end();
  }

  /** Aborts the stream because the peer was rejected or sent invalid data. */
  abort(reason: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#wasAborted = true;
    this.#pipe?.destroy();
    this.#abortCall(reason);
    this.#listener.onClosed(this, reason);
  }

  #flush(): void {
    this.#isFlushScheduled = false;
    if (this.#sendBuffer.length === 0) return;
    const frame = this.#sendBuffer.take();
    // Messages on the pipe could overtake their trace context, so traced messages use the gRPC call, unless
    // they would exceed its flow-control window: losing a span is better than stalling.
    const mustKeepOrder = this.#isTraced && this.#callBacklogBytes + frame.length <= WINDOW_BYTES;
    if (this.#pipe?.isOpen === true && !mustKeepOrder) return this.#pipe.send(frame);
    this.#callBacklogBytes += frame.length;
    this.#write({ messages: frame.subarray(LENGTH_PREFIX_BYTES) }, () => {
      this.#callBacklogBytes -= frame.length;
    });
  }

  #write(frame: Frame, onWritten?: () => void): void {
    if (!this.#isClosed && this.#call.writable) this.#call.write(frame, onWritten);
  }

  #receiveFrame({ hello, addresses, messages, mark: traceContext, room }: Frame): void {
    if (this.#isClosed) return;
    if (this.receivedHello === undefined) return this.#receiveHello(hello ?? undefined);
    if (hello) this.updateHello({ ...hello, self: this.receivedHello.self });
    if (addresses) this.isAccepted = true;
    if (addresses?.known) this.#listener.onAddresses(this, addresses.known);
    if (traceContext) this.#listener.onTraceContext(this, traceContext);
    if (room) this.peerMemoryState = room.isFull ? 'full' : 'free';
    if (room?.isExhausted) this.peerMemoryState = 'exhausted';
    if (messages) this.receiveMessages(messages);
  }

  #receiveHello(hello: Hello | undefined): void {
    if (hello?.self === undefined) return this.abort('the first frame is not a Hello');
    if (hello.format !== MESSAGE_FORMAT)
      return this.abort(`it uses message format ${hello.format}, and this node format ${MESSAGE_FORMAT}`);
    if (hello.readLimits !== true)
      return this.abort(
        'one of the two nodes is older than 0.10.0: upgrade all nodes to 0.12.0 first, and only then to a later release',
      );
    // Set before the listener runs, which may read it, and undone if the listener refuses the peer.
    this.receivedHello = hello;
    const reason = this.#listener.onHello(this, hello);
    if (reason === undefined) return;
    this.receivedHello = undefined;
    this.abort(reason);
  }

  /** Has the listener judge the peer again. */
  updateHello(hello: Hello): void {
    const reason = this.#listener.onHelloChanged(hello);
    if (reason === undefined) this.receivedHello = hello;
    else this.abort(reason);
  }

  /** Decodes and delivers a batch of messages. The pipe's last ones may arrive after the call has ended. */
  receiveMessages(bytes: Buffer): void {
    this.arrivals.anyAt = performance.now();
    if (bytes.length > WINDOW_BYTES) this.arrivals.largeAt = this.arrivals.anyAt;
    const reader = new Reader(bytes);
    try {
      while (!reader.atEnd && !this.#wasAborted) this.#listener.onMessage(this, messageField.read(reader));
    } catch (error) {
      if (!(error instanceof CorruptDataError)) throw error;
      this.abort(`it sent an invalid message: ${error.message}`);
    }
  }

  #close(reason: string | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#pipe?.end();
    this.#call.end();
    this.#listener.onClosed(this, reason);
  }
}

/** Matches the boilerplate that grpc-js wraps around a connection error, and captures the cause. */
const NO_CONNECTION = /^No connection established\. Last error: (?:Error: )?(.*?)\.?\s*Resolution note: /s;

/** Describes why a call failed. One cause always yields the same text, so that it is logged only once. */
export function formatCloseReason(error: Error): string {
  const details = 'details' in error && typeof error.details === 'string' ? error.details : '';
  const reason = NO_CONNECTION.exec(details)?.[1] ?? (details === '' ? error.message : details);
  // grpc-js gives no cause if its proxy fails (http_proxy.ts).
  if (reason === 'undefined')
    return 'the proxy in grpc_proxy does not connect to it: check the proxy, or unset that variable';
  // OpenSSL's error when a server answers the handshake in plain text.
  if (/wrong version number/.test(reason))
    return 'it does not use TLS: give all nodes --tls-cert, --tls-key and --tls-ca, or none';
  if (/^Failed to connect \(/.test(reason))
    return 'it closes the connection at once: if the others have --tls-cert, --tls-key and --tls-ca, give them here too';
  return reason;
}
