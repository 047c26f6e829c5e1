import type { ExecutionContext } from 'ava';
import test from 'ava';
import { RESERVED_PREFIX } from '../../../../src/base/model/reserved-keys.ts';
import { Client } from '../../../../src/cluster/client/client.ts';
import { until } from '../../../until.ts';
import { openLoneServer } from '../lone-server.ts';
import { StoreClient } from '../store-client.ts';

type Body = Record<string, unknown> & { rev: string; token: number; detail: string; cursor?: string };

async function open(t: ExecutionContext, settings: Readonly<Record<string, unknown>> = {}) {
  const { address } = await openLoneServer(t, settings);
  const request = async (
    method: string,
    path: string,
    body?: unknown,
    headers: Record<string, string> = {},
  ) => {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const response = await fetch(`http://${address}${path}`, { method, headers, body: text ?? null });
    return { status: response.status, body: (await response.json()) as Body };
  };
  await until('a ready node', async () =>
    (await request('GET', '/ready')).status === 200 ? true : undefined,
  );
  const client = new Client({ nodes: [address], timeoutMs: 60_000 });
  t.teardown(() => client.close());
  return {
    address,
    request,
    client,
    txn: (body: unknown, headers = {}) => request('POST', '/txn', body, headers),
  };
}

test.serial('a transaction reads before it writes, and changes nothing if a check fails', async (t) => {
  const { txn, request } = await open(t);
  const put = [
    { key: 'a', value: 1 },
    { key: '__proto__', value: null },
  ];
  const first = await txn({ check: [{ key: 'a', rev: null }], read: ['a'], put });
  const { rev } = first.body;
  t.deepEqual(first, { status: 200, body: { read: { a: null }, rev } } as never);
  const refused = await txn({
    check: [
      { key: 'a', rev },
      { key: '__proto__', rev: null },
    ],
    delete: ['a'],
  });
  t.like(refused, { status: 409, body: { check: { key: '__proto__', rev: null } } });
  const second = await txn({ check: [{ key: 'a', rev }], read: ['a', '__proto__'], delete: ['a'] });
  t.deepEqual(Object.entries(second.body['read'] as object), [
    ['a', { value: 1, rev }],
    ['__proto__', { value: null, rev }],
  ]);
  t.is((await request('GET', '/txn/kv/a')).status, 404);
});

test.serial('a repeated transaction happens once, and a repeated conflict stays one', async (t) => {
  const { txn, request } = await open(t);
  const create = {
    check: [{ key: 'b', rev: null }],
    put: [
      { key: 'a', value: 1 },
      { key: 'b', value: 1 },
    ],
  };
  const { rev } = (await txn(create, { 'idempotency-key': 'first-key' })).body;
  t.is((await txn(create, { 'idempotency-key': 'second-key' })).status, 409);
  await txn({ delete: ['a', 'b'] });
  t.deepEqual((await txn(create, { 'idempotency-key': 'first-key' })).body, { rev, repeated: true } as never);
  t.is((await txn(create, { 'idempotency-key': 'second-key' })).status, 409);
  t.is((await txn({ delete: ['a'] }, { 'idempotency-key': 'first-key' })).status, 422);
  t.deepEqual((await request('GET', '/txn/kv')).body['entries'], []);
  for (let nth = 0; nth < 64; nth += 1)
    await txn({ delete: ['a'] }, { 'idempotency-key': `later-key-${nth}` });
  const stalled = await txn(create, { 'idempotency-key': 'first-key', 'idempotency-repeated': 'false' });
  t.deepEqual(stalled.body, { rev, repeated: true } as never);
  t.is((await txn(create, { 'idempotency-key': 'third-key', 'idempotency-repeated': 'true' })).status, 200);
});

test.serial('a bad request is refused with what to do', async (t) => {
  const { txn, request } = await open(t);
  const keys = Array.from({ length: 65 }, (_, index) => `k${index}`);
  const large = 'x'.repeat(526_000);
  for (const [body, status, detail] of [
    ['{', 400, /not valid JSON/],
    [[], 400, /allowed: an object/],
    [{}, 400, /empty/],
    [{ write: [] }, 400, /write is unknown; allowed: .*check, read, put, delete/],
    [{ put: [{ key: 'a' }] }, 400, /put.0.value is missing/],
    [{ check: [{ key: 'a' }] }, 400, /check.0 is invalid; allowed: .*rev/],
    [
      { check: [{ lock: 'a', token: '17' }] },
      400,
      /check.0.token is invalid: it is a text; .*without quotes/,
    ],
    [{ put: [{ key: 'a', value: 1, ttl_ms: '5' }] }, 400, /put.0.ttl_ms is invalid: it is a text/],
    [{ put: [{ key: 'a', value: 1, ttl_ms: 0 }] }, 400, /ttl_ms is invalid/],
    ['{"put":[{"key":"a","value":12345678901234567890}]}', 400, /does not fit/],
    [{ put: [{ key: 'a', value: 1 }], delete: ['a'] }, 400, /written twice/],
    [{ read: [''] }, 400, /key is empty/],
    [{ read: ['k'.repeat(1_025)] }, 414, /1024 bytes/],
    [{ read: keys }, 400, /65 keys.*up to 64/],
    [
      {
        put: [
          { key: 'a', value: large },
          { key: 'b', value: large },
        ],
      },
      413,
      /split the transaction/,
    ],
  ] as const) {
    const response = await txn(body);
    t.is(response.status, status, response.body.detail);
    t.regex(response.body.detail, detail);
  }
  t.is((await txn({ put: keys.slice(1).map((key) => ({ key, value: 'x'.repeat(16_000) })) })).status, 200);
  t.regex((await request('POST', '/locks/a', {})).body.detail, /holder is missing/);
  t.regex((await request('PUT', '/locks/a')).body.detail, /send the token/);
});

