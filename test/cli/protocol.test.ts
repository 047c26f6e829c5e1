import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { filesIn, temporaryFolder } from './application.ts';
import { follow } from './follow.ts';

/** Nodes store values, but do not replicate them: a read at another node finds nothing. */
const HERMIT = `
import { answer } from './answer.ts';

export default (node: { reply(request: number, answer: unknown): void; note(text: string): void }) => {
  const values = new Map<string, string>();
  return {
    requested(request: number, { kind, key, value }: { kind: string; key: string; value?: string }) {
      if (kind === 'put' && value !== undefined) values.set(key, value);
      node.note(\`\${kind} \${key}\`);
      node.reply(request, answer(values.get(key)));
    },
    state: () => ({ values: [...values] }),
  };
};
`;
const ANSWER = `export const answer = (value: string | undefined) => ({ kind: 'ok', value: value ?? null });\n`;

const SCENARIO = `
title: A write is read everywhere
protocol: nodes/hermit.ts
cluster: { nodes: 3 }
workload: { kind: registers, clients: 3, keys: 2, operations: 40 }
faults:
  - { at: 500, loss: 10%, until: 600 }
end: 1000
expect: { register: linearizable }
`;

function files(folder: string, changed: Readonly<Record<string, string>> = {}): string {
  mkdirSync(join(folder, 'nodes'), { recursive: true });
  const all = { 'nodes/hermit.ts': HERMIT, 'nodes/answer.ts': ANSWER, 'own.yaml': SCENARIO, ...changed };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(folder, name), text);
  return folder;
}

