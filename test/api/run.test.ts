import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runInNewContext } from 'node:vm';
import test from 'ava';
import { run, type Scenario, simulate } from '../../src/entries/library.ts';
import type { Protocol } from '../../src/scenario/protocol.ts';
import { temporaryFolder } from '../cli/application.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { expiring } from './expiring.ts';
import { fleeting, lasting } from './expiring-variants.ts';
import { hermit, hermits } from './hermits.ts';
import { Replica } from './replica.ts';

const STALE = join(repositoryRoot, 'testcases/museum/a-later-read-goes-back.yaml');

test('a testcase file is run under its own seed, or under the one that is asked for', async (t) => {
  const [own, other] = await Promise.all([run(STALE), run(pathToFileURL(STALE), { seed: 7 })]);
  t.like(own, { passed: true, verdict: 'passed', seed: 1 });
  t.like(other, { passed: true, seed: 7 });
  t.regex(own.digest, /^[0-9a-f]{16}$/);
  t.not(own.digest, other.digest);
  t.is((await run(STALE, { seed: 7 })).digest, other.digest);
  t.regex(other.command, /a-later-read-goes-back\.yaml --seed 7$/);
  t.is(own.explain().split('\n').length, 1);
});

test('a classic testcase is judged by its points', async (t) => {
  const { passed, checks } = await run(join(repositoryRoot, 'testcases/create.conf'));
  t.true(passed);
  t.true(checks.length > 0 && checks.every(({ name }) => name.startsWith('points: ')));
});

test('a failed run explains itself in thirty lines, with its seed, the steps that matter and how to reproduce it', async (t) => {
  const result = await run(hermits, { seed: 3 });
  t.like(result, { passed: false, verdict: 'failed' });
  t.like(result.checks[0], { name: 'register', expected: 'linearizable', verdict: 'failed' });
  t.true((result.checks[0]?.witness.length ?? 0) > 0);
  const text = result.explain();
  t.true(text.split('\n').length <= 30, text);
  t.regex(
    text,
    /^A write is read everywhere: failed with seed 3\n {2}register should be linearizable: key k/,
  );
  t.regex(text, /1\. tick +\d+ {2}client \d calls n\d: put k\d/);
  t.regex(text, /\nreproduce: run\(scenario, \{ seed: 3 \}\)\n$/);
});

test('a run tells its history and its events on demand', async (t) => {
  const result = await run(hermits);
  const history = result.history();
  t.is(history.filter(({ type }) => type === 'invoke').length, 40);
  const events = result.events();
  t.is(events.filter(({ kind }) => kind === 'requested').length, 40);
  t.deepEqual(result.events(), events);
});

test('an undecided run has not passed, and says why', async (t) => {
  const result = await run({ title: 'Nobody asks', end: 100, expect: { register: 'linearizable' } });
  t.like(result, { passed: false, verdict: 'undecided' });
  t.regex(result.explain(), /undecided with seed 1\n {2}register is undecided: \S+/);
});

test('an object says the same as its file', async (t) => {
  const folder = temporaryFolder(t);
  const { protocol: _, ...fields } = hermits;
  writeFileSync(join(folder, 'store.json'), JSON.stringify(fields));
  t.is((await run(fields)).digest, (await run('store.json', { folder })).digest);
});

test('an object may come from another realm, as in the sandbox of a test runner', async (t) => {
  const foreign = runInNewContext(
    `({ title: 'Elsewhere', cluster: { nodes: 3 }, faults: [{ at: 50, crash: ['n2'] }], end: 400,
        protocol: (node) => ({ requested(request) { node.reply(request, { kind: 'ok', value: null }); } }) })`,
  ) as Scenario;
  t.true((await run(foreign)).checks.length > 0);
});

test('a protocol may have types of its own, and use what surrounds it', async (t) => {
  const echoes = (most: number): Protocol<{ readonly hops: number }, string> => {
    return (node) => ({
      requested: () => node.send((node.id % 3) + 1, { hops: 0 }),
      received: (from, { hops }) => hops < most && node.send(from, { hops: hops + 1 }),
    });
  };
  const [short, long] = await Promise.all([2, 3].map((most) => run({ ...hermits, protocol: echoes(most) })));
  t.true((short?.events().length ?? 0) < (long?.events().length ?? 0));
});

test('a protocol whose runs differ under one seed is refused, with the first difference', async (t) => {
  let lives = 0;
  const forgetful: Protocol = (node) => {
    lives += 1;
    node.note(`life ${lives}`);
    return {};
  };
  const error = await t.throwsAsync(run({ ...hermits, protocol: forgetful }));
  t.regex(error?.message ?? '', /^forgetful is not deterministic: .*seed 1 .*\n.*life \d+\n.*life \d+/);
});

test('what a protocol throws is told with node, tick, seed and the error itself', async (t) => {
  const clumsy: Protocol = () => {
    throw new RangeError('out of hands');
  };
  const error = await t.throwsAsync(run({ ...hermits, protocol: clumsy }, { seed: 5 }));
  t.regex(
    error?.message ?? '',
    /^node 1, tick 0: out of hands.*\nreproduce: run\(scenario, \{ seed: 5 \}\)/s,
  );
  t.true(error?.cause instanceof RangeError);
});

