import { constants } from 'node:http2';
import { Duplex } from 'node:stream';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import { refuseCall } from '../net/options.ts';
import { ServiceProcess } from '../process/service-process.ts';
import { NO_BYTES, type StreamFrame } from './frame.ts';
import type { Headers } from './headers.ts';

const {
  NGHTTP2_CANCEL,
  NGHTTP2_FLAG_END_STREAM,
  NGHTTP2_NO_ERROR,
  NGHTTP2_PROTOCOL_ERROR,
  NGHTTP2_INTERNAL_ERROR,
} = constants;

interface RespondOptions {
  readonly endStream?: boolean;
  readonly waitForTrailers?: boolean;
}

/** The part of `Session` that its streams use. */
interface StreamSession {
  readonly connecting: boolean;
  send(frame: StreamFrame, done?: () => void): void;
  /** Called when the stream is closed. */
  removeStream(streamId: number): void;
}

/**
 * The simulated `Http2Stream`: one request and its response, on either the client or the server. All public
 * members are Node's API, except `receive`, `abort` and `sendHeaders`, which are for the session.
 */
export class SessionStream extends Duplex {
  readonly id: number;
  readonly session: StreamSession;
  /** The error code with which the stream was reset. */
  rstCode = NGHTTP2_NO_ERROR;
  aborted = false;
  headersSent = false;
  readonly pushAllowed = false;
  #waitsForTrailers = false;
  #hasHeaders = false;
  #hasPeerEnded = false;
  #isReset = false;
  #idleMs = 0;
  #stopIdleTimer: (() => void) | undefined;
  /** Whether a frame has already ended this side of the stream. */
  #isEndSignaled = false;
  /** Completes `_final`, when the trailers have been sent. */
  #onTrailers: (() => void) | undefined;
  #isHead = false;
  /** What the peer's `content-length` still promises. */
  #missingBytes: number | undefined;

  constructor(session: StreamSession, id: number) {
    super({ allowHalfOpen: true, autoDestroy: true });
    this.session = session;
    this.id = id;
  }

  get pending(): boolean {
    return this.session.connecting;
  }

  respond(headers: Headers = {}, options: RespondOptions = {}): void {
    this.sendHeaders({ ':status': 200, ...headers }, options);
  }

  sendHeaders(headers: Headers, { endStream = false, waitForTrailers = false }: RespondOptions): void {
    this.headersSent = true;
    this.#isHead = headers[':method'] === 'HEAD';
    this.#waitsForTrailers = waitForTrailers;
    this.session.send({ kind: 'headers', stream: this.id, headers, isLast: endStream });
    if (!endStream) return;
    this.#isEndSignaled = true;
    this.end();
  }

  sendTrailers(headers: Headers): void {
    this.#isEndSignaled = true;
    this.session.send({ kind: 'headers', stream: this.id, headers, isLast: true });
    this.#onTrailers?.();
  }

  additionalHeaders(): void {
    refuseCall('additionalHeaders of an http2 stream');
  }

  pushStream(): void {
    refuseCall('pushStream of an http2 stream');
  }

  respondWithFile(): void {
    refuseCall('respondWithFile of an http2 stream');
  }

  respondWithFD(): void {
    refuseCall('respondWithFD of an http2 stream');
  }

  /** Without effect: a priority is only a hint. */
  priority(): void {}

  setTimeout(ms: number, callback?: () => void): this {
    this.#idleMs = Math.ceil(ms);
    this.#restartIdleTimer();
    return callback === undefined ? this : this.once('timeout', callback);
  }

