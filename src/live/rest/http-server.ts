import type { Server } from 'node:http';
import { createServer, STATUS_CODES } from 'node:http';
import { LIMITS } from '../limits.ts';
import { Problem } from './problem.ts';

/** A connection without a request for this long is closed. Longer than the minute that load balancers keep theirs. */
export const IDLE_TIMEOUT_MS = 65_000;

/**
 * An HTTP server that does not listen, but is passed connections.
 * @param requestTimeoutMs a connection whose request stalls for this long is closed
 */
export function createHttpServer(requestTimeoutMs: number): Server {
  const http = createServer({
    maxHeaderSize: LIMITS.headBytes,
    keepAliveTimeout: IDLE_TIMEOUT_MS,
    requestTimeout: requestTimeoutMs,
    headersTimeout: requestTimeoutMs,
    connectionsCheckingInterval: Math.ceil(requestTimeoutMs / 2),
  });
  http.on('clientError', (error, socket) => {
    if (socket.writable) socket.end(formatClosingReply(toProblem(error)));
  });
  // Without this event the server does not check for stalled requests.
  http.emit('listening');
  return http;
}

function toProblem(error: Error): Problem {
  const code = 'code' in error ? error.code : undefined;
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

function formatClosingReply({ status, body }: Problem): string {
  const head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\ncontent-type: application/problem+json`;
  return `${head}\r\ncontent-length: ${Buffer.byteLength(body)}\r\nconnection: close\r\n\r\n${body}`;
}