test.serial('single keys are written with conditions, and listed in full pages', async (t) => {
  const { request } = await open(t);
  const { rev } = (await request('PUT', '/txn/kv/p/1', { value: 1 }, { 'if-none-match': '*' })).body;
  t.is((await request('PUT', '/txn/kv/p/1', { value: 2 }, { 'if-none-match': '*' })).status, 412);
  t.is((await request('PUT', '/txn/kv/p/1', { value: 2 }, { 'if-match': `"${rev}"` })).status, 200);
  t.is((await request('DELETE', '/txn/kv/p/1', undefined, { 'if-match': rev })).status, 412);
  for (const key of ['p/2', 'p/3', 'p/4', 'q']) await request('PUT', `/txn/kv/${key}`, { value: key });
  t.is(
    (await request('DELETE', '/txn/kv/p/2', undefined, { 'idempotency-key': 'leaves-a-receipt' })).status,
    200,
  );
  t.is((await request('DELETE', '/txn/kv/p/2')).status, 404);
  const page = (await request('GET', '/txn/kv?prefix=p/&limit=2')).body;
  t.like(page['entries'], [{ key: 'p/1', value: 2 }, { key: 'p/3' }]);
  const last = (await request('GET', `/txn/kv?prefix=p/&limit=2&cursor=${page.cursor}`)).body;
  t.like(last, { entries: [{ key: 'p/4' }], cursor: undefined });
});

test.serial('plain keys, listings, watches and dumps know nothing of transactions and locks', async (t) => {
  const { txn, request, client } = await open(t);
  await txn({ put: [{ key: 'a', value: 'transaction' }] });
  await request('POST', '/locks/a', { holder: 'me' });
  const keys = ['a', 'txn/a', RESERVED_PREFIX.slice(1)];
  for (const key of keys) t.is((await client.create(key, 'plain')).status, 201);
  t.deepEqual((await request('GET', '/kv')).body, { keys } as never);
  t.deepEqual(Object.keys((await request('GET', '/debug/dump')).body['data'] as object), keys);
  t.like((await request('GET', '/txn/kv/a')).body, { value: 'transaction' });
  t.like(await t.throwsAsync(client.put(`${RESERVED_PREFIX}txn/a`, 1)), { status: 414 });
  t.is((await request('GET', `/kv?prefix=${encodeURIComponent(RESERVED_PREFIX)}`)).status, 400);
  const watched: string[] = [];
  for await (const { key } of client.watch({ prefix: '' })) if (watched.push(key) === keys.length) break;
  t.deepEqual(watched.sort(), keys);
  t.deepEqual((await request('GET', '/kv?reverse=true')).body['keys'], keys.toReversed());
  await client.deletePrefix(RESERVED_PREFIX.slice(1));
  t.like((await request('GET', '/txn/kv/a')).body, { value: 'transaction' });
});

test.serial(
  'a watch reports committed values and their expiry, and nothing of reads and aborts',
  async (t) => {
    const { client } = await open(t);
    const { rev } = (await client.txn({ put: [{ key: 'a', value: 1 }] })).body as Body;
    const changes = client.watchTxn({ prefix: 'a' });
    t.like((await changes.next()).value, { key: 'a', value: 1, rev });
    await client.txn({ read: ['a', 'b'] });
    await client.txn({ check: [{ key: 'b', rev: 'other' }], put: [{ key: 'a', value: 'never' }] });
    await client.txn({ put: [{ key: 'a', value: 2, ttl_ms: 1_500 }] });
    t.like((await changes.next()).value, { key: 'a', value: 2 });
    t.like((await changes.next()).value, { key: 'a', isDeleted: true });
  },
);

