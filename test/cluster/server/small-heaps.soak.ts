/** Real nodes with heaps of 96 MB do what a 507 advises: they delete all keys. Small values are the worst case. */
import { join } from 'node:path';
import test from 'ava';
import { application, temporaryFolder } from '../../cli/application.ts';
import { buildReleased, RELEASED_VERSION } from '../../cli/build-released.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

const CLIENT_COUNT = 64;

async function openNodes(t, count: number) {
  const folder = temporaryFolder(t);
  const port = await freePorts(count);
  const addresses = Array.from({ length: count }, (_, index) => `127.0.0.1:${port + index}`);
  const request = (method: string, path: string, body?: string, index = 0) =>
    send(method, `http://${addresses[index % count]}${path}`, body);
  const readMetric = async (name: string, index = 0) =>
    Number(
      new RegExp(`^orrery_${name} (\\d+)`, 'm').exec(
        (await request('GET', '/metrics', undefined, index)).body,
      )?.[1],
    );
  const start = async (program = application, heapMegabytes = 96) => {
    const nodes = addresses.map((address, index) => {
      const flags = ['--listen', address, '--data', join(folder, `n${index}`), '--replicas', `${count}`];
      const seeds = index === 0 ? ['--expect-nodes', `${count}`] : ['--join', addresses[0]];
      const node = new Running(
        [program, 'serve', ...flags, ...seeds],
        { NODE_OPTIONS: `--max-old-space-size=${heapMegabytes}` },
        process.execPath,
      );
      t.teardown(() => node.stop('SIGKILL'));
      return node;
    });
    for (const [index, node] of nodes.entries()) {
      await node.says('listening');
      await until('readiness', async () => (await readMetric('ready', index)) === 1 || undefined);
    }
    return nodes;
  };
  /** Returns how many keys were written before the first 507. */
  const fill = async (prefix: string) => {
    let keyCount = 0;
    const write = async (_: unknown, client: number) => {
      while ((await request('PUT', `/kv/${prefix}${keyCount++}`, '{"value":1}', client)).status !== 507);
    };
    await Promise.all(Array.from({ length: CLIENT_COUNT }, write));
    return keyCount - CLIENT_COUNT;
  };
  /** Returns whether all keys are gone, and false if the node has ended. */
  const deleteAll = async () => {
    for (;;) {
      const { status, body } = await request('DELETE', '/kv?prefix=k&timeout_ms=20000');
      if (status === 0) return false;
      t.not(status, 507);
      if (status === 200 && JSON.parse(body).deleted === 0) return true;
    }
  };
  return { start, fill, deleteAll, request, readMetric };
}

test.serial('three full nodes delete all keys, restart, and are filled again', async (t) => {
  const { start, fill, deleteAll, request, readMetric } = await openNodes(t, 3);
  const nodes = await start();
  const keyCount = await fill('k');
  const [limit, full] = [await readMetric('data_limit_bytes'), await readMetric('data_bytes')];
  t.true(await deleteAll());
  const deleted = await readMetric('data_bytes');
  t.true(deleted <= 1.1 * limit);
  t.deepEqual(
    nodes.map(({ process }) => process.exitCode ?? process.signalCode),
    [null, null, null],
  );
  await Promise.all(nodes.map((node) => node.stop('SIGKILL')));
  const restarted = await start();
  t.is((await request('GET', '/kv/k0')).status, 404);
  const againCount = await fill('again');
  t.log(
    `${keyCount} keys took ${full} of ${limit} bytes, and ${deleted} once deleted; ${againCount} more fitted`,
  );
  t.deepEqual(
    restarted.map(({ process }) => process.exitCode ?? process.signalCode),
    [null, null, null],
  );
});

test.serial(
  `a folder opens whose node of ${RELEASED_VERSION} has run out of memory while deleting`,
  async (t) => {
    const { start, fill, deleteAll, readMetric } = await openNodes(t, 1);
    await start(buildReleased());
    const keyCount = await fill('k');
    t.false(await deleteAll());
    const [node] = await start();
    t.true(await deleteAll());
    await node.stop('SIGKILL');
    // The margin of a restart.
    await start(application, 80);
    t.log(`${keyCount} keys take ${await readMetric('data_bytes')} bytes once deleted`);
    t.true((await readMetric('keys')) >= keyCount);
  },
);
