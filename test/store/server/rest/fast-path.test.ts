import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { AccessControl } from '../../../../src/store/server/rest/access-control.ts';
import { createFastPath } from '../../../../src/store/server/rest/fast-path.ts';
import type { KvRoutes } from '../../../../src/store/server/rest/kv.ts';
import type { ResponseWriter } from '../../../../src/store/server/rest/reply.ts';
import { Tokens } from '../../../../src/store/server/tokens.ts';

const IDLE_MS = 2_000;
/** Larger than the buffers of both ends of a connection. */
const BODY = 'x'.repeat(16 * 2 ** 20);

// Serial: if another test blocks this process for longer than a connection may be idle, the client looks
// stalled.
test.serial('a slow client gets all of a large reply, and idle or stalled connections are closed', (t) =>
  Promise.all([takeSlowly(t), takeNothing(t)]),
);

async function takeSlowly(t: ExecutionContext): Promise<void> {
  const { client } = await askForBody(t);
  let taken = 0;
  // Hundreds of parts, so that reading takes longer than a connection may be idle.
  client.on('data', (part: Buffer) => {
    taken += part.length;
    client.pause();
    setTimeout(() => client.resume(), IDLE_MS / 100);
  });
  while (taken < BODY.length && !client.closed) await wait(10);
  t.true(taken >= BODY.length, `cut off after ${taken} bytes`);
}

async function takeNothing(t: ExecutionContext): Promise<void> {
  const { client, server } = await askForBody(t);
  client.pause();
  await once(server, 'close');
  const idle = await open(t);
  await once(idle.server, 'close');
  t.true(server.destroyed && idle.server.destroyed);
}

async function askForBody(t: ExecutionContext) {
  const both = await open(t);
  both.client.write('GET /kv/k HTTP/1.1\r\nhost: localhost\r\n\r\n');
  return both;
}

/** Both ends of a connection to a fast path that always replies with the same body. */
async function open(t: ExecutionContext): Promise<{ readonly client: Socket; readonly server: Socket }> {
  const kv = {
    handle: (_: unknown, response: ResponseWriter) => {
      response.writeHead(200, ['content-length', `${BODY.length}`]);
      response.end(BODY);
    },
  } as unknown as KvRoutes;
  const accessControl = new AccessControl(new Tokens({}));
  const ignore = (): void => {};
  const lane = createFastPath({
    kv,
    accessControl,
    recordRequest: ignore,
    reportError: ignore,
    idleMs: IDLE_MS,
    handOff: ignore,
  });
  const listener = createServer(lane).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1').on('error', ignore);
  t.teardown(() => {
    client.destroy();
    listener.close();
  });
  const [server] = (await once(listener, 'connection')) as [Socket];
  return { client, server };
}
