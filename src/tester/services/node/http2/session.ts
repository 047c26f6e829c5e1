import { EventEmitter } from 'node:events';
import { constants, getDefaultSettings, getPackedSettings, getUnpackedSettings } from 'node:http2';
import { addAbortSignal } from 'node:stream';
import { refuseCall } from '../net/options.ts';
import type { SimulatedSocket } from '../net/socket.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { CLIENT_PREFACE, encodeFrame, type Frame, FrameReader, NO_BYTES, type StreamFrame } from './frame.ts';
import type { Headers } from './headers.ts';
import { DEFAULT_WINDOW_BYTES, SendQueue } from './send-queue.ts';
import { SessionStream } from './stream.ts';

type OnPing = (error: Error | null, duration: number, payload: Buffer) => void;

/** Data is accepted as fast as it comes, so the peer gets a window that it never fills. */
const RECEIVE_WINDOW_BYTES = 1 << 30;
/** The size of the payload of a ping. Source: RFC 9113, 6.7. */
const PING_BYTES = 8;

/** No run has this many streams at once, so a higher limit has no effect. */
const UNREACHED_STREAM_COUNT = 100_000;

interface RequestOptions {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
  readonly signal?: AbortSignal;
}

/** Refuses a limit on streams. The other settings tune flow control and the encoding, and are not passed on. */
export function checkSettings({
  maxConcurrentStreams,
}: {
  readonly maxConcurrentStreams?: number;
} = {}): void {
  if (maxConcurrentStreams !== undefined && maxConcurrentStreams < UNREACHED_STREAM_COUNT)
    refuseCall('the setting maxConcurrentStreams of http2');
}

/** The simulated `Http2Session`: multiplexes streams over one socket. */
export class Session extends EventEmitter {
  // The public fields are Node's API.
  readonly socket: SimulatedSocket;
  readonly type: number;
  readonly encrypted = false;
  readonly alpnProtocol = 'h2c';
  readonly localSettings = getDefaultSettings();
  readonly remoteSettings = getDefaultSettings();
  readonly state = {
    localWindowSize: DEFAULT_WINDOW_BYTES,
    remoteWindowSize: DEFAULT_WINDOW_BYTES,
    effectiveLocalWindowSize: DEFAULT_WINDOW_BYTES,
  };
  closed = false;
  destroyed = false;
  readonly #process: ServiceProcess;
  readonly #reader: FrameReader;
  readonly #queue = new SendQueue(this.remoteSettings, (frame, done) => this.#write(frame, done));
  readonly #origin: URL | undefined;
  /** By stream, with 0 for the connection: the received bytes that have not been returned to the peer's window. */
  readonly #usedWindows = new Map<number, number>();
  #lastPeerStreamId = 0;
  #hasConnected: boolean;
  #hasGoaway = false;
  readonly #streams = new Map<number, SessionStream>();
  readonly #pendingPings: { readonly sentAt: number; readonly payload: Buffer; readonly callback: OnPing }[] =
    [];
  /** Client streams have odd ids. */
  #nextStreamId = 1;

