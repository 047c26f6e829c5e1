import type { ServerResponse } from 'node:http';

/** A client that misses a few heartbeats reconnects to another node (see `cluster/client/connections.ts`). */
const HEARTBEAT_INTERVAL_MS = 2_000;

/** A line that begins with a colon is a comment, which clients ignore. */
const EMPTY_COMMENT = ':\n\n';

/**
 * Starts a server-sent events response (WHATWG HTML, §9.2) and sends heartbeats until it closes.
 * @returns whether events may follow; false for a HEAD request, which gets only the headers
 */
export function startEventStream(response: ServerResponse): boolean {
  response.writeHead(200, {
    'content-type': 'text/event-stream',
    'cache-control': 'no-store',
    // Tell nginx not to buffer the events.
    'x-accel-buffering': 'no',
  });
  if (response.req.method === 'HEAD') {
    response.end();
    return false;
  }
  response.flushHeaders();
  const heartbeat = setInterval(() => {
    // An ended response stays open until the client has read it, and must not be written to.
    if (!response.writableEnded && !response.writableNeedDrain) response.write(EMPTY_COMMENT);
  }, HEARTBEAT_INTERVAL_MS);
  response.once('close', () => clearInterval(heartbeat));
  return true;
}
