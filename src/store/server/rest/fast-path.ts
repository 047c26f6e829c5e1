import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import { CLIENT_CLOSED_REQUEST } from '../request-counts.ts';
import type { AccessControl } from './access-control.ts';
import { type FastPathRequest, FastPathRequestReader } from './fast-path-request.ts';
import type { KvRoutes } from './kv.ts';
import { type ResponseWriter, sendError } from './reply.ts';

export interface FastPathOptions {
  readonly kv: KvRoutes;
  readonly accessControl: AccessControl;
  readonly recordRequest: (method: string, status: number, seconds: number) => void;
  readonly reportError: (error: unknown) => void;
  /** Connections that are idle for this long are closed. */
  readonly idleMs: number;
  /** Hands the connection, including any unanswered input, over to node:http permanently. */
  readonly handOff: (socket: Socket) => void;
}

const EMPTY_BUFFER = Buffer.alloc(0);
const NO_HEADERS = {};
/** How many times per `idleMs` the connections are checked for idleness. */
const CHECKS_PER_IDLE_TIME = 10;
const OK_STATUS_LINE = 'HTTP/1.1 200 OK\r\n';

/**
 * Creates the handler for new HTTP/1 connections. It parses and answers simple GET and PUT requests for keys
 * itself, bypassing node:http, which saves about 40% of the CPU time of a read in a three-node cluster. At
 * the first unusual or incomplete request it hands the connection to node:http, so the fast path never needs
 * to implement all of HTTP.
 */
export function createFastPath(options: FastPathOptions): (socket: Socket) => void {
  const connections = new Set<Connection>();
  let timer: NodeJS.Timeout | undefined;
  const closeIdleConnections = (): void => {
    const cutoff = performance.now() - options.idleMs;
    for (const connection of connections) connection.closeIfIdle(cutoff);
  };
  return (socket) => {
    const release = (): void => {
      connections.delete(connection);
      if (connections.size === 0) clearInterval(timer);
    };
    const connection = new Connection(socket, options, release);
    // One timer for all connections is faster than a timeout per socket, which is reset on every packet.
    if (connections.size === 0)
      timer = setInterval(closeIdleConnections, options.idleMs / CHECKS_PER_IDLE_TIME);
    connections.add(connection);
    connection.start();
  };
}

/** One fast-path connection. It handles one request at a time, and doubles as its response object. */
class Connection implements ResponseWriter {
  readonly #socket: Socket;
  readonly #options: FastPathOptions;
  readonly #onReleased: () => void;
  readonly #reader = new FastPathRequestReader();
  readonly #onData = (chunk: Buffer): void => this.#receive(chunk);
  /** Received bytes that have not been parsed yet. */
  #input: Buffer = EMPTY_BUFFER;
  /** The method of the current or most recent request. */
  #method = '';
  /** When the current request started or the socket last drained, as `performance.now()`. */
  #lastActiveAt = 0;
  /** The status and the formatted head of the current response, kept from `writeHead` for `end`. */
  #status = 0;
  #head = '';
  /** True while no request is in progress. */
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

  /** Starts reading requests. */
  start(): void {
    this.#lastActiveAt = performance.now();
    this.#socket.on('data', this.#onData);
    this.#socket.once('close', this.#onReleased);
  }

  /** Closes the connection if it has been idle since before `cutoff`, a `performance.now()` time. */
  closeIfIdle(cutoff: number): void {
    if (this.writableEnded && !this.#socket.writableNeedDrain && this.#lastActiveAt < cutoff)
      this.#socket.destroy();
  }

  #receive(chunk: Buffer): void {
    this.#input = this.#input.length === 0 ? chunk : Buffer.concat([this.#input, chunk]);
    // While a request or an unread response is pending, stop reading. `#resume` continues afterward.
    if (this.writableEnded && !this.#socket.writableNeedDrain) this.#handleNext();
    else this.#socket.pause();
  }

  #handleNext(): void {
    const request = this.#reader.read(this.#input);
    if (request === undefined) return this.#handOff();
    this.#input =
      request.byteLength === this.#input.length ? EMPTY_BUFFER : this.#input.subarray(request.byteLength);
    // The client has pipelined another request, which must wait for this response.
    if (this.#input.length > 0) this.#socket.pause();
    this.#handleRequest(request);
  }

  #handleRequest({ method, encodedKey, query, body, authorization, ifNoneMatch }: FastPathRequest): void {
    const { kv, accessControl, reportError } = this.#options;
    this.#lastActiveAt = performance.now();
    this.#method = method;
    this.writableEnded = false;
    const fail = (error: unknown): void => sendError(this, method, error, reportError);
    try {
      accessControl.check(method, authorization);
      const headers = ifNoneMatch === undefined ? NO_HEADERS : { 'if-none-match': ifNoneMatch };
      const pending = kv.handle({ method, headers, readText: () => body, fail }, this, encodedKey, query);
      if (pending !== undefined) pending.catch(fail);
    } catch (error) {
      fail(error);
    }
  }

  writeHead(status: number, headers: readonly string[]): void {
    this.#status = status;
    let head = status === 200 ? OK_STATUS_LINE : `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
    // `headers` alternates names and values.
    for (let index = 0; index < headers.length; index += 2)
      head += `${headers[index]}: ${headers[index + 1]}\r\n`;
    this.#head = head;
  }

  end(body: string): void {
    const socket = this.#socket;
    if (socket.writable) socket.write(this.#head + formatEndOfHead() + body);
    else this.#status = CLIENT_CLOSED_REQUEST;
    this.writableEnded = true;
    this.#options.recordRequest(this.#method, this.#status, (performance.now() - this.#lastActiveAt) / 1_000);
    if (socket.writableNeedDrain) this.#awaitDrain();
    // Deferred, because `end` may run inside a step of the node, which is not reentrant.
    else if (socket.isPaused()) setImmediate(() => this.#resume());
  }

  /** Waits for a slow client to read a large response. Disconnects it after `idleMs` without progress. */
  #awaitDrain(): void {
    const socket = this.#socket;
    const disconnect = (): unknown => socket.destroy();
    socket.setTimeout(this.#options.idleMs, disconnect);
    socket.once('drain', () => {
      // Cancel the timeout and remove its listener.
      socket.setTimeout(0, disconnect);
      this.#lastActiveAt = performance.now();
      this.#resume();
    });
  }

  #resume(): void {
    if (!this.writableEnded || this.#socket.destroyed) return;
    if (this.#input.length === 0) this.#socket.resume();
    else this.#handleNext();
  }

  /** Passes the socket to node:http, with the unparsed input put back. */
  #handOff(): void {
    const socket = this.#socket;
    socket.off('data', this.#onData);
    socket.off('close', this.#onReleased);
    this.#onReleased();
    socket.pause();
    socket.unshift(this.#input);
    this.#input = EMPTY_BUFFER;
    this.#options.handOff(socket);
    // Resume only after node:http has attached its listeners, so that it misses no bytes.
    process.nextTick(() => socket.resume());
  }
}

/** The Unix second for which `endOfHead` is cached. */
let cachedSecond = 0;
let endOfHead = '';

/** Returns the final header lines of every response. They hold the date, so they are rebuilt each second. */
function formatEndOfHead(): string {
  const second = Math.floor(Date.now() / 1_000);
  if (second !== cachedSecond) {
    cachedSecond = second;
    endOfHead = `date: ${new Date(second * 1_000).toUTCString()}\r\nconnection: keep-alive\r\n\r\n`;
  }
  return endOfHead;
}
