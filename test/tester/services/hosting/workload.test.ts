import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { shrink } from '../../../../src/runner/shrink/shrink.ts';
import { buildScenario } from '../../../../src/scenario/build.ts';
import { nameServiceHosts } from '../../../../src/scenario/processes.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { parseScenario } from '../../../../src/tester/scenario/read.ts';
import { runProject, writeProject } from './run-project.ts';

const FILES = {
  // Keeps its values in memory.
  'store.js': `
    const values = new Map();
    const server = require('node:http').createServer(async (request, response) => {
      console.log('serves');
      if (request.method === 'PUT' && !process.env.READ_ONLY) values.set(request.url, Buffer.concat(await request.toArray()));
      else if (!values.has(request.url)) response.statusCode = 404;
      response.end(values.get(request.url));
    });
    setTimeout(() => server.listen(process.env.LISTEN ?? process.env.PORT ?? 80), Number(process.env.DELAY ?? 0));`,
  'idle.js': 'setInterval(() => {}, 1000);',
  'memory.mjs': `
    await new Promise((resolve) => setTimeout(resolve, 5));
    const values = new Map();
    const change = (condition, key, value) => condition && (value === null ? values.delete(key) : values.set(key, value), true);
    export default {
      read: ({ key, host, client }) => (console.log(host, client, process.env.NAME), values.get(key)),
      put: ({ key, value }) => values.set(key, value),
      cas: ({ key, expected, value }) => change((values.get(key) ?? null) === expected, key, value),
      create: ({ key, value }) => change(!values.has(key), key, value),
      update: ({ key, value }) => change(values.has(key), key, value),
      delete: ({ key }) => values.delete(key),
    };`,
  // Every other write takes effect, and then throws or never returns.
  'flaky.js': `
    const values = new Map();
    let count = 0;
    exports.read = ({ key }) => values.get(key);
    exports.put = ({ key, value }) => {
      values.set(key, value);
      if (++count % 4 === 1) throw new Error('connection lost');
      if (count % 4 === 3) return new Promise(() => {});
    };`,
  'wrong.js':
    'export const read = () => ({ rows: [] }); export const put = () => {}; export const cas = () => 1;',
};
/** One for each key. */
const FINAL_READS = 4;
const STORE = 'store: { file: store.js, port: 8080 }';
const LINEARIZABLE = 'expect: { register: linearizable }';

const count = (log: readonly string[], line: string): number => log.filter((entry) => entry === line).length;
const build = (text: string, seed = 1) => buildScenario(parseScenario(text, 'x.yaml'), seed);

test('by default a workload goes to the services with a port, or to all if none has one', (t) => {
  const targetOf = (services: string, fields = '') =>
    build(`services: { ${services} }\nclients: user.js\nworkload: { ${fields} }`).workload?.target;
  const others = 'cache: { command: x }, db: { use: postgres }, redis: { use: redis }';
  t.deepEqual(targetOf(`${STORE}, ${others}`), ['store']);
  t.deepEqual(targetOf(`a: { file: a.js }, ${others}`), ['a', 'cache']);
  t.deepEqual(targetOf(`${STORE}, ${others}`, 'adapter: a.js'), ['store', 'db', 'redis']);
  t.deepEqual(targetOf(`${STORE}, ${others}`, 'target: cache'), ['cache']);
});

test('a workload that could reach nothing is refused', (t) => {
  for (const [text, message] of [
    [`services: { ${STORE} }\nworkload: { target: shop }`, /there is no service shop; allowed: store/],
    [
      'services: { db: { use: postgres } }\nworkload: {}',
      /no service can get the operations; allowed: an adapter/,
    ],
    ['services: { db: { use: mysql } }\nworkload: { target: db }', /db does not speak HTTP/],
    [`services: { ${STORE} }\nworkload: { hosts: 4 }`, /a host would have no client; allowed: at most 3/],
    ['title: a\nworkload: { adapter: a.js }', /adapter applies only to services/],
  ] as const)
    t.throws(() => build(text), { message });
});

