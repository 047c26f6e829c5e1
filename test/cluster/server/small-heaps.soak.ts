/**
 * Real nodes with heaps of 96 MB do what a 507 advises: they delete all keys. Small values are the worst case. Records
 * lie outside the heap, so a node that stays up proves nothing about them: its resident memory does.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { LogFileEngine } from '../../../src/cluster/server/storage/log-files.ts';
import { application, temporaryFolder } from '../../cli/application.ts';
import { buildReleased, RELEASED_VERSION } from '../../cli/build-released.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

const CLIENT_COUNT = 64;
const MEGABYTE = 1024 * 1024;
/** The heap of 96 MB, its young generation, and Node itself. */
const BASE_BYTES = 300 * MEGABYTE;

/** Is 0 on systems without `/proc`. */
function readPeakBytes({ process: { pid } }: Running): number {
  if (process.platform !== 'linux') return 0;
  return 1024 * Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
}

async function openNodes(t, count: number, moreFlags: readonly string[] = []) {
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
        [program, 'serve', ...flags, ...seeds, ...moreFlags],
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
  return { folder, addresses, start, fill, deleteAll, request, readMetric };
}

test.serial('three full nodes delete all keys, restart, and are filled again', async (t) => {
  const { start, fill, deleteAll, request, readMetric } = await openNodes(t, 3);
  const nodes = await start();
  const keyCount = await fill('k');
  const [limit, full] = [await readMetric('data_limit_bytes'), await readMetric('data_bytes')];
  t.true(await deleteAll());
  const deleted = await readMetric('data_bytes');
  t.true(deleted <= 1.1 * limit);
  for (const node of nodes) t.true(readPeakBytes(node) < BASE_BYTES + limit, `${readPeakBytes(node)} bytes`);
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
  `a folder that ${RELEASED_VERSION} has filled serves, and fits again after a rollback`,
  async (t) => {
    const { start, fill, request, readMetric } = await openNodes(t, 1);
    const sizes = new Set<string>();
    for (const program of [buildReleased(), application, buildReleased()]) {
      const [node] = await start(program);
      if (sizes.size === 0) await fill('k');
      sizes.add(`${await readMetric('data_bytes')} of ${await readMetric('data_limit_bytes')}`);
      const replies = [
        await request('GET', '/kv/k0'),
        await request('PUT', '/kv/k0', '{"value":2}'),
        await request('PUT', '/kv/new', '{"value":1}'),
      ];
      t.deepEqual(
        replies.map(({ status }) => status),
        [200, 200, 507],
      );
      await node.stop('SIGKILL');
    }
    t.is(sizes.size, 1, [...sizes].join());
  },
);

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

test.serial(
  'a node starts with a million keys, compacts a log that has each three times, and restarts',
  async (t) => {
    const keyCount = 1_000_000;
    const { folder, start, request, readMetric } = await openNodes(t, 1, ['--max-memory', '1GB']);
    await (await start())[0].stop('SIGTERM');
    const engine = new LogFileEngine(join(folder, 'n0'));
    const { nextIndex } = await engine.recover();
    for (let first = 0; first < 3 * keyCount; first += 1_000) {
      const version = { counter: Date.now() - 600_000 + first / 1_000, writer: 1, incarnation: 1 };
      const value = JSON.stringify('v'.repeat(100));
      const entries = Array.from({ length: 1_000 }, (_, index) => ({
        kind: 'put',
        record: { key: `k${(first + index) % keyCount}`, version, value },
      }));
      await engine.write(nextIndex + first, entries);
    }
    await engine.close();
    const [node] = await start();
    await until('a snapshot', async () => {
      t.is((await request('PUT', '/kv/k1', '{"value":1}')).status, 200);
      return (await request('GET', '/metrics')).body.includes('log-shortened') || undefined;
    });
    t.true(
      readPeakBytes(node) < BASE_BYTES + (await readMetric('data_bytes')),
      `${readPeakBytes(node)} bytes`,
    );
    await node.stop('SIGKILL');
    await start();
    t.is(await readMetric('keys'), keyCount);
    t.is((await request('GET', `/kv/k${keyCount - 1}`)).status, 200);
  },
);

for (const [name, method, path, body, headers] of [
  ['held locks', 'POST', '/locks/', '{"holder":"h","ttl_ms":3600000}', {}],
  ['refused updates', 'PUT', `/kv/${'k'.repeat(1_000)}`, '{"value":1}', { 'if-match': '*' }],
] as const)
  test.serial(`with a limit far above the heap, ${name} end in a 507 that names the heap`, async (t) => {
    // The long timeout keeps the promises for 50 seconds.
    const flags = ['--max-memory', '1GB', '--operation-timeout-ms', '10000'];
    const { start, request, addresses } = await openNodes(t, 1, flags);
    await start();
    let count = 0;
    const fill = async () => {
      for (;;) {
        const reply = await send(method, `http://${addresses[0]}${path}${count++}`, body, headers);
        if (reply.status === 507 || reply.status === 0) return reply.body;
      }
    };
    for (const reply of await Promise.all(Array.from({ length: CLIENT_COUNT }, fill)))
      t.regex(reply, /no room left in its heap/);
    t.log(`${count} requests`);
    t.is((await request('GET', '/kv/missing')).status, 404);
  });
