import type { Message } from '../../core/message.ts';
import { messageField } from '../../trace/message.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { Writer } from '../codec/writer.ts';
import type { TraceMark } from '../tracing/tracing.ts';
import type { Address } from './address-book.ts';
import type { Frame, Hello } from './frame.ts';
import { MESSAGE_FORMAT } from './frame.ts';
import type { Pipe } from './pipe.ts';
import { HEAD_BYTES } from './pipe.ts';

/** Maximum number of unsent bytes to one peer. Beyond it messages are dropped, as on an overloaded network. */
const MAX_WAITING_BYTES = 64 * 1024 * 1024;
/** What a gRPC server accepts in one round trip: the initial window of HTTP/2 (RFC 9113, §6.9.2). */
const WINDOW_BYTES = 65_535;

/** The common interface of both ends of a gRPC call. */
export interface Call {
  readonly writable: boolean;
  write(frame: Frame, onWritten?: () => void): boolean;
  end(): unknown;
  on(event: 'data', listener: (frame: Frame) => void): unknown;
  on(event: 'end' | 'close', listener: () => void): unknown;
  on(event: 'error', listener: (error: Error) => void): unknown;
}

export interface StreamListener {
  /** Called with the first frame of the peer. @returns why the peer is refused; undefined if it is accepted */
  readonly onHello: (stream: PeerStream, hello: Hello) => string | undefined;
  readonly onAddresses: (stream: PeerStream, known: readonly Address[]) => void;
  readonly onTraceMark: (stream: PeerStream, mark: TraceMark) => void;
  readonly onMessage: (stream: PeerStream, message: Message) => void;
  /** Called once; `why` is undefined if the stream ended as intended. */
  readonly onClosed: (stream: PeerStream, why: string | undefined) => void;
}

/**
 * A two-way stream to a peer. All messages of one turn of the event loop are sent in one frame, through the
 * pipe if there is one. If a peer sends an invalid frame, the stream ends and the rest of the frame is ignored.
 */
export class PeerStream {
  /** Whether this node has opened the stream. */
  readonly dialed: boolean;
  readonly #call: Call;
  readonly #listener: StreamListener;
  readonly #refuse: (why: string) => void;
  readonly #unsent = new Writer();
  #isFlushScheduled = false;
  #pipe: Pipe | undefined;
  /** Whether marks of traces were sent. */
  #isTraced = false;
  /** Bytes of messages that were written to the call, and that it has not passed on yet. */
  #callBacklogBytes = 0;
  #isClosed = false;
  /** False as soon as an invalid frame has arrived. */
  #isValid = true;
  /** The Hello of the peer; undefined before it has arrived. */
  peer: Hello | undefined;
  /** The Hello that this node sent. */
  sentHello: Hello | undefined;
  /** Number of messages that were not sent, since too many bytes were waiting. */
  droppedCount = 0;
  /** The peer has no memory left for more data. */
  isFull = false;

