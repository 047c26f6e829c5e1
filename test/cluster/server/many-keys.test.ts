import test, { type ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { type ListOptions, ListRefusedError } from '../../../src/cluster/client/list.ts';
import { listCacheSettings } from './cache-settings.ts';
import { openLoneServer } from './lone-server.ts';
import { StoreClient } from './store-client.ts';

async function openClient(
  t: ExecutionContext,
  settings: Readonly<Record<string, unknown>>,
  keys: readonly string[],
) {
  const { address } = await openLoneServer(t, settings);
  const client = new Client({
    nodes: [address],
    timeoutMs: 60_000,
    cache: { coherence: 'ttl', ttlMs: 60_000 },
  });
  const grpc = new StoreClient(address);
  t.teardown(() => Promise.all([client.close(), grpc.close()]));
  await Promise.all(keys.map((key) => client.put(key, `of ${key}`)));
  const list = async (options: ListOptions) => {
    const entries: string[] = [];
    for await (const { key, value } of client.list(options))
      entries.push(value === undefined ? key : `${value}`);
    return entries;
  };
  return { client, grpc, list };
}

const numbered = (prefix: string, from: number, count: number) =>
  Array.from({ length: count }, (_, index) => `${prefix}${from + index}`);

for (const [name, settings] of listCacheSettings()) {
  test.serial(`the first page names the keys that follow a page of deleted ones, with ${name}`, async (t) => {
    const { client } = await openClient(t, settings, numbered('job-', 100, 120));
    t.is((await client.deletePrefix('job-1')).deleted, 100);
    t.deepEqual((await client.ask('GET', '/kv?prefix=job-')).body, { keys: numbered('job-', 200, 20) });
    t.like((await client.ask('GET', '/kv?prefix=job-&limit=1')).body, { keys: ['job-200'] });
  });

  test.serial(`a listing follows cursors through a range, in either direction, with ${name}`, async (t) => {
    const keys = numbered('k', 100, 300);
    const { list, grpc } = await openClient(t, settings, [...keys, '10', '9', 'l']);
    t.deepEqual(await list({ prefix: 'k' }), keys);
    t.deepEqual(await list({ prefix: 'k', reverse: true }), keys.toReversed());
    t.deepEqual(await list({ start: 'k398', end: 'l' }), ['k398', 'k399']);
    t.deepEqual(await list({ end: 'k101', reverse: true, limit: 2 }), ['k100', '9']);
    t.deepEqual(await list({ end: 'k', values: true }), ['of 10', 'of 9']);
    await t.throwsAsync(list({ start: 'b', end: 'a' }), {
      instanceOf: ListRefusedError,
      message: /swap them/,
    });
    const request = { end: 'k', reverse: true, values: true, limit: 1 };
    const page = (await grpc.call('List', request)) as { readonly cursor: string };
    t.like(page, { entries: [{ key: '9', value: '"of 9"' }] });
    t.like(await grpc.call('List', { ...request, cursor: page.cursor }), { entries: [{ key: '10' }] });
    t.like(await grpc.call('List', { limit: 1_000_000 }), { status: 'INVALID_ARGUMENT' });
  });

  test.serial(
    `deleting a prefix deletes all its keys and no other, and an empty prefix is refused, with ${name}`,
    async (t) => {
      const { client, grpc, list } = await openClient(t, settings, [
        ...numbered('a/', 0, 300),
        ...numbered('b/', 0, 150),
        'a',
        'c/1',
      ]);
      t.is((await client.get('a/1')).status, 200);
      t.like(await client.deletePrefix('a/'), { status: 200, deleted: 300, body: { deleted: 300 } });
      t.is((await client.get('a/1')).status, 404, 'the cache has forgotten it');
      t.deepEqual((await client.ask('DELETE', '/kv?prefix=b/')).body, { status: 'success', deleted: 150 });
      t.is(
        String(((await grpc.call('DeletePrefix', { prefix: 'c/' })) as { deleted: unknown }).deleted),
        '1',
      );
      t.like(await t.throwsAsync(client.ask('DELETE', '/kv')), { status: 400 });
      t.like(await t.throwsAsync(client.deletePrefix('')), { status: 400, outcome: 'failed' });
      t.like(await grpc.call('DeletePrefix', {}), { status: 'INVALID_ARGUMENT' });
      t.like(await grpc.call('Delete', {}), { status: 'INVALID_ARGUMENT', why: 'the key is empty' });
      t.deepEqual(await list({}), ['a']);
    },
  );
}

test.serial('the response to a write has the version that a read then finds', async (t) => {
  const { client, grpc } = await openClient(t, {}, []);
  const writes = [
    () => client.create('k', 1),
    () => client.put('k', 2),
    () => client.put('k', 3, { level: 'linearizable' }),
    () => client.put('k', 4, { etag: '*' }),
    () => grpc.call('Put', { key: 'k', value: '5' }),
  ];
  for (const write of writes) {
    const { version } = (await write()) as { readonly version: string };
    t.regex(version, /^\d+@/);
    t.like(await grpc.call('Get', { key: 'k' }), { version });
  }
  t.regex((await client.delete('k')).version ?? '', /^\d+@/);
});

test.serial('a write can keep the expiry of the value that it replaces', async (t) => {
  const { client, grpc } = await openClient(t, {}, []);
  await client.put('k', 1, { ttlMs: 600_000 });
  const { expires, etag } = await client.get('k');
  t.truthy(expires);
  await client.put('k', 2, { keepTtl: true, etag });
  await client.put('k', 3, { keepTtl: true });
  await grpc.call('Put', { key: 'k', value: '4', keepTtl: true });
  t.like(await client.get('k'), { expires, body: { value: 4 } });
  await client.put('new', 1, { keepTtl: true });
  t.like(await client.get('new'), { status: 200, expires: undefined });
  t.like(await t.throwsAsync(client.put('k', 5, { keepTtl: true, ttlMs: 1 })), { status: 400 });
});
