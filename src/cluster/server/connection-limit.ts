import { existsSync, readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { Log } from './log.ts';

/** For the files of the storage, outgoing connections and Node.js itself. */
const RESERVED_DESCRIPTORS = 256;
const SORT_INTERVAL_MS = 1_000;
const WARNING_INTERVAL_MS = 60_000;
const LIMITS_FILE = '/proc/self/limits';

/** Returns how many connections this process can afford. Only Linux publishes its limit on open files (proc(5)). */
export function readMaxConnections(): number {
  const limits = existsSync(LIMITS_FILE) ? readFileSync(LIMITS_FILE, 'utf8') : '';
  const maxFiles = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Number.POSITIVE_INFINITY);
  return Math.max(maxFiles - RESERVED_DESCRIPTORS, Math.floor(maxFiles / 2));
}

/**
 * Keeps clients from taking all file descriptors. At the limit, a new connection displaces the one that has been
 * idle longest. Refusing the new one would let a leak shut out peers and probes, which use the same port.
 */
export class ConnectionLimit {
  /** The traffic of each client in bytes, as of its last check. The one that has been idle longest comes first. */
  readonly #clients = new Map<Socket, number>();
  readonly #peers = new Set<Socket>();
  readonly #max: number;
  readonly #log: Pick<Log, 'warn'> | undefined;
  #nextSortAt = 0;
  #nextWarningAt = 0;

  constructor(max: number, log: Pick<Log, 'warn'> | undefined) {
    this.#max = max;
    this.#log = log;
  }

  add(socket: Socket): void {
    const count = this.#clients.size + this.#peers.size;
    const now = performance.now();
    // Traffic is sampled, and only near the limit, so that requests pay nothing for it.
    if (count >= this.#max / 2 && now >= this.#nextSortAt) {
      this.#nextSortAt = now + SORT_INTERVAL_MS;
      for (const client of [...this.#clients.keys()]) this.#moveBackIfActive(client);
    }
    if (count >= this.#max) this.#closeIdlest(now);
    // No traffic equals -1, so a new connection counts as active at its first check.
    this.#clients.set(socket, -1);
    socket.once('close', () => this.#clients.delete(socket) || this.#peers.delete(socket));
  }

  /** Never closes the connection from this `ip:port`. TLS and gRPC hide the socket, but not its address. */
  keepPeer(remote: string): void {
    for (const socket of this.#clients.keys())
      if (formatRemote(socket) === remote && this.#clients.delete(socket)) this.#peers.add(socket);
  }

  destroyAll(): void {
    for (const socket of [...this.#clients.keys(), ...this.#peers]) socket.destroy();
  }

  #closeIdlest(now: number): void {
    if (now >= this.#nextWarningAt) {
      this.#nextWarningAt = now + WARNING_INTERVAL_MS;
      this.#log?.warn(
        { limit: this.#max },
        'closing idle connections, since too many are open: look for a client that leaks them, or raise ulimit -n',
      );
    }
    // If all are active, the loop reaches the first one again.
    for (const socket of this.#clients.keys()) {
      if (this.#moveBackIfActive(socket)) continue;
      this.#clients.delete(socket);
      return void socket.destroy();
    }
  }

  #moveBackIfActive(socket: Socket): boolean {
    const bytes = socket.bytesRead + socket.bytesWritten;
    if (Object.is(bytes, this.#clients.get(socket))) return false;
    this.#clients.delete(socket);
    this.#clients.set(socket, bytes);
    return true;
  }
}

export function formatRemote({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress}:${remotePort}`;
}
