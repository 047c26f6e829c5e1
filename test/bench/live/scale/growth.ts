/** The tasks that go through all keys, at several sizes. */
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { add, createValues, getRestMs, type ProbedCluster } from '../probed-cluster.ts';
import { type Build, countListedKeys, openCluster, request } from './plan.ts';

interface Cost {
  readonly seconds: number;
  /** Of all nodes; for a snapshot, of one. */
  readonly cpuSeconds: number;
}

export interface TaskCost extends Cost {
  readonly name: string;
  readonly task: string;
  readonly keyCount: number;
}

const LARGE_BODY = JSON.stringify({ value: 'v'.repeat(500_000) });
const SNAPSHOT_POLL_MS = 10;
const MAX_SNAPSHOT_MS = 300_000;

export async function* measureTasks(build: Build, keyCounts: readonly number[]): AsyncGenerator<TaskCost> {
  for (const keyCount of keyCounts) {
    const describe = (task: string, { seconds, cpuSeconds }: Cost): TaskCost => ({
      name: `${task}, ${keyCount} keys`,
      task,
      keyCount,
      seconds,
      cpuSeconds,
    });
    await using cluster = await openCluster(build);
    yield describe('recovery', await measureRecovery(cluster, keyCount));
    await sleep(getRestMs(keyCount));
    yield describe('listing', await measure(cluster, () => listAll(cluster, keyCount)));
    yield describe('backup', await measure(cluster, () => backUp(cluster, build)));
    yield describe('snapshot', await measureSnapshot(cluster));
  }
}

async function measure(cluster: ProbedCluster, act: () => Promise<unknown>): Promise<Cost> {
  const [startedAt, cpuBefore] = [performance.now(), add(cluster.readCpuMs())];
  await act();
  return {
    seconds: (performance.now() - startedAt) / 1_000,
    cpuSeconds: (add(cluster.readCpuMs()) - cpuBefore) / 1_000,
  };
}

/** Leaves out what the start of empty nodes takes, which would hide the growth. */
async function measureRecovery(cluster: ProbedCluster, keyCount: number): Promise<Cost> {
  const empty = await cluster.restart();
  const full = await cluster.fill(() => createValues(keyCount));
  return { seconds: full.seconds - empty.seconds, cpuSeconds: full.cpuSeconds - empty.cpuSeconds };
}

async function listAll(cluster: ProbedCluster, keyCount: number): Promise<void> {
  const count = add(await Array.fromAsync(countListedKeys(cluster, '/kv?limit=1000')));
  if (count !== keyCount) throw new Error(`the listing has ${count} of ${keyCount} keys`);
}

function backUp(cluster: ProbedCluster, { program }: Build): Promise<unknown> {
  const addresses = cluster.ports.map((_, index) => cluster.getAddress(index)).join();
  return promisify(execFile)(process.execPath, [
    program,
    'snapshot',
    cluster.getPath('backup'),
    '--at',
    addresses,
  ]);
}

/** Overwrites one large value until the log of the first node is long, and waits for its snapshot. */
async function measureSnapshot(cluster: ProbedCluster): Promise<Cost> {
  const listFiles = () => readdirSync(cluster.getPath(0)).filter((name) => name.includes('.snapshot'));
  const oldFiles = new Set(listFiles());
  const listNewFiles = () => listFiles().filter((name) => !oldFiles.has(name));
  const read = () => ({ at: performance.now(), cpuMs: cluster.readCpuMs()[0] ?? Number.NaN });
  const deadline = performance.now() + MAX_SNAPSHOT_MS;
  let before = read();
  while (listNewFiles().every((name) => name.endsWith('.partial'))) {
    if (performance.now() > deadline) throw new Error('the node has written no snapshot');
    if (listNewFiles().length === 0) {
      before = read();
      await request(cluster, 'PUT', '/kv/large?timeout_ms=25000', LARGE_BODY);
    }
    await sleep(SNAPSHOT_POLL_MS);
  }
  const after = read();
  return { seconds: (after.at - before.at) / 1_000, cpuSeconds: (after.cpuMs - before.cpuMs) / 1_000 };
}