  #restartIdleTimer(): void {
    this.#stopIdleTimer?.();
    if (this.#idleMs > 0 && !this.destroyed)
      this.#stopIdleTimer = ServiceProcess.running.startTimer(
        this.#idleMs,
        () => this.emit('timeout'),
        new Handle().unref(),
      );
  }

  /** Resets the stream, ending both directions. Without an error, what was written before `end` is sent first. */
  close(code: number = NGHTTP2_NO_ERROR, callback?: () => void): void {
    if (callback !== undefined) this.once('close', callback);
    if (this.destroyed) return;
    if (code === NGHTTP2_NO_ERROR && this.writableEnded && !this.writableFinished && !this.#onTrailers) {
      this.#waitsForTrailers = false;
      return void this.once('finish', () => this.close());
    }
    this.session.send({ kind: 'reset', stream: this.id, code });
    this.#reset(code);
  }

  /** Handles a frame from the peer. `onHeaders` gets the headers of the request or the response. */
  receive(
    frame: StreamFrame,
    onHeaders = (headers: Headers, flags: number): unknown => this.emit('response', headers, flags),
  ): void {
    this.#restartIdleTimer();
    if (frame.kind === 'reset') return this.abort(frame.code);
    if (!this.#countBytes(frame)) return this.close(NGHTTP2_PROTOCOL_ERROR);
    const flags = frame.isLast ? NGHTTP2_FLAG_END_STREAM : 0;
    this.#hasPeerEnded = frame.isLast;
    if (frame.kind === 'data') this.push(frame.data);
    else if (this.#hasHeaders) this.emit('trailers', frame.headers, flags);
    else if (Number(frame.headers[':status']) < 200) this.emit('headers', frame.headers, flags);
    else {
      this.#hasHeaders = true;
      onHeaders(frame.headers, flags);
    }
    if (!frame.isLast) return;
    this.push(null);
    // As in Node, trigger `end` even if the stream is paused.
    this.read(0);
  }

  /** Returns false if the body contradicts its `content-length` (RFC 9113, section 8.1.1). */
  #countBytes(frame: Exclude<StreamFrame, { kind: 'reset' }>): boolean {
    if (frame.kind === 'headers' && !this.#hasHeaders) {
      const { 'content-length': length, ':status': status } = frame.headers;
      const hasBody = !this.#isHead && ![204, 304].includes(Number(status));
      this.#missingBytes = hasBody && length !== undefined ? Number(length) : undefined;
    }
    if (this.#missingBytes === undefined) return true;
    if (frame.kind === 'data') this.#missingBytes -= frame.data.length;
    return frame.isLast ? this.#missingBytes === 0 : this.#missingBytes >= 0;
  }

  /** Called when the peer resets the stream or the session is destroyed. */
  abort(code: number, error?: Error): void {
    if (this.destroyed) return;
    this.#isReset = true;
    // A whole response can still be read, though its sender has lost interest in the request (RFC 9113, section 8.1).
    const isWhole = this.#hasPeerEnded && (code === NGHTTP2_NO_ERROR || this.#isEndSignaled);
    if (isWhole && this.readableFlowing !== null)
      return void (this.readableEnded ? this.destroy() : this.once('end', () => this.destroy()));
    this.#reset(code, error);
  }

  #reset(code: number, cause?: Error): void {
    this.#isReset = true;
    this.rstCode = code;
    this.aborted = !this.writableEnded;
    if (this.aborted) this.end().emit('aborted');
    const isError = code !== NGHTTP2_NO_ERROR && code !== NGHTTP2_CANCEL;
    const error = Object.assign(new Error(`Stream closed with error code ${code}`), {
      code: 'ERR_HTTP2_STREAM_ERROR',
    });
    this.push(null);
    this.destroy(cause ?? (isError ? error : undefined));
  }

  /** `receive` pushes data as it arrives. */
  override _read(): void {}

  override _write(chunk: Buffer | string, encoding: BufferEncoding, done: () => void): void {
    this.#restartIdleTimer();
    if (this.#isReset) return done();
    if (!this.headersSent) this.respond();
    const data = Buffer.from(chunk as string, encoding);
    this.session.send({ kind: 'data', stream: this.id, data, isLast: false }, done);
  }

  override _final(done: () => void): void {
    if (this.#isReset) return done();
    if (!this.headersSent) this.respond();
    this.#onTrailers = this.#waitsForTrailers && !this.#isEndSignaled ? done : undefined;
    if (this.#onTrailers && this.emit('wantTrailers')) return;
    if (!this.#isEndSignaled)
      this.session.send({ kind: 'data', stream: this.id, data: NO_BYTES, isLast: true });
    this.#isEndSignaled = true;
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#stopIdleTimer?.();
    // The peer must learn of a stream that is destroyed halfway, for example by an abort signal.
    if (!this.#isReset && !(this.#hasPeerEnded && this.#isEndSignaled)) {
      const isFailure = error !== null && error.name !== 'AbortError';
      const code = isFailure ? NGHTTP2_INTERNAL_ERROR : NGHTTP2_CANCEL;
      this.session.send({ kind: 'reset', stream: this.id, code });
    }
    this.session.removeStream(this.id);
    done(error);
  }
}
