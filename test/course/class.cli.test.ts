import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { createZipArchiveSync, ZipEntry } from 'node:zlib';
import type { ExecutionContext } from 'ava';
import { filesIn, ORRERY_CACHE, temporaryFolder, testcases } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { LINUX, needs } from '../needs.ts';
import { type SolutionPlan, writeSolution } from './solution-folder.ts';

// In series, so that each object is compiled once.
const test = needs('c++', LINUX).serial;
const CRASH = 'if (node == 3 && tick == 120) *(volatile int *)0 = 1;';

function createClass(t: ExecutionContext, solutions: Readonly<Record<string, SolutionPlan>>) {
  const folder = temporaryFolder(t);
  for (const [name, plan] of Object.entries(solutions)) writeSolution(join(folder, name), plan);
  const at = (path: string): string => join(folder, path);
  const run = (...args: readonly string[]) => follow(args, folder, { ORRERY_CACHE });
  const grade = (...args: readonly string[]) => run('grade', 'singlefailure.conf', '--seeds', '1', ...args);
  return { at, run, grade, read: (path: string) => readFileSync(at(path), 'utf8') };
}

test("zip files get a row and a report each, and the report's command works", async (t) => {
  const { at, run, grade, read } = createClass(t, { mp1: { mistake: CRASH } });
  const entries = Object.entries(filesIn(at('mp1'))).map(([name, text]) =>
    ZipEntry.createSync(`mp1/${name}`, Buffer.from(text)),
  );
  writeFileSync(at('ann.zip'), Buffer.concat([...createZipArchiveSync(entries)]));
  writeFileSync(at('bob.zip'), 'no zip file');
  const { stdout, stderr } = await grade('ann.zip', 'bob.zip', '--csv');
  t.regex(
    stdout,
    /^ann\.zip,10,10,failed,.*tick 120.*,30,0,\r\nbob\.zip,,0,failed,"bob\.zip cannot be unpacked/m,
  );
  t.regex(stderr, /^\d of 2 {2}ann\.zip {2}failed: 10\/30 points$/m);
  t.regex(read('out/reports/bob.zip.txt'), /cannot be unpacked/);
  const [, command = ''] = /to see what happened: \S+ (.*)/.exec(read('out/reports/ann.zip.txt')) ?? [];
  const explained = await run(...command.split(' '));
  t.regex(explained.stdout + explained.stderr, /tick 120: the program crashed/);
});

test('a class resumes, but not with the result of another file, testcase or flag', async (t) => {
  const { at, grade } = createClass(t, { ann: {} });
  mkdirSync(at('bob'));
  cpSync(join(testcases, 'singlefailure.conf'), at('singlefailure.conf'));
  const isResumed = async (...flags: readonly string[]): Promise<boolean> =>
    /ann .*graded before/.test((await grade('ann', 'bob', ...flags)).stderr);
  const first = await grade('ann', 'bob', '--json');
  const second = await grade('ann', 'bob', 'out', '--json');
  t.is(second.stdout, first.stdout);
  t.regex(second.stderr, /out is not graded.*ann {2}passed: 30\/30 points \(graded before\)/s);
  writeSolution(at('ann'), { mistake: CRASH });
  t.false(await isResumed());
  appendFileSync(at('singlefailure.conf'), '\n# edited\n');
  t.false(await isResumed());
  t.false(await isResumed('--from', '2'));
});

