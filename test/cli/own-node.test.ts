import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import {
  type Edit,
  IGNORES_UPDATES,
  KEEPS_SURPLUS,
  PRINTS_RECORDS,
  writeNode,
} from '../store/own/edited-node.ts';
import { follow } from './follow.ts';

function prepare(t: ExecutionContext, source: string | readonly Edit[]) {
  const folder = dirname(writeNode(t, source));
  return { folder, run: (line: string) => follow(line.split(' '), folder) };
}

const findCommand = (output: string) => /reproduce +(?:npx )?\S+ (.*)/.exec(output)?.[1] ?? '';

test('an own node gets the logs, and its command and its folder repeat the run', async (t) => {
  const { folder, run } = prepare(t, [
    ['const start =', "if (key === 'invalidKey') console.log('asked'); const start ="],
  ]);
  const { status, stdout } = await run('read.conf --protocol node.ts --set gossipFanout=4 --set nodes=7');
  t.is(status, 0);
  t.regex(stdout, /100 of 100 have three.*40\/40/s);
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  t.is(read('dbg.log').match(/asked/g)?.length, 1, 'the calls of the observer print nothing');
  t.regex(read('stats.log'), /records sent to/);
  t.regex(read('msgcount.log'), /node +7/);
  t.is((await run(findCommand(stdout))).stdout, stdout);
  for (const line of ['explain out/read/1 --report page', 'explain page']) {
    const explained = await run(line);
    t.like(explained, { status: 0, stderr: '' });
    t.is(findCommand(explained.stdout), `explain ${findCommand(stdout)}`);
  }
  t.regex((await run('replay out/read/1 --node 5 --from 110 --until 110')).stdout, /0FsU9 = 'value79'\n/);
  t.is((await run(`verify ${findCommand(stdout)}`)).status, 0);
});

test('an impossible state is shrunk to a scenario that fails only with the bug', async (t) => {
  const { run } = prepare(t, [KEEPS_SURPLUS]);
  const command = findCommand(
    (await run('shrink 4-keys-move-to-new-nodes --protocol node.ts --runs 12 --out small.yaml')).stdout,
  );
  t.is(command, 'small.yaml --protocol node.ts');
  t.regex((await run(`explain ${command}`)).stdout, /a key is kept on the wrong node.*create.*now holds/s);
  t.not((await run('small.yaml --protocol reference-node/reference-node.ts')).status, 1);
});

test('a stale read is explained by what each replica has served', async (t) => {
  const { run } = prepare(t, [['.sort((a, b) => compare(a.version, b.version))', '']]);
  const { stdout } = await run('explain 2-a-read-returns-the-newest-value --protocol node.ts --futures 0');
  t.regex(stdout, /applies operation.*finds 'new'.*finds 'old'.*replies to the scenario: 'old'/s);
});

test('a sweep runs the node in its workers, and is not resumed after an edit', async (t) => {
  const { folder, run } = prepare(t, 'export default () => ({});');
  const line = 'sweep create.conf --protocol node.ts --seeds 1 --workers 1';
  t.regex((await run(line)).stdout, /no store yet.*--seed 1 --protocol node\.ts/s);
  writeFileSync(join(folder, 'node.ts'), 'export default () => ({ state() {} });');
  t.regex((await run(`${line} --resume`)).stderr, /they have changed/);
});

for (const [mistake, source, message] of [
  ['a syntax error', 'export default (\n= 1', /node\.ts:2/],
  ['an exception', 'export default () => ({\nrequested() { null.x; } });', /node \d+, tick 100.*node\.ts:2/],
  [
    'an exception in replicas',
    'export default () => ({\nreplicas() { null.x; } });',
    /node \d+, tick 100.*node\.ts:2/,
  ],
  [
    'an endless loop',
    'export default () => ({\nrequested() { for (;;); } });',
    /tick 100.*endless loop.*node\.ts:2/,
  ],
  ['an endless loop at the top level', '\nfor (;;);\nexport default () => ({});', /node\.ts.*endless loop/],
  [
    'an endless loop after the last tick',
    'let n = 0; export default () => ({\nreplicas() { n++; while (n > 200); return []; } });',
    /endless loop.*node\.ts:2/,
  ],
  [
    'a replica that is no node',
    'export default () => ({ replicas: () => [0] });',
    /node\.ts.*IDs from 1 to 10/,
  ],
  ['records that are no map', 'export default () => ({ records: () => ({}) });', /node\.ts.*allowed: a Map/],
  [
    'random replicas',
    'export default (n) => ({ replicas: () => [n.random(9) + 1] });',
    /no randomness.*node\.ts:1/,
  ],
  [
    'an ID that is a text',
    "export default (n) => { n.joined('2'); return {}; };",
    /the node ID '2' is a text.*node\.ts:1/,
  ],
  [
    'an invented request',
    'export default (n) => ({ requested() { n.served(-1, true); } });',
    /the request -1.*node\.ts:1/,
  ],
] as const)
  test(`${mistake} is reported with the file of the node`, async (t) => {
    const { status, stderr } = await prepare(t, source).run('create.conf --protocol node.ts');
    t.is(status, /syntax|top level/.test(mistake) ? 3 : 1);
    t.regex(stderr, message);
  });

