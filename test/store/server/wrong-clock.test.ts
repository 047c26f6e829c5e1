import test from 'ava';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';
import { Running, until } from './running.ts';

const HOUR_MS = 3_600_000;

test('a node with a wrong date harms nothing, says why, and joins once its system clock is set', async (t) => {
  const { address, data, serve, get, put, waitForOwners } = await openManualCluster(t);
  await serve(0);
  await waitForOwners(0, 1);
  const putForAnHour = (index: number, key: string) =>
    send('PUT', `http://${address(index)}/kv/${key}?ttl_ms=${HOUR_MS}`, '{"value":1}');
  t.like(await putForAnHour(0, 'before'), { status: 200 });
  const wrong = new Running(['serve', '--listen', address(2), '--data', data(2), '--join', address(0)], {
    NODE_OPTIONS: `--import ${new URL('./signal-preload.js', import.meta.url)}`,
    WRONG_MS: String(2 * HOUR_MS),
  });
  t.teardown(() => wrong.stop('SIGKILL'));
  await wrong.says('the clocks of the nodes differ');
  for (const { status, body } of [await get(2, '/ready'), await get(2, '/kv/before'), await put(2, 'k')]) {
    t.is(status, 503);
    t.regex(body, /its clock is 7\d{3} s ahead of node/);
  }

  t.like(await putForAnHour(0, 'meanwhile'), { status: 200 });
  await waitForOwners(0, 1);

  wrong.process.kill('SIGUSR2');
  await until('readiness', async () => (await get(2, '/ready')).status === 200 || undefined);
  t.like(await get(2, '/kv/before'), { status: 200 });
  t.like(await putForAnHour(2, 'after'), { status: 200 });
  const { headers } = await get(0, '/kv/after');
  t.true(Math.abs(Number(headers['record-expires']) - HOUR_MS - Date.now()) < HOUR_MS / 2);
  t.true(Number.parseInt(String(headers['record-version']), 10) < Date.now() + HOUR_MS / 2);
});
