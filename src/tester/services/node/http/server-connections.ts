import type { IncomingMessage, Server } from 'node:http';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { SimulatedSocket } from '../net/socket.ts';
import { createNodeError } from '../net/system-error.ts';
import { ServiceProcess } from '../process/service-process.ts';

/** What Node attaches to the socket of an HTTP server. Source: lib/_http_server.js. */
export interface HttpSocket extends SimulatedSocket {
  /** Null after an upgrade to another protocol. */
  readonly parser?: Parser | null;
  /** The response in progress. */
  readonly _httpMessage?: { readonly finished: boolean } | null;
}

interface Parser {
  readonly constructor: { readonly kOnMessageBegin: number };
  onIncoming(request: IncomingMessage, keepAlive: boolean): unknown;
  [callback: number]: () => void;
}

/** The latest request of a connection. */
interface Progress {
  startedAt: number;
  /** Undefined until its headers are complete. */
  request: IncomingMessage | undefined;
  /** Node's listener, which emits `clientError` or answers with a status, and closes the socket. */
  readonly onError: (this: HttpSocket, error: Error) => void;
}

type Limits = Pick<Server, 'headersTimeout' | 'requestTimeout'> & {
  readonly connectionsCheckingInterval: number;
};

/**
 * The connections of an HTTP server, with the time limits of their requests. It replaces Node's list, which
 * reads the real clock. Source: `ConnectionsList` in src/node_http_parser.cc.
 */
export class ServerConnections {
  readonly #process = ServiceProcess.running;
  readonly #connections = new Map<HttpSocket, Progress>();
  /** When the server began to listen. Node checks at a fixed interval from then on, until it is closed. */
  #checkedSince: number | undefined;
  #stopTimer: (() => void) | undefined;

  startChecking(): void {
    this.#checkedSince = this.#process.now;
  }

  stopChecking(): void {
    this.#checkedSince = undefined;
    this.#stopTimer?.();
    this.#stopTimer = undefined;
  }

  /** Call this right after Node's own listener for `connection`. */
  add(server: Server, socket: HttpSocket): void {
    const { parser } = socket;
    if (!parser) return;
    const onError = socket.listeners('error').at(-1) as Progress['onError'];
    const progress: Progress = { startedAt: this.#process.now, request: undefined, onError };
    const { onIncoming } = parser;
    parser[parser.constructor.kOnMessageBegin] = () => {
      progress.startedAt = this.#process.now;
      progress.request = undefined;
    };
    parser.onIncoming = (request, keepAlive) => {
      progress.request = request;
      return onIncoming(request, keepAlive);
    };
    this.#connections.set(socket, progress);
    socket.once('close', () => this.#connections.delete(socket));
    this.#scheduleCheck(server as Server & Limits);
  }

  closeAll(): void {
    for (const socket of this.#connections.keys()) if (socket.parser) socket.destroy();
  }

  /** Closes the keep-alive connections that are between two requests. */
  closeIdle(): void {
    for (const [socket, { request }] of this.#connections)
      if (socket.parser && request?.complete && socket._httpMessage?.finished !== false) socket.destroy();
  }

  /** A server without connections needs no timer. */
  #scheduleCheck(limits: Limits): void {
    if (this.#stopTimer !== undefined || this.#checkedSince === undefined || this.#connections.size === 0)
      return;
    const intervalMs = Math.max(1, limits.connectionsCheckingInterval);
    const delayMs = intervalMs - ((this.#process.now - this.#checkedSince) % intervalMs);
    this.#stopTimer = this.#process.startTimer(
      delayMs,
      () => {
        this.#stopTimer = undefined;
        this.#scheduleCheck(limits);
        this.#failExpired(limits);
      },
      new Handle().unref(),
    );
  }

  #failExpired({ headersTimeout, requestTimeout }: Limits): void {
    // Node swaps the limits if the one for headers is the longer.
    const isSwapped = requestTimeout > 0 && headersTimeout > requestTimeout;
    const [headersMs, requestMs] = isSwapped
      ? [requestTimeout, headersTimeout]
      : [headersTimeout, requestTimeout];
    for (const [socket, progress] of this.#connections) {
      const { request, startedAt, onError } = progress;
      const limitMs = (request === undefined && headersMs) || requestMs;
      if (!socket.parser || request?.complete || !limitMs || this.#process.now - startedAt <= limitMs)
        continue;
      // A request expires only once, even if a listener keeps its socket open.
      progress.startedAt = Number.POSITIVE_INFINITY;
      onError.call(socket, createNodeError('ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout'));
    }
  }
}
