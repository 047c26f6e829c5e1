/** The processor time that a node with many keys takes to start, and the memory that it then has. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { send } from '../../../cluster/server/clients.ts';
import { freePorts } from '../../../free-ports.ts';
import { until } from '../../../until.ts';
import { median } from '../../measure.ts';
import { readCpuMs, residentBytes } from '../contestant.ts';
import { isInstalled } from '../contestants.ts';
import { createValues, getRestMs } from '../probed-cluster.ts';
import { openEtcd } from '../store-clients.ts';
import { type Build, NODES, openCluster } from './plan.ts';

/** Of one node. */
export interface Start {
  readonly name: string;
  readonly build: string;
  /** Until it is ready. */
  readonly cpuSeconds: number;
  /** With the work that it does in the background after that. */
  readonly cpuSecondsToRest: number;
  readonly residentBytes: number;
  /** Without the memory of an empty node. */
  readonly bytesPerKey: number;
}

/** The default of etcd's `--max-txn-ops`. */
const KEYS_PER_TRANSACTION = 128;
const ETCD_WRITERS = 8;

export async function* measureStarts(builds: readonly Build[], keyCount: number): AsyncGenerator<Start> {
  for (const build of builds) yield await measureOrrery(build, keyCount);
  if (isInstalled('etcd')) yield await measureEtcd(keyCount);
}

async function measureOrrery(build: Build, keyCount: number): Promise<Start> {
  await using cluster = await openCluster(build);
  const emptyBytes = median(cluster.residentBytes());
  const { cpuSeconds } = await cluster.fill(() => createValues(keyCount));
  await sleep(getRestMs(keyCount));
  const bytes = median(cluster.residentBytes());
  return {
    name: `${build.name}, ${keyCount} keys`,
    build: build.name,
    cpuSeconds: cpuSeconds / NODES,
    cpuSecondsToRest: median(cluster.readCpuMs()) / 1_000,
    residentBytes: bytes,
    bytesPerKey: (bytes - emptyBytes) / keyCount,
  };
}

/** Every member of etcd has all keys, so one stands for all. Its memory includes the pages that it has read of its file. */
async function measureEtcd(keyCount: number): Promise<Start> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'etcd-bench-'));
  const port = await freePorts(2);
  let emptyBytes: number;
  {
    await using empty = await startEtcd(folder.path, port);
    emptyBytes = residentBytes(empty.pid);
    await fillEtcd(port, keyCount);
  }
  await using full = await startEtcd(folder.path, port);
  const cpuSeconds = readCpuMs(full.pid) / 1_000;
  await sleep(getRestMs(keyCount));
  const bytes = residentBytes(full.pid);
  return {
    name: `etcd, ${keyCount} keys`,
    build: 'etcd',
    cpuSeconds,
    cpuSecondsToRest: readCpuMs(full.pid) / 1_000,
    residentBytes: bytes,
    bytesPerKey: (bytes - emptyBytes) / keyCount,
  };
}

async function startEtcd(folder: string, port: number): Promise<AsyncDisposable & { readonly pid: number }> {
  const [clientUrl, peerUrl] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${port + 1}`];
  const args = [
    ...['--name', 'only', '--data-dir', folder, '--logger', 'zap', '--log-level', 'fatal'],
    ...['--listen-client-urls', clientUrl, '--advertise-client-urls', clientUrl],
    ...['--listen-peer-urls', peerUrl, '--initial-advertise-peer-urls', peerUrl],
    ...['--initial-cluster', `only=${peerUrl}`],
  ];
  const child: ChildProcess = spawn('etcd', args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  await until('etcd', async () => (await send('GET', `${clientUrl}/health`)).status === 200 || undefined);
  return {
    pid: child.pid ?? 0,
    [Symbol.asyncDispose]: async () => {
      if (child.kill()) await once(child, 'exit');
      process.off('exit', kill);
    },
  };
}

async function fillEtcd(port: number, keyCount: number): Promise<void> {
  const client = openEtcd([`127.0.0.1:${port}`]);
  const records = createValues(keyCount)[Symbol.iterator]();
  const takeBatch = () =>
    Array.from({ length: KEYS_PER_TRANSACTION }, () => records.next()).flatMap(({ done, value }) =>
      done ? [] : [{ key: value.key, value: value.value ?? '' }],
    );
  const write = async (): Promise<void> => {
    for (let batch = takeBatch(); batch.length > 0; batch = takeBatch()) await client.putAll(batch);
  };
  await Promise.all(Array.from({ length: ETCD_WRITERS }, write));
  await client.close();
}
