import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { filesIn, runApplication, temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

const CREATE = join(testcases, 'create.conf');

/** @returns the environment for an Application that runs this code first */
function preload(folder: string, code: string): Readonly<Record<string, string>> {
  const path = join(folder, 'preload.cjs');
  writeFileSync(path, code);
  return { NODE_OPTIONS: `--require "${path}"` };
}

/** Changes the name of every operation in the log, so that the grader finds none. */
const SPOIL_LOG = "String.prototype.toUpperCase = () => 'SPOILT';";

test('a broken claim ends with status 1 and the command that reproduces it', (t) => {
  const folder = temporaryFolder(t);
  const environment = preload(folder, SPOIL_LOG);
  const { status, stdout } = runApplication([CREATE], folder, environment);
  t.is(status, 1, stdout);
  t.regex(stdout, /\n {2}✗ +0\/3 /);
  t.regex(stdout, /\n {2}failed: /);
  t.regex(stdout, /\n {2}reproduce .*Application \S*create\.conf --seed 1\n$/);
  const quiet = runApplication([CREATE, '--quiet'], folder, environment);
  t.is(quiet.status, 1);
  t.is(quiet.stdout, '');
  t.regex(quiet.stderr, /^failed: .*Application \S*create\.conf --seed 1\n$/);
});

test('an internal error ends with status 70, its stack and the command that reproduces it', (t) => {
  const folder = temporaryFolder(t);
  const environment = preload(
    folder,
    'const imul = Math.imul; let calls = 0;' +
      'Math.imul = (a, b) => { if (++calls > 5000) throw new Error("planted"); return imul(a, b); };',
  );
  for (const args of [[CREATE], [CREATE, '--seed', '9'], ['grade', CREATE, '--seeds', '1']]) {
    const { status, stderr } = runApplication(args, folder, environment);
    t.is(status, 70, stderr);
    t.regex(stderr, /Error: planted\n +at /);
    t.regex(stderr, /\nreproduce: .*Application .*create\.conf --seed [19]\n$/);
  }
  const files = Object.keys(filesIn(folder));
  t.false(files.includes('dbg.log'), 'the working directory keeps the logs of runs that ended');
  t.false(files.includes('out/create/1/result.json'));
});

test('verify finds no difference between processes with another time zone and locale', async (t) => {
  const folder = temporaryFolder(t);
  const { status, stdout } = await follow(['verify', CREATE, '--seed', '4'], folder);
  t.is(status, 0);
  t.regex(stdout, /\n {2}same: /);
  t.deepEqual(filesIn(folder), {});
});

test('verify finds the first event that differs, if the second process is manipulated', (t) => {
  const folder = temporaryFolder(t);
  const environment = preload(
    folder,
    'if (process.argv[2] === "witness") { const floor = Math.floor; let calls = 0;' +
      // Only random draws have fractions, so clocks are not changed.
      'Math.floor = (x) => (x !== floor(x) && ++calls > 10000 && floor(x) > 0 ? floor(x) - 1 : floor(x)); }',
  );
  const { status, stdout, stderr } = runApplication(['verify', CREATE], folder, environment);
  t.is(status, 1, stderr);
  const [, event = '', here = '', there = ''] =
    /\n {2}different: first at event (\d+)\n {4}here +(\{.*\})\n {4}there +(\{.*\})\n/.exec(stdout) ?? [];
  t.true(Number(event) > 1000, stdout);
  t.not(here, there);
  for (const line of [here, there]) t.like(JSON.parse(line), { kind: 'sent' });
});

test('grade runs each testcase under many seeds and prints the worst', async (t) => {
  const folder = temporaryFolder(t);
  const { status, stdout } = await follow(['grade', '--seeds', '2', '--from', '5'], folder);
  t.is(status, 0, stdout);
  t.regex(stdout, /^the built-in node: seeds 5 to 6/);
  t.is(stdout.match(/\n {2}✓ .* 2 of 2 seeds .*Application \S+\.conf --seed \d+/g)?.length, 7);
  t.regex(stdout, /\n {2}180\/180 points\n$/);
  t.deepEqual(filesIn(folder), {}, 'what holds is not kept');
});

test('grade accepts a range of seeds', async (t) => {
  const folder = temporaryFolder(t);
  const { status, stdout } = await follow(['grade', CREATE, '--seeds', '5..6'], folder);
  t.is(status, 0, stdout);
  t.is(stdout, (await follow(['grade', CREATE, '--seeds', '2', '--from', '5'], folder)).stdout);
});

test('grade writes the files of failing runs only', (t) => {
  const folder = temporaryFolder(t);
  const environment = preload(folder, SPOIL_LOG);
  const sound = join(testcases, 'singlefailure.conf');
  const args = ['grade', CREATE, sound, '--seeds', '1', '--from', '3', '--json'];
  const { status, stdout } = runApplication(args, folder, environment);
  t.is(status, 1);
  t.like(JSON.parse(stdout), { from: 3, seeds: 1, grades: [{ testcase: 'create', held: 0 }, { held: 1 }] });
  const kept = ['dbg.log', 'history.ndjson', 'msgcount.log', 'result.json', 'stats.log'].map(
    (name) => `out/create/3/${name}`,
  );
  t.deepEqual(Object.keys(filesIn(folder)), [...kept, 'preload.cjs']);
});

test('grade --log grades the log of another program', async (t) => {
  const folder = temporaryFolder(t);
  await follow([CREATE], folder);
  t.is((await follow(['grade', '--log', 'dbg.log', '--as', 'create'], folder)).status, 0);
  const wrong = await follow(['grade', '--log', 'dbg.log', '--as', 'delete', '--json'], folder);
  t.is(wrong.status, 1);
  t.like(JSON.parse(wrong.stdout), { as: 'delete', verdict: 'broken', points: { earned: 0 } });
});

test('a log with fewer nodes than assigned does not pass, even if it earns all remaining points', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'pair.conf'), 'MAX_NNB: 2\nCRUD_TEST: READ\n');
  t.is((await follow(['pair.conf'], folder)).status, 0);
  const args = ['grade', '--log', 'dbg.log', '--as', 'read'];
  const graded = await follow(args, folder);
  t.is(graded.status, 2, graded.stdout);
  t.regex(graded.stdout, /\n {2}undecided: 6\/6 points\n {2}2 nodes instead of 10: .*--nodes 2 if/);
  const pair = await follow([...args, '--nodes', '2', '--json'], folder);
  t.is(pair.status, 0);
  t.like(JSON.parse(pair.stdout), { verdict: 'holds', remarks: [] });
});

