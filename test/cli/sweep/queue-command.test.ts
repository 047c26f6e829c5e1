import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Broker } from '../../../src/runner/search/queue/broker.ts';
import { SearchRegistry } from '../../../src/runner/search/queue/registry.ts';
import { needs } from '../../needs.ts';
import { redisFor } from '../../runner/search/sweep/redis-server.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { application, temporaryFolder } from '../application.ts';
import { follow } from '../follow.ts';

const withRedis = needs('redis-server').serial;

/** The register is linearizable in every run, but the scenario expects the opposite. */
const FAILING = `
title: a register is linearizable in a group of three
cluster: { nodes: 3, tokens: 4 }
workload: { operations: 5, clients: 1, keys: 1, start: 100 }
end: 200
expect: { one-outcome: holds, register: broken }
`;

function start(t: ExecutionContext, args: readonly string[], cwd: string): ChildProcess {
  const child = spawn(application, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
  t.teardown(() => child.kill('SIGKILL'));
  return child;
}

async function hasLines(journal: string, count: number): Promise<void> {
  while (!existsSync(journal) || readFileSync(journal, 'utf8').split('\n').length < count) await pause(5);
}

withRedis('a sweep whose processes were all killed loses no seed and counts none twice', async (t) => {
  const redis = await redisFor(t);
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'failing.yaml'), FAILING);
  const journal = join(folder, 'out/sweep/failing/journal.ndjson');
  const args = ['sweep', 'failing.yaml', '--seeds', '150', '--queue', redis.url, '--json'];
  const work = ['worker', '--queue', redis.url, '--workers', '1', '--lease', '1s'];
  const first = start(t, args, folder);
  const worker = start(t, work, folder);
  await hasLines(journal, 5);
  worker.kill('SIGKILL');
  start(t, work, folder);
  await hasLines(journal, readFileSync(journal, 'utf8').split('\n').length + 3);
  first.kill('SIGKILL');
  await once(first, 'exit');
  const rest = await follow([...args, '--resume'], folder);
  const whole = await follow(
    ['sweep', 'failing.yaml', '--seeds', '150', '--workers', '2', '--json', '--out', 'here'],
    folder,
  );
  t.is(rest.status, 1, rest.stderr);
  t.is(rest.stdout, whole.stdout);
});

withRedis('a worker of another build exits with the reason', async (t) => {
  const redis = await redisFor(t);
  const broker = await Broker.connect(redis.url, () => {});
  t.teardown(() => broker.close());
  const build = { version: '0.0.1', program: 'another', digest: 'd', node: 'n' };
  await new SearchRegistry(broker).register({
    kind: 'sweep',
    id: 'a',
    name: 'old',
    build,
    testcases: [],
    runTimeoutMs: 1,
    since: 0,
  });
  const { status, stderr } = await follow(['worker', '--queue', redis.url], temporaryFolder(t));
  t.is(status, 3);
  t.regex(
    stderr,
    /cannot work for sweep old of another build: the search uses version 0\.0\.1, but this machine has .*; install the same build here\n$/,
  );
});

test('a queue with a wrong URL, without Redis or without its packages is refused, and nothing is written', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'failing.yaml'), FAILING);
  const wrong = [
    [
      ['--queue', 'localhost:6379'],
      64,
      /^--queue is not a URL of Redis; allowed: redis:\/\/user:password@host:6379/,
    ],
    [
      ['--queue', 'redis://u:secret@h/x'],
      64,
      /^--queue has something other than the number of a database after the host; allowed/,
    ],
    [['--queue', 'redis://h', '--workers', '2'], 64, /^--workers has no effect with --queue/],
    [
      ['--queue', 'redis://127.0.0.1:1'],
      3,
      /^redis:\/\/127\.0\.0\.1:1: cannot connect to Redis, .*ECONNREFUSED.*check --queue/,
    ],
  ] as const;
  for (const [args, status, complaint] of wrong) {
    const ended = await follow(['sweep', 'failing.yaml', ...args], folder);
    t.is(ended.status, status, ended.stderr);
    t.regex(ended.stderr, complaint);
  }
  t.is((await follow(['worker'], folder)).status, 64);
  mkdirSync(join(folder, 'dist'));
  for (const file of ['package.json', 'dist/orrery.cjs', 'dist/application.cjs'])
    copyFileSync(join(repositoryRoot, file), join(folder, file));
  const bare = spawn(
    process.execPath,
    ['dist/application.cjs', 'sweep', 'failing.yaml', '--queue', 'redis://h'],
    {
      cwd: folder,
      stdio: ['ignore', 'ignore', 'pipe'],
    },
  );
  let message = '';
  bare.stderr.setEncoding('utf8').on('data', (text: string) => {
    message += text;
  });
  const [status] = (await once(bare, 'close')) as [number];
  t.is(status, 3);
  t.is(
    message,
    `--queue needs packages that are not installed: npm ci --workspaces --prefix ${realpathSync(folder)}\n`,
  );
  t.false(existsSync(join(folder, 'out')));
});
