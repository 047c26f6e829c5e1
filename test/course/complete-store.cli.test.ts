import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import type { ExecutionContext } from 'ava';
import type { RunScore } from '../../src/course/grade/score-solution.ts';
import { ORRERY_CACHE, temporaryFolder } from '../cli/application.ts';
import { follow } from '../cli/follow.ts';
import { LINUX, needs } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { writeCompleteSolution } from './solution-folder.ts';

// In series, so that the store is compiled once.
const test = needs('c++', LINUX).serial;
const STORE = join(repositoryRoot, 'test/course/complete-store');
/** The values of `enum Bug` are the seeds from 101 on. */
const BUG_NAMES = readFileSync(join(STORE, 'MP2Node.h'), 'utf8').match(/(?<=^ {2})[A-Z_]+(?=[ ,])/gm) ?? [];

function createProject(t: ExecutionContext, bug?: string) {
  const folder = temporaryFolder(t);
  writeCompleteSolution(join(folder, 'mp2'));
  const seed = bug === undefined ? '1' : `${101 + BUG_NAMES.indexOf(bug)}`;
  const follows = (...args: readonly string[]) => follow(args, folder, { ORRERY_CACHE });
  const run = (...args: readonly string[]) => follows(...args, '--protocol', 'mp2', '--seed', seed);
  const grade = async (...testcases: readonly string[]): Promise<readonly RunScore[]> => {
    const { stdout } = await follows('grade', ...testcases, 'mp2', '--from', seed, '--seeds', '1', '--json');
    return JSON.parse(stdout).solutions[0].scores.map(
      ({ orrery }: { orrery: { worst: RunScore } }) => orrery.worst,
    );
  };
  return { folder, seed, run, grade };
}

test('a sound store earns all points, without a warning', async (t) => {
  const scores = await createProject(t).grade();
  t.deepEqual(
    scores.map(({ verdict, points, reasons, warnings }) => [verdict, points.earned, ...reasons, ...warnings]),
    [3, 7, 40, 40].map((points) => ['holds', points]),
  );
});

