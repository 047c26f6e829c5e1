import { cpSync, rmSync } from 'node:fs';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { until } from '../../until.ts';
import { openManualCluster } from './manual-cluster.ts';
import type { Running } from './running.ts';

/** Three nodes that own a ring. `start` passes the right `--join`. */
async function openRing(t: ExecutionContext) {
  const cluster = await openManualCluster(t);
  const { address, get, data, waitForOwners, serve } = cluster;
  const join = ['--join', [0, 1, 2].map(address).join()];
  const start = (index: number, ...words: string[]): Promise<Running> => serve(index, ...join, ...words);
  const first = await serve(0, '--node', '1', '--replicas', '3');
  const others = await Promise.all([start(1, '--node', '2'), start(2, '--node', '3')]);
  await waitForOwners(0, 3);
  const isReady = (index: number) =>
    until(`node at ${address(index)}`, async () =>
      (await get(index, '/ready')).status === 200 ? true : undefined,
    );
  await Promise.all([0, 1, 2].map(isReady));
  const copy = (from: string, to: string) => {
    rmSync(to, { recursive: true, force: true });
    cpSync(from, to, { recursive: true });
  };
  const read = async (index: number, key: string) => {
    const { status, body } = await get(index, `/kv/${key}?level=linearizable&timeout_ms=3000`);
    return status === 200 ? (JSON.parse(body) as { readonly value: unknown }).value : status;
  };
  return {
    ...cluster,
    start,
    isReady,
    copy,
    read,
    nodes: [first, ...others] as const,
    backup: `${data(2)}-backup`,
  };
}

test("a process with a copy of a running node's folder refuses all requests, and says why", async (t) => {
  const { get, copy, data, isReady, nodes, put, serve, start, address } = await openRing(t);
  await nodes[2].stop();
  copy(data(2), data(3));
  await start(2);
  await isReady(2);
  const second = await serve(3, '--join', address(0));
  await second.says('another process is node 3');
  const { status, body } = await get(3, '/ready');
  t.is(status, 503);
  t.true(body.includes(`another process is node 3 at ${address(2)}`), body);
  t.is((await put(3, 'k')).status, 503);
  t.is((await put(2, 'k')).status, 200);
});

test('a node with an older copy of its folder serves nothing outdated, and recovers its data from the others', async (t) => {
  const { backup, copy, data, isReady, nodes, put, read, start } = await openRing(t);
  t.is((await put(0, 'k', '1')).status, 200);
  await nodes[2].stop();
  copy(data(2), backup);
  const third = await start(2);
  await isReady(2);
  await nodes[1].stop();
  t.is((await put(0, 'k', '2')).status, 200);
  await Promise.all([third.stop(), nodes[0].stop()]);
  copy(backup, data(2));
  // The other replica has missed the last write, and the node that has it is down.
  const [, again] = await Promise.all([start(1), start(2)]);
  t.is(await read(1, 'k'), 503);
  t.is(await read(2, 'k'), 503);
  await start(0);
  await again.says('its data is older than other nodes remember of node 3');
  await isReady(2);
  t.is(await read(2, 'k'), 2);
});

test('a node with an empty disk and its old number recovers its data from the others', async (t) => {
  const { isReady, nodes, put, read, start, wipe } = await openRing(t);
  await nodes[1].stop();
  t.is((await put(0, 'k', '2')).status, 200);
  await Promise.all([nodes[0].stop(), nodes[2].stop()]);
  wipe(2);
  await Promise.all([start(1), start(2, '--node', '3')]);
  t.is(await read(1, 'k'), 503);
  await start(0);
  await isReady(2);
  t.is(await read(2, 'k'), 2);
});

test('of two processes that start at once with copies of one folder, one becomes the node', async (t) => {
  const { get, copy, data, nodes, put, start } = await openRing(t);
  await nodes[2].stop();
  copy(data(2), data(3));
  await Promise.all([start(2), start(3)]);
  const statuses = () => Promise.all([2, 3].map(async (index) => (await get(index, '/ready')).status));
  const ready = await until('one of them', async () => {
    const found = await statuses();
    return found.includes(200) ? found : undefined;
  });
  t.deepEqual(ready.toSorted(), [200, 503]);
  const served = ready.indexOf(200) + 2;
  t.is((await put(served, 'k')).status, 200);
  t.is((await put(5 - served, 'k')).status, 503);
});
