import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { isTried } from '../../../src/tester/nemesis/tried-points.ts';
import { findScripts } from '../../../src/tester/plan/scenario.ts';
import { CORPUS_FOLDER } from '../corpus/stores.ts';
import { runFirstOfRow } from '../grade/search/run-row.ts';
import { loadCluster, runCluster } from '../services/hosting/small-cluster.ts';
import { toCall } from './mock-cluster.ts';

function runImages(t, row, bug, swarm = '') {
  const read = (name) => readFileSync(join(CORPUS_FOLDER, 'images', name), 'utf8');
  const text = read('orrery.yaml').replace('no-bug', bug).replace('failover: 1000', `${swarm} failover: 500`);
  return runFirstOfRow(loadCluster(t, `${text}recovery: 3000`, { 'store.mjs': read('store.mjs') }), row);
}

for (const bug of ['image-in-place', 'image-rewritten-at-start'])
  test(`the bug ${bug} shows when all replicas stop at one point`, async (t) => {
    t.like((await runImages(t, 'kill-all', bug)).failures, [{ checker: 'acknowledged-writes' }]);
  });

test('with majority: true, the row of one host tries the points, and never ends two hosts', async (t) => {
  const { grade, failures } = await runImages(t, 'kill', 'no-bug', 'majority: true,');
  t.deepEqual([failures, Object.keys(grade.tested.faults)], [[], ['kill of one host']]);
  t.true(grade.crashPoints.filter(isTried).length >= 3);
});

test('with majority: true, a kill and the power failure that follows it hit one host', async (t) => {
  const { grade } = await runImages(t, 'crash', 'no-bug', 'majority: true,');
  t.deepEqual(Object.keys(grade.tested.faults).sort(), ['kill of one host', 'power failure of one host']);
});

const formatFileStore = (save) => `
const fs = require('node:fs');
require('node:net').createServer((client) => client.on('error', () => {}).on('data', (line) => {
  const [key, value] = String(line).trim().split(' ');
  if (value) { ${save} }
  client.write((value ? 'OK' : fs.existsSync(key) ? fs.readFileSync(key) : 'not found') + '\\n');
})).listen(80);`;
const IN_PLACE = { 'store.js': formatFileStore('fs.writeFileSync(key, value);') };
const RENAMING = {
  'store.js': formatFileStore("fs.writeFileSync('new', value); fs.renameSync('new', key);"),
};
const formatSingle = (load = '') => `services: { db: { file: store.js, port: 80 } }
workload: { tcp: { put: '{key} {value}', read: '{key}' }, ${load} }
swarm: { rounds: 1, failover: 500, faults: [kill], busy: false }
recovery: 3000`;

test('a file for each key gives few points, and fails only if it is rewritten in place', async (t) => {
  const safe = await runFirstOfRow(loadCluster(t, formatSingle(), RENAMING), 'kill-all');
  t.deepEqual([safe.failures, safe.grade.reasons], [[], {}]);
  t.true(safe.grade.crashPoints.length < 10 && safe.grade.crashPoints.filter(isTried).length >= 3);
  const { failures } = await runFirstOfRow(loadCluster(t, formatSingle(), IN_PLACE), 'kill-all');
  t.true(failures.some(({ breaksPromise }) => breaksPromise));
});

test('a seed draws crash points with no more clients than stated, and the file of its acts repeats it', async (t) => {
  const { build, measureHere } = loadCluster(t, formatSingle('clients: 2'), RENAMING);
  await runInMacrotask(() => measureHere());
  const planned = Array.from({ length: 20 }, (_, seed) => build(seed)).find(
    (one) => findScripts(one)?.rounds[0].play === 'crash-points',
  );
  let [openCount, maxOpen] = [0, 0];
  const count = ({ kind }) => {
    openCount += { requested: 1, replied: -1, 'gave-up': -1 }[kind] ?? 0;
    maxOpen = Math.max(maxOpen, openCount);
  };
  const { scenario, digest } = await runInMacrotask(() => runAndJudge(planned, count));
  t.true(scenario.acts.filter(({ kind }) => kind === 'crash-at').length > 1);
  t.is(maxOpen, 2);
  const saved = loadCluster(t, formatScenario(scenario), RENAMING);
  t.like(await runInMacrotask(() => runAndJudge(saved.build(planned.seed))), { digest });
});