test('node files alone get no 0, and are graded on the handout', async (t) => {
  const { at, grade, read } = createClass(t, { handout: {} });
  for (const name of ['ann', 'bob', 'cleo', 'dan'])
    for (const file of ['MP1Node.cpp', 'MP1Node.h']) cpSync(at(`handout/${file}`), at(`${name}/${file}`));
  for (const name of ['cleo', 'dan']) writeFileSync(at(`${name}/MP1Node.cpp`), '#error the same');
  writeFileSync(at('dan/Log.h'), 'edited');
  const alone = await grade('ann', '--csv');
  t.regex(alone.stdout, /^ann,,,undecided,.*--framework FOLDER",30,,\r$/m);
  t.is(alone.status, 2);
  const { stdout } = await grade('ann', 'bob', 'cleo', 'dan', '--framework', 'handout', '--csv');
  t.regex(stdout, /^ann,30,30,passed,,30,1,\r\nbob,30,30,passed,,30,1,\r$/m);
  t.regex(stdout, /^cleo,0,0,failed,"?cleo does not compile.*,30,0,MP1Node\.cpp equals that of dan\r$/m);
  t.regex(read('out/reports/dan.txt'), /replace the edited Log\.h/);
  t.notRegex(read('out/reports/cleo.txt'), /\bdan\b/);
});

test('the median forgives a rare failure, and the seeds passed still count it', async (t) => {
  const mistake = `extern char *getVariable(const char *) asm("getenv");
    if (tick == 120 && *getVariable("ORRERY_SEED") == '1') __builtin_trap();`;
  const { run } = createClass(t, { ann: { mistake, without: ['Application.cpp'] } });
  const grade = async (...flags: readonly string[]): Promise<string> =>
    (await run('grade', 'singlefailure.conf', 'ann', '--csv', ...flags)).stdout;
  t.regex(await grade('--seeds', '3'), /^ann,10,10,failed,.*,30,2,\r$/m);
  t.regex(await grade('--seeds', '3', '--score', 'median'), /^ann,30,30,passed,.*,30,2,\r$/m);
  t.regex(await grade('--seeds', '2', '--score', 'median'), /^ann,10,10,failed,.*,30,1,\r$/m);
});

test('Gradescope gets all points of a run with an impossible state, and its reason', async (t) => {
  const { run, read } = createClass(t, { ann: { storage: 1 } });
  const { stdout } = await run(
    'grade',
    'create.conf',
    'ann',
    '--seeds',
    '1',
    '--gradescope',
    'a/results.json',
  );
  t.regex(stdout, /\n {2}3\/3 points, with a fault that costs none\n$/);
  const { tests, ...results } = JSON.parse(read('a/results.json'));
  t.deepEqual(results, { score: 3, output: stdout.trimEnd(), output_format: 'text' });
  t.like(tests, [{ name: 'create', score: 3, max_score: 3, status: 'failed' }]);
  t.regex(tests[0].output, /node 3 reported success/);
});

test('Gradescope gets a 0 for an empty submission, but not for a mistake of the teacher', async (t) => {
  const { at, grade, read } = createClass(t, { ann: {} });
  mkdirSync(at('bob'));
  await grade('bob', '--gradescope', 'empty.json');
  t.like(JSON.parse(read('empty.json')), { score: 0 });
  renameSync(at('ann/MP1Node.cpp'), at('bob/MP1Node.cpp'));
  t.regex((await grade('bob', '--gradescope', 'results.json')).stderr, /not written: .*--framework/);
  t.regex((await grade('ann', 'bob', '--gradescope', 'results.json')).stderr, /one student/);
  t.regex((await grade('ann', '--gradescope', 'bob/MP1Node.cpp')).stderr, /would overwrite/);
  t.false(existsSync(at('results.json')));
});

test('a killed compiler is no 0, is not saved, and does not stop the class', async (t) => {
  const mistake = '#error Killed signal terminated program cc1plus';
  const { at, grade } = createClass(t, { ann: { mistake }, bob: {} });
  const { stdout } = await grade('ann', 'bob', '--csv');
  t.regex(stdout, /^ann,,,undecided,"the compiler was stopped.*\r\nbob,30,30,passed/m);
  t.false(existsSync(at('out/reports/ann.json')));
});

test('a class that cannot be confined needs --unconfined', async (t) => {
  const folder = temporaryFolder(t);
  // Like ccache, this compiler needs a file that it does not get when it is confined.
  const CXX = join(folder, 'compiler');
  writeFileSync(CXX, `#!/bin/sh\n: <"${folder}/settings" && exec c++ "$@"\n`, { mode: 0o755 });
  for (const name of ['settings', 'ann.zip', 'bob.zip']) writeFileSync(join(folder, name), '');
  const grade = (...args: readonly string[]) =>
    follow(['grade', ...args, '--csv'], folder, { ORRERY_CACHE, CXX });
  const refused = await grade('ann.zip', 'bob.zip');
  t.like(refused, { status: 64, stdout: '' });
  t.regex(refused.stderr, /does not work when confined.*add --unconfined/);
  t.regex((await grade('ann.zip', 'bob.zip', '--unconfined')).stdout, /^bob\.zip,0,failed/m);
  t.regex((await grade('bob.zip')).stdout, /^bob\.zip,0,failed/m);
});
