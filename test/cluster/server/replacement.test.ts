import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import type { RingDescription } from '../../../src/cluster/server/rest/describe-ring.ts';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';
import { Running } from './running.ts';

const THREE = [0, 1, 2];

/** Starts three nodes that all have the same `--join`, as in the deployment files. */
async function startCluster(t: ExecutionContext, getFlags: (index: number) => readonly string[] = () => []) {
  const cluster = await openManualCluster(t, { operationTimeoutMs: 1_000 });
  const { address, serve, get, waitForOwners } = cluster;
  const nodes: Running[] = [];
  const start = async (index: number) => {
    nodes[index] = await serve(index, '--join', THREE.map(address).join(), ...getFlags(index));
  };
  const waitUntil = (index: number, text: string) =>
    until(
      `${text} at node ${index}`,
      async () => (await get(index, '/ready')).body.includes(text) || undefined,
    );
  const startReady = (index: number) => start(index).then(() => waitUntil(index, '"ready"'));
  const stop = async (index: number) => nodes[index]?.stop('SIGKILL');
  const getId = async (index: number): Promise<number> =>
    JSON.parse((await get(index, '/health')).body).node_id;
  const getRing = async (index: number): Promise<RingDescription> =>
    JSON.parse((await get(index, '/ring')).body);
  const listOwners = async (index: number) => (await getRing(index)).members.map(({ node_id: id }) => id);
  const listRunning = async () => (await Promise.all(THREE.map(getId))).sort((a, b) => a - b);
  const waitForStatus = (index: number, id: number, status: string) =>
    until(`node ${id} to be ${status}`, async () => {
      const members: { node_id: number; status: string }[] = JSON.parse(
        (await get(index, '/nodes')).body,
      ).nodes;
      return members.some((member) => member.node_id === id && member.status === status) || undefined;
    });
  /** Adds a fourth node. The ring leader combines all open requests, so any other would show in that change. */
  const checkNoOtherChange = async ({ epoch, members }: RingDescription) => {
    await startReady(3);
    t.is((await getRing(3)).epoch, Number(epoch) + 2);
    const expected = [...members.map(({ node_id: id }) => id), await getId(3)];
    t.deepEqual(
      await listOwners(3),
      expected.sort((a, b) => a - b),
    );
  };
  await Promise.all(THREE.map(startReady));
  for (const index of THREE) await waitForOwners(index, 3);
  return {
    ...cluster,
    nodes,
    waitForStatus,
    checkNoOtherChange,
    start,
    startReady,
    stop,
    waitUntil,
    getId,
    getRing,
    listOwners,
    listRunning,
  };
}

const MEMORY = ['--storage', 'memory'];
const RESTARTS = [
  ['rolling restarts in memory', IS_SOAK ? 30 : 2, () => MEMORY],
  [
    'rolling restarts in memory under fixed IDs',
    IS_SOAK ? 6 : 1,
    (index: number) => [...MEMORY, '--node', `${index + 1}`],
  ],
  ['replaced disks', IS_SOAK ? 6 : 1, () => []],
] as const;

for (const [title, restartCount, getFlags] of RESTARTS)
  test(`${title} lose no acknowledged write, and a fourth node can join`, async (t) => {
    const cluster = await startCluster(t, getFlags);
    const acknowledged: string[] = [];
    let isWriting = true;
    t.teardown(() => {
      isWriting = false;
    });
    // Each key is written once, so that no later write hides a loss.
    const writers = THREE.map(async (index) => {
      for (let turn = 0; isWriting; turn += 1) {
        const key = `${index}-${turn}`;
        if ((await cluster.put(index, key, `"${key}"`)).status === 200) acknowledged.push(key);
        await sleep(30);
      }
    });
    for (let turn = 0; turn < restartCount; turn += 1) {
      const index = turn % 3;
      const earlierCount = acknowledged.length;
      await until('another write', async () => acknowledged.length > earlierCount || undefined);
      const earlierKeys = [...acknowledged];
      await cluster.stop(index);
      rmSync(cluster.data(index), { recursive: true, force: true });
      await cluster.startReady(index);
      const { data } = JSON.parse((await cluster.get(index, '/debug/dump')).body);
      t.deepEqual(
        earlierKeys.filter((key) => data[key] !== key),
        [],
        'a ready node has its records',
      );
      t.deepEqual(await cluster.listOwners(index), await cluster.listRunning());
    }
    await cluster.startReady(3);
    isWriting = false;
    await Promise.all(writers);
    const client = new Client({ nodes: [cluster.address(3)], timeoutMs: 30_000 });
    t.teardown(() => client.close());
    const found = new Map<string, unknown>();
    for await (const { key, value } of client.list({ values: true })) found.set(key, value);
    t.deepEqual(
      acknowledged.filter((key) => found.get(key) !== key),
      [],
    );
    t.is((await cluster.listOwners(3)).length, 4);
    t.log(`${restartCount} restarts, ${acknowledged.length} acknowledged writes`);
  });