  /** @param refuse ends the call with a status that gives the reason */
  constructor(call: Call, dialed: boolean, refuse: (why: string) => void, listener: StreamListener) {
    this.#call = call;
    this.dialed = dialed;
    this.#refuse = refuse;
    this.#listener = listener;
    call.on('data', (frame: Frame) => this.#receiveFrame(frame));
    call.on('end', () => {
      // The peer sends nothing more, but still receives.
      this.#flush();
      this.#close(undefined);
    });
    call.on('close', () => this.#close(undefined));
    call.on('error', (error) => this.#close(explainClosed(error)));
  }

  sendHello(hello: Hello): void {
    this.sentHello = hello;
    this.#write({ hello });
  }

  sendAddresses(known: readonly Address[]): void {
    this.#write({ addresses: { known } });
  }

  /** The mark belongs to messages that are sent after it. */
  sendTraceMark(mark: TraceMark): void {
    this.#isTraced = true;
    this.#write({ mark });
  }

  /** Notifies the peer whether this node has no memory left for more data. */
  sendMemoryState(isFull: boolean): void {
    this.#write({ room: { isFull } });
  }

  /** While the pipe is open, messages go through it. */
  attachPipe(pipe: Pipe): void {
    this.#pipe?.end();
    this.#pipe = pipe;
    if (this.#isClosed) pipe.destroy();
  }

  /** Sends a message with the next frame. @param message in its binary encoding */
  send(message: Uint8Array): void {
    const waitingBytes = this.#callBacklogBytes + (this.#pipe?.waitingBytes ?? 0);
    if (waitingBytes + this.#unsent.length > MAX_WAITING_BYTES) {
      this.droppedCount += 1;
      return;
    }
    if (this.#unsent.length === 0) this.#unsent.skip(HEAD_BYTES);
    this.#unsent.raw(message);
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    setImmediate(() => this.#flush());
  }

  /** Ends the stream after everything was sent. What the peer sends until it notices is still received. */
  end(): void {
    this.#flush();
    this.#pipe?.end();
    if (!this.#isClosed) this.#call.end();
  }

  /** Ends the stream with a reason. */
  refuse(why: string): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#isValid = false;
    this.#pipe?.destroy();
    this.#refuse(why);
    this.#listener.onClosed(this, why);
  }

  #flush(): void {
    this.#isFlushScheduled = false;
    if (this.#unsent.length === 0) return;
    const frame = this.#unsent.take();
    // In the pipe, messages could overtake their marks. That costs spans at most, so it is better than waiting for the window.
    const followsMarks = this.#isTraced && this.#callBacklogBytes + frame.length <= WINDOW_BYTES;
    if (this.#pipe?.isOpen === true && !followsMarks) return this.#pipe.send(frame);
    this.#callBacklogBytes += frame.length;
    this.#write({ messages: frame.subarray(HEAD_BYTES) }, () => {
      this.#callBacklogBytes -= frame.length;
    });
  }

  #write(frame: Frame, onWritten?: () => void): void {
    if (!this.#isClosed && this.#call.writable) this.#call.write(frame, onWritten);
  }

  #receiveFrame({ hello, addresses, messages, mark, room }: Frame): void {
    if (this.#isClosed) return;
    if (this.peer === undefined) return this.#receiveHello(hello ?? undefined);
    if (addresses?.known !== undefined) this.#listener.onAddresses(this, addresses.known);
    if (mark !== undefined && mark !== null) this.#listener.onTraceMark(this, mark);
    if (room !== undefined && room !== null) this.isFull = room.isFull === true;
    if (messages !== undefined && messages !== null) this.receiveMessages(messages);
  }

  #receiveHello(hello: Hello | undefined): void {
    if (hello?.self === undefined) return this.refuse('the first frame is not a Hello');
    if (hello.format !== MESSAGE_FORMAT)
      return this.refuse(`it uses message format ${hello.format}, and this node format ${MESSAGE_FORMAT}`);
    this.peer = hello;
    const why = this.#listener.onHello(this, hello);
    if (why === undefined) return;
    this.peer = undefined;
    this.refuse(why);
  }

  /**
   * Messages of the peer, from the stream or the pipe. The last ones from a pipe may arrive after the end of
   * the stream.
   */
  receiveMessages(bytes: Buffer): void {
    const reader = new Reader(bytes);
    try {
      while (!reader.atEnd && this.#isValid) this.#listener.onMessage(this, messageField.read(reader));
    } catch (error) {
      if (!(error instanceof CorruptDataError)) throw error;
      this.refuse(`it sent an invalid message: ${error.message}`);
    }
  }

  #close(why: string | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#pipe?.end();
    this.#call.end();
    this.#listener.onClosed(this, why);
  }
}

/** The text that grpc-js writes around the cause of a failed connection. */
const NO_CONNECTION = /^No connection established\. Last error: (?:Error: )?(.*?)\.?\s*Resolution note: /s;

/** Explains why a call has ended. The text is the same each time for the same cause, so that it is logged once. */
function explainClosed(error: Error): string {
  const details = 'details' in error && typeof error.details === 'string' ? error.details : '';
  const why = NO_CONNECTION.exec(details)?.[1] ?? (details === '' ? error.message : details);
  if (/wrong version number/.test(why))
    return 'it does not use TLS: give all nodes --tls-cert, --tls-key and --tls-ca, or none';
  if (/^Failed to connect \(/.test(why))
    return 'it closes the connection at once: if the others have --tls-cert, --tls-key and --tls-ca, give them here too';
  return why;
}
