import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';

test('writes, reads and listings wait for a slow replica as long as their timeout_ms says', async (t) => {
  const { address, serve, get, put, waitForOwners } = await openManualCluster(t, { operationTimeoutMs: 200 });
  await serve(0, '--replicas', '2');
  const slow = await serve(1, '--join', address(0));
  for (const index of [0, 1]) await waitForOwners(index, 2);
  t.is((await put(0, 'first')).status, 200);
  slow.process.kill('SIGSTOP');
  const replies = Promise.all([
    put(0, 'second'),
    get(0, '/kv?key=first&timeout_ms=9000'),
    get(0, '/kv?prefix=f&timeout_ms=9000'),
    send('DELETE', `http://${address(0)}/kv?prefix=none&timeout_ms=9000`),
  ]);
  await sleep(1_000);
  slow.process.kill('SIGCONT');
  const [written, read, listed, deleted] = await replies;
  t.is(written.status, 200);
  t.is(read.body, '{"results":{"first":{"found":true,"value":1}}}');
  t.is(listed.body, '{"keys":["first"]}');
  t.is(deleted.body, '{"status":"success","deleted":0}');
});
