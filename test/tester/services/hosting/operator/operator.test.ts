import test from 'ava';
import { toFileFields } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { formatStore } from '../../baseline/hooked-store.ts';
import { loadCluster, runCluster } from '../small-cluster.ts';

const ADAPTER = `exports.put = ({ host, key, value }) => fetch('http://' + host + '/' + key, { method: 'PUT', body: value });
exports.read = async ({ host, key }) => {
  const response = await fetch('http://' + host + '/' + key);
  return response.ok ? response.text() : response.status === 404 ? null : response;
};
exports.wipe = ({ hosts }) => Promise.all(hosts.map((host) => fetch('http://' + host + '/wipe')));
exports.refuse = () => { throw new Error('no quorum'); };`;
/** Each host asks the others for their data when it starts. */
const formatFiles = (hook = '') => ({
  'client.js': ADAPTER,
  'store.js': formatStore(`if (key === '/wipe') values.clear(); ${hook}`).replace(
    'isRestarted && tell',
    'tell',
  ),
});
const format = (fields: string, rest: string, count = 3) => `
services: { db: { file: store.js, hosts: 3, port: 80, env: { PEERS: 'db1,db2,db3' }, ${fields} } }
timeFrom: ready
workload: { adapter: client.js, once: 1, every: 200, coordinator: one }
baseline: { answering: ${count}, reading: ${count}, writing: ${count} }
recovery: 1500
${rest}`;
const run = (t, fields: string, faults: string, hook = '') =>
  runCluster(t, format(fields, `faults: [${faults}]`, fields.includes('standby') ? 2 : 3), formatFiles(hook));
const listSteps = ({ actions }) => actions.map(({ node, note }) => `${note.phase} ${node}`).join(', ');

const ROLL = 'actions: { roll: { stopped: true } }';

test('an action that stops hosts waits for the end of a fault, and for each host to serve again', async (t) => {
  const faults = '{ at: 400, pause: db3, until: 900 }, { at: 500, action: roll, host: [db2, db1] }';
  const rolled = await run(
    t,
    ROLL,
    faults,
    'if (isRestarted && Date.now() < (globalThis.first ??= Date.now()) + 700) return send(503)',
  );
  t.is(rolled.unmet, '');
  t.is(listSteps(rolled), 'began 2, succeeded 2, began 1, succeeded 1');
  t.true(rolled.actions[0].tick > 900);
  t.true(rolled.actions[2].tick - rolled.actions[0].tick > 700);
  const careless = await run(t, 'actions: { roll: { stopped: true, careful: false } }', faults);
  t.true(careless.actions[0].tick < 900);
});

test('a host that never serves after its restart fails the run, and no other is stopped', async (t) => {
  const rolled = await run(
    t,
    ROLL,
    '{ at: 500, action: roll, host: [db1, db2] }',
    'if (isRestarted) return send(503)',
  );
  t.is(listSteps(rolled), 'began 1, failed 1, skipped 2');
  t.regex(rolled.unmet, /recovery broken: .*db1 does not serve/);
});

test('an outage after a restart that outlasts the time for recovery prevents a pass', async (t) => {
  const isSlow = 'if (isRestarted && Date.now() < (globalThis.first ??= Date.now()) + 2500) return send(503)';
  const { unmet } = await run(t, ROLL, '{ at: 500, action: roll, host: db1 }', isSlow);
  t.regex(unmet, /^exercised undecided: .*gave up after 1500 ms without a fault, since only 2 of 3 hosts/);
});

test('a function of the adapter can be an action, and its error is counted', async (t) => {
  const faults = '{ at: 500, action: wipe, host: db1 }, { at: 600, action: ask, host: db1 }';
  const { unmet, tested } = await run(t, 'actions: { wipe: { call: wipe }, ask: { call: refuse } }', faults);
  t.regex(unmet, /^acknowledged-writes broken/);
  t.like(tested.actions, {
    wipe: { succeeded: 1 },
    ask: { begun: 1, succeeded: 0, reason: 'refuse throws no quorum' },
  });
});

const MEMBERS = 'standby: 1, actions: { join: {}, leave: {} }';
const JOIN = '{ at: 500, action: join, host: db3 }';

test('a host that has joined is judged, and one that has left or never joined is not', async (t) => {
  const changed = await run(t, MEMBERS, `${JOIN}, { at: 900, action: leave, host: [db1, db2] }`);
  t.is(changed.unmet, '');
  t.is(listSteps(changed), 'began 3, succeeded 3, began 1, succeeded 1, skipped 2');
  const forgets = "if (me === 'db3') values.clear()";
  t.regex((await run(t, MEMBERS, JOIN, forgets)).unmet, /convergence broken: .*db3 has no value/);
  t.is((await run(t, MEMBERS, '{ at: 500, crash: db3, until: 600 }', forgets)).unmet, '');
});

test('no data is destroyed in a cluster that has shrunk to a bare majority', async (t) => {
  const faults = '{ at: 500, action: leave, host: db1 }, { at: 600, action: roll, host: db2 }';
  const { tested } = await run(t, 'actions: { leave: {}, roll: { stopped: true } }', faults);
  t.like(tested.actions.roll, { begun: 0, reason: 'too few members would remain' });
});

