import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import type { CacheOptions } from '../../../src/cluster/client/cache.ts';
import { Client } from '../../../src/cluster/client/client.ts';
import { until } from '../../until.ts';
import { send } from '../server/clients.ts';
import { openLoneServer } from '../server/lone-server.ts';

const LONG_MS = 600_000;

/**
 * A client with a cache, another one without, and the number of requests for the key that the first one has
 * sent.
 */
function openClients(t: ExecutionContext, nodes: readonly string[], key: string, cache: CacheOptions) {
  const [reader, other] = [new Client({ nodes, cache }), new Client({ nodes, timeoutMs: 60_000 })];
  t.teardown(() => Promise.all([reader.close(), other.close()]));
  let count = 0;
  const countRequest = (message: unknown) => {
    const { method, path } = (message as { request: { method: string; path: string } }).request;
    if (method === 'GET' && path.startsWith(`/kv/${key}`)) count += 1;
  };
  subscribe('undici:request:create', countRequest);
  t.teardown(() => void unsubscribe('undici:request:create', countRequest));
  const read = async (): Promise<unknown> => ((await reader.get(key)).body as { value?: unknown }).value;
  const requests = () => {
    const counted = count;
    count = 0;
    return counted;
  };
  /** Reads until the cache replies without a request, and resets the number of requests. */
  const warmUp = async () => {
    await until('a copy that is told', async () => {
      const before = reader.cacheStats?.hits ?? 0;
      await read();
      return (reader.cacheStats?.hits ?? 0) > before ? true : undefined;
    });
    requests();
  };
  return { reader, other, read, requests, warm: warmUp };
}

test('ttl: a copy is returned without a request until its time to live has passed', async (t) => {
  const { address } = await openLoneServer(t);
  const patient = openClients(t, [address], 'patient', { coherence: 'ttl', ttlMs: LONG_MS });
  await patient.other.put('patient', 1);
  t.is(await patient.read(), 1);
  await patient.other.put('patient', 2);
  for (let nth = 0; nth < 9; nth += 1) t.is(await patient.read(), 1);
  t.is(patient.requests(), 1);
  t.like(patient.reader.cacheStats, { hits: 9, confirmed: 0, misses: 1, entries: 1 });

  const ttlMs = 50;
  const hasty = openClients(t, [address], 'hasty', { coherence: 'ttl', ttlMs });
  for (let value = 0; value < 5; value += 1) {
    await hasty.other.put('hasty', value);
    const written = performance.now();
    for (;;) {
      const begun = performance.now();
      if ((await hasty.read()) === value) break;
      t.true(begun - written < ttlMs);
    }
  }
});

test('validate: every read sends a request and is up to date, and an unchanged value is not transferred again', async (t) => {
  const { address } = await openLoneServer(t);
  const { other, read, requests, reader } = openClients(t, [address], 'checked', { coherence: 'validate' });
  for (let value = 1; value <= 3; value += 1) {
    await other.put('checked', value);
    for (let nth = 0; nth < 3; nth += 1) t.is(await read(), value);
  }
  t.is(requests(), 9);
  t.like(reader.cacheStats, { hits: 0, confirmed: 6, misses: 3 });
  await other.delete('checked');
  t.is(await read(), undefined);
});

test('invalidate: a copy is returned until its key changes, which costs one request', async (t) => {
  const { address } = await openLoneServer(t);
  const cache = { coherence: 'invalidate', ttlMs: LONG_MS } as const;
  const { other, read, requests, warm: warmUp } = openClients(t, [address], 'dropped', cache);
  await other.put('dropped', 1);
  await warmUp();
  for (let value = 2; value <= 4; value += 1) {
    await other.put('dropped', value);
    await until('the change', async () => ((await read()) === value ? true : undefined));
    for (let nth = 0; nth < 9; nth += 1) t.is(await read(), value);
    t.is(requests(), 1);
  }
});

test('update: a changed value arrives without a request, with an ETag that can be used for a conditional write', async (t) => {
  const { address } = await openLoneServer(t);
  const cache = { coherence: 'update', ttlMs: LONG_MS } as const;
  const { reader, other, read, requests, warm: warmUp } = openClients(t, [address], 'replaced', cache);
  await other.put('replaced', 1);
  await warmUp();
  for (let value = 2; value <= 4; value += 1) {
    await other.put('replaced', value);
    await until('the change', async () => ((await read()) === value ? true : undefined));
  }
  t.is(requests(), 0);
  const { etag = '' } = await reader.get('replaced');
  t.is((await reader.put('replaced', 5, { etag })).status, 200);
  t.is(await read(), 5);
  await other.delete('replaced');
  await until('its end', async () => ((await read()) === undefined ? true : undefined));
});

test('when a watch ends, its copies are dropped, and it continues at another node; copies with a time to live remain', async (t) => {
  const first = await openLoneServer(t, { replicas: 3 });
  const joining = { join: [first.address], replicas: undefined };
  const [second, third] = [await openLoneServer(t, joining), await openLoneServer(t, joining)];
  const cache = { coherence: 'invalidate', ttlMs: LONG_MS } as const;
  const heard = openClients(t, [second.address], 'moving', cache);
  const aged = openClients(t, [second.address], 'moving', { coherence: 'ttl', ttlMs: LONG_MS });
  await until('three members', async () => {
    const { body } = await heard.other.ask('GET', '/ring');
    const { members, pending } = body as { members: readonly object[]; pending: unknown };
    return members.length === 3 && pending === null ? true : undefined;
  });
  await heard.other.put('moving', 1);
  await heard.warm();
  t.is(await aged.read(), 1);
  await second.close();
  await heard.warm();
  // Sent to a node that stays up: a write to one that is about to stop would have an unknown result.
  t.is((await send('PUT', `http://${first.address}/kv/moving`, '{"value":2}')).status, 200);
  await until('the change', async () => ((await heard.read()) === 2 ? true : undefined));
  await Promise.all([first.close(), third.close()]);
  await until('the end of trust', () =>
    heard.read().then(
      () => undefined,
      () => true,
    ),
  );
  t.is(await aged.read(), 1);
});

for (const coherence of ['ttl', 'invalidate', 'update'] as const)
  test(`${coherence}: a client reads its own writes, whatever it reads concurrently`, async (t) => {
    const { address } = await openLoneServer(t);
    const { reader, read } = openClients(t, [address], 'own', { coherence, ttlMs: LONG_MS });
    const noise: Promise<unknown>[] = [];
    for (let value = 0; value < 50; value += 1) {
      noise.push(read(), read());
      const written = reader.put('own', value);
      noise.push(read());
      await written;
      noise.push(read());
      t.is(await read(), value);
      t.is(await read(), value);
    }
    await Promise.all(noise);
    t.true((reader.cacheStats?.hits ?? 0) > 0);
  });
