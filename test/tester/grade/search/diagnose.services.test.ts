import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { diagnose } from '../../../../src/tester/grade/search/diagnose.ts';
import { runGraded } from '../../../../src/tester/grade/search/graded-run.ts';
import { tellCluster } from '../../../../src/tester/services/explain/trail/tell-cluster.ts';
import { formatHooked, formatStore, runHooked } from '../../services/baseline/hooked-store.ts';
import { formatCluster, loadCluster } from '../../services/hosting/small-cluster.ts';
import { formatStoreScenario, LOG_STORE } from './stores.ts';

test("a diagnosis quotes the store's own error, and the error between its hosts", async (t) => {
  const hook = `if (key === '/copy') { console.log("KeyError: 'peer'"); return send(404, 'no route'); }
    if (isWrite) { values.set(key, body); await fetch('http://db2/copy'); return send(200); }`;
  const { build } = loadCluster(t, formatHooked({ workload: 'once: 0, keys: 2' }), {
    'store.js': formatStore(hook),
  });
  const { failures } = await runInMacrotask(() => runGraded(build(1)));
  const { errors, evidence } = diagnose(failures.find(({ checker }) => checker === 'register'));
  t.regex(evidence.output.join('\n'), /db2 .* \| KeyError: 'peer'/);
  t.regex(errors.join('\n'), /GET \/copy from db. to db2:80 gets 404 no route/);
});

test('a store that loses its old keys after a fault is not taken for a cache', async (t) => {
  const hook = 'if (values.size > 6) values.delete(values.keys().next().value)';
  const rest = 'baseline: false\nfaults: [{ at: 150, pause: db1, until: 160 }]';
  const { unmet } = await runHooked(t, hook, { hosts: 1, rest });
  t.regex(unmet, /writes are lost in all/);
  t.notRegex(unmet, /cache/);
});

/** Returns the faults that the diagnosis of this checker lists, in a run with the action `rotate`. */
async function listFaults(t, checker, faults, hook = '') {
  const program = 'file: store.js, actions: { rotate: { call: rotate } }';
  const client = `async function send(method, { host, key, value, signal }) {
      const response = await fetch('http://' + host + '/' + key, { method, body: value, signal });
      if (response.status === 500) throw new Error('read only');
      return (await response.text()) || null;
    }
    exports.read = (call) => send('GET', call);
    exports.put = (call) => send('PUT', call);
    exports.rotate = ({ host }) => send('GET', { host, key: 'rotate' });`;
  const text = formatHooked({
    rest: `faults: [${faults}]`,
    program,
    workload: 'once: 1, adapter: client.js',
  });
  const { failures } = await runMeasured(t, text, { 'store.js': formatStore(hook), 'client.js': client });
  return diagnose(failures.find((one) => one.checker === checker)).faults.join('\n');
}

const rotateAt = (at) => `{ at: ${at}, action: rotate, host: db1 }`;

test('a diagnosis lists the action that has run during its fault, and no other', async (t) => {
  const faults = [rotateAt(50), '{ at: 150, partition: [[db1], [db2]], until: 450 }', rotateAt(400)];
  t.regex(
    await listFaults(t, 'convergence', faults),
    /^\d+ ms: partition: .*\n4\d\d ms: the action rotate runs on db1.*$/,
  );
});

test('earlier actions do not push a kill out of a diagnosis', async (t) => {
  const faults = [...[50, 100, 249].map(rotateAt), '{ at: 250, kill: all, until: 260 }'];
  const hook = 'if (isWrite && isRestarted) return send(500)';
  t.regex(await listFaults(t, 'recovery', faults, hook), /the processes of db1 and db2 end/);
});

