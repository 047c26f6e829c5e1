import type { Server, Socket } from 'node:net';
import { connect, createServer } from 'node:net';
import type { Links } from './links.ts';

const HOST = '127.0.0.1';
/** Interval of the checks whether a cut link with queued data is restored. */
const CUT_LINK_POLL_MS = 5;
/**
 * Maximum size of the data that is queued for one direction of a connection. At the limit the proxy reads no more.
 */
const MAX_QUEUED_BYTES = 4 * 1024 * 1024;

/**
 * A TCP proxy between a node that dials and the node that it dials. The connection carries both directed links
 * of the pair, and each direction can be cut, delayed or throttled by itself. While the connection
 * lasts, no bytes are lost or reordered, since TCP hides such faults of a real network. When it closes, delayed data is lost.
 */
export class LinkProxy {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #isRefusing = false;

  /**
   * @param from number of the host that dials
   * @param to number and port of the host that it dials
   */
  constructor(from: number, to: { readonly number: number; readonly port: number }, links: Links) {
    this.#server = createServer({ noDelay: true, pauseOnConnect: true }, (dialer) => {
      if (this.#isRefusing) return void dialer.destroy();
      const target = connect({ host: HOST, port: to.port, noDelay: true });
      this.#closeTogether(dialer, target);
      forward(dialer, target, { from, to: to.number, links });
      forward(target, dialer, { from: to.number, to: from, links });
      dialer.resume();
    });
  }

  listen(port: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen(port, HOST, () => resolve());
    });
  }

  /** Port of the proxy. */
  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /** Resets all connections, and accepts no new ones until `acceptAgain`. */
  resetAndRefuse(): void {
    this.#isRefusing = true;
    for (const socket of this.#sockets) socket.resetAndDestroy();
  }

  acceptAgain(): void {
    this.#isRefusing = false;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Closes each of two sockets when the other one closes. */
  #closeTogether(dialer: Socket, target: Socket): void {
    for (const [socket, other] of [
      [dialer, target],
      [target, dialer],
    ] as const) {
      this.#sockets.add(socket);
      socket.on('error', () => socket.destroy());
      socket.once('close', () => {
        this.#sockets.delete(socket);
        other.destroy();
      });
    }
  }
}

interface DelayedData {
  readonly bytes: Buffer;
  /** By the clock of `performance.now`. Unit: milliseconds. */
  readonly deliverAt: number;
}

/** Forwards data from one socket to the other, as the state of the link between their hosts allows. */
function forward(
  source: Socket,
  sink: Socket,
  { from, to, links }: { readonly from: number; readonly to: number; readonly links: Links },
): void {
  const queue: DelayedData[] = [];
  let queuedBytes = 0;
  let chunkCount = 0;
  /** Time at which the link has transferred all queued data. */
  let linkFreeAt = 0;
  let timer: NodeJS.Timeout | undefined;
  const deliverDue = (): void => {
    timer = undefined;
    const now = performance.now();
    const isCut = links.isCut(from, to);
    for (let [head] = queue; head !== undefined && head.deliverAt <= now && !isCut; [head] = queue) {
      queue.shift();
      queuedBytes -= head.bytes.length;
      sink.write(head.bytes);
    }
    if (queuedBytes < MAX_QUEUED_BYTES && source.isPaused()) source.resume();
    const [head] = queue;
    if (head === undefined) return;
    timer = setTimeout(deliverDue, isCut ? CUT_LINK_POLL_MS : Math.max(1, head.deliverAt - now));
  };
  source.on('data', (bytes: Buffer) => {
    chunkCount += 1;
    const now = performance.now();
    // Data is delivered after all earlier data, so that its order is kept.
    linkFreeAt =
      Math.max(linkFreeAt, now + links.delayMs(from, to, chunkCount)) +
      bytes.length / links.bytesPerMs(from, to);
    queue.push({ bytes, deliverAt: linkFreeAt });
    queuedBytes += bytes.length;
    if (queuedBytes >= MAX_QUEUED_BYTES) source.pause();
    if (timer === undefined) deliverDue();
  });
  source.once('close', () => clearTimeout(timer));
}
