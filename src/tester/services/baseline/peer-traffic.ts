/**
 * Notices servers that keep each other busy, as when each read repair starts further ones. Their baseline may never end.
 * Large pools and leaks look the same, so this is only a warning.
 */

import type { SocketEvent } from '../../../sim/trace/socket-event.ts';

const USUAL_CONNECTIONS_PER_PAIR = 8;
/** Only a whole word is taken from a path, since a part of a secret could not be masked. */
const ROUTE = /^[A-Z]+ \/[a-z_-]{0,16}(?=(?:[/?]\S*)? HTTP\/)/;

export class PeerTraffic {
  readonly #servers: readonly number[];
  /** The connections between servers that their clients have not closed. */
  readonly #open = new Set<string>();
  #lastRoute: string | undefined;

  constructor(servers: readonly number[]) {
    this.#servers = servers;
  }

  get isExcessive(): boolean {
    return this.#open.size > USUAL_CONNECTIONS_PER_PAIR * this.#servers.length * this.#servers.length;
  }

  record(event: SocketEvent): void {
    if (event.kind === 'exit' || event.side === 'server') return;
    const { kind, connection, host } = event;
    if (kind === 'connect' && this.#arePeers(host, event.server)) this.#open.add(connection);
    else if (kind === 'close' || kind === 'reset' || kind === 'error') this.#open.delete(connection);
    else if (kind === 'write' && this.#open.has(connection))
      this.#lastRoute = ROUTE.exec(event.bytes)?.[0] ?? this.#lastRoute;
  }

  #arePeers(a: number, b: number): boolean {
    return a !== b && this.#servers.includes(a) && this.#servers.includes(b);
  }

  describe(tick: number): string {
    const example = this.#lastRoute === undefined ? '' : ` (last request: ${this.#lastRoute}…)`;
    return `the baseline is at ${tick} ms, and the servers have ${this.#open.size} connections to each other${example}; if that keeps growing, the baseline will not end, so look for requests between them that cause further ones`;
  }
}
