import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { Client, type ClientOptions } from '../../../src/cluster/client/client.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { openLoneServer, openReplicas } from '../server/lone-server.ts';

function connect(
  t: ExecutionContext,
  { address }: { address: string },
  options: Partial<ClientOptions> = {},
): Client {
  const client = new Client({ nodes: [address], timeoutMs: 30_000, ...options });
  t.teardown(() => client.close());
  return client;
}

const readMetrics = async (client: Client) => String((await client.ask('GET', '/metrics')).body);
const waitForWaiters = (client: Client, count: number) =>
  until(
    `${count} waiters`,
    async () => (await readMetrics(client)).includes(`orrery_lock_waiters ${count}\n`) || undefined,
  );

test.serial('an argument that would be lost throws, and nothing is stored', async (t) => {
  const client = connect(t, await openLoneServer(t));
  const calls: readonly [RegExp, (client: Client) => Promise<unknown>][] = [
    [/value of put has the type Set in 'tags'/, (client) => client.put('k', { tags: new Set() })],
    [
      /value of tx.put has the type Promise.*await/,
      (client) => client.transact((tx) => tx.put('k', [sleep(0)])),
    ],
    [/type Invalid Date/, (client) => client.create('k', new Date(Number.NaN))],
    [/key of get has the type Object/, (client) => client.get({} as never)],
    [/put has no option ttl; allowed: .*ttlMs/, (client) => client.put('k', 1, { ttl: 100 } as never)],
    [/lock has no option wait;/, (client) => client.lock('l', () => {}, { wait: 0 } as never)],
    [/etag of put is undefined: use create/, (client) => client.put('k', 1, { etag: undefined })],
    [/etag of delete is undefined/, (client) => client.delete('k', { etag: undefined })],
    [/request of txn has the type Map/, (client) => client.txn({ put: [{ key: 'k', value: new Map() }] })],
  ];
  for (const [message, call] of calls) await t.throwsAsync(call(client), { instanceOf: TypeError, message });
  t.like(await client.get('k'), { status: 404 });
  t.like(await client.put('k', { at: new Date(), unset: undefined }), { status: 200 });
});

test.serial('a value is stored as it was at the call', async (t) => {
  const client = connect(t, await openLoneServer(t));
  const value = [1];
  const calls = [client.put('k', value), client.campaign('l', value)];
  value.push(2);
  await Promise.all(calls);
  await client.transact((tx) => {
    tx.put('k', value);
    value.push(3);
  });
  t.deepEqual((await client.get('k')).body?.value, [1]);
  t.deepEqual((await client.observe('l').next()).value?.value, [1]);
  t.deepEqual(await client.transact((tx) => tx.get('k')), [1, 2]);
});

test.serial('a function that only reads ends although its keys change during every attempt', async (t) => {
  const client = connect(t, await openLoneServer(t));
  let value = 0;
  const seen = await client.transact(async (tx) => {
    const a = await tx.get('a');
    value += 1;
    await client.txn({ put: ['a', 'b'].map((key) => ({ key, value })) });
    return [a, await tx.get('b')];
  });
  t.deepEqual(seen, [1, 1]);
  t.regex(
    await readMetrics(client),
    /orrery_transaction_requests_total\{operation="transact",result="conflict"\} 1\n/,
  );
});

test.serial(
  'waiters take no pooled connection, and close ends them and releases after the callback',
  async (t) => {
    const server = await openLoneServer(t);
    const [client, other] = [connect(t, server, { connections: 1 }), connect(t, server)];
    const leader = await client.campaign('primary', null);
    const holding = client.lock('door', async (lease) => {
      await once(lease.signal, 'abort');
      await sleep(100);
      return (await other.ask('GET', '/locks/door')).status;
    });
    await until('a holder', async () => (await other.ask('GET', '/locks/door')).status === 200 || undefined);
    const waits = [1, 2, 3].map(() =>
      t.throwsAsync(
        client.lock('door', () => t.fail()),
        { message: /client is closed/ },
      ),
    );
    await waitForWaiters(client, 3);
    await leader.update('renewed');
    await Promise.all([client.close(), ...waits]);
    t.is(await holding, 200);
    t.true(leader.signal.aborted);
    t.deepEqual((await other.ask('GET', '/locks')).body, { locks: [] });
  },
);

test.serial('a standby outlives a restart of the store', async (t) => {
  const settings = { data: temporaryFolder(t), listen: `127.0.0.1:${await freePorts(1)}` };
  const server = await openLoneServer(t, settings);
  const leader = await connect(t, server).campaign('primary', 'a', { ttlMs: 600_000 });
  const standby = connect(t, server).campaign('primary', 'b');
  await waitForWaiters(connect(t, server), 1);
  await server.close();
  await sleep(300);
  await openLoneServer(t, settings);
  await leader.release();
  t.true((await standby).token > leader.token);
});

test.serial('a slow request stays at a node that shows that it is ready', async (t) => {
  let requestCount = 0;
  const listen = async () => {
    const server = createServer(({ url }, response) => {
      if (url === '/ring/arcs') response.statusCode = 404;
      if (url === '/txn') requestCount += 1;
      setTimeout(() => response.end(), url === '/txn' ? 1_500 : 0);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    t.teardown(() => void server.close());
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  const address = await listen();
  const client = connect(t, { address }, { nodes: [address, await listen()] });
  t.like(await client.txn({ delete: ['a'] }), { status: 200, address });
  t.is(requestCount, 1);
});

test.serial('a client that only lists discovers the other nodes, and outlives its own', async (t) => {
  const [first] = await openReplicas(t, 3);
  await connect(t, first).put('k', 1);
  const client = connect(t, first);
  const list = async () => (await client.list().next()).value?.key;
  // The ring is fetched beside the first request, so it has arrived after a few more.
  for (let round = 0; round < 10; round += 1) t.is(await list(), 'k');
  await first.close();
  t.is(await until('a listing', () => list().catch(() => undefined)), 'k');
});
