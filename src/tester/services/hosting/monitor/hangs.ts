/** Finds the requests, promises and clients that never finish. */

import { cut } from '../../../../base/lib/readable-text.ts';
import type { PendingTimer } from '../../kernel/kernel.ts';
import type { MonitoredHosts } from './hosts.ts';
import type { WatchedConnection } from './watched-connection.ts';

/** Longer than the usual timeouts of up to two minutes, and than TCP's longest wait between two attempts. */
export const PATIENCE_MS = 130_000;
/** A timer that is due within this time gets its turn, if it was set before the wait or in its first second. */
const MAX_TIMER_MS = 600_000;
const TIMER_START_MS = 1000;
/** So does a long one that was set later: a command shows only its next timer, whenever it wakes. */
const LONG_TIMER_MS = 60_000;
const MAX_SHAPE_LENGTH = 80;
const KEPT_LOSSES = 100;

/** Something that has not finished yet. */
export interface Suspect {
  /** The host that waits. */
  readonly host: number;
  readonly since: number;
  /** The same for suspects that are alike. */
  readonly what: string;
  readonly isPromise: boolean;
  /** A host whose timers can only give up, and not bring the answer. */
  readonly idleHost?: number | undefined;
  isPending(): boolean;
  describe(): string;
}

export class Hangs {
  readonly #hosts: MonitoredHosts;
  /** Beginnings of the shapes of requests that block by design, in lower case. */
  readonly #blocking: readonly string[];
  /** Those that their client takes for alive. */
  readonly connections = new Map<string, WatchedConnection>();
  readonly #promises = new Set<Suspect>();
  /** The latest connections that have ended under their client. */
  readonly #losses: { readonly host: number; readonly tick: number; readonly text: string }[] = [];

  constructor(hosts: MonitoredHosts, blocking: readonly string[]) {
    this.#hosts = hosts;
    this.#blocking = blocking.map((shape) => shape.toLowerCase());
  }

  addPromise(host: number, place: string): () => void {
    const { now: since, getName } = this.#hosts;
    const what = place === '' ? 'a promise' : `the promise of ${place}`;
    const promise: Suspect = {
      host,
      since,
      what: `${what} never settles`,
      isPromise: true,
      isPending: () => this.#promises.has(promise),
      describe: () => {
        const loss = this.#losses.find((other) => other.host === host && other.tick >= since);
        const fate = loss?.text ?? this.#describeWait(host);
        return `${what}, made on ${getName(host)} at ${since} ms, never settles${fate && `; ${fate}`}`;
      },
    };
    this.#promises.add(promise);
    return () => void this.#promises.delete(promise);
  }

  listPromises(host?: number): readonly Suspect[] {
    return [...this.#promises].filter((promise) => host === undefined || promise.host === host);
  }

  /** The client no longer waits on this connection. */
  removeConnection({ key, client, server }: WatchedConnection, cause: 'close' | 'end' | 'error'): void {
    if (!this.connections.delete(key) || cause === 'close') return;
    const { now: tick, getName } = this.#hosts;
    const text = `its connection to ${getName(server)} ${cause === 'end' ? 'was closed' : 'broke'} at ${tick} ms`;
    if (this.#losses.push({ host: client, tick, text }) > KEPT_LOSSES) this.#losses.shift();
  }

  /** Forgets what the process of a host has waited for. */
  endProcess(host: number): void {
    for (const promise of this.listPromises(host)) this.#promises.delete(promise);
  }

  /** After a power failure the host's peers are not told that their connections are gone. */
  reboot(host: number): void {
    this.endProcess(host);
    for (const [key, connection] of this.connections)
      if (connection.client === host) this.connections.delete(key);
      else if (connection.server === host)
        connection.fate ??= `${this.#hosts.getName(host)} has lost power, and restarted at ${this.#hosts.now} ms`;
  }

  /** @param isThorough also decodes connections on which the server wrote last, which only a pipeline leaves waiting */
  listRequests(isThorough: boolean): readonly Suspect[] {
    return [...this.connections.values()].flatMap((connection): readonly Suspect[] => {
      // A workload gives up on each operation at its timeout, even if its adapter keeps the connection.
      if (this.#hosts.world.host(connection.client).runsWorkload) return [];
      const request =
        isThorough || connection.lastWriter === 'client' ? connection.findUnanswered() : undefined;
      if (request?.exchange.expects !== 'reply') return [];
      const { exchange, sent: sentAt } = request;
      if (this.#blocking.some((shape) => exchange.shape.toLowerCase().startsWith(shape))) return [];
      const { client, server, key, written } = connection;
      const loss = this.#losses.find(({ host, tick }) => host === server && tick >= sentAt);
      const hasBegun = exchange.result !== undefined;
      // A reply may pause by design, and a client may leave it unread. Only a fault makes that suspect.
      if (hasBegun && connection.fate === undefined && !(exchange.isPartial && loss)) return [];
      const { getName } = this.#hosts;
      const name = `"${cut(exchange.shape, MAX_SHAPE_LENGTH)}"`;
      const verb = hasBegun ? 'never gets its whole reply' : 'is never answered';
      const describe = (): string => {
        const fate =
          connection.fate ?? (loss ? `on ${getName(server)}, ${loss.text}` : 'the connection is still open');
        return `${name}, sent from ${getName(client)} to ${getName(server)} at ${sentAt} ms, ${verb}; ${fate}`;
      };
      const replyBytes = written.server;
      const isPending = (): boolean =>
        this.connections.has(key) &&
        connection.findUnanswered()?.exchange === exchange &&
        written.server === replyBytes &&
        exchange.expects === 'reply';
      // A server that still sends is not silent, whatever the decoder makes of its bytes.
      const since = Math.max(sentAt, connection.lastReplyAt ?? 0);
      const idleHost = connection.fate === undefined ? client : undefined;
      const what = `${name} ${verb}`;
      return [{ host: client, since, what, isPromise: false, idleHost, isPending, describe }];
    });
  }

  /** Whether nothing can end the wait any more. `quietSince` is when the last fault ended. */
  isHung({ since, idleHost }: Suspect, quietSince: number): boolean {
    const { now, world } = this.#hosts;
    const from = Math.max(since, quietSince);
    const mayEndWait = ({ setAt, dueAt }: PendingTimer): boolean =>
      dueAt <= from + MAX_TIMER_MS && (setAt <= from + TIMER_START_MS || dueAt - setAt > LONG_TIMER_MS);
    return (
      now >= from + PATIENCE_MS &&
      !world.hosts.some(({ number, node }) => number !== idleHost && node?.hasTimer(mayEndWait))
    );
  }

  /** Says what a host's program waits for on the network, if anything. */
  #describeWait(host: number): string {
    const connection = [...this.connections.values()].find(
      (other) => other.client === host && other.findUnanswered() !== undefined,
    );
    if (connection === undefined) return '';
    return connection.fate ?? `it waits for a reply from ${this.#hosts.getName(connection.server)}`;
  }
}
