import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { buildSolution } from '../../src/course/solution/build.ts';
import { LIMITS } from '../../src/course/solution/describe-end.ts';
import { runInFramework } from '../../src/course/solution/own-framework.ts';
import { changeScenario } from '../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../src/runner/report/recording/played-run.ts';
import { simulate } from '../../src/runner/run/simulate.ts';
import { findFirstDifference } from '../../src/web/branches/branch.ts';
import { ORRERY_CACHE, temporaryFolder, testcases } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { LINUX, needs } from '../needs.ts';
import { LOADER } from './loader.ts';
import { type SolutionPlan, writeSolution } from './solution-folder.ts';

// In series, so that each object is compiled once.
const test = needs('c++', 'addr2line', LINUX).serial;
const CRASH = 'if (node == 3 && tick == 120) *(volatile int *)0 = 1;';
/** It lowers the limit of its own framework, if that is set, so as not to compute for all of those seconds. */
const ENDLESS_LOOP = [
  'if (node != 2 || tick != 60) return;',
  'extern int getLimit(int, long *) asm("getrlimit"), setLimit(int, long *) asm("setrlimit");',
  'long cpu[2] = {};',
  `if (getLimit(0, cpu) == 0 && cpu[0] == ${LIMITS.frameworkCpuSeconds}) cpu[0] = 1, setLimit(0, cpu);`,
  'for (;;) {}',
].join(' ');

function createProject(t: ExecutionContext, solutions: Readonly<Record<string, SolutionPlan>>) {
  const folder = temporaryFolder(t);
  for (const [name, plan] of Object.entries(solutions)) writeSolution(join(folder, name), plan);
  const run = (args: readonly string[], environment = {}) =>
    follow(args, folder, { ORRERY_CACHE, ...environment });
  const grade = (testcase: string, ...args: readonly string[]) =>
    run(['grade', `${testcase}.conf`, ...args, '--seeds', '1']);
  return { folder, run, grade };
}

test('a solution earns its points in both frameworks, and its folder stays as it was', async (t) => {
  const { folder, run } = createProject(t, { 'my work/mp1': {} });
  const code = join(folder, 'my work/mp1');
  writeFileSync(join(code, 'MP1Node copy.cpp'), '#error a broken backup');
  writeFileSync(join(code, 'Makefile'), 'all:\n\tfalse\n');
  const files = readdirSync(code);
  const { status, stdout } = await run(['grade', 'my work', '--seeds', '1']);
  t.regex(stdout, /^the solution in my work\/mp1: seeds 1 to 1,/);
  t.regex(stdout, /multifailure +30\/30 +30, passes 1 of 1 seed +30, passes 1 of 1 seed/);
  t.regex(stdout, /passed: 90\/90 points/);
  t.is(status, 0);
  t.deepEqual([readdirSync(folder), readdirSync(code)], [['my work'], files]);
});

test('the nodes log the same lines in the same order as in their own framework', (t) => {
  const { folder } = createProject(t, { mp1: {} });
  const { ORRERY_CACHE: previous = '' } = process.env;
  t.teardown(() => Object.assign(process.env, { ORRERY_CACHE: previous }));
  Object.assign(process.env, { ORRERY_CACHE });
  const code = join(folder, 'mp1');
  const scenario = LOADER.loadTestcase(join(testcases, 'singlefailure.conf'), { protocol: code }).build(7);
  let hosted = '';
  simulate(scenario, { dbgLog: (chunk) => (hosted += chunk) });
  const listLines = (log: string) => log.split('\n').filter((line) => /joined|hello/.test(line));
  t.is(listLines(hosted).length, 100);
  t.deepEqual(listLines(hosted), listLines(runInFramework(buildSolution(code, 'framework'), scenario).log));
});

test('a late removal costs points only with --strict', async (t) => {
  const { grade } = createProject(t, { mp1: {} });
  const { status, stdout } = await grade('singlefailure', 'mp1', '--strict');
  t.is(status, 1);
  t.regex(stdout, /0\/10 completeness.*failed: 20\/30 points/s);
});

test('a crash names its node, tick and line, and earns the points of the log so far', async (t) => {
  const { run, grade } = createProject(t, { mp1: { mistake: CRASH } });
  const message = /node 3, tick 120: the program crashed \(signal 11, SIGSEGV\) at Mistake\.cpp:3\n/;
  const graded = await grade('singlefailure', 'mp1');
  t.regex(graded.stdout, message);
  t.regex(graded.stdout, /in MP1Node::nodeLoop, MP1Node\.cpp:\d+\n.*failed: 10\/30 points/s);
  const { status, stdout, stderr } = await run(['singlefailure.conf', '--protocol', 'mp1']);
  t.regex(stderr, message);
  t.regex(stdout, /10\/30 points before the error/);
  t.deepEqual([graded.status, status], [1, 1]);
});

