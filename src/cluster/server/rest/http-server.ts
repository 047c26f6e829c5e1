import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  type Server,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { getErrorCode } from '../error-details.ts';
import { LIMITS } from '../limits.ts';
import { Problem } from './problem.ts';

/** Keep-alive timeout. It exceeds the usual 60 seconds of load balancers, so that they close first. */
const IDLE_TIMEOUT_MS = 65_000;

/**
 * Creates an HTTP server that does not listen on a port. `Port` feeds it sockets through the `connection`
 * event.
 * @param requestTimeoutMs a connection is closed if a request takes longer than this to arrive
 * @param shouldUpgradeCallback decides whether an offer of another protocol is taken
 * @param idleMs a connection is closed if it is unused for this long, or its client reads nothing of a response
 */
export function createHttpServer(
  requestTimeoutMs: number,
  shouldUpgradeCallback: (request: IncomingMessage) => boolean = () => false,
  idleMs = IDLE_TIMEOUT_MS,
): Server {
  const http = createServer({
    shouldUpgradeCallback,
    maxHeaderSize: LIMITS.headBytes,
    keepAliveTimeout: idleMs,
    requestTimeout: requestTimeoutMs,
    headersTimeout: requestTimeoutMs,
    connectionsCheckingInterval: Math.ceil(requestTimeoutMs / 2),
  });
  // A socket does not time out while the kernel takes more of a write, so a slow reader gets all of it.
  http.timeout = idleMs;
  // With this listener, node:http leaves a request open that is only waiting, such as one for a lock.
  http.on('request', (_, response) => response.on('timeout', closeIfUnread));
  http.on('clientError', (error, socket) => {
    discardInput(socket);
    afterEarlierResponses(socket, () => {
      if (!socket.writable) return;
      socket.end(formatClosingReply(toProblem(error)));
      // The client may never close its side. Closing at once could reset the connection before it has read the reply.
      setTimeout(() => socket.destroy(), requestTimeoutMs).unref();
    });
  });
  // node:http only starts enforcing its request timeouts after this event.
  http.emit('listening');
  return http;
}

/**
 * Takes a connection away from the parser, so that no request of it begins or completes any more. After a timeout,
 * node:http would go on parsing, and at the end of the input it would drop the outstanding responses.
 */
function discardInput(socket: Duplex): void {
  socket.allowHalfOpen = true;
  socket.removeAllListeners('data').removeAllListeners('end');
  socket.on('data', () => {});
}

/** node:http keeps the response whose turn it is in this field. Tracking that ourselves would slow every request. */
interface HttpSocket extends Duplex {
  readonly _httpMessage?: ServerResponse | null;
}

/** Calls `respond` when it is the turn of the request that has not fully arrived. */
function afterEarlierResponses(socket: HttpSocket, respond: () => void): void {
  const current = socket._httpMessage;
  if (current && (current.req.complete || current.headersSent))
    current.once('close', () => afterEarlierResponses(socket, respond));
  else respond();
}

const MAX_PIPELINED_REQUESTS = 1_000;
const pipelinedCounts = new WeakMap<Socket, number>();

/**
 * Waits until the earlier responses of a connection are sent. node:http would run all pipelined requests at once,
 * and hold all their responses.
 * @throws Problem if too many wait. Once such refusals pile up, node:http stops reading the connection.
 */
export async function waitForTurn(response: ServerResponse): Promise<void> {
  const { socket } = response.req;
  const count = pipelinedCounts.get(socket) ?? 0;
  if (count >= MAX_PIPELINED_REQUESTS)
    throw new Problem(
      503,
      'Too busy',
      `${count} requests wait on this connection: read their responses first`,
    );
  pipelinedCounts.set(socket, count + 1);
  await once(response, 'socket');
  pipelinedCounts.set(socket, (pipelinedCounts.get(socket) ?? 1) - 1);
}

/** Under TLS, `_parent` is the TCP socket. Node has no public way to see how much of a write the kernel has taken. */
interface LayeredSocket extends Socket {
  readonly _parent?: { readonly _handle: { bytesWritten: number; writeQueueSize: number } | null } | null;
}

/** How many bytes of a TLS connection the kernel had taken at its last timeout. */
const takenByteCounts = new WeakMap<Socket, number>();

/** node:net notices the progress of a long write by itself, except under TLS. */
function closeIfUnread(socket: LayeredSocket): void {
  if (socket.writableLength === 0) return;
  const tcp = socket._parent?._handle;
  const takenBytes = tcp ? tcp.bytesWritten - tcp.writeQueueSize : undefined;
  if (takenBytes === undefined || takenBytes === takenByteCounts.get(socket)) return void socket.destroy();
  takenByteCounts.set(socket, takenBytes);
  socket.setTimeout(socket.timeout ?? 0);
}

function toProblem(error: Error): Problem {
  const code = getErrorCode(error);
  if (code === 'HPE_HEADER_OVERFLOW')
    return new Problem(
      431,
      'Too large',
      `the URL and the headers have more than ${LIMITS.headBytes} bytes: name fewer keys, or send fewer headers`,
    );
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT')
    return new Problem(408, 'Too slow', 'the request stalled: send it without long pauses');
  return new Problem(400, 'Bad request', `this is not valid HTTP: ${error.message}`);
}

/** Formats a raw HTTP error response, for when there is only a socket and no `ServerResponse`. */
function formatClosingReply({ status, body }: Problem): string {
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/problem+json`;
  return `${head}\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`;
}
