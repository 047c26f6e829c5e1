import type { ServerResponse } from 'node:http';

/**
 * Heartbeats let clients detect a dead connection: after missing a few, they reconnect to another node (see
 * `client/connections.ts`).
 */
const HEARTBEAT_INTERVAL_MS = 2_000;

/** A line that begins with a colon is a comment, which clients ignore. */
const EMPTY_COMMENT = ':\n\n';

/**
 * Starts a server-sent events response (WHATWG HTML, §9.2) and sends heartbeats until it closes. A HEAD
 * request gets only the headers.
 * @param onClosed called once when the stream closes; never for HEAD
 */
export function startEventStream(response: ServerResponse, onClosed: () => void): void {
  response.writeHead(200, {
    'content-type': 'text/event-stream',
    'cache-control': 'no-store',
    // Tell nginx not to buffer the events.
    'x-accel-buffering': 'no',
  });
  if (response.req.method === 'HEAD') return void response.end();
  response.flushHeaders();
  const heartbeat = setInterval(() => {
    // An ended response stays open until the client has read it, and must not be written to.
    if (!response.writableEnded && !response.writableNeedDrain) response.write(EMPTY_COMMENT);
  }, HEARTBEAT_INTERVAL_MS);
  response.once('close', () => {
    clearInterval(heartbeat);
    onClosed();
  });
}
