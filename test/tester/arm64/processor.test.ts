/** What the tracer does only on arm64. `make test-arm64` runs this file on an emulated machine. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../../tidy/repository.ts';
import { runIn } from '../services/native/files/run-command.ts';
import { loadVariants, runFromSnapshot } from '../services/native/snapshot/runs.ts';
import { compile } from '../services/native/tracer/record-program.ts';

const script = 'for name in processor old-kernel; do cc -w -O1 -pthread -o "$OUT/$name" "$0/$name.c"; done';
const folder = compile('sh', '-ec', script, join(repositoryRoot, 'test/tester/arm64'));

async function runCase(name: string): Promise<readonly string[]> {
  return (await runIn(folder, { services: { app: { command: `./processor ${name}` } } })).lines;
}

test.serial('the virtual counter counts virtual nanoseconds', async (t) => {
  t.deepEqual(await runCase('counter'), ['250 ms at 1000000000 Hz']);
});

test.serial('a run warns if the kernel cannot trap the counter', (t) => {
  const scenario = { services: { db: { command: 'sleep 9' } }, clients: { user: { command: 'sleep 1' } } };
  writeFileSync(join(folder, 'run.json'), JSON.stringify(scenario));
  const { stdout, stderr } = spawnSync('./old-kernel', [join(repositoryRoot, 'Application'), 'run.json'], {
    cwd: folder,
  });
  const output = `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
  t.regex(output, /db1 can read the processor's counter, so a seed may not repeat its run; use Linux 6\.12/);
});

test.serial('a run of Maelstrom nodes warns once if the kernel cannot trap the counter', (t) => {
  const scenario = join(repositoryRoot, 'testcases/programs/a-count-on-disk-repeats-no-id.yaml');
  const { stderr } = spawnSync('./old-kernel', [join(repositoryRoot, 'Application'), scenario], {
    cwd: folder,
  });
  t.is(`${stderr}`.match(/^warning: each node can read the processor's counter/gm)?.length, 1, `${stderr}`);
});

test.serial('a program finds no feature that could differ between runs, and signs no pointer', async (t) => {
  t.deepEqual(await runCase('features'), ['vectors 1, hidden 0 0, signature 0']);
});

test.serial('a loop of store-exclusives that computes is not taken for a spin', async (t) => {
  t.deepEqual(await runCase('count'), ['sum 900000000, flag 0']);
});

test.serial('a loop of store-exclusives that spins lets the other threads run', async (t) => {
  t.is((await runCase('spin')).at(-1), 'has the lock');
});

test.serial('a snapshot keeps the registers that the kernel hides at the exit of a call', async (t) => {
  const app = { command: './processor registers', ready: { output: 'ready' } };
  const build = loadVariants(folder, { services: { app }, end: 400 });
  await runFromSnapshot(build(1));
  const { run, firstStepMs } = await runFromSnapshot(build(2));
  t.true(firstStepMs >= 0);
  t.deepEqual(run.printed, ['ready', '0 77 1']);
});
