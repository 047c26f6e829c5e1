import type { Server } from 'node:http';
import { createServer, STATUS_CODES } from 'node:http';
import { LIMITS } from '../limits.ts';
import { Problem } from './problem.ts';

/**
 * An HTTP server that does not listen, but is passed connections.
 * @param options.requestTimeoutMs a connection whose request stalls for this long is closed
 */
export function createHttpServer(options: {
  readonly keepAliveMs: number;
  readonly requestTimeoutMs: number;
}): Server {
  const { keepAliveMs, requestTimeoutMs } = options;
  const http = createServer({
    maxHeaderSize: LIMITS.headBytes,
    keepAliveTimeout: keepAliveMs,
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
