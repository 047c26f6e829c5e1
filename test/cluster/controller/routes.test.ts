import { once } from 'node:events';
import { connect } from 'node:net';
import test from 'ava';
import { send } from '../server/clients.ts';
import { TestCluster } from '../server/running.ts';

const WRITER = { authorization: 'Bearer writes' };
const READER = { authorization: 'Bearer reads' };
let cluster: TestCluster;

test.before(async () => {
  cluster = await TestCluster.start(2, ['--replicas', '2', '--token', 'writes', '--read-token', 'reads']);
});

test.after.always(async () => {
  await cluster?.stop();
});

const request = (method: string, path: string, body?: string, headers = {}) =>
  send(method, `${cluster.controller}${path}`, body, { ...WRITER, ...headers });

/** The part of an operation of OpenAPI that is compared with the server. */
interface Operation {
  readonly operationId: string;
  readonly security?: readonly object[];
  readonly responses: Readonly<Record<string, { readonly content?: object }>>;
}

async function listOperations(origin: string) {
  const { body } = await send('GET', `${origin}/openapi.json`, undefined, READER);
  const { paths } = JSON.parse(body) as { paths: Record<string, Record<string, Operation>> };
  return Object.entries(paths).flatMap(([template, { parameters: _, ...methods }]) =>
    Object.entries(methods).map(([method, operation]) => ({
      method: method.toUpperCase(),
      url: origin + template.replace('{key}', 'nothing').replace('{id}', method === 'get' ? '1' : '99'),
      operation,
    })),
  );
}

for (const server of ['node', 'controller'] as const) {
  const getOrigin = () => (server === 'node' ? `http://${cluster.node(1)}` : cluster.controller);
  /** Requests that would change the cluster of the other tests. */
  const changingPath = server === 'node' ? '/cluster/leave' : '/cluster/nodes';

  test.serial(`each route of a ${server} replies as its OpenAPI description says`, async (t) => {
    const operations = await listOperations(getOrigin());
    t.true(operations.length > 20);
    t.is(new Set(operations.map(({ operation }) => operation.operationId)).size, operations.length);
    for (const { method, url, operation } of operations) {
      if (method === 'POST' && url.endsWith(changingPath)) continue;
      const body = method.startsWith('P') ? '{"value":1}' : null;
      const reply = await fetch(url, { method, body, headers: WRITER });
      await reply.body?.cancel();
      const [type = ''] = String(reply.headers.get('content-type')).split(';');
      t.true(
        type in (operation.responses[reply.status]?.content ?? {}),
        `${method} ${url}: ${reply.status} ${type}`,
      );
    }
  });

  test.serial(`each route of a ${server} needs the token that its OpenAPI description names`, async (t) => {
    for (const { method, url, operation } of await listOperations(getOrigin())) {
      const isPublic = operation.security?.length === 0;
      t.is((await send(method, url)).status, isPublic ? 200 : 401, `${method} ${url}`);
      t.is('401' in operation.responses, !isPublic);
      t.is('403' in operation.responses, method !== 'GET');
      if (method !== 'GET')
        t.is((await send(method, url, undefined, READER)).status, 403, `${method} ${url}`);
    }
  });
}

test.serial(
  'the controller replies to HEAD as to GET, and to OPTIONS with the methods of a path',
  async (t) => {
    await request('PUT', '/kv/head', '{"value":1}');
    for (const path of ['/kv/head', '/kv', '/status']) {
      const { body } = await request('GET', path);
      const headers = { 'content-length': String(body.length) };
      t.like(
        await request('HEAD', path, undefined, { 'sec-fetch-site': 'cross-site' }),
        { status: 200, headers },
        path,
      );
    }
    t.like(await request('OPTIONS', '/status'), { status: 204, headers: { allow: 'GET, HEAD, OPTIONS' } });
  },
);

test.serial('a request through the controller keeps its conditions, and its reply the ETag', async (t) => {
  const { etag } = (await request('PUT', '/kv/conditional', '{"value":1}')).headers;
  t.like(await request('GET', '/kv/conditional', undefined, { 'if-none-match': etag }), { status: 304 });
  t.like(await request('PUT', '/kv/conditional', '{"value":2}', { 'if-match': etag }), { status: 200 });
  t.like(await request('PUT', '/kv/conditional', '{"value":3}', { 'if-match': etag }), { status: 412 });
  t.like(await request('PUT', '/kv/conditional', '{"value":4}', { 'if-none-match': '*' }), { status: 412 });
  t.like(await request('DELETE', '/kv/conditional', undefined, { 'if-match': etag }), { status: 412 });
  t.regex((await request('GET', '/kv/conditional')).body, /"value":2/);
});

test.serial('a request for a key may name the whole URL of the controller, as proxies do', async (t) => {
  await request('PUT', '/kv/whole', '{"value":1}');
  const { host, hostname, port } = new URL(cluster.controller);
  const socket = connect(Number(port), hostname);
  t.teardown(() => socket.destroy());
  socket.write(
    `GET http://${host}/kv/whole HTTP/1.1\r\nhost: ${host}\r\nauthorization: Bearer reads\r\n\r\n`,
  );
  const [reply] = await once(socket, 'data');
  t.regex(String(reply), /^HTTP\/1\.1 200 OK/);
});
