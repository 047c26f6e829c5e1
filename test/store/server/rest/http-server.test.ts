import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { createHttpServer } from '../../../../src/store/server/rest/http-server.ts';

const IDLE_MS = 1_500;
/** Larger than the buffers of both ends of a connection. */
const BODY = 'x'.repeat(16 * 2 ** 20);

// Serial: if another test blocks this process for longer than a connection may be idle, the client looks stalled.
test.serial('a stalled or unused connection is closed, but not a slow reader or a quiet response', (t) =>
  Promise.all([takeSlowly(t), takeNothing(t), waitQuietly(t)]),
);

async function takeSlowly(t: ExecutionContext) {
  const { client, server } = await request(t, '/large');
  let taken = 0;
  // Hundreds of parts, so that reading takes longer than a connection may be idle.
  client.on('data', (part: Buffer) => {
    taken += part.length;
    client.pause();
    setTimeout(() => client.resume(), IDLE_MS / 100);
  });
  await once(client, 'close');
  t.true(taken > BODY.length, `cut off after ${taken} bytes`);
  t.true(server.destroyed);
}

async function takeNothing(t: ExecutionContext) {
  const { client, server } = await request(t, '/large');
  await once(server, 'close');
  t.true(client.bytesRead < BODY.length);
}

async function waitQuietly(t: ExecutionContext) {
  const { client } = await request(t, '/quiet');
  let text = '';
  for await (const part of client) {
    text += part;
    if (text.includes('news')) break;
  }
  t.regex(text, /news/);
}

/** Sends a request, and returns both ends of its connection. */
async function request(t: ExecutionContext, path: string) {
  const http = createHttpServer(60_000, undefined, IDLE_MS).on('request', async ({ url }, response) => {
    if (url === '/large') return void response.end(BODY);
    response.flushHeaders();
    await sleep(2.5 * IDLE_MS);
    response.write('news');
  });
  const listener = createServer((socket) => http.emit('connection', socket)).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1').on('error', () => {});
  t.teardown(() => {
    client.destroy();
    listener.close();
    http.close();
  });
  const [server] = (await once(listener, 'connection')) as [Socket];
  client.write(`GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`);
  return { client, server };
}
