import { request } from 'node:http';
import test from 'ava';
import { freePorts } from '../../../free-ports.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { StoreClient } from '../store-client.ts';

const DEEP = '['.repeat(100_000) + ']'.repeat(100_000);

test.serial('a value that could not be stored exactly is refused, over HTTP and gRPC', async (t) => {
  const { address } = await openLoneServer(t);
  const url = `http://${address}/kv/k`;
  const store = new StoreClient(address);
  t.teardown(() => store.close());
  for (const [value, why] of [
    ['9007199254740993', /9007199254740993 does not fit .* write it as a text/],
    ['76561197960287936', /76561197960287936 does not fit/],
    ['[1e400]', /1e400 does not fit/],
    [DEEP, /nested too deeply/],
  ] as const) {
    const { status, body } = await send('PUT', url, `{"value":${value}}`);
    t.is(status, 400);
    t.regex(body, why);
    const refused = (await store.call('Put', { key: 'k', value })) as { status: string; why: string };
    t.is(refused.status, 'INVALID_ARGUMENT');
    t.regex(refused.why, why);
  }
  t.like(await store.call('Put', { key: 'k', value: '1,"value":2' }), { status: 'INVALID_ARGUMENT' });
  t.is(await putBytes(url, Buffer.from('{"value":"é"}', 'latin1')), 400);
  t.is((await send('GET', url)).status, 404);
  t.is((await send('PUT', url, '{"value":"\ufffd é"}')).status, 200);
  t.regex((await send('GET', url)).body, /"\ufffd é"/);
});

test.serial(
  'a node that has not loaded its records refuses a dump, and does not show an empty one',
  async (t) => {
    const { address } = await openLoneServer(t, {
      join: `127.0.0.1:${await freePorts(1)}`,
      joinOnly: true,
      compat: true,
    });
    for (const path of ['/debug/dump', '/debug/dump?limit=1', '/getData'])
      t.is((await send('GET', `http://${address}${path}`)).status, 503, path);
  },
);

test.serial('the deepest value is returned whole, on every version of Node', async (t) => {
  const { address } = await openLoneServer(t);
  const store = new StoreClient(address);
  t.teardown(() => store.close());
  // With an index as the name, even Node 26 serializes by recursion.
  const value = `${'{"0":'.repeat(10_000)}1${'}'.repeat(10_000)}`;
  for (const path of ['kv', 'txn/kv']) {
    const url = `http://${address}/${path}/k`;
    t.is((await send('PUT', url, `{"value":[${value}]}`)).status, 400);
    t.is((await send('PUT', url, `{"value":${value}}`)).status, 200);
    for (const read of [url, `http://${address}/${path}${path === 'kv' ? '?values=true' : ''}`])
      t.true((await send('GET', read)).body.includes(value), read);
  }
  t.true(((await store.call('Get', { key: 'k' })) as { value: string }).value === value);
});

test.serial('a condition that a method does not support is refused, and nothing is written', async (t) => {
  const { address } = await openLoneServer(t);
  const at = (key: string) => `http://${address}/kv/${key}`;
  await send('PUT', at('k'), '{"value":1}');
  const { headers } = await send('GET', at('k'));
  const seen = { 'if-match': String(headers['etag']) };
  const absent = { 'if-none-match': '*' };
  for (const [method, key, condition] of [
    ['DELETE', 'k', absent],
    ['PUT', 'k', { ...seen, ...absent }],
    ['POST', 'new', seen],
    ['POST', 'new', absent],
    ['GET', 'k', seen],
  ] as const) {
    const body = method === 'PUT' || method === 'POST' ? '{"value":2}' : undefined;
    const reply = await send(method, at(key), body, condition);
    t.is(reply.status, 400, method);
    t.regex(reply.body, new RegExp(`${method} (/kv/\\{key\\} )?takes no If-`));
  }
  t.regex((await send('GET', at('k'))).body, /"value":1/);
  t.is((await send('GET', at('new'))).status, 404);
});

function putBytes(url: string, body: Buffer): Promise<number> {
  return new Promise((resolve, reject) => {
    const length = { 'content-length': String(body.length) };
    const sent = request(url, { method: 'PUT', headers: length }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    sent.on('error', reject);
    sent.end(body);
  });
}
