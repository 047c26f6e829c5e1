/** Three nodes stop, and each returns with its disk, with an empty folder, or never. */
import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { openShippedCluster, type ShippedCluster, THREE } from './shipped-cluster.ts';

const FATES = ['disk', 'empty', 'never'] as const;
const COMBINATIONS = FATES.flatMap((first) =>
  FATES.flatMap((second) => FATES.map((third) => [first, second, third])),
).filter((fates) => fates.includes('disk'));
const ALWAYS_TESTED = ['empty,empty,disk', 'empty,disk,disk'];
const VALUES = new Map(Array.from({ length: 20 }, (_, nth) => [`k${nth.toString(36)}`, nth]));
const READS = [
  '/kv?',
  '/kv/k0?level=linearizable&',
  '/kv/k1?level=quorum&',
  '/kv/k2?level=one&',
  '/kv/k3?level=cas&',
];

/** Reads at all nodes until the test ends. The returned function waits for one more round, and lists all denials. */
function watchForDenials(t: ExecutionContext, { get }: ShippedCluster): () => Promise<readonly string[]> {
  const denials = new Set<string>();
  const read = async (index: number, path: string) => {
    const { status, body } = await get(index, `${path}timeout_ms=500`);
    const isPartial = status === 200 && JSON.parse(body).keys?.length < VALUES.size;
    if (status === 404 || isPartial) denials.add(`${path} at node ${index}: ${body}`);
  };
  const readAll = () => Promise.all(THREE.flatMap((index) => READS.map((path) => read(index, path))));
  let isOver = false;
  const reading = (async () => {
    while (!isOver) await Promise.all([readAll(), sleep(200)]);
  })();
  t.teardown(() => {
    isOver = true;
    return reading;
  });
  return () => readAll().then(() => [...denials]);
}

for (const fates of COMBINATIONS.filter((some) => IS_SOAK || ALWAYS_TESTED.includes(some.join())))
  test(`after a full stop (${fates.join(', ')}), no key is denied, and the manual's steps restore the service`, async (t) => {
    const cluster = await openShippedCluster(t);
    const { address, call, getJson, run, start } = cluster;
    const [disks = [], empty = [], gone = []] = FATES.map((fate) =>
      THREE.filter((index) => fates[index] === fate),
    );
    await cluster.startAll();
    const lostIds = await Promise.all(
      [...empty, ...gone].map(async (index) => `${(await getJson(index, '/health')).node_id}`),
    );
    for (const [key, value] of VALUES) await call(0, 'PUT', `/kv/${key}`, { value });
    for (const index of disks)
      await until(
        'all keys on the disk',
        async () =>
          Object.keys((await getJson(index, '/debug/dump')).data).length === VALUES.size || undefined,
      );
    await Promise.all(THREE.map((index) => cluster.stop(index, 'SIGTERM')));
    for (const index of [...empty, ...gone]) cluster.wipe(index);

    // In the worst order, the empty nodes have founded a cluster before a disk returns.
    const listDenials = watchForDenials(t, cluster);
    await Promise.all(empty.map((index) => start(index)));
    for (const index of empty.includes(0) ? empty : [])
      await until('a new cluster', async () => (await getJson(index, '/ring')).epoch ?? undefined);
    t.deepEqual(await listDenials(), []);
    await Promise.all(disks.map((index) => start(index)));

    const [survivor = 0] = disks;
    if (disks.length === 1) {
      for (const index of [survivor, ...empty])
        await until(`advice at node ${index}`, async () => {
          const { detail = '' } = await getJson(index, '/ready');
          return [...lostIds, '--dead --force'].every((words) => detail.includes(words)) || undefined;
        });
      t.deepEqual(await listDenials(), []);
      const ring = await run('ring', '--at', address(survivor));
      for (const id of lostIds) t.regex(ring, new RegExp(`^ +${id} .* owner`, 'm'));
      t.regex(ring, /--dead --force/);
      await Promise.all(
        lostIds.map((id) => run('remove-node', id, '--dead', '--force', '--at', address(survivor))),
      );
    }
    for (const index of [...disks, ...empty]) await cluster.waitUntilReady(index);
    t.deepEqual(await cluster.listValues(survivor), VALUES);

    // New machines take the places of those that never return.
    await Promise.all(gone.map((index) => start(index)));
    await cluster.waitUntilWhole();
    for (const index of THREE) {
      t.deepEqual(await cluster.listValues(index), VALUES);
      t.like(await call(index, 'PUT', '/kv/k0', { value: 0 }), { status: 200 });
    }
    t.deepEqual(await listDenials(), []);
    for (const id of lostIds) await run('remove-node', id, '--dead', '--at', address(survivor));
  });
