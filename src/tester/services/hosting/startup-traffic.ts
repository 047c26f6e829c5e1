import type { SocketEvent } from '../../../sim/trace/socket-event.ts';

/** A host has ended its start-up statements once none has been under way for this long. */
const QUIET_MS = 100;
/** One that polls, or blocks on a queue, is never quiet. */
const MAX_WAIT_MS = 5000;

/** Watches what hosts ask of others while they start, as an ORM does that creates tables while its server listens. */
export class StartupTraffic {
  readonly #connections = new Map<string, { readonly client: number; isAnswered: boolean }>();
  readonly #activeAt = new Map<number, number>();
  readonly #readyAt = new Map<number, number>();

  record(event: SocketEvent): void {
    if (event.kind === 'exit') return;
    if (event.kind === 'connect' && event.server !== event.host)
      this.#connections.set(event.connection, { client: event.host, isAnswered: true });
    const connection = this.#connections.get(event.connection);
    if (connection === undefined) return;
    this.#activeAt.set(connection.client, event.tick);
    if (event.kind === 'write') connection.isAnswered = event.side === 'server';
    if (['close', 'reset', 'error'].includes(event.kind)) this.#connections.delete(event.connection);
  }

  /** Call this in each tick from when the host is ready. */
  hasSettled(host: number, now: number): boolean {
    const readyAt = this.#readyAt.getOrInsert(host, now);
    if (now - readyAt >= MAX_WAIT_MS) return true;
    if (now - Math.max(readyAt, this.#activeAt.get(host) ?? 0) < QUIET_MS) return false;
    return [...this.#connections.values()].every(({ client, isAnswered }) => client !== host || isAnswered);
  }
}
