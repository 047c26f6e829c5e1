import { readFileSync, rmSync } from 'node:fs';
import test from 'ava';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';
import { Running } from './running.ts';

const HOUR_MS = 3_600_000;

test('a node with a wrong date takes the time of the cluster, and warns until its system clock is set', async (t) => {
  const { address, data, serve, get, waitForOwners } = await openManualCluster(t);
  await serve(0);
  await waitForOwners(0, 1);
  const putForAnHour = (index: number, key: string) =>
    send('PUT', `http://${address(index)}/kv/${key}?ttl_ms=${HOUR_MS}`, '{"value":1}');
  t.like(await putForAnHour(0, 'before'), { status: 200 });
  const wrong = new Running(['serve', '--listen', address(2), '--data', data(2), '--join', address(0)], {
    NODE_OPTIONS: `--import ${new URL('./signal-preload.ts', import.meta.url)}`,
    WRONG_MS: String(2 * HOUR_MS),
  });
  t.teardown(() => wrong.stop('SIGKILL'));
  await wrong.says('the clocks of the nodes differ');
  await waitForOwners(2, 2);
  t.regex((await get(2, '/ready')).body, /its system clock is 7\d{3} s ahead of the cluster's time/);
  t.like(await get(2, '/kv/before'), { status: 200 });
  t.like(await putForAnHour(2, 'after'), { status: 200 });
  const { headers } = await get(2, '/kv/after');
  t.true(Math.abs(Number(headers['record-expires']) - HOUR_MS - Date.now()) < HOUR_MS / 2);
  t.true(Number.parseInt(String(headers['record-version']), 10) < Date.now() + HOUR_MS / 2);
  wrong.process.kill('SIGUSR2');
  await wrong.says('the clock agrees');
  t.notRegex((await get(2, '/ready')).body, /warning/);
});

for (const hours of [-2, 2])
  test(`after a clock that was wrong by ${hours} h is set, values outlive a full stop, and backups have Unix times`, async (t) => {
    const { address, data, serve, get } = await openManualCluster(t);
    const at = ['--at', address(0)];
    const waitFor = (text: string) =>
      until(text, async () => (await get(0, '/ready')).body.includes(text) || undefined);
    const run = async (...words: string[]) => t.is(await new Running(words).ended, 0);
    const checkTimes = (text: string): void => {
      const lives = [...text.matchAll(/"expires":(\d+)/g)].map(([, expires]) => Number(expires) - Date.now());
      t.deepEqual(
        lives.map((life) => Math.round(life / HOUR_MS)),
        [1, 1],
      );
    };
    const checkValues = async (): Promise<void> => {
      await waitFor('"ready"');
      checkTimes((await get(0, '/kv?key=a&expires=true')).body + (await get(0, '/txn/kv/b')).body);
    };
    const first = new Running(['serve', '--listen', address(0), '--data', data(0)], {
      NODE_OPTIONS: `--import ${new URL('./signal-preload.ts', import.meta.url)}`,
      WRONG_MS: String(hours * HOUR_MS),
    });
    t.teardown(() => first.stop('SIGKILL'));
    await waitFor('"ready"');
    for (const path of ['kv/a', 'txn/kv/b'])
      await send('PUT', `http://${address(0)}/${path}?ttl_ms=${HOUR_MS}`, '{"value":1}');
    first.process.kill('SIGUSR2');
    await waitFor("the cluster's time");
    await run('snapshot', data(1), ...at);
    await first.stop('SIGKILL');
    await run('snapshot', data(2), '--data', data(0));
    for (const index of [1, 2]) checkTimes(readFileSync(data(index), 'utf8'));
    const second = await serve(0);
    await checkValues();

    // The manual's way to end the difference.
    await second.stop();
    rmSync(`${data(0)}/clock.json`);
    await serve(0);
    await run('restore', data(1), ...at);
    await checkValues();
    t.notRegex((await get(0, '/ready')).body, /warning/);
  });
