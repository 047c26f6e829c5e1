import test from 'ava';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';
import { until } from './running.ts';

test('a new cluster accepts writes once it has the expected number of nodes, so that none is on one disk only', async (t) => {
  const { address, serve, get, put, waitForOwners } = await openManualCluster(t);
  await serve(0, '--replicas', '3', '--expect-nodes', '2');
  await until('what it waits for', async () => {
    const { status, body } = await get(0, '/ready');
    return status === 503 && body.includes('no writes before the cluster has 2 nodes') ? true : undefined;
  });
  const early = await send('PUT', `http://${address(0)}/kv/early?timeout_ms=100`, '{"value":1}');
  t.is(early.status, 503);
  await serve(1, '--join', address(0));
  const written = await put(0, 'k');
  t.deepEqual([written.status, written.body], [200, '{"status":"success","replicas":2}']);
  await waitForOwners(0, 2);
  t.is((await get(0, '/ready')).status, 200);
});
