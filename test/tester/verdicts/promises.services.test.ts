/** What a run has seen go wrong counts, whatever its scenario leaves out. */

import test from 'ava';
import * as fc from 'fast-check';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { IS_SOAK } from '../../soak.ts';
import { SERVE } from '../grade/search/stores.ts';
import { loadCluster, runCluster } from '../services/hosting/small-cluster.ts';

/** One host with a log. BUG chooses what it gets wrong. */
const STORE = `${SERVE}
const fs = require('node:fs'), { BUG } = process.env, isRestarted = fs.existsSync('log'), log = fs.openSync('log', 'a');
fs.fsyncSync(fs.openSync('.', 'r'));
const records = BUG === 'forgets' ? [] : [...fs.readFileSync('log', 'utf8').matchAll(/<(\\w+) (\\w+)>/g)];
const values = new Map(records.map((match) => match.slice(1))), previous = new Map();
if (BUG === 'stays-down' && isRestarted) setInterval(() => {}, 1000);
else serve((key, value) => {
  if (value === undefined) {
    const stale = BUG === 'stale' && previous.get(key);
    previous.delete(key);
    return stale || (values.get(key) ?? 'not found');
  }
  fs.writeSync(log, '<' + key + ' ' + value + '>');
  fs.fsyncSync(log);
  previous.set(key, values.get(key));
  values.set(key, value);
  return 'OK';
});`;

const FAULTS = {
  pause: '{ at: 900, pause: db1, until: 950 }',
  kill: '{ at: 1000, kill: db1, until: 1050 }',
  crash: '{ at: 1100, crash: db1, until: 1150 }',
};

function judgeStore(
  t,
  { bug = 'none', faults = ['crash'], operations = 40, keys = 2, load = 'once: 1/4', rest = '' },
) {
  const text = `
services: { db: { file: store.js, port: 80, env: { BUG: ${bug} } } }
timeFrom: ready
workload:
  { operations: ${operations}, keys: ${keys}, ${load}, timeout: 100, tcp: { put: '{key} {value}', read: { send: '{key}', value: '{value}', missing: { body: not found } } } }
faults: [${faults.map((kind) => FAULTS[kind])}]
${rest}`;
  const testcase = loadCluster(t, text, { 'store.js': STORE });
  return runInMacrotask(() => {
    testcase.measureHere?.();
    return runAndJudge(testcase.build(1)).judged;
  });
}

const listUnmet = ({ rows }) => rows.filter(({ met }) => !met);
const findLine = (judged) =>
  /expect: \{.*\}/.exec(listUnmet(judged).map((row) => row.witness?.why ?? row.seen))?.[0];

test('no bug passes, with or without expect, end and recovery, and with each subset of faults', async (t) => {
  const worlds = fc.record({
    bug: fc.constantFrom('forgets', 'stays-down', 'stale'),
    faults: fc.subarray(Object.keys(FAULTS)),
    operations: fc.constantFrom(40, 200),
    ending: fc.constantFrom('', 'end: 2500', 'recovery: 1000'),
    expect: fc.constantFrom('', '', 'expect: { register: linearizable }', 'expect: { one-outcome: holds }'),
  });
  const check = async ({ ending, expect, ...world }) => {
    const isShown = world.bug === 'stale' || world.faults.some((kind) => kind !== 'pause');
    const { met } = await judgeStore(t, { ...world, rest: `${ending}\n${expect}` });
    // Without its trigger, the store is sound, and only a run that read nothing after the pause stays open.
    return isShown ? met !== 'yes' : met === 'yes' || (met === 'undecided' && ending.startsWith('end'));
  };
  await t.notThrowsAsync(fc.assert(fc.property(worlds, check), { seed: 1, numRuns: IS_SOAK ? 400 : 25 }));
});

