import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import test, { type ExecutionContext } from 'ava';
import { createHttpServer } from '../../../../src/cluster/server/rest/http-server.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { writeCertificate } from '../certificate.ts';

type Transport = 'tcp' | 'tls';

const IDLE_MS = 1_500;
/** Larger than the buffers of both ends of a connection. */
const BODY = 'x'.repeat(16 * 2 ** 20);

// Serial: if another test blocks this process for longer than a connection may be idle, the client looks stalled.
test.serial('a stalled or unused connection is closed, but not a slow reader or a quiet response', (t) =>
  Promise.all([
    takeSlowly(t, 'tcp'),
    takeSlowly(t, 'tls'),
    takeNothing(t, 'tcp'),
    takeNothing(t, 'tls'),
    waitQuietly(t),
  ]),
);

async function takeSlowly(t: ExecutionContext, transport: Transport) {
  const { client, server } = await request(t, '/large', transport);
  let taken = 0;
  // Reading takes four times as long as a connection may be idle.
  client.on('data', (part: Buffer) => {
    taken += part.length;
    client.pause();
    setTimeout(() => client.resume(), (4 * IDLE_MS * part.length) / BODY.length);
  });
  await once(client, 'close');
  t.true(taken > BODY.length, `${transport}: cut off after ${taken} bytes`);
  t.true(server.destroyed);
}

async function takeNothing(t: ExecutionContext, transport: Transport) {
  const { client, server } = await request(t, '/large', transport);
  await once(server, 'close');
  t.true(client.bytesRead < BODY.length);
}

async function waitQuietly(t: ExecutionContext) {
  const { client } = await request(t, '/quiet', 'tcp');
  let text = '';
  for await (const part of client) {
    text += part;
    if (text.includes('news')) break;
  }
  t.regex(text, /news/);
}

/** Sends a request, and returns both ends of its connection. */
async function request(t: ExecutionContext, path: string, transport: Transport) {
  const http = createHttpServer(60_000, undefined, IDLE_MS).on('request', async ({ url }, response) => {
    if (url === '/large') return void response.end(BODY);
    response.flushHeaders();
    await sleep(2.5 * IDLE_MS);
    response.write('news');
  });
  const files = writeCertificate(temporaryFolder(t));
  const [cert, key] = [readFileSync(files.cert), readFileSync(files.key)];
  const accept = (socket: Socket) => http.emit('connection', socket);
  const listener = transport === 'tls' ? createTlsServer({ cert, key }, accept) : createServer(accept);
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const target = { host: '127.0.0.1', port: (listener.address() as AddressInfo).port };
  const client: Socket = transport === 'tls' ? connectTls({ ...target, ca: cert }) : connect(target);
  client.on('error', () => {});
  t.teardown(() => {
    client.destroy();
    listener.close();
    http.close();
  });
  const [server] = (await once(http, 'connection')) as [Socket];
  client.write(`GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`);
  return { client, server };
}
