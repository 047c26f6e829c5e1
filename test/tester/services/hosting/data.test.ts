import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { isBusyAct } from '../../../../src/sim/acts/act.ts';
import { formatStore } from '../baseline/hooked-store.ts';
import { loadCluster, runCluster } from './small-cluster.ts';

const format = (workload: string, faults = 'pause') => `
services: { db: { file: store.js, port: 80, env: { PEERS: db1 } } }
workload: { every: 100, ${workload} }
swarm: { rounds: 1, failover: 500, faults: [${faults}] }
recovery: 3000
expect: { register: linearizable }`;
const run = (t, workload: string, hook = '', files = {}) =>
  runCluster(t, format(workload), { 'store.js': formatStore(hook), ...files });
const ROUTES =
  "http: { put: { path: '/{key}', body: '{value}' }, read: { path: '/{key}' }, delete: { path: '/{key}' } }";

test('rounds delete if the store can, and find a key that comes back', async (t) => {
  const revives =
    "if (request.method === 'DELETE') setTimeout((old) => values.set(key, old), 200, values.get(key))";
  t.is(
    (await run(t, ROUTES, "if (request.method === 'DELETE') return send(200, void values.set(key, 'gone'))"))
      .unmet,
    '',
  );
  const testcase = loadCluster(t, format(ROUTES), { 'store.js': formatStore(revives) });
  const [failure] = await runInMacrotask(() => findFailures(testcase.build(1)));
  t.regex(failure.row.witness.why, /^the deletion of k\d+d was acknowledged/);
  t.like(failure.identity, { checker: 'acknowledged-writes', cause: ['a deleted key is back'] });
  t.is((await run(t, `deletes: false, ${ROUTES}`, revives)).unmet, '');
});

test('large values are checked to their last byte', async (t) => {
  const cuts = (length: number) =>
    `if (!isWrite && values.has(key)) return send(200, values.get(key).slice(0, key === '/k1' ? ${length} : Infinity))`;
  t.is((await run(t, 'valueSize: 5000', cuts(5000))).unmet, '');
  t.regex((await run(t, 'valueSize: 5000', cuts(4999))).unmet, /4999 bytes, damaged/);
});

test('preloaded keys are written before the load, and some are read back', async (t) => {
  t.is((await run(t, 'preload: 70')).unmet, '');
  const forgets = "if (values.has('/k30000069') && key.length < 6) values.delete('/k30000003')";
  t.regex((await run(t, 'preload: 70', forgets)).unmet, /^acknowledged-writes broken: .* to k30000003/);
  const refuses = "if (key === '/k30000001') return send(507)";
  t.regex((await run(t, 'preload: 9', refuses)).unmet, /no host accepts write 2 of workload.preload: .*507/);
});

test('rounds can fill a disk, fail its syncs, and set a clock far off', (t) => {
  const draw = (kind: string) =>
    loadCluster(t, `${format('', kind)}\nbaseline: false`)
      .build(1)
      .acts.find((act) => !isBusyAct(act));
  t.like([draw('full'), draw('eio')], [{ disk: { kind: 'full' } }, { disk: { kind: 'eio' } }]);
  t.true(Math.abs(draw('skew').clock.ticks) >= 20_000);
});

test('a server restarts while its clock is far off, if kills are allowed', (t) => {
  const text = `${format('', 'skew, kill').replace('rounds: 1', 'rounds: 6')}\nbaseline: false`;
  const { build } = loadCluster(t, text);
  const acts = [1, 2, 3].flatMap((seed) => build(seed).acts);
  t.regex(
    acts.flatMap((act) => (isBusyAct(act) ? [] : act.kind)).join(' '),
    /set-clock kill restart set-clock/,
  );
});

const LOG = `const log = (values.log ??= []); if (isWrite) log.push({ key: key.slice(1), value: body, position: log.length + 1 });
  if (key === '/log') return send(200, JSON.stringify(log))`;
/** `flaw` may change `after` when a watch begins, and `edit` the changes of each poll. */
const formatAdapter = (flaw: string, edit: string) => `
exports.put = ({ key, value }) => fetch('http://db/' + key, { method: 'PUT', body: value });
exports.read = async ({ key }) => (await (await fetch('http://db/' + key)).text()) || null;
exports.watch = async ({ after = 0, signal, onChange }) => {
  ${flaw};
  for (;;) {
    const changes = (await (await fetch('http://db/log', { signal })).json()).slice(after);
    after += changes.length;
    changes${edit}.forEach(onChange);
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
};`;

for (const [title, flaw, edit, verdict] of [
  ['that resumes where it ended passes', '', '', /^$/],
  [
    'that resumes too early repeats a change',
    'after &&= after - 1',
    '',
    /^watches broken: watcher \d+ received .* again/,
  ],
  [
    'that resumes too late skips a change',
    'after &&= after + 1',
    '',
    /^watches broken: .*(?:never received|, and watcher)/,
  ],
  ['that reverses changes fails', '', '.reverse()', /^watches broken: .*which was written later/],
  ['that stalls fails', 'if (after) await new Promise(() => {})', '', /^watches broken: .*never received/],
  [
    'that cannot resume is undecided',
    "if (after) throw new Error('compacted')",
    '',
    /^watches undecided: .*compacted/,
  ],
  [
    'that starts over after a compaction passes',
    'if (after && (exports.count = (exports.count ?? 0) + 1) === 1) return false',
    '',
    /^$/,
  ],
  [
    'that hides a compaction fails',
    'if (after && after === (exports.compacted ??= after)) after += 2',
    '',
    /^watches broken/,
  ],
  [
    'that has a gap before it starts over fails',
    'if (after) return (exports.isWhole = true, false)',
    '.filter(({ position }) => exports.isWhole || position !== 9)',
    /^watches broken: .*(?:never received|, and watcher)/,
  ],
  [
    'that always starts over is undecided',
    'if (after) return false',
    '',
    /^watches undecided: no watch could resume/,
  ],
])
  test(`a watch ${title}`, async (t) => {
    const text = `${format('adapter: client.js, watch: { watchers: 2, reconnect: 700 }')}\nbaseline: false`;
    t.regex(
      (await runCluster(t, text, { 'store.js': formatStore(LOG), 'client.js': formatAdapter(flaw, edit) }))
        .unmet,
      verdict,
    );
  });

test('a write of unknown fate that was read long ago does not excuse the loss of later ones', async (t) => {
  const keepsFirst = `if (key === '/k0' && isWrite) return values.has(key) ? send(values.wasRead ? 200 : 503) : send(503, void values.set(key, body));
    values.wasRead ||= values.has('/k0') && key === '/k0'`;
  const text = `${format('keys: 1, once: 0')}\nbaseline: false`;
  t.regex(
    (await runCluster(t, text, { 'store.js': formatStore(keepsFirst) })).unmet,
    /^acknowledged-writes broken/,
  );
});
