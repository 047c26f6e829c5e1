import test from 'ava';
import { openManualCluster } from '../manual-cluster.ts';

test('a listing ends at its timeout_ms, even if the coordinator would wait longer', async (t) => {
  const { address, serve, get, put, waitForOwners } = await openManualCluster(t);
  await serve(0, '--replicas', '2');
  const second = await serve(1, '--join', address(0));
  await waitForOwners(0, 2);
  await put(0, 'k');
  second.process.kill('SIGSTOP');
  const hurried = await get(0, '/kv?prefix=k&timeout_ms=50');
  t.is(hurried.status, 503);
  t.regex(hurried.body, /Keys may be missing/);
  // Started first, so it would also end first if the other listing ignored its timeout.
  const patient = get(0, '/kv?prefix=k&timeout_ms=60000');
  await get(0, '/health');
  await get(0, '/kv?prefix=k&timeout_ms=50');
  second.process.kill('SIGCONT');
  t.like(await patient, { status: 200, body: '{"keys":["k"]}' });
});
