import test from 'ava';
import { formatScenario } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { PointNames } from '../../../../../src/tester/services/hosting/monitor/point-names.ts';
import { loadCluster } from '../small-cluster.ts';
import { loadPlan, play } from './crashing-store.ts';

const EMPTIED = 'truncate data after write data';
const SAVE = `fs.writeFileSync('data', 'new')`;

/** Host N saves N × 50 ms after its first start. A restarted host prints its file. */
function load(t, faults: string, save = SAVE, hosts = 1) {
  const store = `const fs = require('node:fs'), net = require('node:net');
net.createServer((socket) => socket.on('error', () => {}).on('data', (data) => console.log('got ' + data))).listen(80);
if (fs.existsSync('data')) {
  console.log('has ' + JSON.stringify(fs.readFileSync('data', 'utf8')));
  fs.writeFileSync('recovered', '');
} else {
  fs.writeFileSync('data', 'old', { flush: true });
  let peer;
  setTimeout(() => (peer = net.connect(80, 'db${hosts}').setNoDelay().on('error', () => {})), 20);
  setTimeout(async () => { ${save}; }, 50 * require('node:os').hostname().slice(2));
}`;
  return loadPlan(t, `file: store.js, hosts: ${hosts}`, faults, { 'store.js': store });
}

const KILL = `{ at: 10, kill: db1, point: ${EMPTIED} }`;

for (const [form, save] of Object.entries({
  writeFileSync: `${SAVE}; console.log('after')`,
  'a callback': `fs.writeFile('data', 'new', () => console.log('after'))`,
  'a promise': `await fs.promises.writeFile('data', 'new').finally(() => ${SAVE})`,
  'a stream': `fs.createWriteStream('data').end('new')`,
  'handlers of errors': `process.on('exit', () => ${SAVE}); try { ${SAVE} } catch { ${SAVE} } finally { process.exit(1) }`,
  'endless retries': `for (;;) try { ${SAVE}; break } catch {}`,
}))
  test(`a simulated Node halts between truncation and write, with ${form}`, async (t) => {
    t.deepEqual((await play(load(t, KILL, save))).log, [`1 ${EMPTIED}`, '1 process-killed', '1 has ""']);
  });

test('a peer gets what was sent before the point, and nothing else', async (t) => {
  const save = `if (require('node:os').hostname() === 'db1') try { peer.write('before'); ${SAVE} } finally { peer.write('after') }`;
  const { log } = await play(load(t, KILL, save, 2));
  t.deepEqual(
    log.filter((line) => line.startsWith('2')),
    ['2 got before'],
  );
});

test('a power failure keeps what a blocking sync before the point has stored', async (t) => {
  const save = `fs.appendFileSync('data', '1', { flush: true }); fs.mkdirSync('next')`;
  const crashAt = async (point: string) =>
    (
      await play(
        load(t, `{ at: 10, crash: db1, unsynced: lost, wait: 0, point: ${point} after write data }`, save),
      )
    ).log.at(-1);
  t.deepEqual([await crashAt('sync data'), await crashAt('create next')], ['1 has "old"', '1 has "old1"']);
});

test('hosts wait for each other for a limited time, and go down together', async (t) => {
  const { log, ticks } = await play(
    load(t, `{ at: 10, kill: all, point: ${EMPTIED}, wait: 70, for: 30 }`, SAVE, 3),
  );
  t.deepEqual(log.slice(-3), ['1 has ""', '2 has ""', '3 has "old"']);
  t.deepEqual(
    ticks.slice(2).map((tick) => tick - Number(ticks[0])),
    [70, 70, 70, 100, 100, 100],
  );
});

for (const other of ['heal: true', 'kill: db1', 'crash: db1', 'restart: db1', 'pause: db1'])
  test(`all hosts come back after a halted host has met ${other}`, async (t) => {
    const { log } = await play(
      load(t, `{ at: 10, kill: all, point: ${EMPTIED}, wait: 30 }, { at: 60, ${other} }`, SAVE, 2),
    );
    t.regex(log.slice(-2).join(), /^1 has "(old)?",2 has "old"$/);
  });

test('an act in the tick of a restart hits the recovery', async (t) => {
  const faults =
    '{ at: 10, crash: db1, until: 20 }, { at: 20, kill: db1, point: create recovered after start }';
  t.true((await play(load(t, faults))).log.includes('1 create recovered after start'));
});

test('a point that is not reached changes no digest, and leaves a note with the other points', async (t) => {
  const scenario = load(t, '{ at: 10, kill: db1, point: none }');
  const { digest, log } = await play(scenario);
  t.is((await play({ ...scenario, acts: [] })).digest, digest);
  t.regex(log.join(), new RegExp(`no host reached \`none\`; its hosts reached \`${EMPTIED}\``));
});