for (const [title, world, checker, line] of [
  [
    'a loss in the final reads fails',
    { bug: 'forgets' },
    'acknowledged-writes',
    'acknowledged-writes: unchecked',
  ],
  ['a stale read fails', { bug: 'stale' }, 'register', 'register: k-atomic'],
  [
    'a run without a read after its last fault is undecided',
    { rest: 'end: 2500' },
    'exercised',
    'acknowledged-writes: unchecked',
  ],
])
  test(`${title}, and names the line that allows it`, async (t) => {
    const judged = await judgeStore(t, world);
    t.deepEqual(
      [listUnmet(judged).map((row) => row.checker), findLine(judged)],
      [[checker], `expect: { ${line} }`],
    );
    t.is((await judgeStore(t, { ...world, rest: `${world.rest ?? ''}\n${findLine(judged)}` })).met, 'yes');
  });

test('a read that misses a lost write is no second failure, but one line allows both', async (t) => {
  const world = { bug: 'forgets', operations: 400, keys: 12 };
  const judged = await judgeStore(t, world);
  t.is(listUnmet(judged).length, 1);
  t.is(findLine(judged), 'expect: { acknowledged-writes: unchecked, register: unchecked }');
  t.is((await judgeStore(t, { ...world, rest: findLine(judged) })).met, 'yes');
});

test('a stated model fails too by a loss that only the final reads show', async (t) => {
  const judged = await judgeStore(t, { bug: 'forgets', rest: 'expect: { register: linearizable }' });
  t.deepEqual(
    listUnmet(judged).map(({ checker }) => checker),
    ['acknowledged-writes', 'register'],
  );
});

test('the advice for operations that are left keeps the final reads', async (t) => {
  const { caveats } = await judgeStore(t, { operations: 4000 });
  t.regex(JSON.stringify(caveats), /set a later end together with finalReads: true/);
});

test('the line that allows a loss excuses the final reads of lost keys, whether or not the model is stated', async (t) => {
  for (const model of ['', 'register: linearizable']) {
    const rest = `expect: { acknowledged-writes: unchecked, ${model} }`;
    t.like(await judgeStore(t, { bug: 'forgets', rest }), {
      met: 'yes',
      ledger: { operations: 43, judged: { register: 40 }, excused: { 'acknowledged-writes: unchecked': 3 } },
    });
  }
});

test('a run is undecided if all values are overwritten after a fault before any is read', async (t) => {
  const judged = await judgeStore(t, { bug: 'forgets', operations: 800, load: 'reads: 0' });
  t.like(listUnmet(judged), [{ checker: 'exercised', verdict: 'undecided' }]);
  t.regex(listUnmet(judged)[0].seen, /no read after the fault at \d+ ms .* add once: 2\/3/);
});

test('the load of a swarm keeps values from before its faults, so a sound store passes', async (t) => {
  const world = { faults: [], keys: 1, operations: 200, load: 'reads: 1/100' };
  t.deepEqual(listUnmet(await judgeStore(t, { ...world, rest: 'swarm: { faults: [crash] }' })), []);
});

test('a scenario that expects a stale read implies no check for lost writes', async (t) => {
  t.is((await judgeStore(t, { bug: 'forgets', rest: 'expect: { register: broken }' })).met, 'yes');
});

for (const [feature, env, code] of [
  ['NODE_USE_ENV_PROXY', 'NODE_USE_ENV_PROXY: "1"', ''],
  [
    'proxyEnv',
    '',
    "http.get('http://app1', { agent: new http.Agent({ proxyEnv: process.env }) }).on('error', () => {});",
  ],
])
  test(`a proxy that ${feature} would use leaves the run undecided`, async (t) => {
    const text = `services: { app: { file: app.js, env: { HTTP_PROXY: 'http://proxy', ${env} } } }\nend: 100`;
    const app = `const http = require('node:http'); require('orrery-sim').always('runs', true); ${code}`;
    const { unmet } = await runCluster(t, text, { 'app.js': app });
    t.regex(unmet, /^fully-simulated undecided: .*bypass the proxy/);
  });
