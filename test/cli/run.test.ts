import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { listGradedSteps } from '../../src/store/classic/points/store-rubric.ts';
import { application, filesIn, runApplication, runShell, temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

/** A testcase for tests that work with any testcase. */
const SMALL = 'MAX_NNB: 3\nCRUD_TEST: CREATE\n';
const LOGS = ['dbg.log', 'msgcount.log', 'stats.log'];

test('a run prints its faults, points, digest, files and the command that reproduces it', (t) => {
  const { status, stdout, stderr } = runApplication([join(testcases, 'read.conf')], temporaryFolder(t));
  t.is(status, 0, stderr);
  t.is(stderr, '');
  t.regex(stdout, /^read {2}quorum reads on 10 nodes, seed 1\n/);
  t.regex(stdout, /\n {2}tick 0–2 +start 10 nodes\n {2}tick 100 +create 100 keys: 100 ok\n/);
  t.regex(stdout, /\n {2}tick 150 +read \w{5} at node \d+: ok, value\d+ \(tick \d+\)\n/);
  t.regex(stdout, /\n {2}tick 175 +crash node \d+: the TERTIARY replica of key \w{5}\n/);
  t.regex(
    stdout,
    /\n {2}tick 225 +crash nodes \d+ and \d+: the SECONDARY and TERTIARY replicas of key \w{5}\n/,
  );
  t.regex(stdout, /\n {2}tick 225 +read \w{5} at node \d+: failed \(unavailable\)/);
  t.is(stdout.match(/\n {2}✓ +\d+\/\d+ /g)?.length, 6);
  t.regex(stdout, /\n {2}passed: 40\/40 points\n/);
  t.regex(stdout, /\n {2}digest +[0-9a-f]{16} over \d+ events/);
  t.regex(
    stdout,
    /\n {2}files +out\/read\/1; copies in this folder: dbg\.log, stats\.log and msgcount\.log\n/,
  );
  t.regex(stdout, /\n {2}reproduce +\S*\/Application \S*read\.conf --seed 1\n$/);
});

test('a run prints labels, and result.json keeps the released title and criteria', (t) => {
  const folder = temporaryFolder(t);
  const { stdout } = runApplication([join(testcases, 'read.conf')], folder);
  t.regex(
    stdout,
    / 9\/9 {2}a read fails when two of three replicas are down +1 replica succeeded, the coordinator failed\n/,
  );
  const { title, points } = JSON.parse(readFileSync(join(folder, 'out/read/1/result.json'), 'utf8'));
  t.is(title, 'quorum reads on 10 nodes');
  t.is(points.rows[2].claim, 'a read fails when two of three replicas are down');
  t.is(points.rows[2].seen, '1 replica succeeded, the coordinator failed');
});

test('explain, replay and the page show the title and criteria of a run', (t) => {
  const folder = temporaryFolder(t);
  const run = (...words: string[]) =>
    runApplication([...words, join(testcases, 'update.conf')], folder).stdout;
  t.regex(run('replay', '--until', '0'), /^update {2}quorum updates on 10 nodes, seed 1\n/);
  t.regex(run('explain'), /^update {2}quorum updates on 10 nodes, seed 1\n/);
  const page = readFileSync(join(folder, 'out/update/1/report.html'), 'utf8').replaceAll(
    /<script.*?<\/script>/gs,
    '',
  );
  t.regex(page, /quorum updates on 10 nodes.*an update fails when two of three replicas are down/s);
  for (const { claim } of listGradedSteps('update')) t.true(page.includes(claim), claim);
});

test('the command that a run prints reproduces it', (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, "it's here"));
  const odd = join("it's here", '-a b.conf');
  writeFileSync(join(folder, odd), SMALL);
  const first = runApplication([odd, '--seed', '9007199254740991'], folder);
  const command = /\n {2}reproduce +(.*)\n$/.exec(first.stdout)?.[1] ?? '';
  t.regex(command, /'it'\\''s here\/-a b\.conf' --seed 9007199254740991$/);
  const again = runShell(command, folder);
  t.is(again, first.stdout);
});

