import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import type { AccessControl } from './access-control.ts';
import type { KvRoutes } from './kv.ts';
import type { PlainRequest } from './plain-request.ts';
import { PlainRequestReader } from './plain-request.ts';
import type { Response } from './reply.ts';
import { replyError } from './reply.ts';

export interface FastPathOptions {
  readonly kv: KvRoutes;
  readonly accessControl: AccessControl;
  readonly recordRequest: (method: string, status: number, seconds: number) => void;
  readonly reportError: (error: unknown) => void;
  /** An idle connection is closed after this time. Unit: milliseconds. */
  readonly idleMs: number;
  /** Passes the connection to node:http for good, with everything that is not answered yet. */
  readonly handOff: (socket: Socket) => void;
}

const NO_BYTES = Buffer.alloc(0);
const NO_HEADERS = {};
/** Checks for idle connections, within the time that they may be idle. */
const CHECKS_PER_IDLE_TIME = 10;
const OK_STATUS_LINE = 'HTTP/1.1 200 OK\r\n';

/**
 * Handles new connections: simple requests for keys are answered here, which saves a cluster of three about 40 % of the
 * processor time of a read. At the first request that is different or incomplete, the connection is handed to node:http, so that
 * HTTP is fully implemented in one place only.
 */
export function createFastPath(options: FastPathOptions): (socket: Socket) => void {
  const connections = new Set<Connection>();
  let timer: NodeJS.Timeout | undefined;
  const closeIdleConnections = (): void => {
    const idleSince = performance.now() - options.idleMs;
    for (const connection of connections) connection.closeIfIdle(idleSince);
  };
  return (socket) => {
    const close = (): void => {
      connections.delete(connection);
      if (connections.size === 0) clearInterval(timer);
    };
    const connection = new Connection(socket, options, close);
    // One timer for all connections: a timeout of the socket would be reset with each packet.
    if (connections.size === 0)
      timer = setInterval(closeIdleConnections, options.idleMs / CHECKS_PER_IDLE_TIME);
    connections.add(connection);
    connection.start();
  };
}

class Connection implements Response {
  readonly #socket: Socket;
  readonly #options: FastPathOptions;
  readonly #onReleased: () => void;
  readonly #reader = new PlainRequestReader();
  readonly #onData = (part: Buffer): void => this.#receive(part);
  #bytes: Buffer = NO_BYTES;
  /** Method of the current request, or of the last one. */
  #method = '';
  #lastActiveAt = 0;
  #status = 0;
  #head = '';
  /** Whether the last request has its reply, so that the next one can be handled. */
  writableEnded = true;

  /** @param onReleased called when the connection is closed or handed off */
  constructor(socket: Socket, options: FastPathOptions, onReleased: () => void) {
    this.#socket = socket;
    this.#options = options;
    this.#onReleased = onReleased;
  }

  get destroyed(): boolean {
    return this.#socket.destroyed;
  }

  /** Begins to read requests. */
  start(): void {
    this.#lastActiveAt = performance.now();
    this.#socket.on('data', this.#onData);
    this.#socket.once('close', this.#onReleased);
  }

  /** Closes the connection if it was idle from then on. @param idleSince by the clock of `performance` */
  closeIfIdle(idleSince: number): void {
    if (this.writableEnded && !this.#socket.writableNeedDrain && this.#lastActiveAt < idleSince)
      this.#socket.destroy();
  }

  #receive(part: Buffer): void {
    this.#bytes = this.#bytes.length === 0 ? part : Buffer.concat([this.#bytes, part]);
    if (this.writableEnded && !this.#socket.writableNeedDrain) this.#handleNext();
    else this.#socket.pause();
  }

  #handleNext(): void {
    const request = this.#reader.read(this.#bytes);
    if (request === undefined) return this.#handOff();
    this.#bytes = request.bytes === this.#bytes.length ? NO_BYTES : this.#bytes.subarray(request.bytes);
    if (this.#bytes.length > 0) this.#socket.pause();
    this.#handleRequest(request);
  }

  #handleRequest({ method, path, query, text, authorization, ifNoneMatch }: PlainRequest): void {
    const { kv, accessControl, reportError } = this.#options;
    this.#lastActiveAt = performance.now();
    this.#method = method;
    this.writableEnded = false;
    const fail = (error: unknown): void => replyError(this, error, reportError);
    try {
      accessControl.check(method, authorization);
      const headers = ifNoneMatch === undefined ? NO_HEADERS : { 'if-none-match': ifNoneMatch };
      const handled = kv.handle({ method, headers, readText: () => text }, this, path, query);
      if (handled !== undefined) handled.catch(fail);
    } catch (error) {
      fail(error);
    }
  }

  writeHead(status: number, headers: readonly string[]): void {
    this.#status = status;
    let head = status === 200 ? OK_STATUS_LINE : `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
    // Names and values in turn.
    for (let index = 0; index < headers.length; index += 2)
      head += `${headers[index]}: ${headers[index + 1]}\r\n`;
    this.#head = head;
  }

  end(body: string): void {
    const socket = this.#socket;
    if (socket.writable) socket.write(this.#head + formatEndOfHead() + body);
    this.writableEnded = true;
    this.#options.recordRequest(this.#method, this.#status, (performance.now() - this.#lastActiveAt) / 1_000);
    if (socket.writableNeedDrain) this.#awaitDrain();
    else if (socket.isPaused()) setImmediate(() => this.#resume());
  }

  /** A slow client may take its time to read a large reply, as long as it reads something. */
  #awaitDrain(): void {
    const socket = this.#socket;
    const disconnect = (): unknown => socket.destroy();
    socket.setTimeout(this.#options.idleMs, disconnect);
    socket.once('drain', () => {
      // Ends the timeout, and removes its listener.
      socket.setTimeout(0, disconnect);
      this.#lastActiveAt = performance.now();
      this.#resume();
    });
  }

  #resume(): void {
    if (!this.writableEnded || this.#socket.destroyed) return;
    if (this.#bytes.length === 0) this.#socket.resume();
    else this.#handleNext();
  }

  #handOff(): void {
    const socket = this.#socket;
    socket.off('data', this.#onData);
    socket.off('close', this.#onReleased);
    this.#onReleased();
    socket.pause();
    socket.unshift(this.#bytes);
    this.#bytes = NO_BYTES;
    this.#options.handOff(socket);
    process.nextTick(() => socket.resume());
  }
}

/** The second for which the end of the head was formatted last. */
let formattedSecond = 0;
let endOfHead = '';

/** Returns the end of the head of each reply. It contains the date, so it is formatted once a second. */
function formatEndOfHead(): string {
  const second = Math.floor(Date.now() / 1_000);
  if (second !== formattedSecond) {
    formattedSecond = second;
    endOfHead = `date: ${new Date(second * 1_000).toUTCString()}\r\nconnection: keep-alive\r\n\r\n`;
  }
  return endOfHead;
}
