import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { readServeSettings } from '../../../src/cluster/cli/live/configure.ts';
import { countExpectedNodes } from '../../../src/cluster/server/configuration.ts';
import { createCoreSettings } from '../../../src/cluster/server/settings.ts';
import { Founding } from '../../../src/store/node/cluster/founding.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { createRecordingLog, openLoneServer, openReplicas } from './lone-server.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

test('serve has a data folder unless it is told to use memory', (t) => {
  t.is(readServeSettings({ listen: '[::1]:7001' }, {}).data, join('orrery-data', 'node-7001'));
  t.is(readServeSettings({}, { ORRERY_DEFAULT_DATA: '/data' }).data, '/data');
  t.is(readServeSettings({ storage: 'memory' }, {}).data, undefined);
});

test('a new cluster waits for all of --join, and for a majority of --replicas', (t) => {
  for (const [flags, count] of [
    [{}, 1],
    [{ replicas: '1', join: 'a:1' }, 1],
    [{ replicas: '3' }, 2],
    [{ replicas: '3', join: 'a:1,b:1,c:1,d:1,e:1' }, 5],
    [{ join: 'a:1,b:1,c:1,a:1' }, 3],
    [{ replicas: '7', join: 'a:1,b:1' }, 4],
    [{ scan: '127.0.0.1:5001-5010' }, 2],
    [{ replicas: '3', expectNodes: '1' }, 1],
  ] as const)
    t.is(countExpectedNodes(readServeSettings(flags, {})), count, JSON.stringify(flags));
});

test.serial('one empty node with --replicas 3 denies no key and grants no lock', async (t) => {
  const { address, node } = await openLoneServer(t, { replicas: 3, expectNodes: undefined });
  await until('the wait', async () => node.unreadyReason?.includes('has 2 nodes') || undefined);
  t.is((await send('GET', `http://${address}/kv/k?timeout_ms=100`)).status, 503);
  t.is((await send('POST', `http://${address}/locks/l?timeout_ms=100`, '{"holder":"a"}')).status, 503);
});

test.serial('a node with a capacity cannot join a cluster that is meant to keep its keys', async (t) => {
  const { address, node } = await openLoneServer(t);
  const log = createRecordingLog();
  await openLoneServer(t, { join: [address], capacity: '1' }, log);
  await until('the refusal', async () => log.lines.find((line) => line.includes('give it to all nodes')));
  t.deepEqual(node.mesh.connected(), []);
});

test.serial('a node that has evicted keys starts only with a capacity', async (t) => {
  const data = temporaryFolder(t);
  const cache = await openLoneServer(t, { data, capacity: '1' });
  await until('the node', async () => cache.node.unreadyReason === undefined || undefined);
  for (const key of ['a', 'b', 'c']) await send('PUT', `http://${cache.address}/kv/${key}`, '{"value":1}');
  await cache.close();
  await t.throwsAsync(openLoneServer(t, { data }), { message: /belongs to a cache.*give --capacity again/ });
  await t.notThrowsAsync(openLoneServer(t, { data, capacity: '9' }));
});

test('scanning nodes elect a founder only if they were told how many they are', (t) => {
  const isDue = (isExpectNodesDefault: boolean) => {
    const start = { id: nodeId(1), address: 'b:1', cluster: '', replicas: 3, join: [], joinOnly: false };
    const founding = new Founding({
      ...start,
      scan: ['a:1', 'b:1', 'c:1'],
      expectNodes: 2,
      isExpectNodesDefault,
    });
    return founding.isDue([{ cluster: '', self: { node: nodeId(2), address: 'c:1' }, replicas: 0 }], 60_000);
  };
  t.deepEqual([isDue(false), isDue(true)], [true, false]);
});

test('the default level is linearizable, unless a stale cache or a capacity was chosen', (t) => {
  const getLevel = (flags: Record<string, string>) =>
    createCoreSettings(3, readServeSettings(flags, {}), 2 ** 30).level;
  for (const cache of ['off', 'validate', 'lease']) t.is(getLevel({ cache }), 'linearizable');
  for (const cache of ['ttl', 'invalidate', 'update']) t.is(getLevel({ cache }), 'quorum');
  t.is(getLevel({ capacity: '10' }), 'quorum');
});

