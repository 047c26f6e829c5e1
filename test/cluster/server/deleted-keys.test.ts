import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { BUNDLE } from '../../bench/live/contestants.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

const [BATCH_COUNT, BATCH_KEYS] = process.env['SOAK'] === undefined ? [2, 1_000] : [100, 10_000];
const CLIENT_COUNT = 50;

test('keys that were created by POST and deleted leave neither heap nor disk behind', async (t) => {
  const folder = temporaryFolder(t);
  const address = `127.0.0.1:${await freePorts(1)}`;
  const preload = ['--expose-gc', '--import', new URL('./signal-preload.ts', import.meta.url).href];
  const settings = { antiEntropyIntervalTicks: 200, retireIntervalTicks: 500 };
  const node = new Running(
    [...preload, BUNDLE, 'serve', '--listen', address, '--data', folder],
    { LEAP_MS: String(4 * 3_600_000), ORRERY_DRILL: JSON.stringify({ settings }) },
    process.execPath,
  );
  t.teardown(() => node.stop('SIGKILL'));
  const request = (method: string, path: string, body?: string) =>
    send(method, `http://${address}${path}`, body);
  const readMetric = async (name: string): Promise<number> =>
    Number(new RegExp(`^orrery_${name} (\\d+)`, 'm').exec((await request('GET', '/metrics')).body)?.[1]);
  const measureDisk = (): number =>
    readdirSync(folder).reduce(
      (sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  const measure = async (when: string): Promise<{ heap: number; disk: number }> => {
    const counted = await readMetric('data_bytes');
    node.output = '';
    node.process.kill('SIGWINCH');
    const heap = Number(await until('the heap', async () => /heap (\d+) bytes/.exec(node.output)?.[1]));
    const disk = measureDisk();
    t.log(`${when}: heap ${heap}, counted ${counted}, disk ${disk}`);
    return { heap, disk };
  };
  await until('readiness', async () => (await readMetric('ready')) === 1 || undefined);
  const empty = await measure('empty');

  for (let batch = 0; batch < BATCH_COUNT; batch += 1) {
    const createKeys = async (_: unknown, client: number): Promise<void> => {
      for (let index = client; index < BATCH_KEYS; index += CLIENT_COUNT)
        await request('POST', `/kv/batch-${batch}-key-${index}?timeout_ms=25000`, '{"value":1}');
    };
    await Promise.all(Array.from({ length: CLIENT_COUNT }, createKeys));
    const { body } = await request('DELETE', `/kv?prefix=batch-${batch}-&timeout_ms=25000`);
    t.like(JSON.parse(body), { deleted: BATCH_KEYS });
  }
  await measure('deleted');
  t.is(await readMetric('live_bytes'), 0);

  await until('the purge', async () => {
    node.process.kill('SIGUSR2');
    return (await readMetric('keys')) === 0 || undefined;
  });
  await until('the end of all promises', async () => (await readMetric('data_bytes')) === 0 || undefined);
  await until('a short log', async () => measureDisk() <= 2 * empty.disk || undefined);
  t.true((await measure('purged')).heap <= 2 * empty.heap);
});
