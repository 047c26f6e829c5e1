import test from 'ava';
import { formatScenario } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { runHooked } from '../../baseline/hooked-store.ts';
import { runCluster } from '../small-cluster.ts';

const SERVE = `
const values = new Map(), sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const serve = (handle) => require('node:net').createServer((socket) => {
  socket.on('error', () => {}).on('data', async (line) => socket.write((await handle(...String(line).trim().split(' ')) ?? 'not found') + '\\n'));
}).listen(80);`;

/** Quorum reads and writes on three hosts. `read` has the newest record of a quorum, and `repair`. */
const formatQuorum = (read: string, key = 0) => `${SERVE}
const socket = require('node:dgram').createSocket('udp4').bind(81), waiting = [], me = require('node:os').hostname();
const mask = (bytes) => Buffer.from(bytes).map((byte) => byte ^ ${key});
const keep = (key, record) => record && !(values.get(key)?.stamp >= record.stamp) && values.set(key, record);
const send = (host, message) => socket.send(mask(JSON.stringify(message)), 81, host);
socket.on('message', (bytes, { address }) => {
  const { id, key, record, isReply } = JSON.parse(mask(bytes));
  keep(key, record);
  if (isReply) waiting[id]();
  else send(address, { id, key, record: values.get(key), isReply: true });
});
const ask = (key, record) => new Promise((resolve) => {
  const id = waiting.push(resolve) - 1;
  for (const host of process.env.PEERS.split(',')) send(host, { id, key, record });
});
serve(async (key, value) => {
  if (value === undefined) { ${read} }
  keep(key, { stamp: Date.now() + me + (1e6 + waiting.length), value });
  return ask(key, values.get(key)).then(() => 'OK');
});`;

const formatRead = (word: string) =>
  `await ask(key); const record = values.get(key); ${word} ask(key, record); return record?.value;`;
const LOCAL_READ = 'return values.get(key)?.value;';
const HOLDS = '{ at: 10, withhold: all, for: 20, until: 900 }';

function runBusy(
  t,
  store: string,
  { hosts = 3, others = '', fault = HOLDS, model = 'linearizable', workload = 'clients: 6, once: 2/3' } = {},
) {
  const text = `services: { db: { file: store.js, hosts: ${hosts}, port: 80, env: { PEERS: '\${others:{host}}' } }${others} }
timeFrom: ready
network: { latency: 1 }
workload: { ${workload}, every: 300, tcp: { put: '{key} {value}', read: '{key}' } }
faults: [{ at: 10, burst: 300 }, ${fault}]
heal: 1000
recovery: 600
expect: { register: ${model} }`;
  return runCluster(t, text, { 'store.js': store });
}

test('a withheld value exposes a read that does not wait for its repair, and the saved scenario repeats that', async (t) => {
  const store = formatQuorum(formatRead('void'));
  t.is((await runBusy(t, store, { fault: '' })).unmet, '');
  const { unmet, scenario, digest } = await runBusy(t, store);
  t.regex(unmet, /^register broken/);
  t.is((await runCluster(t, formatScenario(scenario), { 'store.js': store })).digest, digest);
});

test('a read that waits for its repair passes', async (t) => {
  const { unmet, tested } = await runBusy(t, formatQuorum(formatRead('await')));
  t.deepEqual([unmet, tested.busy.burstOperations, tested.busy.withheldValues > 5], ['', 300, true]);
});

test('a link is held where values cannot be seen', async (t) => {
  const store = formatQuorum(LOCAL_READ, 0x55);
  t.is((await runBusy(t, store, { fault: '' })).unmet, '');
  const { unmet, tested } = await runBusy(t, store);
  t.regex(unmet, /^register broken/);
  t.true(tested.busy.withheldValues > 0);
});

test('the stale reads of a burst do not break convergence', async (t) => {
  t.is((await runBusy(t, formatQuorum(LOCAL_READ), { model: 'convergent' })).unmet, '');
});