test.serial('one of several deletions of a key succeeds, and its retry gets the same response', async (t) => {
  const servers = await openReplicas(t, 3);
  const urls = servers.map(({ address }) => `http://${address}/kv/k`);
  const grpc = new StoreClient(servers[0].address);
  t.teardown(() => grpc.close());
  const remove = async (url: string, id: string) =>
    (await send('DELETE', url, undefined, { 'idempotency-key': id })).status;
  for (let round = 0; round < 10; round += 1) {
    t.like(await grpc.call('Put', { key: 'k', value: '1' }), { status: undefined });
    const removeAtAll = () =>
      Promise.all(urls.map((url, index) => remove(url, `deletion-${round}-${index}`)));
    const statuses = await removeAtAll();
    t.deepEqual(statuses.toSorted(), [200, 404, 404]);
    t.deepEqual(await removeAtAll(), statuses);
  }
  await grpc.call('Put', { key: 'k', value: '1' });
  const replies = await Promise.all([1, 2, 3].map(() => grpc.call('Delete', { key: 'k' })));
  t.is(replies.filter((reply) => !('status' in reply)).length, 1);
});

test.serial(
  'a cluster reports the replication factor that it has, which is 3 also for one node',
  async (t) => {
    const port = await freePorts(2);
    const start = async (data: string, ...flags: string[]) => {
      const cluster = new Running([
        'cluster',
        '--nodes',
        '1',
        '--port',
        String(port),
        '--data',
        data,
        ...flags,
      ]);
      t.teardown(() => cluster.stop('SIGKILL'));
      await cluster.says('ready; Ctrl-C');
      const replies = [
        await send('GET', `http://127.0.0.1:${port}/status`),
        await send('GET', `http://127.0.0.1:${port + 1}/status`),
      ];
      await cluster.stop();
      return replies.map(({ body }) => JSON.parse(body).replica_count);
    };
    t.deepEqual(await start(temporaryFolder(t)), [3, 3]);
    const data = temporaryFolder(t);
    await start(data, '--replicas', '1');
    t.deepEqual(await start(data), [1, 1]);
  },
);

test.serial('a backup of stopped nodes exits with 2 unless it has a node of every quorum', async (t) => {
  const folder = temporaryFolder(t);
  const start = (data: string, more = {}) =>
    openLoneServer(t, { data: join(folder, data), replicas: 3, ...more });
  mkdirSync(join(folder, 'two'));
  const first = await start('one');
  const servers = [
    first,
    await start('two/a', { join: first.address }),
    await start('two/b', { join: first.address }),
  ];
  await until(
    'three owners',
    async () => servers.every(({ node }) => node.core?.epoch?.owners.length === 3) || undefined,
  );
  await Promise.all(servers.map(({ close }) => close()));
  t.like(await follow(['snapshot', 'part', '--data', 'one'], folder), { status: 2 });
  t.true(existsSync(join(folder, 'part')));
  t.like(await follow(['snapshot', 'whole', '--data', 'two'], folder), { status: 0 });
});

test('make clean keeps the data of clusters and nodes', (t) => {
  const folder = temporaryFolder(t);
  for (const file of ['Makefile', 'src/build.mk', 'package.json'])
    cpSync(join(repositoryRoot, file), join(folder, file));
  for (const [name, file] of [
    ['cluster', 'cluster.json'],
    ['n1', 'node.json'],
    ['a src', 'report.html'],
  ] as const) {
    mkdirSync(join(folder, 'out', name), { recursive: true });
    writeFileSync(join(folder, 'out', name, file), '');
  }
  t.is(spawnSync('make', ['clean'], { cwd: folder, env: { PATH: process.env['PATH'] } }).status, 0);
  t.deepEqual(readdirSync(join(folder, 'out')).sort(), ['cluster', 'n1']);
  t.true(existsSync(join(folder, 'src')));
});
