import test from 'ava';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { TestCluster } from './running.ts';

const SIZE = 3;
const CAPACITY = 8;
let cluster: TestCluster;

test.before(async () => {
  cluster = await TestCluster.start(SIZE, [
    ...['--compat', '--storage', 'memory', '--capacity', String(CAPACITY), '--cache', 'lease'],
  ]);
});

test.after.always(async () => {
  await cluster?.stop();
});

const getJson = async (url: string) => {
  const { status, body } = await send('GET', url);
  return { status, body: JSON.parse(body) as Record<string, unknown> };
};

test.serial('older clients write and read through the controller and through any node', async (t) => {
  const set = await getJson(`${cluster.controller}/setkey?key=a%20b&value=first`);
  t.deepEqual(set, { status: 200, body: { status: 'success', key: 'a b' } });
  t.deepEqual((await getJson(`http://${cluster.node(2)}/getKey?key=a%20b`)).body, {
    key: 'a b',
    value: 'first',
  });
  await getJson(`http://${cluster.node(3)}/setKey?key=a%20b&value=second`);
  t.deepEqual((await getJson(`${cluster.controller}/getkey?key=a%20b`)).body, {
    key: 'a b',
    value: 'second',
  });
  t.is((await getJson(`${cluster.controller}/getkey?key=none`)).status, 404);
  t.is((await getJson(`${cluster.controller}/setkey?key=a`)).status, 400);
});

test.serial('older clients can list the workers, and the replicas of keys', async (t) => {
  const { body } = await getJson(`${cluster.controller}/api/slaves`);
  const slaves = body['slaves'] as { slaveId: number; status: string }[];
  t.deepEqual(
    slaves.map(({ slaveId, status }) => [slaveId, status]),
    [1, 2, 3].map((number) => [number, 'online']),
  );
  const held = await getJson(`${cluster.controller}/api/slave/data?slaveId=2`);
  t.deepEqual(Object.keys(held.body['data'] as object), ['a b']);
  t.is((await getJson(`${cluster.controller}/api/slave/data?slaveId=9`)).status, 400);
  const tested = await getJson(`${cluster.controller}/api/testKeys`);
  t.is(Object.keys(tested.body['keys'] as object).length, 10);
});

test.serial(
  'a node at its capacity evicts the least recently used values, counts them, and deletes no key',
  async (t) => {
    for (let index = 0; index < 3 * CAPACITY; index += 1)
      await send('PUT', `http://${cluster.node(1)}/kv/full-${index}`, '{"value":1}');
    for (let number = 1; number <= SIZE; number += 1) {
      const keys = await until('room', async () => {
        const { body } = await getJson(`http://${cluster.node(number)}/getData`);
        const keys = Object.keys(body['data'] as object);
        return keys.length === CAPACITY ? keys : undefined;
      });
      t.true(keys.includes(`full-${3 * CAPACITY - 1}`), keys.join());
      const { body: metrics } = await send('GET', `http://${cluster.node(number)}/metrics`);
      const evicted = /orrery_notes_total\{kind="record-evicted"\} (\d+)/.exec(metrics)?.[1];
      t.true(Number(evicted) >= 2 * CAPACITY, evicted);
    }
    t.is((await send('GET', `http://${cluster.node(2)}/kv/full-0`)).status, 404);
    t.is((await send('PUT', `http://${cluster.node(2)}/kv/full-0`, '{"value":2}')).status, 200);
    t.is((await send('GET', `http://${cluster.node(3)}/kv/full-0`)).body.includes('"value":2'), true);
  },
);
