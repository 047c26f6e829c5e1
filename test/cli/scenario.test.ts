import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { checkLinearizable } from '../../src/check/linearizable/check.ts';
import { HistoryReader } from '../check/history/history-reader.ts';
import { filesIn, runApplication, temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

const SCENARIO = `title: A write survives the crash of one replica
why: Two of three hold it
seed: 42
cluster: { nodes: 5 }
workload: { kind: registers, clients: 3, keys: 4, operations: 120 }
faults:
  - { at: 400, crash: n2 }
  - { at: 500, partition: [[n1], [n4, n5]], until: 600 }
  - { at: 550, clock: { host: n3, drift: 11/10 } }
  - { at: 560, disk: { host: n3, slow: 9 } }
  - { at: 650, operation: { put: k0, value: hello } }
  - { at: 700, restart: n2, disk: lost }
heal: 1500
converge: 1000
expect: { acknowledged-writes: holds, convergence: holds, register: linearizable }
`;

test('a scenario prints its title, faults and verdicts, and writes the same bytes everywhere', async (t) => {
  const [here, there] = [temporaryFolder(t), temporaryFolder(t)];
  for (const folder of [here, there]) writeFileSync(join(folder, 'write.yaml'), SCENARIO);
  const { status, stdout, stderr } = await follow(['write.yaml', '--trace'], here);
  t.is(status, 0, stdout + stderr);
  t.regex(
    stdout,
    /^write {2}A write survives the crash of one replica, seed 42\n {2}why +Two of three hold it\n/,
  );
  const acts = [...stdout.matchAll(/^ {2}tick (\S+) +(.*)$/gm)].map(([, tick, text]) => `${tick} ${text}`);
  t.like(acts, [
    '0–1 start 5 nodes',
    '400 crash node 2',
    '500 node 1 cut off from nodes 4 and 5',
    '550 clock of node 3: at 11/10 of its rate',
    '560 disk of node 3: slow (entries are durable after 9 ticks)',
    '600 no longer: node 1 cut off from nodes 4 and 5',
  ]);
  t.regex(
    acts.slice(6).join('\n'),
    /^650 put k0 = hello at node \d: ok.*\n700 restart node 2: its disk is lost, it is node 7 now\n\d+ node 7 is joining the ring, node 2 is leaving the ring\n\d+ the ring belongs to nodes 1, 3–5 and 7\n1500 heal: all faults end$/,
  );
  t.regex(
    stdout,
    /\n {2}3 clients sent \d+ requests: \d+ ok, 1 read found no value, \d+ failed, \d+ unknown\n/,
  );
  t.regex(stdout, /\n {2}✓ {2}acknowledged-writes +passed +\d+ acknowledged writes\n/);
  t.regex(stdout, /\n {2}✓ {2}register: linearizable +passed +\d+ operations, linearizable\n/);
  t.regex(stdout, /\n {2}passed: 7\/7 expectations met\n {2}digest +[0-9a-f]{16} over \d+ events/);
  t.regex(stdout, /\n {2}reproduce +\S*\/Application write\.yaml --seed 42\n$/);

  runApplication(['write.yaml', '--trace'], there, { TZ: 'Pacific/Chatham', LC_ALL: 'tr_TR.UTF-8' });
  const files = filesIn(here);
  const kept = ['history.ndjson', 'result.json', 'trace.ndjson'].map((name) => `out/write/42/${name}`);
  t.deepEqual(Object.keys(files), [...kept, 'write.yaml']);
  t.deepEqual(files, filesIn(there));

  const reader = new HistoryReader();
  reader.push(files['out/write/42/history.ndjson'] ?? '');
  const history = reader.finish();
  t.is(checkLinearizable(history).kind, 'holds');
  const result = JSON.parse(files['out/write/42/result.json'] ?? '') as { counts: { operations: unknown } };
  t.like(result, { schema: 1, testcase: 'write', seed: 42, verdict: 'holds', skipped: [] });
  t.like(result.counts.operations, { asked: history.size });
});

const UNMET = SCENARIO.replace('convergence: holds', 'convergence: broken');
const UNDECIDED = `title: Nobody asks for anything\nend: 50\nexpect: { register: linearizable }\n`;

for (const [what, text, expected, output] of [
  [
    'a claim that is not met ends with 1',
    UNMET,
    1,
    /\n {2}✗ {2}convergence +passed unexpectedly +4 keys\n(.*\n)+ {2}convergence was expected to fail, but passed\n\n {2}keys .*\n {2}members .*\n {2}repair .*\n\n {2}failed: 6\/7/,
  ],
  [
    'a claim that cannot be judged ends with 2',
    UNDECIDED,
    2,
    /\n {2}\? {2}register: linearizable +undecided +no client sent a request(.*\n)+ {2}undecided: 0\/1 expectations met\n/,
  ],
] as const) {
  test(`${what}, and is reported`, async (t) => {
    const folder = temporaryFolder(t);
    writeFileSync(join(folder, 'a.yml'), text);
    const { status, stdout } = await follow(['a.yml', '--seed', '3'], folder);
    t.is(status, expected, stdout);
    t.regex(stdout, output);
    t.regex(stdout, /a\.yml --seed 3\n$/);
  });
}

const GOOD = 'title: t\nend: 20\n';
const BAD: readonly (readonly [what: string, text: string, message: RegExp])[] = [
  ['an empty file', '', /^bad\.yaml:1:1: /],
  ['a claim without a title', 'end: 20\n', /^bad\.yaml:1:1: title is missing/],
  ['an unknown name', `${GOOD}nodes: 3\n`, /^bad\.yaml:3:1: unknown name nodes; allowed: cluster: \{ nodes/],
  ['broken syntax', `${GOOD}cluster: { nodes: 3\n`, /^bad\.yaml:\d:\d+: /],
  ['an unknown checker', `${GOOD}expect: { speed: holds }\n`, /^bad\.yaml:3:11: .*speed.*allowed: /],
  ['a host that is not there', `${GOOD}faults: [{ at: 3, crash: n9 }]\n`, /^bad\.yaml:3:26: .*n9/],
  ['half a node', `${GOOD}cluster: { nodes: 1.5 }\n`, /^bad\.yaml:3:19: .*1\.5.*allowed: /],
];

for (const [what, text, message] of BAD) {
  test(`${what} in a scenario is reported with its position, and nothing is written`, async (t) => {
    const folder = temporaryFolder(t);
    writeFileSync(join(folder, 'good.conf'), 'MAX_NNB: 2\n');
    writeFileSync(join(folder, 'bad.yaml'), text);
    const { status, stdout, stderr } = await follow(['good.conf', 'bad.yaml'], folder);
    t.is(status, 3, stderr);
    t.is(stdout, '');
    t.regex(stderr, message);
    t.is(stderr.split('\n').length, 2, 'one line');
    t.deepEqual(Object.keys(filesIn(folder)), ['bad.yaml', 'good.conf']);
  });
}

test('a folder may hold testcases of several kinds, at any depth', async (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'testcases/deep'), { recursive: true });
  writeFileSync(join(folder, 'testcases/a.conf'), 'MAX_NNB: 3\nCRUD_TEST: CREATE\n');
  writeFileSync(join(folder, 'testcases/deep/b.yaml'), `${GOOD}seed: 9\n`);
  writeFileSync(join(folder, 'testcases/deep/c.yml'), GOOD);
  writeFileSync(join(folder, 'testcases/deep/d.txt'), 'no testcase');
  const { status, stdout } = await follow(['testcases'], folder);
  t.is(status, 0, stdout);
  const results = Object.keys(filesIn(folder)).filter((path) => path.endsWith('result.json'));
  t.deepEqual(results, ['out/a/1/result.json', 'out/deep/b/9/result.json', 'out/deep/c/1/result.json']);
  t.regex(stdout, /\n {2}passed +3\/3 {2}a +\w{16}\n {2}passed {2}nothing was checked {2}deep\/b /);
  const graded = await follow(['grade', 'testcases/deep/b.yaml'], folder);
  t.is(graded.status, 3);
  t.regex(
    graded.stderr,
    /^testcases\/deep\/b\.yaml: scenarios have no points; run them without grade, or sweep them .*; allowed: classic testcases/,
  );
});

test('verify runs a scenario twice, under its own seed', async (t) => {
  const folder = temporaryFolder(t);
  const file = join(testcases, 'membership/everybody-notices-a-crash.yaml');
  const { status, stdout } = await follow(['verify', file], folder);
  t.is(status, 0, stdout);
  t.regex(stdout, /^membership\/everybody-notices-a-crash {2}seed \d+, run twice\n/);
  t.regex(stdout, /\n {2}same: /);
});

test('help scenario lists the fields of a scenario, and schema prints them for editors', async (t) => {
  const folder = temporaryFolder(t);
  const { status, stdout } = await follow(['help', 'scenario'], folder);
  t.is(status, 0);
  t.regex(stdout, /\ntitle: .*required without services(.*\n)+ {2}partition/);
  const schema = (await follow(['schema'], folder)).stdout;
  t.like(JSON.parse(schema), { type: 'object', additionalProperties: false });
  t.is((await follow(['help', 'scenario', '--json'], folder)).stdout, schema);
  t.is((await follow(['help', 'weather'], folder)).status, 64);
});