test('a log that was cut off gets a remark', async (t) => {
  const folder = temporaryFolder(t);
  await follow([join(testcases, 'read.conf')], folder);
  const log = readFileSync(join(folder, 'dbg.log'), 'utf8');
  writeFileSync(join(folder, 'cut.log'), log.slice(0, log.indexOf('READ OPERATION') + 9));
  writeFileSync(join(folder, 'wrong.log'), log.replaceAll('read success', 'read fail'));
  const remarks = async (file: string): Promise<unknown> => {
    const { status, stdout } = await follow(['grade', '--log', file, '--as', 'read', '--json'], folder);
    t.is(status, 1);
    return (JSON.parse(stdout) as { readonly remarks: unknown }).remarks;
  };
  t.deepEqual(await remarks('wrong.log'), []);
  t.deepEqual(await remarks('cut.log'), [
    'the last line has no line end: the log may have been cut off',
    "nothing is logged after tick 102, so the outcome of the testcase's last step (tick 285) is missing; check that the program runs to the end",
  ]);
});

test('the logs of a class get a line each, and the worst decides the exit status', async (t) => {
  const folder = temporaryFolder(t);
  const args = ['grade', '--log', '.', '--as', 'create'];
  for (const name of ['ann', 'bob', 'cleo']) mkdirSync(join(folder, name));
  const elsewhere = temporaryFolder(t);
  await follow([CREATE], elsewhere);
  const log = readFileSync(join(elsewhere, 'dbg.log'), 'utf8');
  writeFileSync(join(folder, 'ann/dbg.log'), log);
  const right = await follow(args, folder);
  t.is(right.status, 0, right.stdout);
  t.regex(right.stdout, /^the logs in \.\n {2}✓ {2}ann\/dbg\.log {2}3\/3\n/);
  writeFileSync(join(folder, 'bob/dbg.log'), log.replace('create success', 'create fail'));
  const wrong = await follow(args, folder);
  t.is(wrong.status, 1);
  t.regex(wrong.stdout, /\n {2}✗ {2}bob\/dbg\.log .*0\/3 {2}key /);
  writeFileSync(join(folder, 'cleo/dbg.log'), 'hello\n');
  const odd = await follow([...args, '--json'], folder);
  t.is(odd.status, 3);
  const { logs } = JSON.parse(odd.stdout) as { readonly logs: readonly object[] };
  t.like(logs.at(-1), { log: 'cleo/dbg.log' });
  t.true('mistake' in (logs.at(-1) ?? {}));
});

test('a testcase without gradable points is undecided', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'alone.conf'), 'MAX_NNB: 1\nCRUD_TEST: READ\n');
  const ran = await follow(['alone.conf'], folder);
  t.is(ran.status, 2, ran.stdout);
  t.regex(ran.stdout, /\n {2}undecided: none of 40 points can be graded\n/);
  const log = await follow(['grade', '--log', 'dbg.log', '--as', 'read', '--json'], folder);
  t.is(log.status, 2);
  t.like(JSON.parse(log.stdout), { verdict: 'undecided' });
  const graded = await follow(['grade', 'alone.conf', '--seeds', '2'], folder);
  t.is(graded.status, 2, graded.stdout);
  t.regex(graded.stdout, /\n {2}– {2}alone {2}–\/40 {2}0 of 2 seeds /);
  t.is((await follow(['explain', 'alone.conf'], folder)).status, 2);
});
