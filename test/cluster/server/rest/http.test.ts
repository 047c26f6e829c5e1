import { once } from 'node:events';
import { connect } from 'node:net';
import { gzipSync } from 'node:zlib';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { openLoneServer } from '../lone-server.ts';

async function open(t: ExecutionContext, settings = {}) {
  const { address } = await openLoneServer(t, settings);
  return (method: string, path: string, more: RequestInit = {}) =>
    fetch(`http://${address}${path}`, { method, ...more });
}

test('every path that supports GET supports HEAD, which replies without a body', async (t) => {
  const request = await open(t);
  await request('PUT', '/kv/k', { body: '{"value":1}' });
  for (const path of [
    '/kv/k',
    '/kv',
    '/kv?key=k',
    '/status',
    '/ring',
    '/health',
    '/metrics',
    '/watch?key=k',
  ]) {
    const [get, head] = [
      path.startsWith('/watch') ? undefined : await request('GET', path),
      await request('HEAD', path),
    ];
    t.is(head.status, 200, path);
    t.is(await head.text(), '', path);
    if (get !== undefined) t.is(head.headers.get('content-type'), get.headers.get('content-type'), path);
    await get?.text();
  }
});

test('an unsupported method is refused with the list of supported methods', async (t) => {
  const request = await open(t);
  for (const [method, path, allowed] of [
    ['PATCH', '/kv/k', 'GET, HEAD, PUT, POST, DELETE, OPTIONS'],
    ['DELETE', '/status', 'GET, HEAD, OPTIONS'],
    ['GET', '/cluster/leave', 'POST, OPTIONS'],
    ['POST', '/watch', 'GET, HEAD, OPTIONS'],
  ] as const) {
    const refused = await request(method, path);
    t.is(refused.status, 405, path);
    t.is(refused.headers.get('allow'), allowed);
    await refused.text();
    const options = await request('OPTIONS', path);
    t.is(options.status, 204);
    t.is(options.headers.get('allow'), allowed);
  }
  t.is((await request('GET', '/nowhere')).status, 404);
  t.is((await request('OPTIONS', '/nowhere')).status, 404);
});

test('a request without a token, or with one of too few rights, gets the expected scheme', async (t) => {
  const request = await open(t, { token: 'writes', readToken: 'reads' });
  t.is((await request('GET', '/kv/k')).headers.get('www-authenticate'), 'Bearer realm="orrery"');
  const reader = { headers: { authorization: 'Bearer reads' }, body: '{"value":1}' };
  const refused = await request('PUT', '/kv/k', reader);
  t.is(refused.status, 403);
  t.regex(refused.headers.get('www-authenticate') ?? '', /error="insufficient_scope"/);
});

test('the scheme of a token may be written in any case, and the token only as it is', async (t) => {
  const request = await open(t, { token: 'secret' });
  const getStatus = async (authorization: string) =>
    (await request('GET', '/kv/k', { headers: { authorization } })).status;
  t.is(await getStatus('bearer secret'), 404);
  t.is(await getStatus('Bearer SECRET'), 401);
  t.is(await getStatus('secret'), 401);
});

test('an empty key is refused as such', async (t) => {
  const request = await open(t);
  t.like(await (await request('DELETE', '/kv/')).json(), { status: 400, detail: 'the key is empty' });
});

test('caches must revalidate every reply, and proxies must not buffer a watch', async (t) => {
  const request = await open(t);
  await request('PUT', '/kv/k', { body: '{"value":1}' });
  for (const path of ['/kv/k', '/kv/none', '/status'])
    t.is((await request('GET', path)).headers.get('cache-control'), 'no-cache', path);
  const watch = await request('GET', '/watch?key=k');
  t.is(watch.headers.get('x-accel-buffering'), 'no');
  await watch.body?.cancel();
});

test('a body may be compressed, up to the same limit', async (t) => {
  const request = await open(t, { maxValueBytes: 1_000 });
  const put = (body: string | Buffer, encoding: string) =>
    request('PUT', '/kv/k', {
      body: new Uint8Array(Buffer.from(body)),
      headers: { 'content-encoding': encoding },
    });
  t.is((await put(gzipSync('{"value":"ü"}'), 'gzip')).status, 200);
  t.like(await (await request('GET', '/kv/k')).json(), { value: 'ü' });
  t.is((await put(gzipSync(`{"value":"${'a'.repeat(100_000)}"}`), 'gzip')).status, 413);
  t.is((await put('{"value":1}', 'gzip')).status, 400);
  const unknown = await put('{"value":1}', 'zebra');
  t.is(unknown.status, 415);
  t.is(unknown.headers.get('accept-encoding'), 'gzip, deflate, br');
});

test('a request may name the whole URL, as proxies do', async (t) => {
  const { address } = await openLoneServer(t);
  const [host = '', port] = address.split(':');
  const socket = connect(Number(port), host);
  t.teardown(() => socket.destroy());
  socket.write(`GET http://${address}/health?a=1 HTTP/1.1\r\nhost: ${address}\r\nconnection: close\r\n\r\n`);
  const [answer] = await once(socket, 'data');
  t.regex(String(answer), /^HTTP\/1\.1 200 OK/);
});

test('a number that no node can have is no such node', async (t) => {
  const request = await open(t);
  for (const number of [0, 9_999_999_999])
    t.like(await (await request('DELETE', `/cluster/nodes/${number}`)).json(), {
      status: 404,
      title: 'No such node',
    });
});

test('names of object properties are refused as query parameters', async (t) => {
  const request = await open(t);
  for (const query of ['toString', 'constructor', 'dead=maybe', 'force=true'])
    t.is((await request('DELETE', `/cluster/nodes/7?${query}`)).status, 400, query);
  t.is((await request('DELETE', '/cluster/nodes/7?force=true&dead=true')).status, 404);
});
