import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { Connections } from '../../../src/cluster/client/connections.ts';
import { UnansweredError, UnreachableError } from '../../../src/cluster/client/errors.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { measureWaiting } from '../../waiting-time.ts';
import { writeCertificate } from '../server/certificate.ts';
import { listen, send, toRefusal } from '../server/clients.ts';
import { openLoneServer } from '../server/lone-server.ts';

/** An unresponsive node: it accepts connections, but never replies. */
async function openUnresponsiveNode(t: ExecutionContext): Promise<string> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => {}));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

type Reply = (response: ServerResponse) => void;

/** A node that sends these replies to requests for keys, one after the other, and then repeats the last one. */
function openNode(t: ExecutionContext, ...nodeReplies: readonly Reply[]): Promise<string> {
  let requestCount = 0;
  return listen(t, ({ url = '' }, response) => {
    if (!url.startsWith('/kv/')) return void response.writeHead(404).end();
    nodeReplies[Math.min(requestCount, nodeReplies.length - 1)]?.(response);
    requestCount += 1;
  });
}

const refuse =
  (outcome: 'failed' | 'unknown'): Reply =>
  (response) =>
    void response.writeHead(503, { 'content-type': 'application/json' }).end(JSON.stringify({ outcome }));
const hangUp: Reply = (response) => void response.destroy();
/** An address where no node listens. */
const UNREACHABLE = '127.0.0.1:1';

function openClient(t: ExecutionContext, nodes: readonly string[], timeoutMs: number): Client {
  const client = new Client({ nodes, timeoutMs });
  t.teardown(() => client.close());
  return client;
}

test('a write that may have happened at one node has an unknown result, whatever other nodes reply', async (t) => {
  const create = async (...answers: readonly Reply[]) => {
    const nodes = answers.length === 0 ? [] : [await openNode(t, ...answers)];
    return openClient(t, [...nodes, UNREACHABLE], 2_000)
      .create('key', 1)
      .catch(toRefusal);
  };
  await Promise.all([
    create(refuse('unknown'), refuse('failed')).then(({ body }) => t.deepEqual(body, { outcome: 'unknown' })),
    t.throwsAsync(create(hangUp, refuse('failed')), { instanceOf: UnansweredError }),
    t.throwsAsync(create(), { instanceOf: UnreachableError }),
  ]);
});

test('a refusal of a repeated write does not hide that it may have happened', async (t) => {
  const reply =
    (status: number, body: object = { title: 'Refused' }): Reply =>
    (response) =>
      void response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  const remove = async (...answers: readonly Reply[]) =>
    openClient(t, [await openNode(t, ...answers)], 60_000)
      .delete('key', { level: 'cas' })
      .catch(toRefusal);
  for (const status of [401, 404, 413, 501, 507]) {
    t.like(await remove(refuse('unknown'), reply(status)), { status: 503, outcome: 'unknown' });
    await t.throwsAsync(remove(hangUp, reply(status)), { instanceOf: UnansweredError });
    t.like(await remove(refuse('failed'), reply(status)), { status });
  }
  for (const status of [200, 404, 409, 412, 422])
    t.like(await remove(refuse('unknown'), reply(status, { found: false })), { status });
});

test('a read waits for nodes that take long to report a missing quorum', async (t) => {
  const late: Reply = (response) => void setTimeout(() => refuse('failed')(response), 1_300);
  const nodes = await Promise.all([late, late, late].map((answer) => openNode(t, answer)));
  t.like(await t.throwsAsync(openClient(t, nodes, 4_000).get('key')), {
    status: 503,
    body: { outcome: 'failed' },
  });
});

test('a request that never got a connection was not sent', async (t) => {
  const address = await openUnresponsiveNode(t);
  const connections = new Connections({ token: undefined, ca: undefined, connections: 1 });
  const put = (ms: number) =>
    connections.send({
      method: 'PUT',
      path: '/kv/key',
      headers: {},
      body: '1',
      address,
      deadline: performance.now() + ms,
    });
  const [first, second] = await Promise.all([put(2_000), put(300)]);
  t.is(first.kind, 'unanswered');
  t.is(second.kind, 'not-sent');
  await connections.close();
});

