import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mock } from 'node:test';
import test, { type ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { Connections } from '../../../src/cluster/client/connections.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { listen as listenWith, send } from '../server/clients.ts';
import { openLoneServer } from '../server/lone-server.ts';

function connect(t: ExecutionContext, address: string): Client {
  const client = new Client({ nodes: [address], timeoutMs: 30_000 });
  t.teardown(() => client.close());
  return client;
}

/** Stands for a node that gives one response to every request. */
async function listen(t: ExecutionContext, body: object): Promise<string> {
  const server = createServer((_, response) =>
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body)),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const readLayout = async (address: string): Promise<object> =>
  JSON.parse((await send('GET', `http://${address}/ring/arcs`)).body);

test.serial('a client avoids an advertised address of another cluster, of any version', async (t) => {
  for (const advertise of [(await openLoneServer(t)).address, await listen(t, { status: 'alive' })]) {
    const address = `127.0.0.1:${await freePorts(1)}`;
    await openLoneServer(t, { listen: address, advertise });
    t.like(await connect(t, address).put('k', 1), { status: 200, address });
  }
});

test.serial('a client uses a discovered address until another cluster takes it', async (t) => {
  const { address, close } = await openLoneServer(t);
  await send('GET', `http://${address}/kv/k`);
  const given = await listen(t, await readLayout(address));
  const client = connect(t, given);
  t.like(await client.put('k', 1), { status: 200, address });
  await close();
  await openLoneServer(t, { listen: address });
  await send('GET', `http://${address}/kv/k`);
  t.like(await client.put('k', 2), { address: given });
  t.like(await send('GET', `http://${address}/kv/k`), { status: 404 });
});

test.serial('a client stays with its given address if the node there names no cluster', async (t) => {
  const layout = { hash_seed: 1, addresses: [await listen(t, {})], away: [], tokens: [0], owners: [0] };
  const address = await listen(t, layout);
  t.like(await connect(t, address).put('k', 1), { address });
});

test.serial(
  'a client stays with its cluster, and says so if another one takes its given address',
  async (t) => {
    const warnings = mock.method(process, 'emitWarning', () => {});
    t.teardown(() => warnings.mock.restore());
    const { address, close } = await openLoneServer(t);
    const client = connect(t, address);
    await client.put('k', 1);
    await close();
    await openLoneServer(t, { listen: address });
    await send('GET', `http://${address}/kv/k`);
    const refusal = { name: 'UnreachableError', advice: 'otherCluster', outcome: 'failed' };
    t.like(await t.throwsAsync(client.get('k'), { message: /belongs to another cluster/ }), refusal);
    t.like(await t.throwsAsync(client.put('k', 2)), refusal);
    t.is(warnings.mock.callCount(), 1);
    t.like(await connect(t, address).get('k'), { status: 404 });
  },
);

test.serial('the first cluster ID ends earlier connections to another cluster', async (t) => {
  const warnings = mock.method(process, 'emitWarning', () => {});
  t.teardown(() => warnings.mock.restore());
  const [ours, other] = [await listen(t, { cluster_id: 'ours' }), await listen(t, { cluster_id: 'other' })];
  const connections = new Connections({
    nodes: [ours, other],
    token: undefined,
    ca: undefined,
    connections: 1,
  });
  t.teardown(() => connections.close());
  const attempt = {
    method: 'GET',
    path: '/',
    headers: {},
    body: undefined,
    deadline: performance.now() + 60_000,
  };
  t.like(await connections.send({ ...attempt, address: other }), { kind: 'answered' });
  t.true(connections.guard?.meetCluster(ours, 'ours'));
  await until('the warning', async () => warnings.mock.calls[0]);
  t.like(await connections.send({ ...attempt, address: other }), { kind: 'not-sent' });
  t.like(await connections.open(other, '/watch'), { kind: 'unanswered' });
  t.like(await connections.send({ ...attempt, address: ours }), { kind: 'answered' });
  t.false(connections.guard?.meetCluster(other, 'other'));
});

test.serial('connections that open together share their check', async (t) => {
  let checkCount = 0;
  const address = await listenWith(t, ({ url }, response) => {
    if (url === '/health') checkCount += 1;
    response.end('{"cluster_id":"ours"}');
  });
  const connections = new Connections({ nodes: [], token: undefined, ca: undefined, connections: 1 });
  t.teardown(() => connections.close());
  connections.guard?.meetCluster(address, 'ours');
  const streams = await Promise.all(Array.from({ length: 20 }, () => connections.open(address, '/watch')));
  t.true(streams.every(({ kind }) => kind === 'opened'));
  t.true(checkCount >= 1 && checkCount < 10, `${checkCount} checks`);
});
