import test, { type ExecutionContext } from 'ava';
import { listGaps, recommendFaults, recommendRounds } from '../../../../src/tester/services/report/gaps.ts';
import { formatHooked, formatStore } from '../baseline/hooked-store.ts';
import { runProject } from './run-project.ts';
import { CLUSTER_FILES, formatCluster, loadCluster, POWER_FAILURE, runCluster } from './small-cluster.ts';

const NO_SYNC = 'NO_SYNC: db1 db2 db3';
const NO_BASELINE = `${POWER_FAILURE}\nbaseline: false`;
const withRounds = (env: string, swarm: string) =>
  `services: { db: { file: store.js, hosts: 3, port: 80, env: { ${env} } } }\nworkload: { adapter: client.js }\nswarm: { ${swarm} }\nexpect: { register: unchecked }`;
const withoutRecovery = (env: string, rest: string) =>
  `services: { db: { file: store.js, port: 80, env: { ${env} } } }\ntimeFrom: ready\nworkload: { adapter: client.js, operations: 20 }\nexpect: { register: linearizable }\n${rest}`;

test('an adapter that reads something else than it writes leaves the run undecided', async (t) => {
  const { unmet } = await runInMemory(t, '', "exports.put = () => {}; exports.read = () => 'OK';");
  t.regex(unmet, /^workload undecided: no host returns a value that was written[^\n]*$/);
});

test('a correct store passes, and its run ends as soon as all is read', async (t) => {
  const { unmet, endTick, tested, scenario } = await runCluster(t, formatCluster(''));
  t.is(unmet, '');
  t.true(endTick < 3500);
  t.like(tested, { faults: { 'power failure of all hosts': 1 }, restarts: 0 });
  t.regex(listGaps(scenario, tested).join(), /^not tested: kills, .*register and deletes$/);
});

test('deletes are a gap unless one is sent, and a stated route gets advice', (t) => {
  const put = "{ path: '/{key}/{value}' }";
  const routes = `http: { put: ${put}, read: { path: '/{key}', value: v }, delete: { path: '/{key}' } }`;
  const list = (fields: string, rest = ''): string => {
    const text = formatCluster('', `baseline: false\n${rest}`).replace('adapter: client.js', fields);
    return listGaps({ ...loadCluster(t, text).build(1), baseline: { canDelete: true } }, undefined).join();
  };
  t.regex(list(routes), /deletes \(set deletes: true in the workload\)/);
  t.notRegex(list(`${routes}, deletes: true`), /deletes/);
  t.notRegex(list(routes, 'faults: [{ at: 500, operation: { delete: k0 } }]'), /deletes/);
});

test('a write that no host has is lost, unless the scenario leaves that unchecked', async (t) => {
  const { unmet } = await runCluster(t, formatCluster(NO_SYNC));
  t.regex(
    unmet,
    /^acknowledged-writes broken: .* acknowledged by db1 .* db1, db2 and db3 have no value[^\n]*$/,
  );
  const rest = `${POWER_FAILURE}\nexpect: { acknowledged-writes: unchecked }`;
  t.is((await runCluster(t, formatCluster(NO_SYNC, rest))).unmet, '');
});

test('lag is no loss, but a replica that never catches up fails convergence', async (t) => {
  t.is((await runCluster(t, formatCluster('LAG: 9000'))).unmet, '');
  t.regex((await runCluster(t, formatCluster('STOPS_COPYING: 1'))).unmet, /^convergence broken: [^\n]*$/);
});

test("a follower's refusal is no value, and hides no loss", async (t) => {
  const { unmet, judged } = await runCluster(t, formatCluster('LEADER_READS: 1'));
  t.is(unmet, '');
  t.regex(judged.rows[1]?.seen ?? '', /served by 1 of 3 hosts/);
  t.regex(
    (await runCluster(t, formatCluster(`LEADER_READS: 1, ${NO_SYNC}`))).unmet,
    /^acknowledged-writes broken/,
  );
});

test('a cluster that refuses reads or writes for good fails recovery, with its error', async (t) => {
  t.regex(
    (await runCluster(t, formatCluster('REFUSES: reads'))).unmet,
    /recovery broken: .*no host serves.*bucket not found/,
  );
  t.regex(
    (await runCluster(t, formatCluster('REFUSES: writes'))).unmet,
    /recovery broken: .*no host accepts a write.*bucket not found/,
  );
});