  /** @param origin the server, if this is the session of a client */
  constructor(process: ServiceProcess, socket: SimulatedSocket, origin?: URL) {
    super();
    const role = origin === undefined ? 'server' : 'client';
    this.#origin = origin;
    this.#reader = new FrameReader(role);
    this.#process = process;
    this.socket = socket;
    this.type = role === 'server' ? constants.NGHTTP2_SESSION_SERVER : constants.NGHTTP2_SESSION_CLIENT;
    socket.on('data', (bytes: Buffer) => {
      for (const frame of this.#read(bytes)) if (!this.destroyed) this.#receive(frame);
    });
    socket.on('end', () => this.destroy());
    socket.on('error', (error: NodeJS.ErrnoException) =>
      this.destroy(error.code === 'ECONNRESET' && this.#hasGoaway ? undefined : error),
    );
    socket.on('close', () => this.destroy());
    socket.on('timeout', () => this.emit('timeout'));
    this.#hasConnected = !socket.connecting;
    if (socket.connecting)
      socket.once('connect', () => {
        this.#hasConnected = true;
        this.emit('connect', this, socket);
      });
    else process.addImmediate(() => this.emit('connect', this, socket));
    if (role === 'client') socket.write(CLIENT_PREFACE);
    const data = getPackedSettings({ enablePush: false, initialWindowSize: RECEIVE_WINDOW_BYTES });
    this.#write({ kind: 'settings', data, isAck: false });
    this.#write({ kind: 'window', stream: 0, increment: RECEIVE_WINDOW_BYTES });
  }

  get connecting(): boolean {
    return this.socket.connecting;
  }

  /** Not Node's API. */
  send(frame: StreamFrame, done?: () => void): void {
    this.#queue.send(frame, done);
  }

  /** Drops the frame if the socket is closed. */
  #write(frame: Frame, done?: () => void): void {
    if (!this.socket.writable) done?.();
    else this.socket.write(encodeFrame(frame), done);
  }

  request(headers: Headers = {}, options: RequestOptions = {}): SessionStream {
    const { signal, endStream = /^(GET|HEAD|DELETE)$/.test(`${headers[':method'] ?? 'GET'}`) } = options;
    if (this.closed || this.destroyed)
      throw Object.assign(new Error('The session has been destroyed'), {
        code: 'ERR_HTTP2_INVALID_SESSION',
      });
    const stream = this.#open(this.#nextStreamId);
    this.#nextStreamId += 2;
    const { protocol = '', host = '' } = this.#origin ?? {};
    const target = headers[':method'] !== 'CONNECT' && { ':path': '/', ':scheme': protocol.slice(0, -1) };
    stream.sendHeaders(
      { ':method': 'GET', ':authority': host, ...target, ...headers },
      { ...options, endStream },
    );
    return signal === undefined ? stream : addAbortSignal(signal, stream);
  }

  /** Not Node's API: called by a stream that has closed. */
  removeStream(streamId: number): void {
    this.#streams.delete(streamId);
    this.#usedWindows.delete(streamId);
    this.#queue.removeStream(streamId);
    if (this.closed && this.#streams.size === 0) this.destroy();
  }

  ping(payload: Buffer | OnPing, callback?: OnPing): boolean {
    if (this.destroyed) return false;
    const data = typeof payload === 'function' ? Buffer.alloc(PING_BYTES) : payload;
    this.#pendingPings.push({
      sentAt: this.#process.now,
      payload: data,
      callback: callback ?? (payload as OnPing),
    });
    this.#write({ kind: 'ping', data, isAck: false });
    return true;
  }

