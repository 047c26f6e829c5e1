import { readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { editReference, FORGETS_REMOVED, RESTARTS_HEARTBEAT } from '../store/own/edited-node.ts';
import { temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

const scenario = (fields: string) => `{ title: a, profile: classic, cluster: { nodes: 4 }, ${fields} }`;
const printing = (value: string) => `export default () => { console.log('<' + ${value} + '>'); return {}; };`;

function prepare(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const folder = temporaryFolder(t);
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  for (const [name, text] of Object.entries({ 'a.yaml': scenario('end: 30'), ...files })) write(name, text);
  const read = (name = 'dbg.log') => readFileSync(join(folder, name), 'utf8');
  return {
    folder,
    write,
    read,
    run: (line = 'a.yaml --protocol node.ts') => follow(line.split(' '), folder),
  };
}

test('an import runs the TypeScript source, and not what tsc has left beside it', async (t) => {
  const { run, read, write } = prepare(t, {
    'node.ts': `import { edition } from './ring.js'; ${printing('edition')}`,
    'ring.ts': "export const edition: string = 'new';",
  });
  for (const name of ['edition', 'other']) {
    write('ring.js', `export const ${name} = 'old';`);
    t.is((await run()).stderr, '');
    t.regex(read(), /<new>/);
  }
});

test("a node's file that is outdated, or comes from the package, is named", async (t) => {
  const { run, folder } = prepare(t, { 'node.js': printing('1'), 'node.ts': '' });
  utimesSync(join(folder, 'node.js'), 1, 1);
  t.regex((await run('a.yaml --protocol node.js')).stderr, /node\.js is older than node\.ts/);
  t.regex((await run('a.yaml --protocol own-node/my-node.ts')).stderr, /no own-node\/my-node\.ts here/);
});

test('--set reaches a copied setting, and a note names each setting that it does not reach', async (t) => {
  const { run, read } = prepare(t, {
    'settings.ts':
      'export const settings = { a: 1, b: 1, unused: 1, latency: 1 }; export const A = settings.a;',
    'node.ts': `import { A, settings } from './settings.ts'; export { settings }; const { b } = settings; ${printing('A + b')}`,
  });
  const { stdout } = await run(
    'a.yaml --protocol node.ts --set a=7 --set b=8 --set unused=2 --set latency=2',
  );
  t.regex(read(), /<78>/);
  t.deepEqual(stdout.match(/(?<=note: --set )\w+ \w+/g), ['unused seems', 'latency changes']);
});

test('--set reaches a copied setting in the CommonJS that tsc emits', async (t) => {
  const { run, read } = prepare(t, {
    'node.js': `exports.settings = void 0; exports.settings = { a: 1 }; const A = exports.settings.a;
      ${printing('A').replace('export default', 'exports.default =')}`,
  });
  await run('a.yaml --protocol node.js --set a=7');
  t.regex(read(), /<7>/);
});

test('the skeleton emits nothing, and an import of types works with verbatimModuleSyntax', async (t) => {
  const { run, read } = prepare(t, {
    'tsconfig.json': '{ "compilerOptions": { "verbatimModuleSyntax": true } }',
    'node.ts': `import { type Answer } from 'orrery-sim/protocol'; ${printing('1')}`,
  });
  t.is((await run()).stderr, '');
  await run('examples own-node --copy .');
  t.regex(read('own-node/tsconfig.json'), /"noEmit": true/);
});

test('a node that throws replaces the logs and the result of the run before', async (t) => {
  const { run, read, write } = prepare(t, { 'node.ts': printing('1') });
  await run();
  write('node.ts', "export default () => { console.log('<2>'); null.x; };");
  t.regex((await run()).stdout, /dbg\.log/);
  t.deepEqual(read().match(/<\d>/g), ['<2>']);
  t.throws(() => read('out/a/1/result.json'), { code: 'ENOENT' });
});

test('a flood of messages is not called an endless loop', async (t) => {
  const { run } = prepare(t, {
    'node.ts': `export default (node) => { node.setTimer('t', 5); let sum = 0; return {
      elapsed() { for (let i = 0; i < 20000; i++) node.send(node.id % 4 + 1, { kind: 'echo' }); },
      received() { for (let i = 0; i < 200000; i++) sum = (sum * 31 + i) % 1009; } }; };`,
  });
  t.regex((await run()).stderr, /a flood of messages.*"echo"/);
});

/** It stores each key on the nodes 2 to 4, whichever replicas it names, and never finds one. It removes no member. */
const MISPLACING = `export default (node) => {
  const entries = new Map();
  node.setTimer('hello', 3);
  return {
    records: () => entries,
    replicas: (key) => node.nodes.filter((id) => id !== key.charCodeAt(0) % 4 + 1),
    received(from, { request, key, value }) {
      if (key === undefined) return node.joined(from);
      entries.set(key, value); node.served(request, true);
    },
    elapsed: (request) => request === 'hello'
      ? node.nodes.forEach((id) => node.send(id, {}))
      : node.reply(+request, { kind: 'ok', value: 'v' }),
    requested(request, operation) {
      if (operation.kind === 'read') return node.reply(request, { kind: 'failed', reason: 'not-found' });
      for (const id of [2, 3, 4]) node.send(id, { ...operation, request });
      node.setTimer('' + request, 3);
    },
  };
};`;
const FAULTS = `{ at: 5, operation: { create: k, value: v, by: n1 } },
  { at: 10, until: 12, partition: { isolate: { replicas-of: k, ranks: primary } } },
  ${'{ at: 20, operation: { read: k, expect: v } },'.repeat(4)}`;

test('no summary hides missing keys or misplaced copies', async (t) => {
  const { run } = prepare(t, {
    'node.ts': MISPLACING,
    'a.yaml': scenario(`end: 330, checkState: true, faults: [${FAULTS.replaceAll(', expect: v', '')}]`),
  });
  const { stdout } = await run();
  t.regex(
    stdout,
    /read 1 key in 4 requests: 0 ok, 4 not found.*5 requests: 1 ok, 4 reads found no value, 0 failed/s,
  );
  t.regex(stdout, /three current copies somewhere; a replica lacks its copy/);
  t.regex(stdout, /failed: 4\/5 expectations met/);
});

test('explain follows the key of a wrong reply, names isolated nodes, and simulates no futures', async (t) => {
  const { run } = prepare(t, {
    'node.ts': MISPLACING,
    'a.yaml': scenario(`end: 30, faults: [${FAULTS}], expect: { expected-reads: holds }`),
  });
  const { stdout } = await run('explain a.yaml --protocol node.ts');
  t.regex(
    stdout,
    /add --futures 10.*now hold 'v' \(received: create from n1\).*n1 \(PRIMARY of k\) cut off/s,
  );
});

test('explain follows a member that is never removed', async (t) => {
  const { stdout } = await prepare(t, { 'node.ts': MISPLACING }).run(
    'explain singlefailure.conf --protocol node.ts',
  );
  t.regex(stdout, /the member n5:.*call node\.joined\(5\).*tick 100 {2}n5 crashes/s);
});

test('if the ring keeps a crashed node, explain shows that the member was removed', async (t) => {
  const reference = readFileSync(join(testcases, 'reference-node/reference-node.ts'), 'utf8');
  const { run } = prepare(t, {
    'a.yaml': scenario(
      'faults: [{ at: 20, operation: { read: k } }, { at: 30, crash: n3 }], end: 400, checkState: true',
    ),
    'node.ts': reference.replace(/(removed\(member\);)\s*this\.onChange.*/, '$1'),
  });
  t.regex((await run('explain a.yaml --protocol node.ts')).stdout, /node 3 is down.*node\.removed\(3\)/s);
});

test('explain quotes the heartbeats that a node has ignored, before and after it removed their sender', async (t) => {
  const { run } = prepare(t, {
    'a.yaml': scenario('faults: [{ at: 400, crash: n2, until: 405 }], end: 705, checkState: true'),
    'node.ts': editReference([RESTARTS_HEARTBEAT]),
  });
  const { stdout } = await run('explain a.yaml --protocol node.ts');
  t.regex(stdout, /node 1 removed it at tick 41\d, and has not reported it as joined since/);
  t.regex(
    stdout,
    /n1 receives its last gossip message from n2 before the removal: .*\[2,\d\d?\].*removed\(2\).*after the removal: .*\[2,29\d\]/s,
  );
});

test('explain quotes the old gossip that makes a node take a crashed member back', async (t) => {
  const { run } = prepare(t, { 'node.ts': editReference([FORGETS_REMOVED]) });
  const { stdout } = await run('explain singlefailure.conf --protocol node.ts');
  t.regex(
    stdout,
    /tick 1[12]\d {2}n\d+ takes the crashed n5 back after this gossip message from n[^5]\d?: .*\[5,\d+\]/,
  );
  t.notRegex(stdout, /last gossip message/);
});

test('only a scenario that the student has changed gets a note about its settings', async (t) => {
  const name = '7-values-survive-random-faults.yaml';
  const text = readFileSync(join(testcases, 'own-node', name), 'utf8');
  const { run, write } = prepare(t, { [name]: text, 'node.ts': 'export default () => null.x;' });
  t.notRegex((await run(`${name} --protocol node.ts`)).stdout, /note:/);
  write(name, text.replace('knockEveryRounds: 4', 'knockEveryRounds: 5'));
  t.regex((await run(`${name} --protocol node.ts`)).stdout, /note: the scenario's settings/);
});

test('grade --log skips the logs of scenarios, whatever their names, even after an exception', async (t) => {
  const { run, write } = prepare(t, { 'my-create.yaml': scenario('end: 9'), 'node.ts': printing('1') });
  await run('create.conf --out class/ann');
  await run('my-create.yaml --protocol node.ts --out class/ann');
  write('node.ts', 'export default () => null.x;');
  await run('2-a-read-returns-the-newest-value --protocol node.ts --out class/ann');
  t.regex((await run('grade --log class --csv')).stdout, /\nann,3,3,holds/);
});
