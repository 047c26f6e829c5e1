import test, { type ExecutionContext } from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { key } from '../../../src/base/model/ids.ts';
import { Client } from '../../../src/cluster/client/client.ts';
import { TIMERS } from '../../../src/store/node/timer.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';
import { StoreClient } from './store-client.ts';

function openClient(t: ExecutionContext, nodes: readonly string[]): Client {
  const client = new Client({ nodes, timeoutMs: 60_000 });
  t.teardown(() => client.close());
  return client;
}

/** Starts a watch, and collects its events as `key=value`, `key deleted` and `reached`. */
function follow(client: Client, prefix: string, after?: string) {
  const events: string[] = [];
  const positions: string[] = [];
  const onReached = (position: string) => {
    events.push('reached');
    positions.push(position);
  };
  void (async () => {
    for await (const { key, value, isDeleted } of client.watch({ prefix }, { after, onReached }))
      events.push(isDeleted ? `${key} deleted` : `${key}=${value}`);
  })();
  const sees = (event: string) =>
    until(`${event} in ${events}`, async () => events.includes(event) || undefined);
  return { events, positions, sees };
}

async function openThree(t: ExecutionContext) {
  const first = await openLoneServer(t, { replicas: 3 });
  const joining = { replicas: 3, join: first.address };
  const servers = [first, await openLoneServer(t, joining), await openLoneServer(t, joining)];
  await until(
    'three owners',
    async () => servers.every(({ node }) => node.core?.epoch?.owners.length === 3) || undefined,
  );
  return servers;
}

test('a watch sends reached after the existing values, also if there are none', async (t) => {
  const client = openClient(t, [(await openLoneServer(t)).address]);
  // Exactly two full replies of the member, after which it has nothing more to say.
  await Promise.all(Array.from({ length: 128 }, (_, index) => client.put(`full-${index}`, 1)));
  for (const [prefix, count] of [
    ['full-', 128],
    ['empty-', 0],
  ] as const) {
    const watch = follow(client, prefix);
    await watch.sees('reached');
    t.is(watch.events.indexOf('reached'), count);
  }
});

test('a lone node reports a deletion to a watch that resumes after two rounds of anti-entropy', async (t) => {
  const { address, node } = await openLoneServer(t);
  const client = openClient(t, [address]);
  await client.put('cfg', 1);
  const before = follow(client, 'cfg');
  await before.sees('reached');
  await client.delete('cfg');
  const core = must(node.core, 'a node');
  const step = core.step.bind(core);
  let rounds = 0;
  core.step = (input, effects) => {
    if (input.kind === 'elapsed' && input.timer === TIMERS.compare) rounds += 1;
    step(input, effects);
  };
  await until('two rounds', async () => rounds >= 2 || undefined);
  const resumed = follow(client, 'cfg', before.positions[0]);
  await resumed.sees('reached');
  t.deepEqual(resumed.events, ['cfg deleted', 'reached']);
});

test('a watcher learns that a value has expired while the primary of its key is down', async (t) => {
  const servers = await openThree(t);
  const primaryId = servers[0]?.node.core?.getReplicas(key('service'))[0];
  const survivors = servers.filter(({ node }) => node.id !== primaryId).map(({ address }) => address);
  const client = openClient(t, survivors);
  await servers.find(({ node }) => node.id === primaryId)?.close();
  const watch = follow(client, 'service');
  await watch.sees('reached');
  t.is((await client.put('service', 'up', { ttlMs: 2_000 })).status, 200);
  t.true(await watch.sees('service deleted'));
});

test('a node that is cut off ends and refuses watches, and the client continues at another', async (t) => {
  const servers = await openThree(t);
  const [cutOff, ...others] = servers;
  if (cutOff === undefined) return t.fail();
  const watch = follow(
    openClient(
      t,
      servers.map(({ address }) => address),
    ),
    'primary',
  );
  const grpc = new StoreClient(cutOff.address);
  t.teardown(() => grpc.close());
  const grpcEnd = t.throwsAsync(
    async () => {
      for await (const event of grpc.watch({ prefix: 'other' })) t.true('reached' in event);
    },
    { message: /UNAVAILABLE.*can reach only 0 of the 2/ },
  );
  await until('both watches', async () => cutOff.node.watchers.count === 2 || undefined);
  // It neither dials nor accepts peers any more, but still serves clients.
  cutOff.node.mesh.accept = (call) => void call.end();
  cutOff.node.mesh.stop();
  const path = `http://${others[0]?.address}/kv/primary`;
  await until(
    'a write',
    async () => (await send('PUT', path, '{"value":"new"}')).status === 200 || undefined,
  );
  await watch.sees('primary=new');
  await grpcEnd;
  t.like(await send('GET', `http://${cutOff.address}/watch`), { status: 503 });
});

test('a node with a capacity keeps no more tombstones than values', async (t) => {
  const { address } = await openLoneServer(t, { capacity: '5', operationTimeoutMs: 2_000 });
  const client = openClient(t, [address]);
  for (let index = 0; index < 100; index += 1) {
    await client.put(`page-${index}`, 1);
    await client.delete(`page-${index}`);
  }
  await until('few records', async () => {
    const { body } = await client.ask('GET', '/status');
    return (body as { readonly keys: number }).keys === 5 || undefined;
  });
  t.is((await client.get('page-0')).status, 404);
});
