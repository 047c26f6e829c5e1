// Turns two functions into the HTTP server that a workload calls by default: PUT /key and GET /key.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

/**
 * `put(key, value)` must return only when the value is meant to be durable, since the response acknowledges it.
 * `read(key)` returns the value, or undefined if the key has none. Both may be async, and throw on any other problem.
 */
export function serve({ put, read }) {
  async function handle(request) {
    const key = request.url.slice(1);
    if (request.method === 'PUT') {
      await put(key, await text(request));
      return [200, ''];
    }
    const value = await read(key);
    return value === undefined ? [404, ''] : [200, value];
  }

  createServer(async (request, response) => {
    const [status, body] = await handle(request).catch((error) => {
      console.error(error.message);
      return [500, 'error'];
    });
    response.writeHead(status).end(body);
  }).listen(8000);
}
