import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { openManualCluster } from './manual-cluster.ts';

test('a write waits for a slow replica as long as its timeout_ms says', async (t) => {
  const { address, serve, get, put, waitForOwners } = await openManualCluster(t, { operationTimeoutMs: 200 });
  await serve(0, '--replicas', '2');
  const slow = await serve(1, '--join', address(0));
  for (const index of [0, 1]) await waitForOwners(index, 2);
  t.is((await put(0, 'first')).status, 200);
  slow.process.kill('SIGSTOP');
  const replies = Promise.all([put(0, 'second'), get(0, '/kv?key=first&timeout_ms=9000')]);
  await sleep(1_000);
  slow.process.kill('SIGCONT');
  const [written, read] = await replies;
  t.is(written.status, 200);
  t.is(read.body, '{"results":{"first":{"found":true,"value":1}}}');
});
