/** The time limits of Node's `fetch`, and its errors. Source: undici, lib/dispatcher/client.js and client-h1.js. */

import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { Handle } from '../../../../systems/sandbox/globals/timers.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { HttpAgent, HttpsAgent } from './http-module.ts';

const CONNECT_TIMEOUT_MS = 10_000;
/** How long `fetch` waits for the headers of a response, and for each part of its body. */
const RESPONSE_TIMEOUT_MS = 300_000;
const DEFAULT_IDLE_MS = 4_000;
const MAX_IDLE_MS = 600_000;
/** How much earlier than its server has announced `fetch` closes an idle connection. */
const IDLE_MARGIN_MS = 2_000;
const TCP_KEEP_ALIVE_MS = 60_000;

/** How long each connection may stay idle, according to its latest response. */
const idleLimits = new WeakMap<Duplex, number>();

/** Creates the pool of connections of `fetch`, which shares none with `http`. */
export function createFetchAgent(protocol: string): HttpAgent {
  const AgentClass = protocol === 'https:' ? HttpsAgent : HttpAgent;
  const options = {
    keepAlive: true,
    keepAliveMsecs: TCP_KEEP_ALIVE_MS,
    maxFreeSockets: Number.POSITIVE_INFINITY,
  };
  return Object.assign(new AgentClass(options), { keepSocketAlive });
}

/** The agent closes a free socket when it times out, or at once if this returns false. */
function keepSocketAlive(socket: Socket): boolean {
  const idleMs = idleLimits.get(socket) ?? DEFAULT_IDLE_MS;
  if (idleMs > 0) socket.setTimeout(idleMs).unref();
  return idleMs > 0;
}

/** Calls `fail` if connecting, or the headers or the body of the response, take too long. */
export function limitRequest(
  process: ServiceProcess,
  request: ClientRequest,
  url: URL,
  fail: (error: Error) => void,
): void {
  let stopTimer = (): void => {};
  const failAfter = (ms: number, createError: () => Error | undefined): void => {
    stopTimer();
    stopTimer = process.startTimer(
      ms,
      () => {
        const error = createError();
        if (error !== undefined) fail(error);
      },
      new Handle().unref(),
    );
  };
  let response: IncomingMessage | undefined;
  const waitForResponse = (): void => {
    if (request.destroyed || response?.complete) return stopTimer();
    failAfter(RESPONSE_TIMEOUT_MS, () => {
      // Waiting for the program, to read the response or to supply the request's body, is no timeout.
      if (response !== undefined)
        return response.isPaused() || response.complete
          ? undefined
          : createUndiciError('BodyTimeoutError', 'UND_ERR_BODY_TIMEOUT', 'Body Timeout Error');
      return request.writableEnded || request.writableNeedDrain
        ? createUndiciError('HeadersTimeoutError', 'UND_ERR_HEADERS_TIMEOUT', 'Headers Timeout Error')
        : undefined;
    });
  };
  request.once('socket', (socket) => {
    socket.setTimeout(0);
    if (!socket.connecting) return waitForResponse();
    socket.once('connect', waitForResponse);
    const address = `${url.hostname}:${url.port || (url.protocol === 'https:' ? 443 : 80)}`;
    const message = `Connect Timeout Error (attempted address: ${address}, timeout: ${CONNECT_TIMEOUT_MS}ms)`;
    failAfter(CONNECT_TIMEOUT_MS, () =>
      createUndiciError('ConnectTimeoutError', 'UND_ERR_CONNECT_TIMEOUT', message),
    );
  });
  request.on('finish', waitForResponse).on('close', () => stopTimer());
  request.once('response', (message) => {
    response = message;
    const [, seconds] = /timeout=(\d+)/.exec(`${message.headers['keep-alive']}`) ?? [];
    const idleMs = seconds === undefined ? DEFAULT_IDLE_MS : 1_000 * Number(seconds) - IDLE_MARGIN_MS;
    idleLimits.set(message.socket, Math.min(idleMs, MAX_IDLE_MS));
    message.on('data', waitForResponse).on('resume', waitForResponse);
  });
}

/** `http` reports a connection that ends too early as a reset without a system call; `fetch` has its own error. */
export function toFetchError(error: NodeJS.ErrnoException): Error {
  return error.code === 'ECONNRESET' && error.syscall === undefined
    ? createUndiciError('SocketError', 'UND_ERR_SOCKET', 'other side closed')
    : error;
}

function createUndiciError(name: string, code: string, message: string): Error {
  return Object.assign(new Error(message), { name, code });
}
