import test, { type ExecutionContext } from 'ava';
import type { RingDescription } from '../../../src/cluster/server/rest/describe-ring.ts';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { send } from '../server/clients.ts';
import { Running, TestCluster } from '../server/running.ts';

const KEYS = Array.from({ length: 30 }, (_, nth) => `k${nth}`);
const countUpTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

async function startCluster(t: ExecutionContext, size: number, replicas: number, storage = 'memory') {
  const cluster = await TestCluster.start(size, ['--storage', storage, '--replicas', `${replicas}`]);
  t.teardown(() => cluster.stop());
  const get = async (number: number, path: string) =>
    JSON.parse((await send('GET', `http://${cluster.node(number)}${path}`)).body || '{}');
  /** Returns the keys whose requests have succeeded. */
  const sendAll = async (method: string, body?: string) => {
    const replies = await Promise.all(
      KEYS.map((key) => send(method, `http://${cluster.node(1)}/kv/${key}`, body)),
    );
    return KEYS.filter((_, index) => replies[index]?.status === 200);
  };
  const waitUntilReplaced = (deadIds: readonly number[]) =>
    until('a ring of running nodes', async () => {
      const rings: RingDescription[] = await Promise.all(
        countUpTo(size).map((number) => get(number, '/ring')),
      );
      const isWhole = ({ pending, members }: RingDescription) =>
        pending === null &&
        members.length === size &&
        members.every(({ node_id: id }) => !deadIds.includes(id));
      return rings.every(isWhole) || undefined;
    });
  t.deepEqual(await sendAll('PUT', '{"value":1}'), KEYS);
  return { cluster, get, sendAll, waitUntilReplaced };
}

type Kill = readonly [size: number, replicas: number, killedCount: number];
const ALL_KILLS = countUpTo(5).flatMap((size) =>
  countUpTo(Math.min(3, size)).flatMap((replicas) =>
    [...new Set([1, Math.ceil(size / 2), size])].map((count): Kill => [size, replicas, count]),
  ),
);
const SOME_KILLS: readonly Kill[] = [
  [1, 1, 1],
  [2, 1, 1],
];

for (const [size, replicas, killedCount] of IS_SOAK ? ALL_KILLS : SOME_KILLS)
  test(`the controller recovers from a kill of ${killedCount} of ${size} nodes in memory, with --replicas ${replicas}`, async (t) => {
    const { cluster, get, sendAll, waitUntilReplaced } = await startCluster(t, size, replicas);
    const dumps = await Promise.all(
      countUpTo(size)
        .slice(killedCount)
        .map((number) => get(number, '/debug/dump')),
    );
    await cluster.kill(countUpTo(killedCount));
    await waitUntilReplaced(countUpTo(killedCount));
    const found = await sendAll('GET');
    t.deepEqual(
      dumps.flatMap(({ data }) => Object.keys(data)).filter((key) => !found.includes(key)),
      [],
    );
    t.deepEqual(await sendAll('PUT', '{"value":2}'), KEYS);
    t.like(await get(1, '/status'), { replica_count: replicas });
    t.is(cluster.output.includes('are gone'), 2 * killedCount >= replicas, cluster.output);
    const removal = new Running(['remove-node', '1', '--at', new URL(cluster.controller).host]);
    t.is(await removal.ended, 0, removal.output);
  });

test('the controller founds a new cluster if the last owner dies while a restarted node waits for it', async (t) => {
  const { cluster, sendAll, waitUntilReplaced } = await startCluster(t, 2, 2);
  await send('POST', `${cluster.controller}/cluster/nodes/2/pause`);
  await cluster.kill([1]);
  await until('the restart', async () => (await cluster.report())[0]?.node_id === 3 || undefined);
  t.notRegex(cluster.output, /are gone/);
  await cluster.kill([2]);
  await waitUntilReplaced([1, 2]);
  t.deepEqual(await sendAll('PUT', '{"value":2}'), KEYS);
  t.regex(cluster.output, /founds a new cluster/);
});

test('the controller forces out no node with a disk', async (t) => {
  const { cluster, sendAll } = await startCluster(t, 2, 1, 'log');
  await cluster.kill([2]);
  await cluster.waitUntilHealthy([1, 2]);
  t.deepEqual(await sendAll('GET'), KEYS);
  t.notRegex(cluster.output, /are gone/);
});