  goaway(code: number = constants.NGHTTP2_NO_ERROR, lastStream = 0, data = NO_BYTES): void {
    this.#write({
      kind: 'goaway',
      code,
      lastStream: lastStream > 0 ? lastStream : this.#lastPeerStreamId,
      data,
    });
  }

  /** Accepts no new streams, and closes the connection when the existing ones have ended. */
  close(callback?: () => void): void {
    if (callback !== undefined) this.once('close', callback);
    if (this.closed) return;
    this.closed = true;
    this.goaway();
    if (this.#streams.size === 0) this.destroy();
  }

  destroy(reason?: Error | number, code?: number): void {
    const error = typeof reason === 'number' ? toSessionError(reason) : (reason ?? undefined);
    const sentCode =
      typeof reason === 'number' ? reason : (code ?? (error && constants.NGHTTP2_INTERNAL_ERROR));
    if (sentCode && !this.destroyed) this.goaway(sentCode);
    this.#end(error, sentCode);
  }

  /** @param code the one with which its streams are reset */
  #end(error: Error | undefined, code: number = constants.NGHTTP2_CANCEL): void {
    if (this.destroyed) return;
    this.destroyed = true;
    this.closed = true;
    const streamError = this.#hasConnected
      ? error
      : Object.assign(new Error('The pending stream has been canceled', { cause: error }), {
          code: 'ERR_HTTP2_STREAM_CANCEL',
        });
    for (const stream of [...this.#streams.values()]) stream.abort(code, streamError);
    this.socket.destroySoon();
    this.#process.addImmediate(() => {
      if (error !== undefined) this.emit('error', error);
      this.emit('close');
    });
  }

  setTimeout(ms: number, callback?: () => void): this {
    this.socket.setTimeout(ms);
    return callback === undefined ? this : this.once('timeout', callback);
  }

  settings(settings: object, callback?: (error: null, settings: object, duration: number) => void): void {
    checkSettings(settings);
    Object.assign(this.localSettings, settings);
    // The peer acknowledges settings as it does a ping.
    this.ping((_, duration) => {
      callback?.(null, this.localSettings, duration);
      this.emit('localSettings', this.localSettings);
    });
  }

  /** Without effect: the window is never full. */
  setLocalWindowSize(): void {}

  ref(): void {
    this.socket.ref();
  }

  unref(): void {
    this.socket.unref();
  }

  #open(id: number): SessionStream {
    const stream = new SessionStream(this, id);
    this.#streams.set(id, stream);
    this.#queue.addStream(id, this.#origin === undefined);
    return stream;
  }

  #read(bytes: Buffer): readonly Frame[] {
    try {
      return this.#reader.read(bytes);
    } catch (cause) {
      this.destroy(
        Object.assign(new Error('Protocol error', { cause }), { code: 'ERR_HTTP2_ERROR' }),
        constants.NGHTTP2_PROTOCOL_ERROR,
      );
      return [];
    }
  }

  #receive(frame: Frame): void {
    switch (frame.kind) {
      case 'settings':
        return frame.isAck ? undefined : this.#applySettings(frame.data);
      case 'ping': {
        if (!frame.isAck) return this.#write({ ...frame, isAck: true });
        const ping = this.#pendingPings.shift();
        return ping?.callback(null, this.#process.now - ping.sentAt, ping.payload);
      }
      case 'goaway':
        this.emit('goaway', frame.code, frame.lastStream, frame.data);
        this.#hasGoaway = true;
        if (frame.code !== constants.NGHTTP2_NO_ERROR)
          return this.#end(toSessionError(frame.code), frame.code);
        for (const [id, stream] of [...this.#streams])
          if (this.#origin !== undefined && id > frame.lastStream)
            stream.abort(constants.NGHTTP2_REFUSED_STREAM);
        return this.close();
      case 'window':
        return this.#queue.widen(frame.stream, frame.increment);
      default:
        return this.#passToStream(frame);
    }
  }

  #applySettings(data: Buffer): void {
    Object.assign(this.remoteSettings, getUnpackedSettings(data));
    this.#write({ kind: 'settings', data: NO_BYTES, isAck: true });
    this.#queue.flush();
    this.emit('remoteSettings', this.remoteSettings);
  }

  #passToStream(frame: StreamFrame): void {
    const id = frame.stream;
    if (frame.kind === 'data')
      for (const stream of this.#streams.has(id) ? [0, id] : [0])
        this.#useWindow(stream, frame.data.length + (frame.paddingBytes ?? 0));
    if (frame.kind !== 'headers' || this.#origin !== undefined || id <= this.#lastPeerStreamId)
      return this.#streams.get(id)?.receive(frame);
    // The peer has been told that no further stream is processed, and may send this request elsewhere.
    if (this.closed) return;
    this.#lastPeerStreamId = id;
    const stream = this.#open(id);
    stream.receive(frame, (headers, flags) => this.emit('stream', stream, headers, flags));
  }

  #useWindow(stream: number, bytes: number): void {
    const increment = (this.#usedWindows.get(stream) ?? 0) + bytes;
    const isDue = increment > RECEIVE_WINDOW_BYTES / 2;
    if (isDue) this.#write({ kind: 'window', stream, increment });
    this.#usedWindows.set(stream, isDue ? 0 : increment);
  }
}

function toSessionError(code: number): Error | undefined {
  if (code === constants.NGHTTP2_NO_ERROR) return undefined;
  return Object.assign(new Error(`Session closed with error code ${code}`), {
    code: 'ERR_HTTP2_SESSION_ERROR',
  });
}
