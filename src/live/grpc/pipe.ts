import type { Socket } from 'node:net';
import { connect, isIP } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { splitAddress } from '../address.ts';
import type { Tls } from '../tls.ts';

/**
 * Length of the first frame of a pipe. This number is also the first byte of the connection, and differs from
 * the first byte of HTTP/1 and HTTP/2.
 */
export const SECRET_BYTES = 16;
/** Length of the number in front of each frame, which is the frame's length. */
export const HEAD_BYTES = 4;
const MAX_FRAME_BYTES = 512 * 1024 * 1024;
/** Time within which a new pipe must send its secret. */
const SECRET_TIMEOUT_MS = 5_000;

/**
 * A plain TCP or TLS connection that carries the messages of a gRPC stream. A frame costs a sixth of a gRPC frame,
 * and throughput between distant nodes is not limited by the 64 KiB HTTP/2 window. The stream authenticates the
 * peer and hands out a secret, which must be the first frame on the pipe.
 */
export class Pipe {
  readonly #socket: Socket;
  readonly #onFrame: (frame: Buffer) => void;
  /** Parts of an incomplete frame. */
  #parts: Buffer[] = [];
  #receivedBytes = 0;
  #neededBytes = HEAD_BYTES;
  /** Before the secret has arrived, no larger frame is accepted. */
  #maxFrameBytes = HEAD_BYTES + SECRET_BYTES;

  constructor(socket: Socket, receive: (frame: Buffer) => void) {
    this.#socket = socket;
    this.#onFrame = receive;
    socket.setTimeout(SECRET_TIMEOUT_MS, () => socket.destroy());
    socket.on('data', (part: Buffer) => this.#collect(part));
    socket.on('error', () => socket.destroy());
  }

  /** Connects to the peer that offered the pipe. */
  static open(address: string, secret: Buffer, tls: Tls | undefined, receive: (frame: Buffer) => void): Pipe {
    const socket = openSocket(splitAddress(address), tls);
    const pipe = new Pipe(socket, receive);
    pipe.acceptLargeFrames();
    pipe.send(Buffer.concat([Buffer.alloc(HEAD_BYTES), secret]));
    return pipe;
  }

  /** Called once the other side has proved to be a peer. */
  acceptLargeFrames(): void {
    this.#maxFrameBytes = MAX_FRAME_BYTES;
    this.#socket.setTimeout(0);
  }

  /** Whether it can be written to. */
  get isOpen(): boolean {
    return this.#socket.readyState === 'open';
  }

  get waitingBytes(): number {
    return this.#socket.writableLength;
  }

  /** @param frame with `HEAD_BYTES` in front that are overwritten with its length */
  send(frame: Buffer): void {
    frame.writeUInt32LE(frame.length - HEAD_BYTES);
    this.#socket.write(frame);
  }

  /** Ends the connection after everything was sent. Frames that arrive until then are still received. */
  end(): void {
    this.#socket.end();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  #collect(part: Buffer): void {
    this.#parts.push(part);
    this.#receivedBytes += part.length;
    if (this.#receivedBytes < this.#neededBytes) return;
    let unread = this.#parts.length === 1 ? part : Buffer.concat(this.#parts);
    for (;;) {
      this.#neededBytes = unread.length < HEAD_BYTES ? HEAD_BYTES : HEAD_BYTES + unread.readUInt32LE();
      if (this.#neededBytes > this.#maxFrameBytes) return this.destroy();
      if (unread.length < this.#neededBytes) break;
      this.#onFrame(unread.subarray(HEAD_BYTES, this.#neededBytes));
      unread = unread.subarray(this.#neededBytes);
    }
    this.#parts = unread.length === 0 ? [] : [unread];
    this.#receivedBytes = unread.length;
  }
}

function openSocket(
  { host, port }: { readonly host: string; readonly port: number },
  tls: Tls | undefined,
): Socket {
  if (tls === undefined) return connect({ host, port, noDelay: true });
  // Only names may be sent in the handshake (RFC 6066, §3). The certificate is checked against the host in any case.
  const serverName = isIP(host) === 0 ? { servername: host } : {};
  return connectSecurely({ host, port, ...tls, ...serverName }).setNoDelay();
}