test('only its target gets operations', async (t) => {
  const services = `services: { ${STORE}, other: { file: store.js, port: 81 } }`;
  const { met, log } = await runProject(
    t,
    `${services}\nworkload: { target: other, operations: 30 }\n${LINEARIZABLE}`,
    FILES,
  );
  t.is(met, 'yes');
  t.deepEqual(
    [count(log, 'store1 prints serves'), count(log, 'other1 prints serves')],
    [0, 30 + FINAL_READS],
  );
});

test("a workload's hosts are written back, and neither all nor random chooses them", (t) => {
  const text = `services: { ${STORE}, workload: { file: idle.js } }
workload: { adapter: a.js, hosts: 2, env: { A: b } }
faults: [{ at: 5, crash: all }, { at: 6, pause: { random: 2 } }, { at: 7, partition: [[store1], [workload-host2]] }]`;
  const scenario = build(text);
  t.deepEqual(nameServiceHosts(scenario.hosts), ['store1', 'workload1', 'workload-host1', 'workload-host2']);
  for (const act of scenario.acts.slice(0, 2)) t.like(act, { hosts: { numbers: [1, 2] } });
  t.deepEqual(build(formatScenario(scenario)), scenario);
});

for (const fault of ['partition: { isolate: store1 }', 'partition: [[store1], [workload1]]', 'loss: 100%'])
  test(`${fault} reaches a workload, and a run without a successful operation is undecided`, async (t) => {
    const scenario = `services: { ${STORE} }\nworkload: { operations: 6 }\nfaults: [{ at: 0, ${fault} }]`;
    const { met, seen, log } = await runProject(t, `${scenario}\nexpect: { one-outcome: holds }`, FILES);
    t.is(met, 'undecided');
    t.regex(seen, /none of 6 operations succeeded/);
    t.is(count(log, 'store1 prints serves'), 0);
  });

test('clients on two hosts can be on both sides of a partition', async (t) => {
  const scenario = `services: { ${STORE} }\nworkload: { clients: 2, hosts: 2, operations: 20 }
faults: [{ at: 0, partition: [[store1], [workload2]] }]\n${LINEARIZABLE}`;
  t.is(count((await runProject(t, scenario, FILES)).log, 'store1 prints serves'), 10);
});

for (const fault of ['crash', 'kill'])
  for (const fields of ['think: 10', 'every: 15', 'coordinator: one', 'coordinator: owner'])
    test(`after a ${fault}, a workload with ${fields} goes on and finds the lost values`, async (t) => {
      const scenario = `services: { ${STORE} }\nworkload: { operations: 90, keys: 8, ${fields} }
faults: [{ at: 500, ${fault}: store1, until: 3000 }]\n${LINEARIZABLE}`;
      t.is((await runProject(t, scenario, FILES)).met, 'no');
    });

test('a workload waits for a service that is slow to listen', async (t) => {
  const services = 'services: { store: { file: store.js, env: { DELAY: 900 } } }';
  const { log } = await runProject(t, `${services}\nworkload: { operations: 30 }\n${LINEARIZABLE}`, FILES);
  t.is(count(log, 'store1 prints serves'), 30 + FINAL_READS);
});

test('operations that are left when the target stays down are reported', async (t) => {
  const scenario = `services: { ${STORE} }\nworkload: { clients: 1, operations: 50 }\nfaults: [{ at: 500, crash: store1 }]`;
  t.is((await runProject(t, `${scenario}\n${LINEARIZABLE}`, FILES)).met, 'undecided');
  const { log } = await runProject(t, `${scenario}\nexpect: { acknowledged-writes: unchecked }`, FILES);
  t.regex(log.at(-1) ?? '', /the workload has not sent 3\d of its operations/);
});

for (const [fields, reason] of [
  [
    'file: store.js, port: 80, env: { LISTEN: 81 }',
    /none of 9 operations succeeded; last: .* to store1:80 gets ECONNREFUSED/,
  ],
  [
    'file: store.js, env: { READ_ONLY: 1 }',
    /none of \d writes succeeded; last: PUT \/k\d to store1:80 gets 404/,
  ],
  ['file: idle.js', /no operation was sent/],
] as const)
  test(`a run with { ${fields} } is undecided, and says why`, async (t) => {
    const scenario = `services: { store: { ${fields} } }\nworkload: { operations: 9 }\n${LINEARIZABLE}`;
    const { met, seen } = await runProject(t, scenario, FILES);
    t.is(met, 'undecided');
    t.regex(seen, reason);
  });

