import { connect, createServer, type Server, type Socket } from 'node:net';
import type { NetworkFaults } from './network-faults.ts';

const HOST = '127.0.0.1';
/** How often a cut link with queued data is checked for having been restored. */
const CUT_LINK_POLL_MS = 5;
/** The proxy stops reading from a socket once this much of its data is queued. */
const MAX_QUEUED_BYTES = 4 * 1024 * 1024;

/**
 * A TCP proxy that injects network faults between two nodes of a torture run. Each direction can be cut,
 * delayed or throttled separately, as `NetworkFaults` dictates.
 *
 * Bytes are never lost or reordered while the connection lasts, because TCP would hide that on a real network
 * too. Data that is still queued when the connection closes is lost.
 */
export class LinkProxy {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #isRefusing = false;

  /** Forwards the connections of host number `from` to the host `to`. */
  constructor(
    from: number,
    to: { readonly number: number; readonly port: number },
    networkFaults: NetworkFaults,
  ) {
    this.#server = createServer({ noDelay: true, pauseOnConnect: true }, (client) => {
      if (this.#isRefusing) return void client.destroy();
      const target = connect({ host: HOST, port: to.port, noDelay: true });
      this.#closeTogether(client, target);
      forward(client, target, { from, to: to.number }, networkFaults);
      forward(target, client, { from: to.number, to: from }, networkFaults);
      client.resume();
    });
  }

  listen(port: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#server.once('error', reject);
      this.#server.listen(port, HOST, () => resolve());
    });
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /** Resets all connections, and refuses new ones until `resumeAccepting` is called. */
  resetAndRefuse(): void {
    this.#isRefusing = true;
    for (const socket of this.#sockets) socket.resetAndDestroy();
  }

  resumeAccepting(): void {
    this.#isRefusing = false;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Tracks both sockets, and destroys each when the other closes. */
  #closeTogether(client: Socket, target: Socket): void {
    for (const [socket, peer] of [
      [client, target],
      [target, client],
    ] as const) {
      this.#sockets.add(socket);
      socket.on('error', () => socket.destroy());
      socket.once('close', () => {
        this.#sockets.delete(socket);
        peer.destroy();
      });
    }
  }
}

interface DelayedData {
  readonly bytes: Buffer;
  /** As a `performance.now()` time. */
  readonly deliverAt: number;
}

/** Copies data from `source` to `sink`, with the delay, bandwidth limit and cuts of their link. */
function forward(
  source: Socket,
  sink: Socket,
  { from, to }: { readonly from: number; readonly to: number },
  networkFaults: NetworkFaults,
): void {
  const queue: DelayedData[] = [];
  let queuedBytes = 0;
  // Numbers the chunks, because a chunk's random delay is drawn from the seed, the link and that number.
  let chunkCount = 0;
  // When the link will have finished transferring everything that is queued.
  let linkFreeAt = 0;
  let timer: NodeJS.Timeout | undefined;
  const deliverDue = (): void => {
    timer = undefined;
    const now = performance.now();
    const isCut = networkFaults.isCut(from, to);
    while (!isCut && queue[0] !== undefined && queue[0].deliverAt <= now) {
      const { bytes } = queue[0];
      queue.shift();
      queuedBytes -= bytes.length;
      sink.write(bytes);
    }
    if (queuedBytes < MAX_QUEUED_BYTES && source.isPaused()) source.resume();
    const [next] = queue;
    if (next === undefined) return;
    timer = setTimeout(deliverDue, isCut ? CUT_LINK_POLL_MS : Math.max(1, next.deliverAt - now));
  };
  source.on('data', (bytes: Buffer) => {
    chunkCount += 1;
    const now = performance.now();
    // Queue behind earlier chunks, so that a shorter random delay cannot reorder them.
    const transferStartsAt = Math.max(linkFreeAt, now + networkFaults.delayMs(from, to, chunkCount));
    linkFreeAt = transferStartsAt + bytes.length / networkFaults.bytesPerMs(from, to);
    queue.push({ bytes, deliverAt: linkFreeAt });
    queuedBytes += bytes.length;
    if (queuedBytes >= MAX_QUEUED_BYTES) source.pause();
    if (timer === undefined) deliverDue();
  });
  source.once('close', () => clearTimeout(timer));
}
