import type { Socket } from 'node:net';
import { openSocket } from '../open-socket.ts';
import type { Tls } from '../tls.ts';
import { isEqualSecret, type ProofSession } from '../token-proof.ts';

/**
 * Length of the secret, which is a pipe's first frame. Because of the length prefix, this number is also the
 * first byte of the connection, and `Port` uses it to tell pipes from HTTP/1 and HTTP/2.
 */
export const SECRET_BYTES = 16;
/** Each frame starts with its payload length as a little-endian uint32. */
export const LENGTH_PREFIX_BYTES = 4;
const MAX_FRAME_BYTES = 512 * 1024 * 1024;
/** A pipe is closed if the other side stays silent this long before sending its secret. */
const SECRET_TIMEOUT_MS = 5_000;
/**
 * After working this long on its frames, a pipe lets the event loop turn. Node would otherwise read up to 2 MB at
 * once, and a backlog of offers would keep timers and clients waiting for that long.
 */
const MAX_BUSY_MS = 20;

/** The first payloads of a pipe, by which each side shows that it is the peer of the stream. */
export interface PipeSecrets {
  readonly dialer: Buffer;
  /** Only on a stream that began with proofs of the token. */
  readonly listener?: Buffer;
}

export function derivePipeSecrets(session: ProofSession): PipeSecrets {
  const derive = (side: string): Buffer => session.derive(`pipe ${side}`).subarray(0, SECRET_BYTES);
  return { dialer: derive('dialer'), listener: derive('listener') };
}

/**
 * A plain TCP or TLS connection (not an OS pipe) that carries the messages of a gRPC peer stream. Sending on
 * it is much cheaper than gRPC, and is not limited by the 64 KiB HTTP/2 window.
 *
 * A frame is a length prefix and a payload. It begins with `PipeSecrets`, and carries no message before those have
 * been checked, by `open` and by `Mesh.acceptPipe`.
 */
export class Pipe {
  readonly #socket: Socket;
  readonly #onPayload: (payload: Buffer) => void;
  /** Received chunks of an incomplete frame. */
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  /** How many bytes must be buffered before parsing can continue. */
  #neededBytes = LENGTH_PREFIX_BYTES;
  #isAuthenticated = false;
  /** Kept small until the peer has authenticated, so that strangers cannot make this node buffer much. */
  #maxFrameBytes = LENGTH_PREFIX_BYTES + SECRET_BYTES;
  /** Time spent on frames since the last break. */
  #busyMs = 0;
  /** Called when bytes arrive that do not complete a frame. */
  onPartialFrame: () => void = () => {};

  constructor(socket: Socket, onPayload: (payload: Buffer) => void) {
    this.#socket = socket;
    this.#onPayload = onPayload;
    socket.setTimeout(SECRET_TIMEOUT_MS, () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      const startedAt = performance.now();
      this.#handleData(chunk);
      this.#busyMs += performance.now() - startedAt;
      if (this.#busyMs > MAX_BUSY_MS) this.#takeBreak();
    });
    socket.on('error', () => socket.destroy());
  }

  /** Connects to the peer that offered the pipe. */
  static open(
    address: string,
    { dialer, listener }: PipeSecrets,
    tls: Tls | undefined,
    onPayload: (payload: Buffer) => void,
  ): Pipe {
    const pipe: Pipe = new Pipe(openSocket(address, tls), (payload) => {
      if (pipe.#isAuthenticated) onPayload(payload);
      else if (listener !== undefined && isEqualSecret(payload, listener)) pipe.markAuthenticated();
      else pipe.destroy();
    });
    if (listener === undefined) pipe.markAuthenticated();
    pipe.sendSecret(dialer);
    return pipe;
  }

  sendSecret(secret: Buffer): void {
    this.send(Buffer.concat([Buffer.alloc(LENGTH_PREFIX_BYTES), secret]));
  }

  /** Lifts the frame size limit and the timeout, which protect against strangers. */
  markAuthenticated(): void {
    this.#isAuthenticated = true;
    this.#maxFrameBytes = MAX_FRAME_BYTES;
    this.#socket.setTimeout(0);
  }

  get isOpen(): boolean {
    return this.#isAuthenticated && this.#socket.readyState === 'open';
  }

  get backlogBytes(): number {
    return this.#socket.writableLength;
  }

  /** Sends a frame. The caller must reserve its first `LENGTH_PREFIX_BYTES` bytes, which are overwritten. */
  send(frame: Buffer): void {
    frame.writeUInt32LE(frame.length - LENGTH_PREFIX_BYTES);
    this.#socket.write(frame);
  }

  /** Flushes and half-closes the connection. Incoming frames are still delivered. */
  end(): void {
    this.#socket.end();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  #takeBreak(): void {
    this.#busyMs = 0;
    this.#socket.pause();
    setImmediate(() => this.#socket.resume());
  }

  /** Buffers a chunk, and delivers every frame that is now complete. */
  #handleData(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bufferedBytes += chunk.length;
    if (this.#bufferedBytes < this.#neededBytes) return this.onPartialFrame();
    let unread = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    for (;;) {
      this.#neededBytes =
        unread.length < LENGTH_PREFIX_BYTES
          ? LENGTH_PREFIX_BYTES
          : LENGTH_PREFIX_BYTES + unread.readUInt32LE();
      if (this.#neededBytes > this.#maxFrameBytes) return this.destroy();
      if (unread.length < this.#neededBytes) break;
      this.#onPayload(unread.subarray(LENGTH_PREFIX_BYTES, this.#neededBytes));
      unread = unread.subarray(this.#neededBytes);
    }
    this.#chunks = unread.length === 0 ? [] : [unread];
    this.#bufferedBytes = unread.length;
  }
}
