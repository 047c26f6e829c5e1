/**
 * The connections that the clients of a workload keep between their requests.
 *
 * A kept connection must not cost a small server a request. So only reads, which can be sent again, use one until the
 * server has shown that it serves a second request. And when a server lets another connection wait, perhaps because one
 * of ours occupies its thread, the clients close theirs, and keep none there for a while.
 */

import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RequestContext } from '../kernel/program.ts';
import type { TcpSocket } from '../kernel/tcp-socket.ts';

export interface Link {
  readonly isOpen: boolean;
  close(): void;
  /** Called when it becomes idle. Whatever then arrives must lead to `onGone`. */
  watch(onGone: () => void): void;
}

/** The use of a connection by one request, which ends with one of the three calls. */
export interface Lease<Own> {
  readonly link: Own;
  readonly isReused: boolean;
  /** Whether the connection may be kept afterwards. */
  readonly mayKeep: boolean;
  keep(): void;
  close(): void;
  /** For a connection that has broken. Returns whether the request is sent again on a new one. */
  retry(): boolean;
}

export interface PooledRequest<Own> {
  readonly host: number;
  readonly port: number;
  readonly isRead: boolean;
  readonly context: RequestContext;
  open(): Own;
  /** Returns what stops the wait for the response. */
  send(lease: Lease<Own>): () => void;
}

interface Kept<Own> {
  readonly link: Own;
  readonly port: number;
  readonly openedAt: number;
  idleSince: number;
}

interface Server<Own> {
  idle: Kept<Own>[];
  /** Whether it has served a second request on one connection. */
  isProven: boolean;
  pausedUntil: number;
  nextPauseMs: number;
}

/** Twice this is less than the idle timeouts of common servers, of which Gunicorn's 2 s is the shortest. */
const IDLE_MS = 800;
/** One in so many requests closes its connection, so that servers go on accepting new ones. */
const RENEWAL_ODDS = 32;
const FIRST_PAUSE_MS = 1000;
const PAUSE_FACTOR = 8;

export class ConnectionPool<Own extends Link> {
  readonly #kernel: Kernel;
  readonly #process: KernelProcess;
  readonly #servers = new Map<number, Server<Own>>();
  #isSweepDue = false;

  constructor(kernel: Kernel, process: KernelProcess) {
    this.#kernel = kernel;
    this.#process = process;
  }

  /** Returns what aborts the request. That closes its connection, so that a late response answers no other request. */
  send(request: PooledRequest<Own>): () => void {
    const {
      host,
      port,
      isRead,
      context: { keepsSince = Infinity, deadline = Infinity },
    } = request;
    const [kernel, server] = [this.#kernel, this.#getServer(host)];
    const mayKeep = (): boolean => kernel.now >= Math.max(keepsSince, server.pausedUntil);
    this.#closeIdle(
      server,
      ({ link, openedAt }) => !link.isOpen || openedAt < keepsSince || !(isRead || server.isProven),
    );
    const index = server.idle.findLastIndex((one) => one.port === port);
    const [reused] = index === -1 ? [] : server.idle.splice(index, 1);
    const kept = reused ?? { link: request.open(), port, openedAt: kernel.now, idleSince: 0 };
    let isOver = false;
    let abortRetry: (() => void) | undefined;
    const end = (): boolean => {
      stopTimer?.();
      const wasOver = isOver;
      isOver = true;
      return !wasOver;
    };
    const close = (): void => void (end() && kept.link.close());
    const keep = (): void => {
      server.isProven ||= reused !== undefined;
      if (!mayKeep() || kernel.dice.below(RENEWAL_ODDS) === 0) close();
      else if (end()) this.#addIdle(server, kept);
    };
    const retry = (): boolean => {
      stopWaiting();
      close();
      if (reused === undefined) return false;
      // The host may have restarted, and then its other connections are dead too.
      if (server.isProven) this.#closeIdle(server);
      else this.pause(host);
      server.isProven = false;
      if (isRead) abortRetry = this.send(request);
      return isRead;
    };
    // Some servers neither read a second request nor close the connection.
    const stopTimer =
      reused && !server.isProven
        ? this.#startTimer((deadline - kernel.now) >> 1, () => isOver || retry())
        : undefined;
    const stopWaiting = request.send({
      link: kept.link,
      isReused: reused !== undefined,
      mayKeep: mayKeep(),
      keep,
      close,
      retry,
    });
    return () => {
      abortRetry?.();
      stopWaiting();
      close();
    };
  }

  /** Closes the idle connections to a host, and keeps none for a time that grows with each pause. */
  pause(host: number): void {
    const [server, { now }] = [this.#servers.get(host), this.#kernel];
    if (server === undefined || now < server.pausedUntil) return;
    server.pausedUntil = now + server.nextPauseMs;
    server.nextPauseMs *= PAUSE_FACTOR;
    this.#closeIdle(server);
  }

  #getServer(host: number): Server<Own> {
    return this.#servers.getOrInsertComputed(host, () => ({
      idle: [],
      isProven: false,
      pausedUntil: 0,
      nextPauseMs: FIRST_PAUSE_MS,
    }));
  }

  #addIdle(server: Server<Own>, kept: Kept<Own>): void {
    kept.idleSince = this.#kernel.now;
    server.idle.push(kept);
    kept.link.watch(() => this.#closeIdle(server, (one) => one === kept));
    this.#sweepLater();
  }

  #sweepLater(): void {
    if (this.#isSweepDue) return;
    this.#isSweepDue = true;
    this.#startTimer(IDLE_MS, () => {
      this.#isSweepDue = false;
      for (const server of this.#servers.values()) {
        this.#closeIdle(server, ({ idleSince }) => idleSince + IDLE_MS <= this.#kernel.now);
        if (server.idle.length > 0) this.#sweepLater();
      }
    });
  }

  #closeIdle(server: Server<Own>, isUnwanted: (kept: Kept<Own>) => boolean = () => true): void {
    const unwanted = server.idle.filter(isUnwanted);
    if (unwanted.length > 0) server.idle = server.idle.filter((kept) => !unwanted.includes(kept));
    for (const { link } of unwanted) link.close();
  }

  /** A search would take a timer of the process for a timeout of the user's program. */
  #startTimer(ms: number, task: () => void): () => void {
    return this.#kernel.startTimer(ms, () => this.#process.post(task));
  }
}

export class SocketLink implements Link {
  readonly socket: TcpSocket;

  constructor(socket: TcpSocket) {
    this.socket = socket;
  }

  get isOpen(): boolean {
    const { error, input } = this.socket.connection;
    return error === undefined && !input.hasEnded && input.unreadBytes === 0;
  }

  close(): void {
    this.socket.close();
  }

  watch(onGone: () => void): void {
    const onData = (): boolean => {
      onGone();
      return true;
    };
    this.socket.handler = { onData, onEnd: onGone, onError: onGone };
  }
}