test('a lost disk is a cause of its own, and is not told as a missing sync', async (t) => {
  const text = formatCluster('', 'faults: [{ at: 1000, crash: all, disk: lost, until: 1100 }]');
  const { build } = loadCluster(t, text);
  const { failures } = await runInMacrotask(() => runGraded(build(1)));
  const { id, steps } = diagnose(failures[0]);
  t.is(id, 'lost-disk');
  t.notRegex(steps.join(), /no written data/);
  const { witness } = failures[0].run.outcome.judged.rows.find(
    ({ checker }) => checker === 'acknowledged-writes',
  );
  t.regex(
    tellCluster(failures[0].run, 'acknowledged-writes', witness)
      .map((step) => step.text)
      .join(),
    /each loses the whole disk/,
  );
});

async function runMeasured(t, text: string, files) {
  const { build, measureHere } = loadCluster(t, text, files);
  await runInMacrotask(measureHere);
  return runInMacrotask(() => runGraded(build(1)));
}

for (const fault of ['kill: db1', 'crash: db1, unsynced: lost'])
  test(`a synced write that a compaction loses has one cause, with ${fault}`, async (t) => {
    const compaction = `fs.fsyncSync(fs.openSync('.', 'r')); setTimeout(() => {
      if (${fault.startsWith('crash')}) fs.writeFileSync('next', fs.readFileSync('log'));
      fs.ftruncateSync(log, 0); fs.fsyncSync(log); }, 900);`;
    const rest = `timeFrom: ready\nheal: 1200\nfaults: [{ at: 1000, ${fault}, until: 1100 }]`;
    const { failures } = await runMeasured(t, formatStoreScenario({ env: 'SYNC: on', rest }), {
      'store.js': LOG_STORE + compaction,
    });
    const { id, evidence } = diagnose(failures[0]);
    t.is(id, 'removed');
    t.regex(evidence.copies[0], fault.startsWith('crash') ? /drops it from next/ : /log is truncated/);
  });

test('behind a proxy, the cause has the stops of both holders, and no error that the baseline had', async (t) => {
  const hook = `console.log('Error: no metrics');
    if (me === 'front1') {
      const call = (host) => fetch('http://' + host + key, { method: request.method, body: body || undefined }).then((reply) => reply.text());
      return Promise.all(['db1', 'db2'].map(call)).then(([a, b]) => send(isWrite || a || b ? 200 : 404, a || b), () => send(503));
    }`;
  const text = `services:
  db: { file: store.js, hosts: 2, port: 80, env: { PEERS: '\${host}' } }
  front: { file: store.js, port: 80 }
timeFrom: ready
workload: { target: front, every: 100, once: 1 }
faults: [{ at: 300, kill: db2, until: 310 }, { at: 400, kill: db1, until: 410 }]
heal: 500
recovery: 1500`;
  const { failures } = await runMeasured(t, text, { 'store.js': formatStore(hook) });
  const { faults, ...diagnosis } = diagnose(failures[0]);
  t.like(diagnosis, { id: 'unwritten', errors: [] });
  t.regex(faults.join(), /process of db2 ends.*process of db1 ends/);
});

test('a restart is not blamed for a write that was gone before', async (t) => {
  const store =
    LOG_STORE.replace('values.set(key, value);', "if (key !== 'x') values.set(key, value);") +
    "values.delete('x');";
  const rest = `timeFrom: ready\nheal: 600\nfaults: [{ at: 400, kill: db1, until: 410 },
  { at: 50, operation: { put: x, value: qzkaxdasathzqr, workload: true, request: 9000 } },
  { at: 200, operation: { read: x, workload: true, request: 9001 } }]`;
  const { failures } = await runMeasured(t, formatStoreScenario({ rest }), { 'store.js': store });
  t.is(diagnose(failures[0]).id, 'dropped');
});

test('a run tells which hosts have served, and which were silent', async (t) => {
  const files = { 'store.js': formatStore("if (me === 'db2') return request.socket.destroy()") };
  t.deepEqual((await runMeasured(t, formatHooked({}), files)).grade.hosts, { serving: [1], silent: [2] });
});

