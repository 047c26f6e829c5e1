import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { judgeRun } from '../../../../src/runner/run/judge-run.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { loadPrograms, runPrograms } from '../node/run-programs.ts';

/** Counts its starts in a file that it never syncs. */
const COUNTER = `import fs from 'node:fs';
fs.appendFileSync('starts', 'x');
console.log('start', fs.readFileSync('starts', 'utf8').length, 'at', performance.now());`;

test('a killed process starts again at until, or at heal, and finds what it had not synced', async (t) => {
  const faults = [
    { at: 100, kill: 'app1', until: 200 },
    { at: 300, restart: 'app1' },
    { at: 400, kill: 'app1' },
  ];
  const { printed } = await runPrograms(t, { app: COUNTER }, { faults, heal: 500, end: 1500 });
  t.deepEqual(
    printed.filter((line) => line.includes('start')),
    ['app1: start 1 at 0', 'app1: start 2 at 200', 'app1: start 3 at 300', 'app1: start 4 at 500'],
  );
});

test('heal does not start a process that has exited by itself', async (t) => {
  const { printed } = await runPrograms(t, { app: `${COUNTER} process.exit(0);` }, { heal: 500, end: 1500 });
  t.deepEqual(printed, ['app1: start 1 at 0', 'app1: exits with code 0']);
});

test('a paused process is killed at once, and its successor is not paused', async (t) => {
  const faults = [
    { at: 100, pause: 'app1', until: 900 },
    { at: 200, kill: 'app1', until: 300 },
  ];
  const { printed } = await runPrograms(t, { app: COUNTER }, { faults, end: 1000 });
  t.deepEqual(printed, [
    'app1: start 1 at 0',
    'app1: gets SIGKILL',
    'app1: is ended by SIGKILL',
    'app1: start 2 at 300',
  ]);
});

test('a clock fault moves the time of day back and forward, and neither timers nor the monotonic clock', async (t) => {
  const app = `const start = Date.now();
setInterval(() => console.log(performance.now(), Date.now() - start), 100);`;
  const faults = [
    { at: 150, clock: { host: 'app1', step: -60_000 } },
    { at: 250, clock: { host: 'app1', offset: 5000 }, until: 350 },
  ];
  const { printed } = await runPrograms(t, { app }, { faults, end: 450 });
  t.deepEqual(printed, ['app1: 100 100', 'app1: 200 -59800', 'app1: 300 5300', 'app1: 400 400']);
});

test('a call that is not simulated makes the run undecided, whether it is caught, is not, or breaks an assertion', async (t) => {
  const call = "(await import('node:child_process')).execSync('ls')";
  for (const code of [
    `try { ${call} } catch {} always('ran', true);`,
    `always('ran', true); ${call};`,
    `try { ${call} } catch { always('ran', false); }`,
  ]) {
    const scenario = loadPrograms(t, { app: `import { always } from 'orrery-sim'; ${code}` }, { end: 100 });
    const { met, rows } = await runInMacrotask(() => judgeRun(scenario));
    t.is(met, 'undecided', code);
    t.regex(
      rows.find(({ checker }) => checker === 'fully-simulated')?.seen ?? '',
      /^child_process.execSync is not simulated/,
    );
  }
});

test('a program that ignores the failure of loadEnvFile does not pass without its variables', async (t) => {
  const app =
    "import { always } from 'orrery-sim'; try { process.loadEnvFile(); } catch {} always('ran', true);";
  const scenario = loadPrograms(t, { app }, { end: 100 });
  t.is((await runInMacrotask(() => judgeRun(scenario))).met, 'undecided');
});

test('a package that looks for an optional native addon leaves the verdict alone', async (t) => {
  const app = `import { always } from 'orrery-sim'; import { pack } from '${repositoryRoot}/node_modules/msgpackr/node-index.js';
always('packs', pack(1).length === 1);`;
  const scenario = loadPrograms(t, { app }, { end: 100 });
  t.is((await runInMacrotask(() => judgeRun(scenario))).met, 'yes');
});

test('a failure that comes before a call that is not simulated stays a failure', async (t) => {
  const app = `import { always } from 'orrery-sim'; import { execSync } from 'node:child_process';
always('ran', false); setTimeout(() => execSync('ls'), 10);`;
  const scenario = loadPrograms(t, { app }, { end: 100 });
  t.is((await runInMacrotask(() => judgeRun(scenario))).met, 'no');
});