test('an untrusted certificate is reported, and nothing is sent', async (t) => {
  const folder = temporaryFolder(t);
  const { cert, key } = writeCertificate(folder);
  let requests = 0;
  const server = createSecureServer({ cert: readFileSync(cert), key: readFileSync(key) }, () => {
    requests += 1;
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => server.close());
  const node = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const other = readFileSync(writeCertificate(folder).cert, 'utf8');
  const client = new Client({ nodes: [node], ca: other, timeoutMs: 2_000 });
  t.teardown(() => client.close());
  await t.throwsAsync(client.put('key', 1), { instanceOf: UnreachableError, message: /cannot be trusted/ });
  await t.throwsAsync(client.watch({ key: 'key' }).next(), { message: /cannot be trusted/ });
  t.is(requests, 0);
});

test('the timeout of an operation includes the search for the owner of its key', async (t) => {
  const nodes = await Promise.all([1, 2, 3, 4].map(() => openUnresponsiveNode(t)));
  const waitedMs = await measureWaiting(
    async () => await t.throwsAsync(openClient(t, nodes, 700).put('key', 1), { instanceOf: UnansweredError }),
  );
  t.true(waitedMs < 1_400, `${waitedMs} ms`);
});

test('a value that JSON cannot represent is refused and not sent', async (t) => {
  const client = openClient(t, [UNREACHABLE], 400);
  await t.throwsAsync(client.put('key', 10n), { instanceOf: TypeError });
  for (const value of [Number.NaN, [{ most: Number.POSITIVE_INFINITY }]])
    await t.throwsAsync(client.put('key', value), { instanceOf: TypeError, message: /as a text, '\w+'/ });
  await t.throwsAsync(client.put('key', [null, 'null']), { instanceOf: UnreachableError });
});

test('a read is sent to another node if one is unresponsive; a write has an unknown result', async (t) => {
  const [sleeper, { address }] = await Promise.all([openUnresponsiveNode(t), openLoneServer(t)]);
  const writer = new Client({ nodes: [address], timeoutMs: 60_000 });
  const client = new Client({ nodes: [sleeper, address], timeoutMs: 60_000 });
  const hasty = new Client({ nodes: [sleeper], timeoutMs: 500 });
  t.teardown(() => Promise.all([writer, client, hasty].map((opened) => opened.close())));
  t.is((await writer.put('key', 'value')).status, 200);
  t.like((await client.get('key')).body, { found: true, value: 'value' });
  await t.throwsAsync(hasty.put('key', 'another'), {
    instanceOf: UnansweredError,
    message: /may have happened/,
  });
});

test('an idempotent request is repeated at another node at once, and any other goes there from the next request on', async (t) => {
  const tell: Reply = (response) => {
    const { 'idempotency-repeated': repeated = 'false' } = response.req.headers;
    response.writeHead(200, { 'content-type': 'application/json' }).end(String(repeated));
  };
  const nodes = [await openUnresponsiveNode(t), await openNode(t, tell)];
  const [writer, lister] = [openClient(t, nodes, 500), openClient(t, nodes, 60_000)];
  await Promise.all([
    openClient(t, nodes, 60_000)
      .create('key', 1)
      .then(({ body }) => t.true(body)),
    openClient(t, nodes, 60_000)
      .put('key', 1, { level: 'cas' })
      .then(({ body }) => t.true(body)),
    openClient(t, nodes, 60_000)
      .delete('key', { etag: '"1"' })
      .then(({ body }) => t.true(body)),
    t.throwsAsync(writer.put('key', 1), { instanceOf: UnansweredError }),
    lister.ask('GET', '/kv/').then(({ body }) => t.false(body)),
  ]);
  t.like(await writer.put('key', 1), { status: 200, address: nodes[1] });
  t.like(await lister.ask('POST', '/kv/'), { status: 200, address: nodes[1] });
});

test('a read with a short timeout also gets its reply from the next node', async (t) => {
  const good = await openNode(t, (response) =>
    response.writeHead(200, { 'content-type': 'application/json' }).end('{"found":true,"value":1}'),
  );
  const nodes = [await openUnresponsiveNode(t), good];
  const found = await Promise.all([1, 2, 3, 4].map(() => openClient(t, nodes, 1_500).get('key')));
  t.deepEqual(
    found.map(({ status }) => status),
    [200, 200, 200, 200],
  );
});

test('a write is marked as repeated only after an attempt that may have taken effect', async (t) => {
  const json = { 'content-type': 'application/json' };
  const tell: Reply = (response) =>
    void response.writeHead(200, json).end(response.req.headers['idempotency-repeated']);
  const isMarkedAfter = async (...failures: readonly Reply[]) =>
    (await openClient(t, [await openNode(t, ...failures, tell)], 60_000).create('key', 1)).body;
  t.false(
    await isMarkedAfter(refuse('failed'), (response) =>
      response.writeHead(503, json).end('{"title":"Not ready"}'),
    ),
  );
  t.true(await isMarkedAfter(refuse('unknown'), refuse('failed')));
  t.true(await isMarkedAfter(hangUp));
  t.true(await isMarkedAfter((response) => response.writeHead(503).end('a proxy has lost its connection')));
});

test.serial('a write is not retried once the store has forgotten whether it happened', async (t) => {
  const { address } = await openLoneServer(t);
  // A plain write erases what the key remembers.
  await openClient(t, [address], 60_000).put('key', 'old');
  let forwardedCount = 0;
  const forward: Reply = async (response) => {
    forwardedCount += 1;
    const { url, headers } = response.req;
    const { status, body } = await send(
      'PUT',
      `http://${address}${url}`,
      '{"value":1}',
      headers as Record<string, string>,
    );
    response.writeHead(status, { 'content-type': 'application/json' }).end(body);
  };
  const client = openClient(t, [await openNode(t, hangUp, forward)], 60_000);
  t.like(await t.throwsAsync(client.put('key', 1, { level: 'cas' })), {
    status: 503,
    body: { outcome: 'unknown', forgotten: true },
  });
  t.is(forwardedCount, 1);
});