test('an improvised act with many points runs like a planned one with the point that was hit', async (t) => {
  const scenario = load(t, KILL);
  const acts = scenario.acts.map((act) => ({ ...act, points: ['write data after truncate data', EMPTIED] }));
  t.is((await play({ ...scenario, acts: [] }, acts)).digest, (await play(scenario)).digest);
});

test('a saved scenario keeps its crash points', (t) => {
  const scenario = load(
    t,
    `${KILL}, { at: 20, crash: db1, point: [write * after start, sync . after write *], unsynced: lost, until: 90, wait: 0, for: 7, lag: 9 }`,
  );
  t.deepEqual(loadCluster(t, formatScenario(scenario)).build(1).acts, scenario.acts);
});

test('fields that cannot take effect are refused', (t) => {
  t.throws(() => load(t, '{ at: 1, kill: db1, for: 5 }'), { message: /only with point/ });
  t.throws(() => load(t, '{ at: 1, crash: db1, point: x, disk: lost }'), { message: /with their disks/ });
  t.throws(() => loadCluster(t, 'cluster: { nodes: 3 }\nfaults: [{ at: 1, crash: n1, point: x }]').build(1), {
    message: /have crash points/,
  });
});

test('a name masks numbers, keys, random parts, replicas and secrets', (t) => {
  const names = new PointNames(['alpha'], (text) => text.replace('sesame', '***'));
  for (const [masked, paths] of Object.entries({
    'data/*.json': [
      'k12',
      'k7d',
      'azEy',
      'azE=',
      'NMYQ====',
      '6b31',
      'fe/ab03',
      '%2Fk1',
      'alpha',
      'sesame',
    ].map((key) => `data/${key}.json`),
    'node*/wal/*.wal': ['node2/wal/0000000000000001-00000000000000af.wal'],
    'tmp*': ['tmpab_cdefu', 'tmp0k3j2h1g'],
    'snapshot.*': ['snapshot.aXbRqe', 'snapshot.17'],
    'MANIFEST-*': ['MANIFEST-000004'],
    'store.sqlite-journal': ['store.sqlite-journal'],
  }))
    for (const path of paths) t.is(names.formatPath(`/srv/${path}`, '/srv'), masked, path);
});

test('the messages in a text log add only one name', async (t) => {
  const save = `const file = fs.openSync('server.log', 'a');
    for (const part of 'ab') { fs.writeSync(file, new Date().toISOString()); fs.appendFileSync('data', part) }`;
  t.deepEqual((await play(load(t, '', save))).points.slice(1), [
    'write server.log',
    'write end of data after create server.log',
    'write end of data after write end of data',
  ]);
});

test('a name tells the parts of a file apart, and one without a part stops at any', async (t) => {
  const save = `const file = fs.openSync('data', 'r+'); for (const at of [9000, 5000, 0]) fs.writeSync(file, 'x', at)`;
  t.deepEqual((await play(load(t, '', save))).points.slice(1), [
    'write middle of data after write end of data',
    'write head of data after write middle of data',
  ]);
  const point = 'write data after write data';
  t.is((await play(load(t, `{ at: 10, kill: db1, point: ${point} }`, save))).log[0], `1 ${point}`);
});

test('a power failure leaves the state that its act names', async (t) => {
  for (const [state, text] of Object.entries({ lost: 'old', metadata: '', newest: 'new' })) {
    const crash = `{ at: 10, crash: db1, unsynced: ${state}, point: write data after truncate data }`;
    t.is((await play(load(t, crash))).log.at(-1), `1 has "${text}"`);
  }
});

test('with a lag, the hosts that have stopped at the point return first', async (t) => {
  const { ticks } = await play(
    load(t, `{ at: 10, kill: all, point: ${EMPTIED}, wait: 70, for: 30, lag: 50 }`, SAVE, 3),
  );
  t.deepEqual(
    ticks.slice(-3).map((tick) => tick - Number(ticks[0])),
    [100, 100, 150],
  );
});

test('the newest append leaves no hole where a killed process has appended', async (t) => {
  const store = `const fs = require('node:fs'), file = fs.openSync('data', 'a+'), bytes = fs.readFileSync('data');
console.log(bytes.length, bytes.includes(0));
require('node:net').createServer().listen(80);
setTimeout(() => fs.writeSync(file, 'x'.repeat(5000)), 50);`;
  const faults = '{ at: 80, kill: db1, until: 90 }, { at: 200, crash: db1, unsynced: newest, until: 210 }';
  const { log } = await play(loadPlan(t, 'file: store.js', faults, { 'store.js': store }));
  t.is(log.at(-1), '1 10000 false');
});