test('an exception fails its testcase, and the others still run', async (t) => {
  const { run } = prepare(t, [['this.count += 1;', 'null.x;']]);
  const line = 'read.conf singlefailure.conf --protocol node.ts';
  const [ran, graded] = [await run(line), await run(`grade ${line} --seeds 2`)];
  t.deepEqual([ran.status, graded.status], [1, 1]);
  t.regex(ran.stdout, /error in the node +read\n.*30\/30 +singlefailure/);
  t.regex(graded.stdout, /0\/40.*30\/30.*tick 100.*node\.ts:\d+.*30\/70 points/s);
});

test('an impossible state scores nothing in grade, but its JSON keeps the points of the log', async (t) => {
  const { run } = prepare(t, [IGNORES_UPDATES]);
  const line = 'grade update.conf --protocol node.ts --seeds 1';
  t.regex((await run(line)).stdout, / 0\/40 points\n$/);
  t.like(JSON.parse((await run(`${line} --json`)).stdout).grades[0], {
    held: 0,
    worst: { points: { earned: 40 } },
  });
  const { status, stdout } = await run(`${line} --csv`);
  t.is(status, 1);
  t.regex(stdout, /\nnode\.ts,0,0,0,"update, seed 1: node \d+ reported success/);
});

test('a plain run does not end with full points after an impossible state', async (t) => {
  const { stdout } = await prepare(t, [IGNORES_UPDATES]).run('update.conf create.conf --protocol node.ts');
  t.regex(stdout, /failed: points withheld; impossible state.*failed +points withheld.*passed +3\/3/s);
  t.notRegex(stdout, /40\/40/);
});

test('a plain run grades no print, although the same line costs points in a log', async (t) => {
  const { run } = prepare(t, [PRINTS_RECORDS]);
  t.regex((await run('create.conf --protocol node.ts')).stdout, /passed: 3\/3 points/);
  t.regex((await run('grade --log dbg.log --as create --strict')).stdout, /failed: 0\/3 points/);
});

test('a row ignores debug prints, and does not count an undecided scenario as passed', async (t) => {
  const { folder, run } = prepare(t, [PRINTS_RECORDS]);
  for (const [name, end] of Object.entries({ long: 310, short: 50 }))
    writeFileSync(
      join(folder, `${name}.yaml`),
      `{ title: a, profile: classic, checkState: true, end: ${end} }`,
    );
  const { status, stdout } = await run('grade . create.conf --protocol node.ts --seeds 1 --csv');
  t.is(status, 2);
  t.regex(
    stdout,
    /^node,create,long,short,points,scenarios passed,reason\r\nnode\.ts,3,passed,undecided,3,1,"short, seed 1: .*\r\n$/,
  );
});

test('a cell shows the worst seed', async (t) => {
  const { run } = prepare(t, [['this.count += 1;', "if (operation.key === '0FsU9') return;"]]);
  const line = 'grade create.conf --protocol node.ts --csv --seeds';
  t.regex((await run(`${line} 0..2`)).stdout, /\nnode\.ts,0,0,0,"create, seed 1: /);
});

test('the reason of a row has the words of the terminal', async (t) => {
  const { run } = prepare(t, [['readQuorum: 2', 'readQuorum: 1']]);
  t.regex(
    (await run('grade read.conf --protocol node.ts --seeds 1 --csv')).stdout,
    /a read fails when two of three replicas are down: 1 replica succeeded, the coordinator succeeded; expected/,
  );
});

test('a node that does not load gets a row of one line, whose text is no formula', async (t) => {
  const { folder, run } = prepare(t, '');
  for (const source of ['export default (', "throw new Error('a\",\\n=1')"]) {
    writeFileSync(join(folder, '=1.ts'), source);
    const { status, stdout } = await run('grade own-node --protocol =1.ts --csv');
    t.is(status, 1);
    t.regex(stdout, /^node,.*\r\n'=1\.ts,(0,){7}(failed,){7}0,0,"?'=1\.ts:1.*\r\n$/);
  }
});

test('settings and scenarios that do not fit an own node are refused', async (t) => {
  const { folder, run } = prepare(t, []);
  writeFileSync(
    join(folder, 'a.yaml'),
    '{ title: a, profile: classic, expect: { minimal-movement: holds } }',
  );
  for (const [line, message] of [
    ['read.conf --set readQourum=1', /did you mean readQuorum/],
    ['read.conf --set readQuorum=many', /allowed: a number/],
    ['a.yaml', /minimal-movement cannot judge an own node/],
    ['a-term-has-one-leader', /names its own code/],
    ['grade 4-keys-move-to-new-nodes', /has no points/],
    ['grade a.yaml --csv', /cannot judge an own node/],
    ['grade --json --csv', /exclude each other/],
  ] as const)
    t.regex((await run(`${line} --protocol node.ts`)).stderr, message);
});