test('a file call of a simulated Node is overtaken', async (t) => {
  const store = `${SERVE}
serve((key, value) => value ? (require('node:fs').access('.', () => values.set(key, value)), sleep(4).then(() => 'OK')) : values.get(key));`;
  t.is((await runBusy(t, store, { hosts: 1, fault: '' })).unmet, '');
  t.regex(
    (await runBusy(t, store, { hosts: 1, fault: '{ at: 10, preempt: all, for: 20 }' })).unmet,
    /register broken/,
  );
});

test('a burst has no more requests in flight than the workload has clients', async (t) => {
  const store = `${SERVE}
let open = 0;
serve(async (key, value) => {
  if (/^k4\\d{7}$/.test(key) && open >= 2) throw new TypeError('too many');
  open += 1, await sleep(1), open -= 1;
  return value ? values.set(key, value) && 'OK' : values.get(key);
});`;
  const run = (clients) =>
    runBusy(t, store, { hosts: 1, fault: '', workload: `clients: ${clients}, once: 2/3` });
  t.is((await run(2)).unmet, '');
  t.regex((await run(6)).unmet, /too many/);
});

test('a store that sheds the load of a burst passes', async (t) => {
  const hook = `if (process.uptime() < 0.4 && /k4\\d{7}/.test(key) && (globalThis.count = (globalThis.count ?? 0) + 1) > 20) return send(429, 'slow down')`;
  const { unmet, tested } = await runHooked(t, hook, { hosts: 1, rest: 'faults: [{ at: 10, burst: 300 }]' });
  t.deepEqual([unmet, tested.busy.burstOperations > 20, tested.busy.burstOperations < 50], ['', true, true]);
});

test('with once: 1, a burst overwrites no key', async (t) => {
  const store = `${SERVE}
serve((key, value) => value ? (values.has(key) || values.set(key, value)) && 'OK' : values.get(key));`;
  t.is((await runBusy(t, store, { hosts: 1, fault: '', workload: 'clients: 4, once: 1' })).unmet, '');
});

test('a burst leaves alone a host that has no client', async (t) => {
  const store = formatQuorum(`if (me === 'db3') ${LOCAL_READ} ${formatRead('await')}`);
  t.is((await runBusy(t, store, { workload: 'clients: 2, coordinator: one, once: 2/3' })).unmet, '');
});

test('a write overtakes the held reply to a read, which then fills a cache', async (t) => {
  const store = `${SERVE}
const socket = require('node:dgram').createSocket('udp4').bind(81), waiting = [], cache = new Map();
socket.on('message', (bytes, { address }) => {
  const [id, key, value] = JSON.parse(bytes);
  if (key === null) return waiting[id](value);
  if (value) values.set(key, value);
  socket.send(JSON.stringify([id, null, value ? 'OK' : values.get(key)]), 81, address);
});
const ask = (...request) => new Promise((resolve) => socket.send(JSON.stringify([waiting.push(resolve) - 1, ...request]), 81, 'data'));
serve((key, value) => (!value && cache.get(key)) || ask(key, value).then((reply) => (cache.set(key, !value && reply), reply)));`;
  const options = {
    hosts: 1,
    others: ', data: { file: store.js }',
    workload: 'target: db, clients: 4, once: 2/3',
  };
  t.is((await runBusy(t, store, { ...options, fault: '' })).unmet, '');
  t.regex(
    (await runBusy(t, store, { ...options, fault: HOLDS.replace('all', 'db1') })).unmet,
    /register broken/,
  );
});

test('a place at which nothing stalls leaves the run undecided', async (t) => {
  const { unmet } = await runHooked(t, '', {
    hosts: 1,
    rest: 'faults: [{ at: 10, preempt: db1, for: 8, place: nowhere }]',
  });
  t.regex(unmet, /^exercised undecided: .*no thread of db1 has stalled nowhere/);
});

test('a delay that could have no effect is refused', async (t) => {
  const run = (fault) => runBusy(t, '', { fault: `{ at: 10, for: 5, ${fault} }` });
  await t.throwsAsync(run('withhold: n4'), { message: /does not affect the hosts of the workload/ });
});
