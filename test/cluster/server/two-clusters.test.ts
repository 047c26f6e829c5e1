import test from 'ava';
import { until } from '../../until.ts';
import { openManualCluster } from './manual-cluster.ts';

test('the first node of a cluster joins it again after it has lost its disk', async (t) => {
  const { address, serve, get, put, waitForOwners, wipe } = await openManualCluster(t);
  const first = await serve(0, '--replicas', '3');
  await Promise.all([serve(1, '--join', address(0)), serve(2, '--join', address(0))]);
  await waitForOwners(1, 3);
  t.is((await put(1, 'k')).status, 200);
  await first.stop('SIGKILL');
  wipe(0);
  const again = await serve(0, '--replicas', '3');
  await again.says('leaving the empty cluster that this node founded');
  t.is(
    await until('the key', async () => ((await get(0, '/kv/k')).status === 200 ? 'found' : undefined)),
    'found',
  );
  await again.says('"msg":"joining"');
});

test('a node that founded a cluster of its own joins another one, or says which keys would be lost', async (t) => {
  const { address, data, serve, get, put, waitForOwners, wipe } = await openManualCluster(t);
  const right = await serve(0);
  const isReady = async (index: number) => (await get(index, '/ready')).status === 200;
  const [empty, full] = await Promise.all([serve(1), serve(2)]);
  await until('a node that serves', async () => ((await isReady(2)) ? true : undefined));
  t.is((await put(2, 'k')).status, 200);
  await Promise.all([empty.stop(), full.stop()]);

  const entered = await serve(1, '--join', address(0));
  await waitForOwners(1, 2);
  await entered.stop();
  await serve(1);
  await until('the same node in a later life', async () => ((await isReady(1)) ? true : undefined));
  await waitForOwners(1, 2);

  const stray = await serve(2, '--join', address(0));
  await stray.says('the node refuses all requests');
  const { status, body } = await get(2, '/ready');
  t.is(status, 503);
  t.true(body.includes(`save its keys (1) with orrery snapshot FILE --data ${data(2)};`), body);
  t.true(body.includes(`delete ${data(2)}; 3. start it again with --join ${address(0)};`), body);
  t.is((await put(2, 'other')).status, 503);
  t.true(await isReady(0));
  await right.says("another cluster named 'orrery'");
  await stray.stop();
  wipe(2);
  await serve(2, '--join', address(0));
  await waitForOwners(2, 3);
});