test("without a baseline, the verdict suspects the workload if it takes a follower's refusal for a missing key", async (t) => {
  const client = CLUSTER_FILES['client.js'].replace('signal)).value', 'signal).catch(() => ({}))).value');
  const { unmet } = await runCluster(t, formatCluster('LEADER_READS: 1', NO_BASELINE), {
    'client.js': client,
  });
  t.regex(unmet, /^convergence broken: .*No read at db2 or db3 has found any value, so check/);
  t.notRegex((await runCluster(t, formatCluster('STOPS_COPYING: 1'))).unmet, /No read at/);
});

test('the verdict counts the requests that timed out, since they log no error', async (t) => {
  const slow = (name: string) => ({
    'client.js': `${CLUSTER_FILES['client.js']}
      const { ${name} } = exports;
      exports.${name} = (call) => new Promise((resolve) => setTimeout(resolve, 600)).then(() => ${name}(call));`,
  });
  const timeouts =
    /\d+ requests got no response within 500 ms \(raise workload\.timeout if the store is that slow\)/.source;
  const writes = await runCluster(t, formatCluster('', NO_BASELINE), slow('put'));
  t.regex(writes.unmet, new RegExp(`no write has ever succeeded; ${timeouts}`));
  t.regex(writes.unmet, new RegExp(`none of \\d+ writes succeeded; ${timeouts}`));
  const reads = await runCluster(t, formatCluster('', NO_BASELINE), slow('read'));
  t.regex(reads.unmet, new RegExp(`no read of a written key succeeded; ${timeouts}$`));
  t.notRegex((await runCluster(t, formatCluster('REFUSES: reads'))).unmet, /no response/);
});

test('only a workload on services without any fault is advised to have faults', (t) => {
  const advise = (rest: string) => recommendFaults(loadCluster(t, withoutRecovery('', rest)).build(1)).join();
  t.regex(advise(''), /no faults.*add swarm/);
  t.is(advise('faults: [{ at: 50, kill: db1, until: 60 }]'), '');
  t.is(advise('swarm: {}'), '');
});

test('a workload that nothing checks is undecided', async (t) => {
  const text = withoutRecovery('', 'end: 1000').replace('linearizable', 'unchecked');
  t.regex((await runCluster(t, text)).unmet, /^always undecided: /);
});

test('a process that ends by itself is restarted and counted', async (t) => {
  const { unmet, tested } = await runCluster(t, formatCluster('EXITS_ONCE: 1', ''));
  t.regex(unmet, /^no-panic broken: db1 died at 300 ms: out of luck[^\n]*$/);
  t.is(tested?.restarts, 3);
});

test('a host that cannot start again fails recovery with its last lines, although the others serve', async (t) => {
  const { unmet, judged } = await runCluster(
    t,
    formatCluster('CANNOT_START: 1', 'faults: [{ at: 500, kill: db3, until: 600 }]'),
  );
  t.regex(unmet, /^recovery broken: db3 did not start again[^\n]*$/);
  t.regex(JSON.stringify(judged.rows[2]?.witness?.events), /the manifest is corrupt/);
});

test('an error of an earlier process is not quoted as the reason why a host does not start', async (t) => {
  const store = `if (!require('node:fs').existsSync('started')) { console.log('error: no optional file'); require('./healthy.js'); }
    else { for (let i = 0; i < 9; i++) console.log('waiting for a lock'); setInterval(() => {}, 1000); }`;
  const scenario = formatCluster('', 'faults: [{ at: 500, kill: db3, until: 600 }]').replace(
    'every: 200',
    'every: 900',
  );
  const { judged } = await runCluster(t, scenario, {
    'store.js': store,
    'healthy.js': CLUSTER_FILES['store.js'],
  });
  const quoted = JSON.stringify(judged.rows[2]?.witness?.events);
  t.regex(quoted, /waiting for a lock/);
  t.notRegex(quoted, /no optional file/);
});

test('an adapter that never works leaves the run undecided', async (t) => {
  const client = "exports.read = exports.put = () => { throw new Error('wrong password'); };";
  const { judged, unmet } = await runCluster(t, formatCluster(''), { 'client.js': client });
  t.is(judged.met, 'undecided');
  t.regex(unmet, /wrong password/);
});

test('leader is the host that the adapter names, or else the one that gets the most packets', async (t) => {
  const text = formatCluster('', 'faults: [{ at: 1000, crash: leader, until: 1100 }]');
  const findCrashes = async (scenario: string) =>
    (await runProject(t, scenario, CLUSTER_FILES)).log.filter((line) => line.endsWith('host-crashed'));
  t.deepEqual(await findCrashes(text), ['db1 host-crashed']);
  t.deepEqual(await findCrashes(text.replace('once:', 'env: { LEADER: db3 }, once:')), ['db3 host-crashed']);
});

