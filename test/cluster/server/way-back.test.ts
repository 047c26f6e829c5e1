import test from 'ava';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';

test('two restarted survivors of four owners name the lost ones, and serve once one of them is told to force those out', async (t) => {
  const { address, serve, get, put, waitForOwners } = await openManualCluster(t, {
    operationTimeoutMs: 1_000,
  });
  const start = (index: number) =>
    serve(index, '--node', `${index + 1}`, '--join', address(0), '--replicas', '4', '--expect-nodes', '4');
  const remove = (id: number) =>
    send('DELETE', `http://${address(3)}/cluster/nodes/${id}?dead=true&force=true`);
  const waitFor = (text: string) =>
    until(text, async () => (await get(3, '/ready')).body.includes(text) || undefined);
  const nodes = await Promise.all([0, 1, 2, 3].map(start));
  for (const index of [2, 3]) await waitForOwners(index, 4);
  t.is((await put(3, 'kept')).status, 200);
  await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
  await Promise.all([2, 3].map(start));
  await waitFor(`missing owners: node 1 (${address(0)}), node 2 (${address(1)}).`);
  await waitFor(`remove-node 2 --dead --force --at ${address(3)}`);
  await waitForOwners(3, 4);
  for (const id of [1, 2]) t.is((await remove(id)).status, 202);
  await waitFor('"ready"');
  t.is((await get(3, '/kv/kept?timeout_ms=9000')).status, 200);
  t.like(await remove(1), { status: 202, body: '{"status":"removed","node_id":1}' });
  t.is((await remove(9)).status, 404);
});

test("a node that advertises a running owner's address is told why it cannot join", async (t) => {
  const { address, serve, get, waitForOwners } = await openManualCluster(t);
  await serve(0);
  await serve(1, '--join', address(0));
  await waitForOwners(0, 2);
  const newcomer = await serve(2, '--join', address(0), '--advertise', address(1));
  await newcomer.says('the address of a running owner');
  t.regex((await get(2, '/ready')).body, /not_ready.*the address of a running owner/);
});