test('a stale read of a key whose values repeat is not called linearizable at best', async (t) => {
  const faults = ['put: x, value: a', 'put: x, value: a', 'read: x'].map(
    (operation, index) => `{ at: ${100 * index + 50}, operation: { ${operation}, workload: true } }`,
  );
  const text = formatHooked({ hosts: 1, rest: `faults: [${faults}]` });
  const { build } = loadCluster(t, text, {
    'store.js': formatStore("if (key.endsWith('/x')) values.delete(key)"),
  });
  const { failures } = await runInMacrotask(() => runGraded(build(1)));
  const { seen } = failures[0].run.outcome.judged.rows.find(({ checker }) => checker === 'register');
  t.regex(seen, /operations, not linearizable$/);
});

for (const hosts of [1, 2])
  test(`a rename that was not synced is to blame, and not its temporary file (hosts: ${hosts})`, async (t) => {
    const store = LOG_STORE.replace(
      /fs.writeSync.*/,
      `fs.writeFileSync('next', fs.readFileSync('log') + '<' + key + ' ' + value + '>');
    fs.fsyncSync(fs.openSync('next', 'r')); fs.renameSync('next', 'log');`,
    );
    const rest = `timeFrom: ready\nheal: 1500
faults: [{ at: 1000, until: 1100, crash: all, unsynced: lost }]`;
    const { failures } = await runMeasured(t, formatStoreScenario({ hosts, rest }), { 'store.js': store });
    const { id, evidence } = diagnose(failures[0]);
    t.is(id, 'file-lost');
    t.regex(evidence.copies[0], /a power failure drops it from log/);
  });

test('a host that refuses one key is not said to have stopped serving reads', async (t) => {
  const store = formatStore("if (key === '/odd' && !isWrite && me === 'db2') return send(500)");
  const rest = 'faults: [{ at: 100, operation: { put: odd, value: x, by: db1, workload: true } }]';
  const { failures } = await runMeasured(t, formatHooked({ rest }), { 'store.js': store });
  const failure = failures.find(({ checker }) => checker === 'recovery');
  t.is(diagnose(failure).summary, 'some keys can be read at fewer hosts than before');
  t.regex(failure.key, /a host does not serve reads again/);
});

test('one error of replicas that are separate services is one cause, with a key for each', async (t) => {
  const store = `${formatStore('')}
if (isRestarted) { console.error('error: bad log'); process.exit(1); }`;
  const kill = async (victim) => {
    const text = `services:
  a: { file: store.js, port: 80, env: { PEERS: 'a1,b1' } }
  b: { file: store.js, port: 80, env: { PEERS: 'a1,b1' } }
timeFrom: ready
workload: { target: [a, b], every: 100, once: 1 }
faults: [{ at: 300, kill: ${victim}, until: 310 }]
heal: 500
recovery: 1500`;
    const run = await runMeasured(t, text, { 'store.js': store });
    return run.failures.find(({ checker }) => checker === 'recovery');
  };
  const failures = [await kill('a1'), await kill('b1')];
  t.not(failures[0].key, failures[1].key);
  t.is(diagnose(failures[0]).id, diagnose(failures[1]).id);
});

test('a write that stays in a file leads to the read that misses it, and blames no host', async (t) => {
  const rest = 'timeFrom: ready\nheal: 600\nfaults: [{ at: 400, kill: db1, until: 410 }]';
  const { failures } = await runMeasured(t, formatStoreScenario({ rest }), {
    'store.js': `${LOG_STORE} values.clear();`,
  });
  t.regex(
    diagnose(failures[0]).decisiveStep,
    /the write to k\w+ is acknowledged by db1 \(received at \d+ ms\); at \d+ ms a read at db1 misses it$/,
  );
});

test('a read that misses what a power failure has dropped belongs to that loss', async (t) => {
  const rest = `timeFrom: ready\nheal: 600\nexpect: { register: linearizable, acknowledged-writes: broken }
faults: [{ at: 400, crash: db1, unsynced: lost, until: 410 }]`;
  const text = formatStoreScenario({ rest }).replace('once: 1', 'once: 1/2');
  const { failures } = await runMeasured(t, text, { 'store.js': LOG_STORE });
  t.like(diagnose(failures.find(({ checker }) => checker === 'register')), {
    id: 'register',
    belongsTo: 'unsynced',
  });
});