test('the only host that accepts writes is the leader, although the others get more packets', async (t) => {
  const text = formatHooked({ hosts: 3, rest: 'faults: [{ at: 400, kill: leader, until: 450 }]' });
  const store = formatStore(`if (isWrite && me !== 'db2') return send(503);
    if (isWrite) for (let count = 0; count < 20; count += 1) share([]);
    if (isRestarted) throw new Error('restarted');`);
  t.regex((await runCluster(t, text, { 'store.js': store })).unmet, /^recovery broken: db2 /m);
});

test('an operation is aborted at its timeout, and is no hang', async (t) => {
  const files = {
    'store.js': "require('node:http').createServer(() => {}).listen(80);",
    'client.js': `exports.read = exports.put = ({ signal, service, port, host }) => {
      const start = Date.now();
      signal.addEventListener('abort', () => console.log(service, port, Date.now() - start));
      return fetch('http://' + host);
    };`,
  };
  const { log, judged } = await runProject(t, withoutRecovery('', 'end: 1000'), files);
  t.true(log.includes('workload1 prints db 80 300'));
  t.false(judged.rows.some(({ checker }) => checker === 'no-hang'));
});

test('rounds find a missing sync, and pass the store that has it', async (t) => {
  for (const seed of [1, 2, 3]) {
    t.regex(
      (await runCluster(t, withRounds(NO_SYNC, 'rounds: 2, failover: 300'), {}, seed)).unmet,
      /^acknowledged-writes broken/,
    );
    t.is((await runCluster(t, withRounds('', 'rounds: 4, failover: 300'), {}, seed)).unmet, '');
  }
});

test('the failover time is measured once, and travels with the testcase', (t) => {
  const fixed = loadCluster(t, withRounds('', 'rounds: 1'));
  t.is(fixed.source.baseline?.failover, 'none');
  t.regex(fixed.build(1).remarks.join(), /no write succeeded for 30 s/);
  // This client takes a write for done once db1 has been silent for four seconds.
  const client = `${CLUSTER_FILES['client.js']}
    let lastSeen = Date.now();
    exports.put = ({ key, value }) => Date.now() - lastSeen > 4000 || require('./ask.js')('db1', { key, value });
    setInterval(() => require('./ask.js')('db1', { key: 'k' }).then(() => { lastSeen = Date.now(); }, () => {}), 100);`;
  const { failover } =
    loadCluster(t, withRounds('', 'rounds: 1'), { 'client.js': client }).source.baseline ?? {};
  t.true(Number(failover) >= 4000 && Number(failover) <= 4400, `${failover}`);
});

test('without rounds, final reads find a loss after the last operation', async (t) => {
  t.regex(
    (await runCluster(t, withoutRecovery(NO_SYNC, POWER_FAILURE))).unmet,
    /^acknowledged-writes broken[^\n]*\nregister broken[^\n]*$/,
  );
  t.is((await runCluster(t, withoutRecovery('', POWER_FAILURE))).unmet, '');
});

test('without rounds, final reads that all fail make a pass undecided', async (t) => {
  const { unmet } = await runCluster(t, withoutRecovery('REFUSES: reads', POWER_FAILURE));
  t.regex(
    unmet,
    /^acknowledged-writes undecided.*\nworkload undecided: no final read succeeded.*bucket not found$/s,
  );
});

test('an end that leaves no read after the last fault makes the run undecided', async (t) => {
  const { met, log } = await runProject(
    t,
    withoutRecovery(NO_SYNC, `${POWER_FAILURE}\nend: 2000`),
    CLUSTER_FILES,
  );
  t.is(met, 'undecided');
  t.regex(log.join('\n'), /no read after the fault at \d+ ms returned.*remove end/);
});

test('reads that are not checked are no substitute for the final reads', async (t) => {
  const text = withoutRecovery('', 'faults: [{ at: 20, crash: db1, until: 40 }]\nend: 5000');
  const unchecked = `${text.replace(/^expect:.*$/m, '')}\nexpect: { register: unchecked, one-outcome: holds }`;
  const { met, log } = await runProject(t, unchecked, CLUSTER_FILES);
  t.is(met, 'undecided');
  t.regex(log.join('\n'), /no read is checked after the last fault/);
});