test.serial(
  'a lock has one holder, ends after its lease, and fences the writes of earlier holders',
  async (t) => {
    const { request, txn } = await open(t);
    const once = { 'idempotency-key': 'acquisition-1' };
    const { token } = (await request('POST', '/locks/door', { holder: 'ann', value: [1] }, once)).body;
    t.is((await request('POST', '/locks/door', { holder: 'ann', value: [1] }, once)).body.token, token);
    t.like(await request('POST', '/locks/door', { holder: 'ann' }), {
      status: 409,
      body: { lock: { holder: 'ann', token } },
    });
    t.is((await request('PUT', '/locks/door', { token, value: [2] })).status, 200);
    t.like((await request('GET', '/locks')).body['locks'], [
      { name: 'door', value: [2], token, ttl_ms: 10_000 },
    ]);
    t.is((await txn({ check: [{ lock: 'door', token }], put: [{ key: 'a', value: 1 }] })).status, 200);
    t.is((await request('DELETE', `/locks/door?token=${token}`)).status, 200);
    t.deepEqual(await request('GET', '/locks/door'), { status: 404, body: { held: false } } as never);

    const sentAt = performance.now();
    const second = (await request('POST', '/locks/door', { holder: 'bob', ttl_ms: 300 })).body.token;
    const third = (await request('POST', '/locks/door', { holder: 'cy', wait_ms: 30_000 })).body.token;
    t.true(performance.now() - sentAt >= 300);
    t.true(token < second && second < third);
    t.is(
      (await txn({ check: [{ lock: 'door', token: second }], put: [{ key: 'a', value: 2 }] })).status,
      409,
    );
    for (const method of ['PUT', 'DELETE'])
      t.is((await request(method, '/locks/door', { token: second })).status, 409);
  },
);

test.serial(
  'commits wait for a backup, and an abandoned backup holds them back only for a while',
  async (t) => {
    const { request, txn } = await open(t, { operationTimeoutMs: 600 });
    await request('POST', '/txn?timeout_ms=30000', {
      put: [
        { key: 'a', value: 1 },
        { key: 'b', value: 1 },
      ],
    });
    const { backup, cursor } = (await request('POST', '/txn/backup?limit=1&timeout_ms=30000')).body;
    t.like(await request('POST', '/txn?timeout_ms=100', { delete: ['b'] }), {
      status: 503,
      body: { outcome: 'failed' },
    });
    t.is((await txn({ read: ['a', 'b'] })).status, 200);
    t.is((await request('POST', '/txn?timeout_ms=30000', { delete: ['a', 'b'] })).status, 200);
    t.is((await request('POST', `/txn/backup?backup=${backup}&cursor=${cursor}`)).status, 409);
  },
);

test.serial(
  'a node without memory refuses transactions that add data, and commits those that delete',
  async (t) => {
    const { txn } = await open(t, { maxMemory: '1MB' });
    let [count, status] = [0, 200];
    for (; status === 200; count += 1)
      ({ status } = await txn({ put: [{ key: `k${count}`, value: 'x'.repeat(10_000) }] }));
    t.is(status, 507);
    t.is((await txn({ delete: ['k0', 'k1'] })).status, 200);
  },
);

test.serial('a cluster that evicts values refuses transactions and locks', async (t) => {
  const { request, txn } = await open(t, { capacity: '100' });
  for (const { status, body } of [
    await txn({ read: ['a'] }),
    await request('POST', '/locks/a', { holder: 'me' }),
  ]) {
    t.is(status, 501);
    t.regex(body.detail, /without --capacity/);
  }
});

test.serial('gRPC has transactions, locks and their watches, behind the token', async (t) => {
  const token = 'a-token-that-is-long-enough';
  const { address } = await open(t, { token });
  const [grpc, stranger] = [
    new StoreClient(address, { service: 'Atomic', token }),
    new StoreClient(address, { service: 'Atomic' }),
  ];
  t.teardown(() => [grpc, stranger].map((client) => client.close()) && undefined);
  t.like(await stranger.call('Transact', { reads: ['a'] }), { status: 'UNAUTHENTICATED' });
  const create = { checks: [{ key: 'a' }], puts: [{ key: 'a', value: '{"n":1}' }] };
  const { rev } = (await grpc.call('Transact', create)) as Body;
  t.like(await grpc.call('Transact', create), { committed: false, failedCheck: { key: 'a' } });
  const entry = { key: 'a', value: '{"n":1}', rev };
  t.like(await grpc.call('Transact', { checks: [{ key: 'a', rev }], reads: ['a', 'b'] }), {
    committed: true,
    reads: [entry],
  });
  t.like(await grpc.call('List', { prefix: 'a' }), { entries: [entry] });
  t.like(await grpc.call('Transact', { puts: [{ key: 'a', value: '1,"key":"b"' }] }), {
    status: 'INVALID_ARGUMENT',
  });

  const granted = (await grpc.call('Acquire', { name: 'x/y', holder: 'ann', ttlMs: 60_000 })) as Body;
  const lock = { name: 'x/y', token: granted.token };
  t.like(await grpc.call('Acquire', { name: 'x/y', holder: 'bob' }), {
    heldBy: { holder: 'ann', ttlMs: 60_000 },
  });
  t.deepEqual(await grpc.call('Renew', { ...lock, value: '7' }), {});
  t.like(await grpc.call('GetLock', { name: 'x/y' }), { lock: { holder: 'ann', value: '7' } });
  for (const [selection, first] of [
    [{ lock: 'x/y' }, { held: { holder: 'ann' } }],
    [{ prefix: '' }, { changed: entry }],
  ] as const)
    for await (const event of grpc.watch(selection)) {
      if ('reached' in event) continue;
      t.like(event, first);
      break;
    }
  t.deepEqual(await grpc.call('Release', lock), {});
  t.like(await grpc.call('Renew', lock), { status: 'FAILED_PRECONDITION' });
});
