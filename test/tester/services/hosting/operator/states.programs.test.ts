import test from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { formatScenario } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { runSeed } from '../../../../../src/runner/search/sweep/run-seed.ts';
import { formatHooked, runHooked } from '../../baseline/hooked-store.ts';
import { testWith } from '../../servers/installed.ts';
import { loadCluster, runCluster } from '../small-cluster.ts';

/** db1 is the master. The action `stray` gives a replica a key that no read asks for. */
const format = (state: string, faults = '', hosts = 2) => `
services:
  db:
    hosts: ${hosts}
    port: 6379
    command: sh -c 'exec redis-server --protected-mode no --repl-diskless-sync-delay 0 $([ \${index} = 1 ] || echo --replicaof db1 6379 --replica-read-only no)'
    actions: { stray: redis-cli set zebra 1, leave: {} }
    state: ${state}
timeFrom: ready
workload: { adapter: redis.js, once: 1, every: 100 }
faults: [${faults}]
heal: 600
recovery: 3000`;
const FILES = {
  'redis.js': `const ask = async (host, line) => {
    const socket = require('node:net').connect(6379, host).end(line + '\\r\\n');
    return Buffer.concat(await socket.toArray()).toString().split('\\r\\n');
  };
  exports.put = ({ key, value }) => ask('db1', 'SET ' + key + ' ' + value);
  exports.read = async ({ host, key }) => (await ask(host, 'GET ' + key))[1] || null;`,
};
const DUMP = `sh -c 'redis-cli --scan | sort'`;
const STRAY = '{ at: 300, action: stray, host: db2 }';

testWith(
  ['redis-server'],
  'states that differ fail the run, and its saved form, at their first difference',
  async (t) => {
    const { unmet, scenario, digest } = await runCluster(t, format(DUMP, STRAY), FILES);
    t.regex(
      unmet,
      /^convergence broken: the hosts still have different states after 3000 ms .*one on db1, another on db2; .* raise recovery$/,
    );
    const saved = loadCluster(t, formatScenario(scenario), FILES);
    const outcome = await runInMacrotask(() => runSeed({ kind: 'scenario', build: saved.build }, 1));
    t.like(outcome, { failures: ['convergence: the state of db differs'], digest });
    t.regex(
      `${outcome.reasons?.[0]?.[1]}`,
      /^db1 has the state "….{24,30}"\ndb2 has the state "….{24,30}\\nzebra"$/,
    );
  },
);

testWith(['redis-server'], 'the state of a host that has left is not compared', async (t) => {
  const faults = '{ at: 300, action: stray, host: db3 }, { at: 400, action: leave, host: db3 }';
  const { unmet, judged } = await runCluster(t, format('redis-cli dbsize', faults, 3), FILES);
  t.is(unmet, '');
  t.regex(`${judged.rows.find(({ checker }) => checker === 'convergence')?.seen}`, /the state of 2 hosts$/);
});

for (const [state, reason, hosts] of [
  ['redis-cli -e nonsense', /could not be read: db1 fails to run redis-cli -e nonsense: .*unknown command/],
  [`echo \${host}`, /differs: db1 has the state "db1"; db2 has the state "db2"/],
  [
    `sh -c 'seq 3 | rev | sort -n $([ \${index} = 1 ] || echo -r)'`,
    /differs: .* same lines in another order/,
  ],
  ['echo', /is empty on all hosts/],
  ['redis-cli ping', /was not seen to change: db1 has the state "PONG"/],
  ['redis-cli -h db1 dbsize', /db2 fails .* it asks another host/],
  [`date +%s\${index}`, /keeps changing/],
  ['redis-cli dbsize', /comes from one host alone/, 1],
] as const)
  testWith(['redis-server'], `the state \`${state}\` is undecided: ${reason.source}`, async (t) => {
    const { unmet } = await runCluster(t, format(state, '', hosts), FILES);
    t.regex(unmet, /^convergence undecided: even without faults, the state of db .*$/);
    t.regex(unmet, reason);
  });

testWith(['redis-server'], 'a state with a command on each line is undecided', async (t) => {
  const { unmet } = await runCluster(
    t,
    format(`"sh -c 'redis-cli dbsize'\\nsh -c 'redis-cli --scan'"`),
    FILES,
  );
  t.regex(unmet, /^convergence undecided: the state of db has a second command, sh,/);
});

const COUNTS = "if (key === '/state') return send(200, ";
const runNode = (t, hook: string) =>
  runHooked(t, hook, { program: 'command: node store.js, state: curl -sf localhost/state' });

testWith(['curl'], 'a state that lags is asked for again', async (t) => {
  const lags =
    "const size = values.size; setTimeout(() => { globalThis.shown = size; }, me === 'db1' ? 0 : 700)";
  t.is((await runNode(t, `${lags}; ${COUNTS} '' + globalThis.shown)`)).unmet, '');
});

testWith(['curl'], 'a state that the servers forward comes from one host alone', async (t) => {
  const hook = `${COUNTS} me === 'db1' ? values.size + ' keys in all' : await (await fetch('http://db1/state')).text())`;
  t.regex((await runNode(t, hook)).unmet, /^convergence undecided: .*comes from one host alone/);
});

test('a state needs a service with a command, and a baseline', (t) => {
  const load = (options) => () => loadCluster(t, formatHooked(options));
  t.throws(load({ program: 'file: store.js, state: ls' }), { message: /service with a file/ });
  t.throws(load({ program: 'command: node store.js, state: ls', rest: 'baseline: false' }), {
    message: /with a baseline/,
  });
});