test('an old disk replaces its own replacement, although all its peers are new, and brings nothing back', async (t) => {
  const { address, data, get, put, startReady, stop, wipe, listOwners, listRunning } = await startCluster(t);
  for (const key of ['kept', 'deleted']) t.is((await put(2, key)).status, 200);
  for (const index of [2, 1, 0]) {
    await stop(index);
    renameSync(data(index), `${data(index)}-old`);
    await startReady(index);
  }
  t.is((await send('DELETE', `http://${address(0)}/kv/deleted`)).status, 200);
  await stop(2);
  wipe(2);
  renameSync(`${data(2)}-old`, data(2));
  await startReady(2);
  t.deepEqual(await listOwners(2), await listRunning());
  t.deepEqual(JSON.parse((await get(2, '/debug/dump')).body).data, { kept: 1 });
});

test('neither swapped addresses nor another cluster at an old address change the ring', async (t) => {
  const cluster = await startCluster(t, () => ['--evict-after-ms', '1000']);
  const { data, getId, getRing, serve, startReady, stop } = cluster;
  const [ring, absentId] = [await getRing(0), await getId(1)];
  await Promise.all([1, 2].map(stop));
  renameSync(data(1), data(3));
  renameSync(data(2), data(1));
  await startReady(1);
  for (const index of [0, 1]) await cluster.waitForStatus(index, absentId, 'down');
  const stranger = await serve(2, '--cluster', 'other');
  await cluster.nodes[0]?.says("'other'");
  await stranger.stop();
  rmSync(data(2), { recursive: true });
  renameSync(data(3), data(2));
  await startReady(2);
  for (const index of [0, 1]) await cluster.waitForStatus(index, absentId, 'alive');
  await cluster.checkNoOtherChange(ring);
});

test('after two restarts in memory at once, the ring changes only when an operator forces it', async (t) => {
  const cluster = await startCluster(t, () => MEMORY);
  const { epoch } = await cluster.getRing(0);
  const lostIds = await Promise.all([1, 2].map(cluster.getId));
  await Promise.all([1, 2].map(cluster.stop));
  await Promise.all([1, 2].map(cluster.start));
  await cluster.waitUntil(0, 'can reach only 0');
  // This is refused only after its ballots have found no majority.
  t.like(await send('DELETE', `http://${cluster.address(0)}/cluster/nodes/${lostIds[0]}?dead=true`), {
    status: 503,
  });
  t.is((await cluster.getRing(0)).epoch, epoch);
  t.is((await cluster.get(1, '/ready')).status, 503);
  for (const id of lostIds)
    await send('DELETE', `http://${cluster.address(0)}/cluster/nodes/${id}?dead=true&force=true`);
  await Promise.all(THREE.map((index) => cluster.waitUntil(index, '"ready"')));
  t.deepEqual(await cluster.listOwners(0), await cluster.listRunning());
});

test('a node that was removed permanently stays out after a restart, until its marker is deleted', async (t) => {
  const cluster = await startCluster(t);
  const { address, data, getId, getRing, start, startReady, stop, waitUntil } = cluster;
  const command = new Running(['remove-node', `${await getId(2)}`, '--permanent', '--at', address(0)]);
  t.is(await command.ended, 0, command.output);
  await waitUntil(2, 'permanently');
  const ring = await getRing(0);
  await stop(2);
  await start(2);
  await cluster.nodes[2]?.says('the node is up');
  await cluster.checkNoOtherChange(ring);
  await waitUntil(2, 'permanently');
  await stop(2);
  rmSync(join(data(2), 'removed'));
  await startReady(2);
});

test('--evict-after-ms sets when the fourth of four nodes is removed', async (t) => {
  const cluster = await startCluster(t, () => ['--evict-after-ms', '1000']);
  await cluster.startReady(3);
  await cluster.stop(3);
  await cluster.waitForOwners(0, 3);
  t.deepEqual(await cluster.listOwners(0), await cluster.listRunning());
});
