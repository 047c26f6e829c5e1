import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { until } from '../../until.ts';
import { openManualCluster } from './manual-cluster.ts';

test('a new cluster accepts writes once it has the expected number of nodes, so that none is on one disk only', async (t) => {
  const { address, serve, get, sendTo, waitForOwners } = await openManualCluster(t);
  await serve(0, '--replicas', '3', '--expect-nodes', '2');
  await until('what it waits for', async () => {
    const { status, body } = await get(0, '/ready');
    return status === 503 && body.includes('no writes before the cluster has 2 nodes') ? true : undefined;
  });
  for (const [method, path, value] of [
    ['PUT', '/kv/early', '{"value":1}'],
    ['GET', '/kv/early'],
    ['GET', '/kv'],
    ['GET', '/kv?key=early'],
    ['DELETE', '/kv?prefix=e'],
    ['PUT', '/txn/kv/early', '{"value":1}'],
    ['GET', '/locks'],
  ] as const) {
    const { status, headers, body } = await sendTo(0, method, path, value);
    t.deepEqual([status, headers['retry-after']], [503, '1'], path);
    t.regex(body, /has 2 nodes.*--expect-nodes.*"outcome":"failed"/, path);
  }
  const client = new Client({ nodes: [address(0)], timeoutMs: 60_000 });
  t.teardown(() => client.close());
  const [written] = await Promise.all([client.put('k', 1), serve(1, '--join', address(0))]);
  t.deepEqual([written.status, written.body], [200, { status: 'success', replicas: 2 }]);
  await waitForOwners(0, 2);
  t.is((await get(0, '/ready')).status, 200);
});

test('the second of three nodes refuses at once too, and says that a node is missing', async (t) => {
  const { address, serve, get, sendTo } = await openManualCluster(t);
  await serve(0, '--replicas', '3', '--expect-nodes', '3');
  await serve(1, '--join', address(0));
  await until(
    'what it waits for',
    async () => (await get(1, '/ready')).body.includes('--expect-nodes') || undefined,
  );
  const { status, body } = await sendTo(1, 'PUT', '/kv/early', '{"value":1}');
  t.regex(`${status} ${body}`, /^503 .*start the others with --join.*"outcome":"failed"/);
});