test('a custom protocol is run, judged, shrunk and explained like the store', async (t) => {
  const folder = files(temporaryFolder(t));
  const ran = await follow(['own.yaml'], folder);
  t.is(ran.status, 1, ran.stderr);
  t.regex(ran.stdout, /✗ {2}register: linearizable +failed/);
  t.notRegex(ran.stdout, /quorum-arithmetic|unique-versions/);
  const shrunk = await follow(['shrink', 'own.yaml'], folder);
  t.is(shrunk.status, 0, shrunk.stderr);
  t.regex(shrunk.stdout, /after {3}3 hosts, 0 faults, 3 operations,/);
  const [, small = ''] = /file +(\S+)/.exec(shrunk.stdout) ?? [];
  t.regex(readFileSync(join(folder, small), 'utf8'), /^protocol: \.\.\/\.\.\/nodes\/hermit\.ts$/m);
  const told = await follow(['explain', small, '--futures', '0'], folder);
  const replayed = await follow(['replay', small, '--node', 'n1'], folder);
  t.regex(replayed.stdout, /\n {2}state {4}values: \[/);
  t.regex(told.stdout, /the nodes run \.\.\/\.\.\/nodes\/hermit\.ts;.*n\d: put k\d.*n\d: read k\d/s);
});

/** Node 1 stores all values, and loses them in a crash; the other nodes forward requests to it. */
const KEEPER = `
export default (node) => {
  const values = new Map();
  return {
    requested: (request, operation) => node.send(1, { request, operation }),
    received(from, { request, operation, answer }) {
      if (answer !== undefined) return node.reply(request, answer);
      if (operation.kind === 'put') values.set(operation.key, operation.value);
      node.send(from, { request, answer: { kind: 'ok', value: values.get(operation.key) ?? null } });
    },
  };
};
`;
const FORGOTTEN = `
title: What is written is read
protocol: keeper.js
cluster: { nodes: 3 }
faults:
  - { at: 10, operation: { put: k, value: v, by: n2 } }
  - { at: 20, crash: n1, until: 25 }
  - { at: 30, operation: { read: k, by: n3 } }
end: 40
expect: { register: linearizable }
`;

test('an explanation includes the crash of a replica that lost the value, although no client used that node', async (t) => {
  const folder = files(temporaryFolder(t), { 'keeper.js': KEEPER, 'forgotten.yaml': FORGOTTEN });
  const { stdout } = await follow(['explain', 'forgotten.yaml', '--futures', '0'], folder);
  t.regex(stdout, /tick 12 .*'v' ok\n.*tick 20 {2}n1 crashes\n.*tick 25 {2}n1 starts\n.*tick 30 .*read k/);
});

test('a sweep runs a custom protocol in its worker processes', async (t) => {
  const folder = files(temporaryFolder(t));
  const swept = await follow(['sweep', 'own.yaml', '--seeds', '1..6', '--no-shrink', '--json'], folder);
  t.is(swept.status, 1, swept.stderr);
  const { testcases } = JSON.parse(swept.stdout) as { testcases: { runs: number; crashed: number }[] };
  t.like(testcases[0], { runs: 6, crashed: 0 });
});

test('a run that ends with an error of its protocol is shrunk to one with the same error', async (t) => {
  const clumsy = 'export const answer = (value?: string) => ({ kind: "ok", value: value!.trim() });\n';
  const folder = files(temporaryFolder(t), { 'nodes/answer.ts': clumsy });
  const shrunk = await follow(['shrink', 'own.yaml', '--out', 'small.yaml'], folder);
  t.is(shrunk.status, 0, shrunk.stderr);
  t.regex(shrunk.stdout, /after {3}\d hosts?, 0 faults, 1 operation,/);
  const again = await follow(['small.yaml', '--quiet'], folder);
  t.is(again.status, 3);
  t.regex(again.stderr, /Cannot read properties of undefined \(reading 'trim'\) \(nodes\/answer\.ts:1:/);
});

/** Throws at the fourth request. */
const LATE = `export default (node) => {
  let count = 0;
  return {
    requested(request) {
      count += 1;
      node.note('count is ' + count);
      if (count > 3) throw new Error('too many');
      node.reply(request, { kind: 'ok', value: null });
    },
    state: () => ({ count }),
  };
};
`;

test('explain and replay print the events before an error of a protocol, then the error', async (t) => {
  const folder = files(temporaryFolder(t), { 'nodes/hermit.ts': LATE });
  for (const command of ['explain', 'replay']) {
    const { status, stdout, stderr } = await follow([command, 'own.yaml'], folder);
    t.is(status, 3);
    t.regex(stdout, /^own {2}A write is read everywhere, seed 1\n/);
    t.regex(stdout, /\n +\d+ {2}n(\d) notes: count is 3\n(.*\n)* +\d+ {2}n\1 notes: count is 4\n/);
    t.regex(stderr, /^node \d, tick \d+: too many \(nodes\/hermit\.ts:7:\d+\)\n$/);
  }
});

test('replay shows the state of a node at the end of the last tick before an error of its protocol', async (t) => {
  const folder = files(temporaryFolder(t), { 'nodes/hermit.ts': LATE });
  const [, number = ''] = /^node (\d)/.exec((await follow(['replay', 'own.yaml'], folder)).stderr) ?? [];
  const { stdout, stderr } = await follow(['replay', 'own.yaml', '--node', `n${number}`], folder);
  t.regex(stdout, /\n {2}state {4}count: 3\n/);
  t.regex(stderr, /: too many /);
});

test('a run that ends with an error of its protocol writes the events until then', async (t) => {
  const folder = files(temporaryFolder(t), { 'nodes/hermit.ts': LATE });
  t.is((await follow(['own.yaml', '--trace'], folder)).status, 3);
  const [trace = '', history = ''] = ['trace', 'history'].map((name) =>
    readFileSync(join(folder, `out/own/1/${name}.ndjson`), 'utf8'),
  );
  t.regex(trace, /count is 4[^\n]*\n$/);
  t.true(history.split('\n').length > 6);
  t.false(existsSync(join(folder, 'out/own/1/result.json')));
});

test('a run that ends with an error of its protocol keeps the files of the earlier run', async (t) => {
  const folder = files(temporaryFolder(t));
  await follow(['own.yaml', '--report'], folder);
  const before = filesIn(join(folder, 'out/own/1'));
  t.deepEqual(Object.keys(before), ['history.ndjson', 'report.html', 'result.json']);
  t.not(before['history.ndjson'], '');
  files(folder, { 'nodes/hermit.ts': LATE });
  t.is((await follow(['own.yaml'], folder)).status, 3);
  t.deepEqual(filesIn(join(folder, 'out/own/1')), before);
});

/** Each mistake with the files that contain it and the expected message. */
const MISTAKES: readonly (readonly [string, Readonly<Record<string, string>>, RegExp])[] = [
  [
    'a throw',
    { 'nodes/answer.ts': 'export const answer = (x: any) => x.y.z;\n' },
    /^node \d, tick \d+: Cannot read .*\(nodes\/answer\.ts:1:\d+\)$/m,
  ],
  [
    'a rejection that nobody handles',
    { 'nodes/answer.ts': `${ANSWER}const lose = async (x?: any) => { await x; x.y.z; };\nlose();\n` },
    /^node \d, tick \d+: Cannot read .* \(nodes\/answer\.ts:2:\d+\)$/m,
  ],
  [
    'a throw in a timer',
    { 'nodes/answer.ts': `${ANSWER}setTimeout(() => {\n  throw new Error('late');\n}, 5);\n` },
    /^node 1, tick 5: late \(nodes\/answer\.ts:3:9\)$/m,
  ],
  [
    'a loop of promises without end',
    { 'nodes/answer.ts': `${ANSWER}setTimeout(async () => { for (;;) await 1; });\n` },
    /^node 1, tick 1: the protocol is in an endless loop of promises or callbacks, and never waits/m,
  ],
  [
    'a loop without end',
    {
      'nodes/answer.ts': `${ANSWER}const wait = () => {\n  let turns = 0;\n  for (;;) turns += 1;\n};\nsetTimeout(wait, 7);\n`,
    },
    /^node 1, tick 7: it is in an endless loop \(nodes\/answer\.ts:4:\d+\)$/m,
  ],
  [
    'a request to the outside',
    { 'nodes/answer.ts': "export const answer = () => fetch('http://n2');\n" },
    /fetch is not for nodes: node\.send.* \(nodes\/answer\.ts:1:\d+\)$/m,
  ],
  [
    'a module of Node',
    { 'nodes/answer.ts': "import { get } from 'node:http';\nexport const answer = get;\n" },
    /^nodes\/answer\.ts:1:21: node:http is not for nodes: node\.send/,
  ],
  [
    'a module of Node that is required',
    { 'nodes/answer.ts': "export const answer = () => require('fs').readFileSync('a');\n" },
    /^nodes\/answer\.ts:1:37: fs is not for nodes: node\.save/,
  ],
  [
    'a variable of nobody',
    { 'nodes/answer.ts': '// @ts-nocheck\nexport const answer = (x) => { shared = x; return x; };\n' },
    /shared is not defined \(nodes\/answer\.ts:2:\d+\)/,
  ],
  [
    'a habit of the machine',
    { 'nodes/answer.ts': 'export const answer = () => (1234.5).toLocaleString();\n' },
    /toLocaleString is not for nodes/,
  ],
  ['a file that is missing', { 'own.yaml': SCENARIO.replace('hermit', 'nobody') }, /nobody\.ts/],
  [
    'a slip of the pen',
    { 'nodes/answer.ts': 'export const = 1;\n' },
    /^nodes\/answer\.ts:1:14: Expected identifier/,
  ],
  ['nothing exported', { 'nodes/hermit.ts': 'export const a = 1;\n' }, /exports no function by default/],
  [
    'a claim about replicas',
    { 'own.yaml': SCENARIO.replace('register:', 'convergence: holds, register:') },
    /^own\.yaml:9:\d+: convergence applies only to the built-in store, but the hosts run \S+; allowed: register/,
  ],
  [
    'settings of the store',
    { 'own.yaml': `${SCENARIO}settings: { readWriteBack: off }\n` },
    /^own\.yaml:10:\d+: settings applies only to the built-in store, but the hosts run/,
  ],
];

for (const [what, changed, message] of MISTAKES) {
  test(`in a protocol or its scenario, ${what} is reported with its position`, async (t) => {
    const { status, stderr } = await follow(['own.yaml', '--quiet'], files(temporaryFolder(t), changed));
    t.is(status, 3);
    t.regex(stderr, message);
  });
}
