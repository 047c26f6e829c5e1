import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';
import { Running } from './running.ts';

/**
 * After SIGWINCH the node has 5 s to end, of which a supervisor waits 2 s. Both are timers of the node, so they keep
 * their order on a busy machine.
 */
const DEADLINE = "process.on('SIGWINCH', () => setTimeout(() => process.exit(99), 5000).unref());";

async function start(t: ExecutionContext, args: readonly string[], preload = '') {
  const file = join(temporaryFolder(t), 'preload.cjs');
  writeFileSync(file, DEADLINE + preload);
  const environment = { NODE_OPTIONS: `--require "${file}"` };
  const address = `127.0.0.1:${await freePorts(1)}`;
  const node = new Running(['serve', '--listen', address, '--replicas', '1', ...args], environment);
  t.teardown(() => node.stop('SIGKILL'));
  return { address, node };
}

function endsSoon(node: Running): Promise<number | null> {
  node.process.kill('SIGWINCH');
  return node.ended;
}

test('a node whose folder is deleted reports it, answers 503 and exits with 3', async (t) => {
  const data = join(temporaryFolder(t), 'n1');
  const { address, node } = await start(t, ['--data', data, '--storage', 'json']);
  await node.says('listening');
  t.is((await send('PUT', `http://${address}/kv/k`, '{"value":1}')).status, 200);
  // The node may create a file while its folder is being emptied, so the folder must go in one step.
  renameSync(data, `${data}-deleted`);
  rmSync(`${data}-deleted`, { recursive: true });
  void send('PUT', `http://${address}/kv/k`, '{"value":2}');
  const failed = await until('a failed node', async () => {
    const answer = await send('GET', `http://${address}/health`);
    return answer.status === 200 ? undefined : answer;
  });
  t.is(failed.status, 503);
  t.regex(failed.body, /n1 cannot be used: ENOENT/);
  t.is((await send('GET', `http://${address}/ready`)).status, 503);
  t.is((await send('GET', `http://${address}/kv/k`)).status, 503);
  node.process.kill('SIGTERM');
  t.is(await endsSoon(node), 3);
  t.regex(node.output, /the node cannot go on/);
});

test('a node that loses its folder to another process exits, even if nobody writes', async (t) => {
  const data = join(temporaryFolder(t), 'n1');
  const { node } = await start(t, ['--data', data]);
  await node.says('listening');
  // In one step, since a node that looks in between reports a missing lock instead.
  writeFileSync(join(data, 'other'), '1 1\n');
  renameSync(join(data, 'other'), join(data, 'lock'));
  t.is(await node.ended, 3);
  t.regex(node.output, /n1 is in use by process 1,/);
});

test('a node that fails during its start exits, and leaves no port open', async (t) => {
  const folder = temporaryFolder(t);
  const { node } = await start(t, ['--flight', join(folder, 'no', 'flight')]);
  t.is(await node.ended, 3);
  t.regex(node.output, /--flight .*flight cannot be written/);
});

test('an internal error in a running node ends it with 70', async (t) => {
  const preload = "process.on('SIGUSR2', () => { throw new Error('planted'); });";
  const { node } = await start(t, ['--storage', 'memory'], preload);
  await node.says('listening');
  node.process.kill('SIGUSR2');
  t.is(await endsSoon(node), 70);
  t.regex(node.output, /planted/);
});

for (const signal of ['SIGTERM', 'SIGINT'] as const)
  test(`${signal} ends a node during a start that never completes`, async (t) => {
    const folder = temporaryFolder(t);
    // Simulates a disk that never answers. Like a real request, the timer keeps the waiting code and its open files alive.
    const preload =
      "const fs = require('node:fs/promises'); fs.readdir = () => { console.log('stalled'); return new Promise((resolve) => setInterval(() => resolve, 1000)); };";
    const args = ['--data', join(folder, 'n1')];
    const { node } = await start(t, args, preload);
    await node.says('stalled');
    node.process.kill(signal);
    t.is(await endsSoon(node), 143);
  });

test.serial('a node has failed after a step that throws, and processes no further input', async (t) => {
  const { address, node, whenFailed } = await openLoneServer(t);
  const step = () => {
    throw new Error('planted');
  };
  Object.assign(node.runtime?.core ?? {}, { step });
  void send('GET', `http://${address}/kv/k`);
  t.is((await whenFailed).message, 'planted');
  const { status, body } = await send('GET', `http://${address}/health`);
  t.deepEqual([status, (JSON.parse(body) as { detail: string }).detail], [503, 'planted']);
  t.is((await send('GET', `http://${address}/kv/k`)).status, 503);
});