for (const kind of ['registers', 'cas', 'crud', 'counters'])
  test(`an adapter does the operations of the workload ${kind}`, async (t) => {
    const workload = `workload: { adapter: memory.mjs, env: { NAME: x }, kind: ${kind}, operations: 60 }`;
    const { met, seen, log } = await runProject(
      t,
      `services: { ${STORE} }\ntimeFrom: ready\n${workload}\n${LINEARIZABLE}`,
      FILES,
    );
    t.is(met, 'yes');
    t.regex(seen, kind === 'counters' ? /; 63 operations, linearizable$/ : /; 64 operations, linearizable$/);
    t.true(log.includes('workload1 prints store1 2 x'));
  });

test('a write that throws or times out is unknown, so its value may be read', async (t) => {
  const scenario = `services: { ${STORE} }\nworkload: { adapter: flaky.js, keys: 1, operations: 60 }\nend: 5000`;
  const { met, log } = await runProject(t, `${scenario}\n${LINEARIZABLE}`, FILES);
  t.is(met, 'yes');
  t.true(log.includes('workload1 prints put k0 throws connection lost'));
});

for (const [fields, message] of [
  ['reads: 100%', /the adapter's read returned \{ rows: \[\] \}; return the value as a string, or null/],
  ['kind: cas, reads: 0%', /the adapter's cas returned 1; return true if/],
  ['kind: churn, reads: 0%', /the adapter has no function (create|delete); export one/],
] as const)
  test(`a mistake of the adapter ends the run: ${fields}`, async (t) => {
    const scenario = `services: { ${STORE} }\nworkload: { adapter: wrong.js, ${fields} }`;
    await t.throwsAsync(runProject(t, scenario, FILES), { message });
  });

test('a missing adapter is named', (t) => {
  const file = writeProject(t, `services: { ${STORE} }\nworkload: { adapter: flakey.js }`, FILES);
  t.throws(() => loadTestcase(file), { message: /flakey.js: no such file \(did you mean .*flaky.js\?\)/ });
});

test('a shrunk scenario keeps the target and the host of its workload, and fails as a file', async (t) => {
  const text = `services: { spare: { file: idle.js }, ${STORE} }\ntimeFrom: ready
workload: { operations: 60, hosts: 2 }\nfaults: [{ at: 100, restart: store1 }]\n${LINEARIZABLE}`;
  const scenario = loadTestcase(writeProject(t, text, FILES)).build(1);
  const shrunk = await runInMacrotask(() => {
    const [failure] = findFailures(scenario);
    return must(shrink(scenario, failure?.fingerprint ?? '', { runs: 80 }), 'a failure').scenario;
  });
  t.true(shrunk.hosts.length < scenario.hosts.length);
  t.is((await runProject(t, formatScenario(shrunk), FILES)).met, 'no');
});

for (const kind of ['registers', 'list-append', 'bank', 'locks', 'set', 'queue'])
  test(`with coordinator: one, the clients of ${kind} keep their hosts while one is down`, async (t) => {
    const scenario = `services: { db: { file: store.js, port: 80, hosts: 3 } }\ntimeFrom: ready\nend: 1500
workload: { adapter: routes.js, kind: ${kind}, coordinator: one, operations: 30, every: 100, finalReads: false }
faults: [{ at: 250, crash: db1, until: 650 }]`;
    const adapter = `for (const name of 'read put txn transfer balances acquire add members enqueue dequeue'.split(' '))
      exports[name] = ({ client, host }) => { console.log('route', client, host); throw new Error('busy'); };`;
    const { log } = await runProject(t, scenario, { ...FILES, 'routes.js': adapter });
    const listRoutes = (lines: readonly string[]) =>
      [...new Set(lines.join().match(/(?<=route )\d db\d/g))].sort();
    const outage = log.slice(log.indexOf('db1 host-crashed'), log.lastIndexOf('db1 host-started'));
    t.deepEqual(listRoutes(outage), ['2 db2', '3 db3']);
    t.deepEqual(listRoutes(log), ['1 db1', '2 db2', '3 db3']);
  });
