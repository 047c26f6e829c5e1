/** A machine with another kind of processor takes part in all work but real programs. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { needs } from '../../needs.ts';
import { redisFor } from '../../runner/search/sweep/redis-server.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { createFiles } from '../services/native/files/run-command.ts';
import { TRACER } from '../tracer.ts';

const FILES = {
  'real.yaml': 'services: { app: { command: sleep 1 } }\nclients: { user: { command: "true" } }',
  'store.yaml':
    'title: store\ncluster: { nodes: 3 }\nworkload: { kind: registers, operations: 9 }\nexpect: { register: linearizable }\nend: 500',
  'other.cjs': "Object.defineProperty(process, 'arch', { value: 'riscv64' });",
};
const MAELSTROM_NODES = join(repositoryRoot, 'testcases/programs/a-count-on-disk-repeats-no-id.yaml');
const REASON = `repeat a seed only on one kind of processor, which is ${process.arch}, but this machine has riscv64`;
const { serial } = needs(TRACER, 'redis-server', 'python3');

/** Starts a command with `--queue`, and a worker for it. */
async function startWithWorker(t: ExecutionContext, ...words: string[]) {
  t.timeout(120_000);
  const cwd = createFiles(t, FILES);
  const { url } = await redisFor(t);
  const start = (...args: string[]) => {
    const child = spawn(process.execPath, [...args, '--queue', url], {
      cwd,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    t.teardown(() => void child.kill('SIGKILL'));
    return { status: once(child, 'exit'), stderr: child.stderr.setEncoding('utf8') };
  };
  return {
    command: start(APPLICATION_FILE, ...words),
    worker: start('-r', './other.cjs', APPLICATION_FILE, 'worker', '--workers', '1'),
  };
}

serial('it refuses a sweep of real programs, and says why', async (t) => {
  const { worker } = await startWithWorker(t, 'sweep', MAELSTROM_NODES, '--seeds', '1..2');
  const text = (await worker.stderr.toArray()).join('').replaceAll(/\s+/g, ' ');
  t.true(text.includes(`${REASON}; start the worker on ${process.arch}`), text);
  t.is((await worker.status)[0], 3);
});

serial('it refuses a search of real programs, and the search says why', async (t) => {
  const { command } = await startWithWorker(t, 'explore', 'real.yaml');
  let text = '';
  for await (const part of command.stderr) {
    text += part;
    if (/takes no part.*\n/.test(text)) break;
  }
  t.true(text.includes(REASON), text);
});

serial('it runs a sweep without real programs', async (t) => {
  const { command } = await startWithWorker(t, 'sweep', 'store.yaml', '--seeds', '1..2');
  t.is((await command.status)[0], 0);
});

serial('it resumes a sweep only if that has no real programs', (t) => {
  const cwd = createFiles(t, FILES);
  const sweep = (file: string, ...nodeFlags: string[]) =>
    spawnSync(
      process.execPath,
      [...nodeFlags, APPLICATION_FILE, 'sweep', file, '--seeds', '1..2', '--resume'],
      {
        cwd,
        encoding: 'utf8',
        timeout: 60_000,
      },
    );
  t.deepEqual([sweep('real.yaml').status, sweep('store.yaml').status], [0, 0]);
  t.regex(sweep('real.yaml', '-r', './other.cjs').stderr, /written on another kind of processor/);
  t.is(sweep('store.yaml', '-r', './other.cjs').status, 0);
});
