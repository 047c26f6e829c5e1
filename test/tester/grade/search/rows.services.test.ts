import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { formatHooked, formatStore } from '../../services/baseline/hooked-store.ts';
import { loadCluster } from '../../services/hosting/small-cluster.ts';
import { runFirstOfRow } from './run-row.ts';
import { formatStoreScenario, LOG_STORE, PAIR_STORE } from './stores.ts';

function runRow(t, name, text, store) {
  return runFirstOfRow(loadCluster(t, text, { 'store.js': store }), name);
}

test('the deaths of all replicas of a key lose it unless the store restores its copies', async (t) => {
  const stabilizing = await runRow(
    t,
    'deaths',
    formatStoreScenario({ hosts: 4, env: 'STABILIZE: on' }),
    PAIR_STORE,
  );
  t.like(stabilizing, { grade: { tested: { faults: { 'power failure of one host': 2 } } } });
  t.deepEqual(stabilizing.grade.passed.slice(0, 3), ['acknowledged-writes', 'convergence', 'recovery']);

  const {
    failures: [{ checker, run }],
  } = await runRow(t, 'deaths', formatStoreScenario({ hosts: 4 }), PAIR_STORE);
  t.is(checker, 'acknowledged-writes');
  const saved = loadCluster(t, formatScenario(run.scenario), { 'store.js': PAIR_STORE });
  t.is((await runInMacrotask(() => runAndJudge(saved.build(1)))).digest, run.outcome.digest);
});

test('a stalled disk returns in its row, and shows a store that never recovers from that', async (t) => {
  const text = formatStoreScenario({ env: 'SYNC: on' });
  const sound = await runRow(t, 'disk', text, LOG_STORE);
  t.like(sound, { failures: [], grade: { tested: { faults: { 'disk stall': 1 } } } });
  const { turns, recoveryMs } = sound.grade.service;
  t.true(turns > 0 && recoveryMs >= 0, 'the stall is measured');
  const readOnly = `let isSlow; ${LOG_STORE}`.replace(
    'if (process.env.SYNC) fs.fsyncSync(log);',
    "const start = Date.now(); if (isSlow) return 'error'; fs.fsync(log, () => { isSlow ||= Date.now() - start > 500; });",
  );
  t.like(await runRow(t, 'disk', text, readOnly), { failures: [{ checker: 'recovery' }] });
});

test('all hosts lose power right after a deletion, which shows a store that syncs only other writes', async (t) => {
  const text = formatStoreScenario({ env: 'SYNC: on' }).replace(
    'once: 1, tcp: {',
    "tcp: { delete: '{key} gone',",
  );
  // It syncs what an earlier process has left, before it serves that.
  const sound = `${LOG_STORE} fs.fsyncSync(log);`.replace(
    "values.get(key) ?? 'not found'",
    "(values.get(key) ?? 'gone').replace('gone', 'not found')",
  );
  t.like(await runRow(t, 'crash-all', text, sound), { failures: [] });
  const lazy = sound.replace('process.env.SYNC', "value !== 'gone'");
  const { failures } = await runRow(t, 'crash-all', text, lazy);
  t.is(failures[0]?.checker, 'acknowledged-writes');
});

test('no replica dies for good where every host has a copy', async (t) => {
  t.is(await runRow(t, 'deaths', formatStoreScenario({ hosts: 2 }), PAIR_STORE), 'every host has a copy');
});

test('the first run without a fault shows the stale reads of asynchronous replication, and its saved scenario repeats it', async (t) => {
  const text = formatHooked({
    rest: 'swarm: { rounds: 1, failover: 300 }\nexpect: { register: convergent }',
  });
  const { failures, grade } = await runRow(t, 'no-fault', text, formatStore(''));
  t.like(failures, [{ checker: 'register', breaksPromise: false }]);
  t.is(grade.models[0], 'k-atomic');
  const saved = loadCluster(t, formatScenario(failures[0].run.scenario), { 'store.js': formatStore('') });
  t.is((await runInMacrotask(() => runAndJudge(saved.build(1)))).digest, failures[0].run.outcome.digest);
});

async function assertRepeats(t, { run }, store) {
  const saved = loadCluster(t, formatScenario(run.scenario), { 'store.js': store });
  t.is((await runInMacrotask(() => runAndJudge(saved.build(1)))).digest, run.outcome.digest);
}

/** Rewrites the log after every ninth write. */
const withCompaction = (code) =>
  LOG_STORE.replace('const fs', 'let fs').replace(
    "return 'OK';",
    `const image = [...values].map((pair) => '<' + pair.join(' ') + '>').join('');
    if (values.size % 9 === 0) { ${code}; log = fs.openSync('log', 'a'); }
    return 'OK';`,
  );