test('a runaway heap ends at its limit', async (t) => {
  const { grade } = createProject(t, { mp1: { mistake: 'while (tick == 60) new char[1 << 26];' } });
  const { stdout } = await grade('singlefailure', 'mp1');
  t.regex(stdout, /tick 60: the program was stopped at Mistake\.cpp:3, since it needed more than 2 GiB/);
});

test('deleted memory is reused, and so does not reach the limit', async (t) => {
  const { grade } = createProject(t, { mp1: { mistake: 'if (tick < 20) delete[] new char[1 << 26];' } });
  t.is((await grade('singlefailure', 'mp1')).status, 0);
});

test("memory from malloc is zeroed on Orrery's network", async (t) => {
  const mistake = `volatile char *bytes = (char *)__builtin_malloc(64);
    if (bytes[40]) __builtin_trap();
    bytes[40] = 1; __builtin_free((char *)bytes);`;
  const { run } = createProject(t, { mp1: { mistake } });
  t.is((await run(['singlefailure.conf', '--protocol', 'mp1'])).status, 0);
});

test('a bug that only the own framework shows is no pass, and a sanitizer names its line', async (t) => {
  const mistake = `if (tick != 600) return;
    long *freed = new long(0); delete freed;
    if (*freed != 0) __builtin_trap();`;
  const { grade } = createProject(t, { mp1: { mistake } });
  const { status, stdout } = await grade('singlefailure', 'mp1');
  t.regex(stdout, /30, passes 1 of 1 seed +30, passes 0 of 1 seed/);
  t.regex(stdout, /in its own framework:\n +the program crashed .* at Mistake\.cpp:5/);
  t.regex(stdout, /repeats under its seed; a sanitizer finds heap-use-after-free at Mistake\.cpp:5/);
  t.is(status, 1);
});

test('the lower points of the own framework count', async (t) => {
  const mistake = `if (tick != 50) return;
    long *freed = new long(0); delete freed;
    if (*freed != 0) __builtin_trap();`;
  const { grade } = createProject(t, { mp1: { mistake } });
  const { stdout } = await grade('singlefailure', 'mp1');
  t.regex(stdout, /10\/30 +30, passes 1 of 1 seed +10, passes 0 of 1 seed/);
});

test('a backup does not supply what the solution lacks', async (t) => {
  const { folder, grade } = createProject(t, { mp1: {} });
  renameSync(join(folder, 'mp1/MP1Node.cpp'), join(folder, 'mp1/MP1Node_old.cpp'));
  writeFileSync(join(folder, 'mp1/MP1Node.cpp'), '');
  const { status, stdout } = await grade('singlefailure', 'mp1');
  t.regex(stdout, /mp1 does not compile:.*undefined reference/s);
  t.is(status, 1);
});

test('an impossible state fails a run and keeps its points, unless the table is not found', async (t) => {
  const { run, grade } = createProject(t, {
    right: { storage: 0 },
    forgets: { storage: 1 },
    hides: { storage: 2 },
  });
  const { stdout } = await grade('create', 'right', 'forgets', 'hides', '--csv');
  t.regex(
    stdout,
    /^right,3,3,passed,,3,1,.*\r\nforgets,3,3,failed,.*node 3 reported success.*\r\nhides,3,3,passed,,3,1,.*warning: create, seed 1: .* not checked.*\r$/m,
  );
  t.regex((await run(['create.conf', '--protocol', 'forgets'])).stdout, /failed: 3\/3 points/);
  t.regex(
    (await run(['create.conf', '--protocol', 'hides'])).stdout,
    /the state of the nodes was not checked/,
  );
});

test('a run of a solution repeats, and can be explained', async (t) => {
  const { folder, run } = createProject(t, { mp2: { storage: 0 } });
  t.is((await run(['verify', 'create.conf', '--protocol', 'mp2', '--loss', '0.2'])).status, 0);
  await run(['create.conf', '--protocol', 'mp2/MP2Node.cpp']);
  t.is(readFileSync(join(folder, 'dbg.log'), 'utf8').match(/create success/g)?.length, 400);
  const { stdout } = await run(['explain', 'read.conf', '--protocol', 'mp2']);
  t.regex(stdout, /a read succeeds when all nodes are up/);
});