test('a workload without new keys reaches the points by bursts', async (t) => {
  const text = formatSingle('once: 0').replace(', busy: false', '');
  const { grade } = await runFirstOfRow(loadCluster(t, text, RENAMING), 'kill-all');
  t.true(grade.tested.busy.burstOperations > 50);
});

test('a run that goes on with the points waits for one that needs many writes', async (t) => {
  const save =
    "fs.appendFileSync('log', 'x'); if (fs.statSync('log').size % 200 === 0) fs.writeFileSync('mark', '');";
  const store = RENAMING['store.js'].replace('fs.writeFileSync(', `${save} $&`);
  const { buildWith, measureHere } = loadCluster(t, formatSingle().replace('500', '2000'), {
    'store.js': store,
  });
  await runInMacrotask(() => measureHere());
  const name = 'create mark after write log';
  const plan = {
    name: 'kill-all',
    attempt: 1,
    crashPoints: [{ ...toCall(name), passes: 1, tried: [], crashCount: 0, isOfRecovery: false }],
  };
  const { scenario } = await runInMacrotask(() =>
    runAndJudge(buildWith(1, { kinds: ['kill'], actions: [], plan })),
  );
  t.true(scenario.acts.some(({ points }) => points?.includes(name)));
});

test('by default, the load does not overwrite all that a written crash at a point has lost', async (t) => {
  const store = `const fs = require('node:fs'), values = JSON.parse(fs.readFileSync('all', { flag: 'a+' }).toString() || '{}');
${formatFileStore("values[key] = value; fs.writeFileSync('all', JSON.stringify(values));")
  .replace("const fs = require('node:fs');", '')
  .replace('fs.existsSync(key) ? fs.readFileSync(key) :', 'values[key] ??')}`;
  const text = formatSingle('keys: 2').replace(
    /swarm.*/,
    'faults: [{ at: 600, until: 700, kill: all, point: truncate all after write all, for: 1 }]',
  );
  t.regex((await runCluster(t, text, { 'store.js': store })).unmet, /^acknowledged-writes broken/);
});

test('a point that comes every 300 writes after a start also gets a crash at a later pass', async (t) => {
  const save =
    "globalThis.count = (globalThis.count ?? 0) + 1; if (count % 300 === 0) fs.truncateSync('log');";
  const store = formatFileStore(`fs.appendFileSync('log', 'x'); ${save} values[key] = value;`).replace(
    'fs.existsSync(key) ? fs.readFileSync(key) :',
    'values[key] ??',
  );
  const { buildWith, measureHere } = loadCluster(t, formatSingle().replace('500', '1000'), {
    'store.js': `const values = {}; ${store}`,
  });
  await runInMacrotask(() => measureHere());
  const name = 'truncate log after write log';
  const known = (one, tried) => ({ ...toCall(one), passes: 1, tried, crashCount: 0, isOfRecovery: false });
  // Points that never come give the run its length.
  const crashPoints = [
    ...[name, ...'abcdefgh'].map((one) => known(one, [])),
    ...['write end of log', 'start', 'truncate log'].map((one) =>
      known(`write end of log after ${one}`, ['kill']),
    ),
  ];
  const plan = { name: 'kill-all', attempt: 1, crashPoints };
  const { scenario } = await runInMacrotask(() =>
    runAndJudge(buildWith(1, { kinds: ['kill'], actions: [], plan })),
  );
  t.is(scenario.acts.filter(({ points }) => points?.includes(name)).length, 2);
});

test('the points of a shutdown are tried only if the scenario has one', async (t) => {
  const store = `${RENAMING['store.js']}
process.on('SIGTERM', () => {
  for (const key of fs.readdirSync('.')) if (key[0] === 'k') fs.writeFileSync(key, fs.readFileSync(key));
  process.exit(0);
});`;
  for (const faults of ['[kill]', '[kill, term]']) {
    const cluster = loadCluster(t, formatSingle('once: 1').replace('[kill]', faults), { 'store.js': store });
    const { grade, failures } = await runFirstOfRow(cluster, 'kill-all');
    t.deepEqual([grade.hasShutDown, failures.length > 0], new Array(2).fill(faults !== '[kill]'));
  }
});

test('a shutdown that is cut short before any point does not count as tried', async (t) => {
  const store = `${RENAMING['store.js']}\nprocess.on('SIGTERM', () => {});`;
  const cluster = loadCluster(t, formatSingle('once: 1').replace('[kill]', '[kill, term]'), {
    'store.js': store,
  });
  t.false((await runFirstOfRow(cluster, 'kill-all')).grade.hasShutDown);
});