test('a restart after the last read is a fault that nothing has tested', async (t) => {
  const text = withoutRecovery('', 'faults: [{ at: 4900, restart: db1 }]\nend: 5000');
  const { met, log } = await runProject(t, text, CLUSTER_FILES);
  t.is(met, 'undecided');
  t.regex(log.join('\n'), /no read after the fault at \d+ ms returned/);
});

test('a disk fault ends on a host that is down', async (t) => {
  const faults =
    'faults: [{ at: 1, disk: { host: db1, stall: true }, until: 30 }, { at: 20, crash: db1, until: 40 }]';
  t.is((await runCluster(t, withoutRecovery('', faults))).unmet, '');
});

test('only a swarm of a cluster without rounds is advised to have them', (t) => {
  const advise = (text: string) => recommendRounds(loadCluster(t, text).build(1)).join();
  t.regex(advise(withoutRecovery('', 'swarm: true')), /rounds: 6/);
  t.is(advise(withoutRecovery('', POWER_FAILURE)) + advise(withRounds('', 'rounds: 1, failover: 100')), '');
});

/** Runs a workload whose adapter keeps the data itself. `isLate()` says whether the final reads have begun. */
function runInMemory(
  t: ExecutionContext,
  fields: string,
  client: string,
  rest = 'heal: 1000\nrecovery: 3000',
) {
  const text = `services: { db: { file: idle.js, hosts: 3, port: 80 } }\ntimeFrom: ready\nworkload: { adapter: client.js, once: 1/2, every: 100, ${fields} }\n${rest}`;
  const files = {
    'idle.js': "require('node:net').createServer().listen(80);",
    'client.js': `const start = Date.now(), age = () => Date.now() - start, isLate = () => age() > 1005, data = {};${client}`,
  };
  return runCluster(t, text, files);
}

test('dequeues that followers refuse again and again excuse no lost element', async (t) => {
  const client = `exports.enqueue = ({ key, value }) => key === 'k4' || (data[key] ??= []).push(value);
    exports.dequeue = ({ host, key }) => { if (host !== 'db2') throw new Error('not the leader'); return data[key]?.shift(); };`;
  t.regex(
    (await runInMemory(t, 'kind: queue', client)).unmet,
    /^acknowledged-writes broken[\s\S]*queue broken/,
  );
});

test('the final balances of a bank must add up', async (t) => {
  const client = `exports.transfer = ({ from, to, amount }) =>
      (data[from] ?? 10) >= amount && Boolean(Object.assign(data, { [from]: (data[from] ?? 10) - amount, [to]: (data[to] ?? 10) + amount }));
    exports.balances = ({ keys }) => keys.map((key) => (isLate() && key === 'k0' ? 999 : data[key]));`;
  t.regex(
    (await runInMemory(t, 'kind: bank', client)).unmet,
    /^bank broken: a read adds up to \d+ instead of 40$/,
  );
});

test('a host that disagrees and then falls silent does not pass convergence', async (t) => {
  const client = `exports.put = ({ key, value }) => (data[key] = value);
    exports.read = ({ host, key }) => { if (host !== 'db3') return data[key]; if (age() > 1500) throw new Error('busy'); };`;
  t.regex((await runInMemory(t, '', client)).unmet, /^convergence undecided: a host stopped serving/);
});

test('without a baseline, a loss comes with a hint if no read has ever found a value', async (t) => {
  t.regex(
    (
      await runInMemory(
        t,
        '',
        'exports.put = exports.read = () => {};',
        'heal: 1000\nrecovery: 3000\nbaseline: false',
      )
    ).unmet,
    /check how the workload reads$/,
  );
});

test('without rounds too, a set may lag', async (t) => {
  const client = `exports.add = ({ value }) => (data[value] = age());
    exports.members = ({ host }) => Object.keys(data).filter((value) => host === 'db1' || age() > data[value] + 5000);`;
  t.is((await runInMemory(t, 'kind: set, operations: 30', client, '')).unmet, '');
});

test('without rounds, the adapter of a load that only writes needs no read', async (t) => {
  t.is(
    (
      await runInMemory(
        t,
        'reads: 0, operations: 9',
        'exports.put = () => {};',
        'expect: { workload: holds }',
      )
    ).unmet,
    '',
  );
});

test('with a time for recovery, the load lasts as long as the faults', (t) => {
  t.is(
    loadCluster(t, formatCluster('').replace('heal: 2000', 'heal: 60000')).build(1).workload?.operations,
    900,
  );
});