const TRAPS = [
  ['full-all', 'an error of a full disk is discarded', LOG_STORE.replace("return 'error';", ''), LOG_STORE],
  [
    'crash-all',
    'a compaction cuts the log before it has saved the data',
    withCompaction('fs.ftruncateSync(log); fs.fsyncSync(log); fs.writeSync(log, image); fs.fsyncSync(log)'),
    withCompaction(
      "fs.writeFileSync('new', image, { flush: true }); fs.renameSync('new', 'log'); fs.fsyncSync(fs.openSync('.'))",
    ),
  ],
];

for (const [row, title, wrong, right] of TRAPS)
  test(`the row ${row} loses a write only if ${title}, and its saved scenario repeats that`, async (t) => {
    const text = formatStoreScenario({ env: 'SYNC: on' });
    const { failures } = await runRow(t, row, text, wrong);
    t.like(failures, [{ checker: 'acknowledged-writes' }]);
    await assertRepeats(t, failures[0], wrong);
    const passed = await runRow(t, row, text, right);
    t.deepEqual([passed.failures, passed.grade.refusedWrites > 0], [[], row === 'full-all']);
  });

test('the row of eio counts failed syncs only for a store that syncs', async (t) => {
  const countFailed = async (env) => {
    const text = formatStoreScenario({ env, rest: 'swarm: { rounds: 2, failover: 300, faults: [eio] }' });
    return (await runRow(t, 'eio', text, LOG_STORE)).grade.refusedWrites;
  };
  t.true((await countFailed('SYNC: on')) > 0);
  t.is(await countFailed(''), 0);
});

test('the writes that followers refuse go to the leader, whose reads alone show no agreement', async (t) => {
  const store = LOG_STORE.replace(
    'if (value ===',
    "if (require('node:os').hostname() !== 'db2') return 'error: not the leader';\n$&",
  );
  const { grade } = await runRow(t, 'no-fault', formatStoreScenario({ hosts: 3 }), store);
  t.true(grade.tested.writesReadBack >= 20);
  t.true(grade.hasOneOpinion);
  t.false((await runRow(t, 'no-fault', formatStoreScenario({ hosts: 2 }), PAIR_STORE)).grade.hasOneOpinion);
});

/** db1 takes the writes. Its follower fetches the log, of which db1 keeps only the last entries. */
const formatLogShipping = (keptCount) => `
const values = new Map(), log = [], isLeader = require('node:os').hostname() === 'db1', socket = require('node:dgram').createSocket('udp4').bind(81);
const append = (entry) => { log.push(entry); values.set(...entry); };
socket.on('message', (text) => {
  const [from, entries] = JSON.parse(text);
  if (isLeader && from >= log.length - ${keptCount}) socket.send(JSON.stringify([from, log.slice(from, from + 30)]), 81, 'db2');
  if (!isLeader && from === log.length) entries.forEach(append);
});
if (!isLeader) setInterval(() => socket.send('[' + log.length + ']', 81, 'db1'), 50);
require('node:net').createServer((client) => client.on('error', () => {}).on('data', (line) => {
  const [key, value] = String(line).trim().split(' ');
  if (value && isLeader) append([key, value]);
  client.write((value ? (isLeader ? 'OK' : 'error: not the leader') : values.get(key) ?? 'not found') + '\\n');
})).listen(80);`;

test('a host that is cut off misses more writes than a short log holds', async (t) => {
  const text = formatStoreScenario({ hosts: 2, rest: 'swarm: { rounds: 1, failover: 500 }' });
  const converges = async (keptCount) =>
    (await runRow(t, 'partition', text, formatLogShipping(keptCount))).grade.passed.includes('convergence');
  t.deepEqual([await converges(100), await converges(1000)], [false, true]);
});

test('overlapping writes show replicas that apply them in the order of their arrival', async (t) => {
  const text = formatStoreScenario({ hosts: 2 }).replace('once: 1', 'once: 999/1000');
  // A later write reaches db2 sooner than the one before it.
  const store = PAIR_STORE.replace(
    '(host) => call(host, { key, pairs',
    "async (host) => (host === 'db2' && await new Promise((go) => setTimeout(go, seen.has(key) ? 1 : seen.set(key, 0) && 30))) || call(host, { key, pairs",
  ).replace('call(listReplicas()[0], { key })', 'call(me, { key })');
  t.true((await runRow(t, 'no-fault', text, store)).grade.failed.includes('convergence'));
});
