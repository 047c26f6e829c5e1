import test from 'ava';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { StoreClient } from '../store-client.ts';

const AGAIN = { 'idempotency-repeated': 'true' };

test.serial(
  'a repeated write with ETag and Idempotency-Key happens once, even if it has changed the ETag',
  async (t) => {
    const { address } = await openLoneServer(t);
    const url = `http://${address}/kv/k`;
    await send('POST', url, '{"value":1}');
    const named = async (name: string) => {
      const { headers } = await send('GET', url);
      return { 'if-match': String(headers['etag']), 'idempotency-key': name };
    };
    const put = await named('the-first-put');
    const replies = [
      await send('PUT', url, '{"value":2}', put),
      await send('PUT', url, '{"value":2}', { ...put, ...AGAIN }),
      await send('PUT', url, '{"value":3}', { ...put, 'idempotency-key': 'another-put' }),
    ];
    t.regex((await send('GET', url)).body, /"value":2/);
    const end = await named('the-only-end');
    replies.push(await send('DELETE', url, undefined, end));
    replies.push(await send('DELETE', url, undefined, { ...end, ...AGAIN }));
    replies.push(await send('DELETE', url, undefined, { ...end, 'idempotency-key': 'another-end' }));
    t.deepEqual(
      replies.map(({ status }) => status),
      [200, 200, 412, 200, 200, 404],
    );
  },
);

test.serial(
  'an Idempotency-Key is refused where a write could happen twice nevertheless, over HTTP and gRPC',
  async (t) => {
    const { address } = await openLoneServer(t);
    const store = new StoreClient(address);
    t.teardown(() => store.close());
    const name = { 'idempotency-key': 'some-write' };
    const put = (query: string, headers: Readonly<Record<string, string>>) =>
      send('PUT', `http://${address}/kv/k${query}`, '{"value":1}', headers);
    const refused = await put('', name);
    t.is(refused.status, 400);
    t.regex(refused.body, /use level=cas/);
    t.is((await put('?level=linearizable', { ...name, ...AGAIN })).status, 400);
    t.is((await put('?level=cas', name)).status, 200);
    t.is((await put('', { ...name, 'idempotency-repeated': 'false' })).status, 200);
    t.is((await send('GET', `http://${address}/kv/k`, undefined, name)).status, 200);

    const write = { key: 'k', value: '2', idempotencyKey: 'a-call-of-grpc' };
    t.like(await store.call('Put', write), { status: 'INVALID_ARGUMENT' });
    t.like(await store.call('Put', { ...write, level: 'CAS' }), { replicas: 1 });
    await store.call('Put', { key: 'k', value: '3', level: 'CAS' });
    t.like(await store.call('Put', { ...write, level: 'CAS', idempotencyRepeated: true }), { replicas: 1 });
    t.like(await store.call('Get', { key: 'k' }), { value: '3' });
  },
);

test.serial('a different write with a used Idempotency-Key gets 422 and does not happen', async (t) => {
  const { address } = await openLoneServer(t);
  const store = new StoreClient(address);
  t.teardown(() => store.close());
  const url = `http://${address}/kv/k`;
  const named = { 'idempotency-key': 'one-creation' };
  t.is((await send('POST', url, '{"value":1}', named)).status, 201);
  t.is((await send('PUT', `${url}?level=cas`, '{"value":"since"}')).status, 200);
  const others = [
    await send('POST', url, '{"value":2}', named),
    await send('POST', url, '{"value":2}', { ...named, ...AGAIN }),
    await send('POST', `${url}?ttl_ms=60000`, '{"value":1}', named),
    await send('PUT', `${url}?level=cas`, '{"value":2}', named),
    await send('PUT', url, '{"value":2}', { ...named, ...AGAIN, 'if-match': '"any"' }),
    await send('DELETE', `${url}?level=cas`, undefined, named),
  ];
  t.deepEqual(
    others.map(({ status, headers }) => [status, headers['etag']]),
    others.map(() => [422, undefined]),
  );
  t.regex(others[0]?.body ?? '', /send it with a new one/);
  const write = { key: 'k', value: '2', level: 'CAS', idempotencyKey: 'one-creation' };
  t.like(await store.call('Put', write), { status: 'INVALID_ARGUMENT' });
  t.is((await send('POST', url, '{ "value": 1 }', { ...named, ...AGAIN })).status, 201);
  t.regex((await send('GET', url)).body, /"value":"since"/);
});