test('a failed replica that a solution still lists is not failed again', async (t) => {
  const { folder, run } = createProject(t, { mp2: { storage: 0 } });
  await run(['read.conf', '--protocol', 'mp2']);
  t.is(readFileSync(join(folder, 'dbg.log'), 'utf8').match(/Node failed at time=225/g)?.length, 2);
});

test('a fork of a solution equals its original up to the change', (t) => {
  const { folder } = createProject(t, { mp2: { storage: 0 } });
  const { ORRERY_CACHE: previous = '' } = process.env;
  t.teardown(() => Object.assign(process.env, { ORRERY_CACHE: previous }));
  Object.assign(process.env, { ORRERY_CACHE });
  const scenario = LOADER.loadTestcase(join(testcases, 'read.conf'), { protocol: join(folder, 'mp2') }).build(
    1,
  );
  const fork = changeScenario(scenario, [{ at: 400, slow: 'n1', by: 10 }]);
  const [before, after] = [scenario, fork].map((one) => playScenario(one).playback);
  t.is(after.log.tick[findFirstDifference(before, after)], 400);
});

test('a fork of a membership testcase judges the removals of a solution, which may take its time', (t) => {
  const { ORRERY_CACHE: previous = '' } = process.env;
  t.teardown(() => Object.assign(process.env, { ORRERY_CACHE: previous }));
  Object.assign(process.env, { ORRERY_CACHE });
  for (const [verdict, before, after] of [
    ['holds', '<= REMOVE_TICKS)', '<= 100)'],
    ['broken', '<= REMOVE_TICKS)', '<= REMOVE_TICKS && !(now == 50 && index == 2))'],
    ['undecided', /log->logNode(Add|Remove)\(.*\);/g, ';'],
  ]) {
    const protocol = join(createProject(t, { mp1: {} }).folder, 'mp1');
    const file = join(protocol, 'MP1Node.cpp');
    writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
    const scenario = LOADER.loadTestcase(join(testcases, 'singlefailure.conf'), { protocol }).build(1);
    const fork = changeScenario(scenario, [{ at: 630, crash: 'n1' }]);
    t.true(fork.endTick > 930);
    t.is(playScenario(fork).playback.outcome.verdict, verdict, after);
  }
});

test('a class gets a row for each folder, whatever happens to the others', async (t) => {
  const { folder, run } = createProject(t, {
    ann: { mistake: 'this does not compile' },
    bob: { mistake: ENDLESS_LOOP },
    '=cleo': { without: ['Application.cpp'] },
  });
  mkdirSync(join(folder, 'dan'));
  const args = ['grade', 'singlefailure.conf', 'ann', 'bob', '=cleo', 'dan', '--seeds', '2', '--csv'];
  const { status, stdout } = await run(args, { ORRERY_EVENT_SECONDS: '1' });
  const [header, ann = '', bob = '', cleo = '', dan = ''] = stdout.replace('\uFEFF', '').split('\r\n');
  t.is(header, 'folder,singlefailure,points,verdict,reason,maximum,seeds passed,note');
  t.regex(ann, /^ann,0,0,failed,"?ann does not compile: Mistake\.cpp:3:\d+: error/);
  t.regex(
    bob,
    /^bob,10,10,failed,.*node 2, tick 60: .*stopped at Mistake\.cpp:3, .*more than 1 s for one tick/,
  );
  t.regex(cleo, /^'=cleo,30,30,passed,.*lacks the framework's Application\.cpp, so only the runs on Orrery/);
  t.regex(dan, /^dan,,0,failed,"dan has no MP1Node\.cpp/);
  t.is(status, 1);
});

test('an edit of a header is compiled, and a missing compiler costs no points', async (t) => {
  const { folder, run, grade } = createProject(t, { mp1: { mistake: '#include "more.h"' } });
  writeFileSync(join(folder, 'mp1/more.h'), '');
  t.is((await grade('singlefailure', 'mp1')).status, 0);
  writeFileSync(join(folder, 'mp1/more.h'), CRASH);
  t.regex((await grade('singlefailure', 'mp1')).stdout, /tick 120: the program crashed .* at more\.h:1/);
  const { status, stdout, stderr } = await run(['grade', 'mp1', '--csv'], { CXX: 'no-such-compiler' });
  t.deepEqual([status, stdout], [64, '']);
  t.regex(stderr, /cannot start the C\+\+ compiler no-such-compiler/);
});
