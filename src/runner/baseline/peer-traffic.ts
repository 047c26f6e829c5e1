/**
 * Notices servers that keep each other busy, as when each read repair starts further ones. Their baseline may never end.
 * Large pools and leaks look the same, so this is only a warning.
 */

import type { SocketEvent } from '../../sim/trace/socket-event.ts';

const USUAL_CONNECTIONS_PER_PAIR = 8;

export class PeerTraffic {
  readonly #servers: readonly number[];
  /** The connections that servers have opened, and not closed. */
  readonly #open = new Set<string>();
  #lastRoute: string | undefined;

  constructor(servers: readonly number[]) {
    this.#servers = servers;
  }

  get isExcessive(): boolean {
    return this.#open.size > USUAL_CONNECTIONS_PER_PAIR * this.#servers.length ** 2;
  }

  record(event: SocketEvent): void {
    if (event.kind === 'exit' || event.side === 'server' || !this.#servers.includes(event.host)) return;
    const { kind, connection } = event;
    if (kind === 'connect') this.#open.add(connection);
    else if (kind === 'close' || kind === 'reset' || kind === 'error') this.#open.delete(connection);
    // The rest of a path may hold a key or a secret.
    else if (kind === 'write')
      this.#lastRoute = /^[A-Z]+ \/[a-z_-]{0,16}(?=\S* HTTP\/)/.exec(event.bytes)?.[0] ?? this.#lastRoute;
  }

  describe(tick: number): string {
    const example = this.#lastRoute === undefined ? '' : `, lately for ${this.#lastRoute}…`;
    return `the baseline is at ${tick} ms, and the servers have ${this.#open.size} connections open${example}; if that keeps growing, the baseline will not end, so look for requests between them that cause further ones`;
  }
}