test('an error that a protocol throws is told with the events that led to it', async (t) => {
  const late: Protocol = (node) => ({
    requested() {
      node.note('asked');
      throw new Error('out of hands');
    },
  });
  const error = await t.throwsAsync(run({ ...hermits, protocol: late }));
  t.regex(
    error?.message ?? '',
    /\n +\d+ {2}client \d calls (n\d): .*\n +\d+ {2}\1 notes: asked\nreproduce: /,
  );
});

test('mistakes of an object are told by their fields, all at once', async (t) => {
  const wrong = { ...hermits, clustr: {}, end: 'never', faults: [{ at: 5, crash: 'n9' }] };
  const error = await t.throwsAsync(run(wrong as object as Scenario));
  const lines = error?.message.split('\n') ?? [];
  t.is(lines.length, 4);
  t.regex(lines[1] ?? '', /^ {2}faults\[0\]\.crash: .*allowed: a host, n1 to n3/);
  t.regex(lines[2] ?? '', /^ {2}end: /);
  t.regex(lines[3] ?? '', /^ {2}clustr: .*did you mean cluster\?/);
});

test('mistakes of a file are told with line and column', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'wrong.yaml'), 'title: Wrong\ncluster: { nodes: 0 }\n');
  await t.throwsAsync(run('wrong.yaml', { folder }), {
    message: /wrong\.yaml:2:19: nodes cannot be 0; allowed: /,
  });
  await t.throwsAsync(run('rong.yaml', { folder }), { message: /rong\.yaml: no such file/ });
});

test('nothing is written but where a folder is named, and there the scenario too', async (t) => {
  const folder = temporaryFolder(t);
  await run(STALE, { folder });
  t.deepEqual(readdirSync(folder), []);
  const { protocol: _, ...fields } = hermits;
  const { command, digest } = await run(fields, { seed: 4, out: folder });
  const kept = join(folder, 'a-write-is-read-everywhere/4');
  t.true(existsSync(join(kept, 'result.json')));
  t.true(command.endsWith('a-write-is-read-everywhere/4/a-write-is-read-everywhere.json --seed 4'), command);
  t.is((await run(join(kept, 'a-write-is-read-everywhere.json'), { seed: 4 })).digest, digest);
});

test('a scenario that is called like the file of its result is kept beside it', async (t) => {
  const folder = temporaryFolder(t);
  const { protocol: _, ...fields } = hermits;
  const { command, digest } = await run({ ...fields, title: 'Result' }, { out: folder });
  t.true(command.endsWith('result/1/scenario.json --seed 1'), command);
  t.is((await run(join(folder, 'result/1/scenario.json'))).digest, digest);
});

test('a run leaves the process as it is', async (t) => {
  const state = () => [
    process.cwd(),
    process.exitCode,
    process.eventNames().map((name) => [name, process.listenerCount(name)]),
    { ...process.env },
  ];
  const before = state();
  const result = await run({ ...hermits, protocol: hermit });
  result.explain();
  t.deepEqual(state(), before);
});

const replicas = {
  title: 'A write is read everywhere',
  protocol: Replica,
  cluster: { nodes: 3 },
  faults: [
    { at: 10, operation: { put: 'k', value: 'v', by: 'n1' } },
    { at: 20, crash: 'n2', until: 25 },
    { at: 30, operation: { read: 'k', by: 'n2' } },
  ],
  end: 100,
  expect: { register: 'linearizable' },
} as const;

test('a class that a file exports may wait, and each incarnation has the whole file for itself', async (t) => {
  const result = await run(replicas);
  t.true(result.passed, result.explain());
  const notes = result.events().filter(({ kind }) => kind === 'noted');
  t.deepEqual(
    notes.map(({ note }) => note),
    [1, 1].map((count) => ({ kind: 'said', text: `request ${count}` })),
  );
});

const writeThenRead = {
  title: 'A value stays',
  cluster: { nodes: 1 },
  faults: [
    { at: 10, operation: { put: 'k', value: 'v', by: 'n1' } },
    { at: 500, operation: { read: 'k', by: 'n1' } },
  ],
  end: 600,
  expect: { register: 'linearizable' },
} as const;

test('each imported protocol of a factory has simulated timers, and its own arguments', async (t) => {
  const results = await Promise.all(
    [lasting, fleeting].map((protocol) => run({ ...writeThenRead, protocol })),
  );
  t.deepEqual(
    results.map(({ passed }) => passed),
    [true, false],
  );
});

test('a protocol without a file is refused if it sets a timer, also in a function that it calls', async (t) => {
  const scenario = { ...writeThenRead, protocol: expiring(100) };
  await t.throwsAsync(run(scenario), { message: /sets a real timer.*pass its path/ });
  const { protocol } = scenario;
  await t.throwsAsync(
    simulate({ nodes: 1, protocol }, ({ client }) => client.put('k', 'v')),
    { message: /sets a real timer/ },
  );
});