test('two runs write the same bytes, in other folders, time zones and locales too', async (t) => {
  const here = temporaryFolder(t);
  const there = temporaryFolder(t);
  const args = [join(testcases, 'msgdropsinglefailure.conf'), '--seed', '7', '--trace'];
  await follow(args, here);
  runApplication(args, there, { TZ: 'Pacific/Chatham', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' });
  const kept = [...LOGS, 'result.json', 'trace.ndjson'].map((name) => `out/msgdropsinglefailure/7/${name}`);
  const files = filesIn(here);
  t.deepEqual(Object.keys(files).sort(), [...LOGS, ...kept].sort());
  t.deepEqual(files, filesIn(there));
  for (const name of LOGS) t.is(files[name], files[`out/msgdropsinglefailure/7/${name}`]);
});

test('result.json holds the run and its verdict, and nothing that depends on the machine', async (t) => {
  const folder = temporaryFolder(t);
  await follow([join(testcases, 'delete.conf')], folder);
  const text = filesIn(folder)['out/delete/1/result.json'] ?? '';
  const result = JSON.parse(text) as Record<string, unknown>;
  t.like(result, { schema: 1, testcase: 'delete', seed: 1, verdict: 'holds', skipped: [] });
  t.like(result, { points: { earned: 7, total: 7 } });
  t.regex(`${result['digest']}`, /^[0-9a-f]{16}$/);
  t.notRegex(text, /node_modules|\/tmp|\d{4}-\d{2}-\d{2}/);
});

test('several testcases run one after another, and end with a table of all', async (t) => {
  const folder = temporaryFolder(t);
  const all = ['create', 'msgdropsinglefailure', 'update'];
  const shelf = join(folder, 'shelf');
  mkdirSync(shelf);
  for (const name of all) copyFileSync(join(testcases, `${name}.conf`), join(shelf, `${name}.conf`));
  const { status, stdout } = await follow(['run', shelf, '--seed', '3'], folder);
  t.is(status, 0);
  const names = Object.keys(filesIn(folder)).filter((path) => path.endsWith('result.json'));
  t.deepEqual(
    names,
    all.map((name) => `out/${name}/3/result.json`),
  );
  const table = stdout.split('\n').slice(-4, -1);
  t.deepEqual(
    table.map((line) => line.trim().split(/ +/)[2]),
    all,
  );
});

test('a testcase named twice runs once', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'small.conf'), SMALL);
  const { stdout } = await follow(['small.conf', `${folder}/./small.conf`], folder);
  t.is(stdout.match(/ seed 1\n/g)?.length, 1);
});

test('a fault that a small group cannot have is reported, and its points are not graded', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'small.conf'), 'MAX_NNB: 4\nCRUD_TEST: READ\nDROP_MSG: 0\n');
  const { status, stdout } = await follow(['small.conf'], folder);
  t.is(status, 0, stdout);
  t.regex(stdout, /note: DROP_MSG is ignored/);
  t.regex(stdout, /skipped: .*, because /);
  t.regex(stdout, /\n {2}– +–\/\d+ /);
  t.regex(stdout, /could not be graded/);
  const result = JSON.parse(filesIn(folder)['out/small/1/result.json'] ?? '') as { skipped: unknown[] };
  t.true(result.skipped.length > 0);
});

test('--quiet prints failures only', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'small.conf'), SMALL);
  const ended = await follow(['small.conf', '--quiet'], folder);
  t.deepEqual(ended, { status: 0, stdout: '', stderr: '' });
});

test('--out names the folder of the results', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'create.conf'), SMALL);
  await follow(['create.conf', '--out', 'deep/kept', '--quiet'], folder);
  t.deepEqual(
    Object.keys(filesIn(folder)).filter((path) => path.endsWith('.json')),
    ['deep/kept/create/1/result.json'],
  );
});

test('an argument after -- is a testcase, even if it looks like a flag', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, '-x.conf'), SMALL);
  t.is((await follow(['--seed', '2', '--', '-x.conf'], folder)).status, 0);
  mkdirSync(join(folder, '-odd'));
  writeFileSync(join(folder, '-odd/x.conf'), SMALL);
  t.is((await follow(['verify', '--', '-odd/x.conf'], folder)).status, 0);
});

test('Node runs the Application too', (t) => {
  t.regex(runShell(`node ${application} ${join(testcases, 'read.conf')}`, temporaryFolder(t)), /40\/40/);
});

test('the Application is found through a link and from any folder', (t) => {
  const folder = temporaryFolder(t);
  const output = runShell(
    `ln -s ${application} app && cd / && ${folder}/app --version && cd ${folder} && ./app --version`,
    folder,
  );
  t.regex(output, /^(\d+\.\d+\.\d+)\n\1\n$/);
});

test('a classic testcase with more than a hundred nodes runs', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'large.conf'), 'MAX_NNB: 101\nCRUD_TEST: CREATE\n');
  const { status, stderr } = runApplication(['large.conf'], folder);
  t.is(status, 0, stderr);
});