test('after a join that has failed, nothing is demanded of its host', async (t) => {
  const joined = await run(
    t,
    'standby: 1, actions: { join: { call: refuse } }',
    JOIN,
    "if (me === 'db3') values.clear()",
  );
  t.is(listSteps(joined), 'began 3, failed 3');
  t.is(joined.unmet, '');
});

test('a watcher moves away from a host that may have left', async (t) => {
  const adapter = `${ADAPTER}
    const log = []; let gone;
    const { put } = exports;
    exports.put = async (write) => { const response = await put(write); log.push({ key: write.key, value: write.value }); return response; };
    exports.detach = ({ host }) => { gone = host; throw new Error('timeout'); };
    exports.watch = async ({ host, after = 0, signal, onChange }) => {
      for (; !signal.aborted; await new Promise((done) => setTimeout(done, 100)))
        while (host !== gone && after < log.length) onChange({ ...log[after], position: ++after });
    };`;
  const text = format(
    'actions: { leave: { call: detach } }',
    'faults: [{ at: 500, action: leave, host: db3 }]\nheal: 1500',
  );
  const files = { ...formatFiles(), 'client.js': adapter };
  const { unmet } = await runCluster(
    t,
    text.replace('once: 1', '$&, clients: 1, watch: { watchers: 6 }'),
    files,
  );
  t.is(unmet, '');
});

const build = (t, fields: string, rest: string) =>
  loadCluster(t, format(fields, rest), formatFiles()).build(1);
const ALL = 'standby: 1, actions: { join: {}, roll: { stopped: true }, wipe: { call: wipe } }';

test('rounds start every action, also during faults, and a saved scenario has them all', (t) => {
  const scenario = build(t, ALL, 'swarm: { rounds: 2, failover: 1000, faults: [pause] }');
  const names = scenario.acts.map(({ kind, name = kind }) => name).join(' ');
  for (const part of [/join/, /roll/, /wipe pause/, /pause wipe/]) t.regex(names, part);
  const saved = loadCluster(t, JSON.stringify(toFileFields(scenario)), formatFiles()).build(1);
  t.deepEqual([saved.acts, saved.hosts], [scenario.acts, scenario.hosts]);
  const alone = build(t, ALL, 'swarm: { rounds: 1, failover: 1000, faults: [], actions: [roll] }');
  t.deepEqual(
    alone.acts.map(({ kind, name = kind }) => name),
    ['preempt', 'withhold', 'roll', 'preempt', 'withhold', 'heal'],
  );
});

test('a round takes one member, and the last takes all that remain', (t) => {
  const fields = 'standby: 1, actions: { roll: { stopped: true }, join: {}, leave: {} }';
  const steps = build(t, fields, 'swarm: { rounds: 5, failover: 1000, faults: [pause] }').acts.filter(
    ({ kind }) => kind === 'action',
  );
  t.is(
    steps.map(({ name, hosts }) => `${name} ${hosts.numbers.length}`).join(', '),
    'join 1, leave 1, roll 1, roll 1, roll 2',
  );
  const [, left, first, second, last] = steps.map(({ hosts }) => hosts.numbers);
  for (const rolled of [[...first, ...second], last]) t.deepEqual([...left, ...rolled].sort(), [1, 2, 3]);
});

test('a stopped host sometimes stays down for several requests of each client', async (t) => {
  const roll = '{ at: 500, action: roll, host: db1 }, ';
  const { actions } = await run(t, ROLL, roll.repeat(8));
  const lengths = actions.flatMap(({ tick }, index) => (index % 2 ? [tick - actions[index - 1].tick] : []));
  t.true(Math.min(...lengths) < 200 && Math.max(...lengths) > 800, `${lengths}`);
});

test('an action that cannot work is refused', (t) => {
  const refuses = (fields: string, rest: string, message: RegExp) =>
    t.throws(() => build(t, fields, rest), { message });
  refuses('actions: { join: {} }', '', /standby together with/);
  refuses('actions: { tidy: ls }', '', /a command cannot run on the host of a service with a file/);
  refuses('actions: { tidy: {} }', '', /does nothing/);
  refuses(
    ALL,
    'faults: [{ at: 1, action: rol, host: db1 }]',
    /no service has the action rol; allowed: join, roll or wipe/,
  );
  refuses(ALL, 'faults: [{ at: 1, action: join, host: db1 }]', /allowed: db3/);
});

test('a step that fails because the server does not serve again prevents a pass', async (t) => {
  const upgrade = async (hook: string) =>
    (
      await run(
        t,
        'actions: { up: { stopped: true, call: refuse } }',
        '{ at: 500, action: up, host: db1 }',
        hook,
      )
    ).unmet;
  t.regex(await upgrade('if (isRestarted) process.exit(1)'), /recovery broken/);
  t.regex(
    await upgrade('if (isRestarted) return send(503)'),
    /^exercised undecided: .*; db1 may be no member/,
  );
});