/** A bug, a testcase, its points, one of its reasons, and its warning. */
const BUGS: readonly (readonly [string, string, number, RegExp, RegExp?])[] = [
  [
    'NO_STABILIZATION',
    'update',
    24,
    /restored: .* says fail, and so does 1 more: ".*server: update fail/,
    /keys are LOST/,
  ],
  ['REPAIR_IS_LOGGED', 'update', 31, /this line is too many: ".*server: update success.*transID=-1/],
  [
    'FORGETS_BEFORE_LOGGING',
    'update',
    31,
    /has an empty key instead of \w+: ".*coordinator: update fail.*key=, value=newValue"$/,
  ],
  ['NO_TIMEOUT', 'update', 31, /two of three replicas are down: .*the coordinator, \S+, logs no result$/],
  ['QUORUM_OF_ONE', 'update', 31, /are down: .*this line says success: ".*coordinator: update success/],
  [
    'DECIDES_TWICE',
    'create',
    0,
    /5 lines say success instead of 4; .*not the first of its node: ".*coordinator:/,
  ],
  ['LOGS_VALUE_OF_REPLY', 'update', 31, /lacks the value newValue: ".*coordinator: update success.*value="$/],
  [
    'DELETE_ALWAYS_SUCCEEDS',
    'delete',
    0,
    /this line has none of the 50 keys: ".*server: delete success.*invalidKey"$/,
  ],
  ['ASKS_ONE_REPLICA', 'update', 9, /all nodes are up: .*only 1 replica logs a result/],
  [
    'RING_LACKS_ITSELF',
    'create',
    3,
    /^the nodes disagree.*ring of node 1 is (?!.*n1 at.*;).*; the ring of node 2 is .*n1 at 197/,
  ],
  [
    'LOGS_AS_SENDER',
    'create',
    3,
    /^a node logs under another node's address.*: node 10 logs "8\.0\.0\.0:0 \[101\] server:/,
  ],
  [
    'WRITES_INTO_OTHER_NODES',
    'create',
    3,
    /^a node knows what no message.*holds \w+ in its ht at tick 100, but no chain/,
  ],
  [
    'LOGS_ALL_JOINS',
    'create',
    3,
    /^a node knows what no message.*node 1 logs ".*Node 2\.0\.0\.0:0 joined at time 0"/,
  ],
  [
    'LISTS_ALL_MEMBERS',
    'create',
    0,
    /^a node knows what no message.*node 1 has node 2 in its memberList/,
    /was not checked/,
  ],
];

for (const [bug, testcase, points, reason, warning = /^$/] of BUGS)
  test(`the bug ${bug} fails ${testcase}, and the reason shows it`, async (t) => {
    const [score] = await createProject(t, bug).grade(`${testcase}.conf`);
    t.deepEqual([score?.verdict, score?.points.earned], ['broken', points]);
    t.true(
      score?.reasons.some((text) => reason.test(text)),
      score?.reasons.join('\n'),
    );
    t.regex(score?.warnings.join() ?? '', warning);
  });

test('explain tells of the operation that has lost the points', async (t) => {
  const { stdout } = await createProject(t, 'NO_STABILIZATION').run('explain', 'read.conf');
  t.regex(stdout, /what happened to \w+ \(its operation at tick 275 is the first to lose points\)/);
  t.regex(
    stdout,
    /tick 150 {2}n3 sends read to n8 and n6: .*tick 2\d\d {2}on .*, findNodes now returns n8, n9 and n4\n/s,
  );
  t.regex(stdout, /tick 216 {2}MP1Node of n10 is the first to remove n6, 41 ticks after the crash/);
  t.regex(stdout, /tick 266 {2}n8 holds the key, and in this tick sends no message of the store at all/);
  t.regex(stdout, /tick 276 {2}n9 logs, at a cost of points: 9\.0\.0\.0:0 \[276\] server: read fail/);
});

test('the report tells what findNodes returns for a lost key', async (t) => {
  const { folder, seed, run } = createProject(t, 'NO_STABILIZATION');
  await run('update.conf', '--report');
  const page = readFileSync(join(folder, `out/update/${seed}/report.html`), 'utf8');
  const recorded = String(inflateRawSync(Buffer.from(/id="run">([^<]*)/.exec(page)?.[1] ?? '', 'base64')));
  t.deepEqual([...new Set(recorded.match(/(?<=findNodes now returns )(no node|n(?=\d))/g))], ['n']);
});

test('a line finds its request however early that is, and whatever the clock shows', async (t) => {
  const { folder, run } = createProject(t);
  const faults = [
    { at: 20, operation: { create: 'early', value: 'v', by: 'n1' } },
    { at: 59, clock: { host: 'n2', offset: 31 } },
    { at: 59, clock: { host: 'n3', offset: 31 } },
    { at: 60, operation: { create: 'k', value: 'v', by: 'n1' } },
  ];
  const scenario = { title: 'a', profile: 'classic', cluster: { nodes: 3 }, faults, end: 80 };
  writeFileSync(join(folder, 'a.yaml'), JSON.stringify(scenario));
  const { stdout } = await run('a.yaml');
  t.regex(stdout, /create early = v at node 1: unknown \(timeout\)/);
  t.regex(stdout, /quorum-arithmetic +passed +1 success/);
});

test('a put is refused, since the framework cannot send it', async (t) => {
  const { folder, run } = createProject(t);
  const runWith = (fields) => {
    const scenario = { title: 'a', profile: 'classic', cluster: { nodes: 5 }, end: 400, ...fields };
    writeFileSync(join(folder, 'a.yaml'), JSON.stringify(scenario));
    return run('a.yaml');
  };
  for (const fields of [
    { workload: { operations: 20 } },
    { faults: [{ at: 50, operation: { put: 'k', value: 'v' } }] },
  ])
    t.regex((await runWith(fields)).stderr, /sends put, which a solution lacks; allowed: .* kind: crud/);
  t.regex((await runWith({ workload: { kind: 'crud', operations: 20 } })).stdout, /all-answered +passed/);
});

test('what a node prints is in a file of the run and among its events, and is no command', async (t) => {
  const { folder, seed, run } = createProject(t, 'PRINTS');
  const { status, stdout } = await run('create.conf');
  const file = `out/create/${seed}/printed.log`;
  t.true(status === 0 && stdout.includes(`printed    ${file}`), stdout);
  t.deepEqual(readFileSync(join(folder, file), 'utf8').replace(/0x\w+/, 'P').split('\n'), [
    ...['first', 'second, at P', '@done', 'unfinished'].map((text) => ` 3.0.0.0:0 [120] ${text}`),
    '',
  ]);
  // This compares digests, in which the pointer has no part.
  const replayed = await follow(['replay', `out/create/${seed}`, '--kind', 'printed'], folder, {
    ORRERY_CACHE,
  });
  t.regex(replayed.stdout, /\n +120 {2}n3 prints: first\n +120 {2}n3 prints: second/);
  t.is(replayed.stderr, '');
});

test('a flood of prints is counted, and costs nothing', async (t) => {
  const { folder, seed, run } = createProject(t, 'PRINTS_TOO_MUCH');
  t.is((await run('create.conf')).status, 0);
  const printed = readFileSync(join(folder, `out/create/${seed}/printed.log`), 'utf8');
  t.regex(printed.slice(-100), /\[120\] \[20761805 more bytes not kept; print less\]\n$/);
});

test('replay selects the messages of a solution by kind and by key, also replies', async (t) => {
  const { run } = createProject(t);
  const args = ['replay', 'create.conf', '--until', '101', '--key', '0FsU9', '--kind', 'create,reply'];
  const kinds = (await run(...args)).stdout.match(/(?<=→ .*"kind":")\w+/g);
  t.deepEqual(kinds, ['create', 'create', 'create', 'reply', 'reply', 'reply']);
});
