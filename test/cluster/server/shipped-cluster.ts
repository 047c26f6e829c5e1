import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { application, temporaryFolder } from '../../cli/application.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { until } from '../../until.ts';
import { openManualCluster } from './manual-cluster.ts';
import { Running } from './running.ts';

export const THREE: readonly number[] = [0, 1, 2];

const UNIT = readFileSync(join(repositoryRoot, 'docs/store/deploy/orrery.service'), 'utf8');
const SETTINGS = Object.fromEntries(
  [...UNIT.matchAll(/(ORRERY_\w+)=(\d+)$/gm)].map((match) => match.slice(1)),
);

export type ShippedCluster = Awaited<ReturnType<typeof openShippedCluster>>;

/** Three nodes with the settings of the systemd example, whose system clocks a test can set. None is started yet. */
export async function openShippedCluster(
  t: ExecutionContext,
  flags: readonly string[] = [],
  { hasTls = false, token = '' } = {},
) {
  const { address, data, ca, accessFlags, sendTo, get, put, waitForOwners, wipe } = await openManualCluster(
    t,
    {
      hasTls,
      token,
    },
  );
  const clockFile = join(temporaryFolder(t), 'clock');
  const setClocks = (wrongMs: number): void => {
    writeFileSync(`${clockFile}.next`, `${wrongMs}`);
    renameSync(`${clockFile}.next`, clockFile);
  };
  setClocks(0);
  const environment = {
    ...SETTINGS,
    ORRERY_JOIN: THREE.map(address).join(),
    NODE_OPTIONS: `--import ${new URL('./clock-preload.ts', import.meta.url)}`,
    CLOCK_FILE: clockFile,
  };
  const nodes = new Map<number, Running>();
  t.teardown(async () => {
    for (const [index, node] of nodes) {
      if (!t.passed) t.log(address(index), (await get(index, '/ready')).body, node.output);
    }
    await stopAll();
  });
  const start = async (index: number, program = application) => {
    const node = new Running(
      ['serve', '--listen', address(index), '--data', data(index), ...accessFlags, ...flags],
      environment,
      program,
    );
    nodes.set(index, node);
    await node.says('listening');
  };
  const stop = (index: number, signal: NodeJS.Signals = 'SIGKILL') => nodes.get(index)?.stop(signal);
  const stopAll = () => Promise.all(THREE.map((index) => stop(index)));
  const getJson = async (index: number, path: string) => JSON.parse((await get(index, path)).body || '{}');
  const waitUntilReady = (index: number) =>
    until(`node ${index} to be ready`, async () => (await get(index, '/ready')).status === 200 || undefined);
  const waitUntilWhole = async () => {
    for (const index of THREE) await waitUntilReady(index);
    for (const index of THREE) await waitForOwners(index, THREE.length);
  };
  const startAll = (program = application) =>
    Promise.all(THREE.map((index) => start(index, program))).then(waitUntilWhole);
  const restart = async (index: number, program = application) => {
    await stop(index, 'SIGTERM');
    await start(index, program);
    await waitUntilReady(index);
  };
  /** Repeats a request while it gets 503, as it may on a busy machine. */
  const call = (
    index: number,
    method: string,
    path: string,
    body?: object,
    headers?: Record<string, string>,
  ) =>
    until(`a reply to ${method} ${path}`, async () => {
      const reply = await sendTo(index, method, path, JSON.stringify(body), headers);
      return [0, 503].includes(reply.status) ? undefined : { ...reply, json: JSON.parse(reply.body) };
    });
  const listValues = async (index: number) => {
    const client = new Client({
      nodes: [address(index)],
      timeoutMs: 30_000,
      ...(token && { token }),
      ...(ca && { ca: String(ca) }),
    });
    const found = new Map<string, unknown>();
    for await (const { key, value } of client.list({ values: true })) found.set(key, value);
    await client.close();
    return found;
  };
  /** Runs a command, which must succeed. */
  const run = async (...args: readonly string[]) => {
    const command = new Running(args);
    t.teardown(() => command.stop('SIGKILL'));
    await until(args.join(' '), async () => command.process.exitCode ?? undefined);
    t.is(await command.ended, 0, command.output);
    return command.output;
  };
  return {
    address,
    data,
    sendTo,
    get,
    put,
    wipe,
    getJson,
    call,
    listValues,
    run,
    setClocks,
    start,
    startAll,
    stop,
    stopAll,
    restart,
    waitUntilReady,
    waitUntilWhole,
  };
}
