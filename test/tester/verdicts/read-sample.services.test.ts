import test from 'ava';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { IS_SOAK } from '../../soak.ts';
import { formatHooked, RESTART, runHooked } from '../services/baseline/hooked-store.ts';
import { loadCluster, runCluster } from '../services/hosting/small-cluster.ts';

/** `hub` has the data, so a request costs the same with any number of hosts. */
const FILES = {
  'hub.js': `const values = new Map();
    require('node:net').createServer((socket, rest = '') => socket.on('error', () => {}).on('data', (bytes) => {
      const lines = (rest + bytes).split('\\n');
      rest = lines.pop();
      for (const [key, value] of lines.map((line) => line.split(' '))) {
        if (value) values.set(key, [value, Date.now()]);
        socket.write(JSON.stringify(values.get(key) ?? []) + '\\n');
      }
    })).listen(81);`,
  'store.js': `const fs = require('node:fs'), { MODE } = process.env, me = require('node:os').hostname();
    const restartTime = fs.existsSync('started') ? Date.now() : 0, waiting = [];
    fs.writeFileSync('started', '');
    let hub, rest = '';
    const connect = () => require('node:net').connect(81, 'hub').on('data', (bytes) => {
      const lines = (rest + bytes).split('\\n');
      rest = lines.pop();
      for (const line of lines) waiting.shift()(...JSON.parse(line));
    });
    require('node:net').createServer((socket, text = '') => socket.on('error', () => {}).on('data', (bytes) => {
      if (!(text += bytes).endsWith('\\n')) return;
      const [verb, key, written = ''] = text.trim().split(' ');
      text = '';
      if (MODE === 'leader' ? me !== 'db1' : MODE === 'refuses' && restartTime && !written) return socket.write('-ERR no\\r\\n');
      (hub ??= connect()).write(key + ' ' + written + '\\n');
      waiting.push((value, time) => {
        const isMissed = MODE === 'misses' && time < restartTime && time > restartTime - 300;
        socket.write(written ? '+OK\\r\\n' : value && !isMissed ? '$' + value.length + '\\r\\n' + value + '\\r\\n' : '$-1\\r\\n');
      });
    })).listen(80);`,
};
const HOSTS = IS_SOAK ? 30 : 10;

const run = (t, mode: string, { sample = 'sample: 4', seed = 1, rest = '' } = {}) =>
  runCluster(
    t,
    `services:
  hub: { file: hub.js, port: 81 }
  db: { file: store.js, hosts: ${HOSTS}, port: 80, env: { MODE: ${mode} } }
timeFrom: ready
workload: { target: db, tcp: { put: 'SET {key} {value}', read: 'GET {key}' }, clients: 6, every: 150, once: 2/3, ${sample} }
faults: [{ at: 400, kill: db${2 + (seed % (HOSTS - 1))}, until: 700 }]
heal: 2000
recovery: 6000
${rest}`,
    FILES,
    seed,
  );

test('a correct cluster passes by samples, with the norm of full reads', async (t) => {
  for (const [mode, reading] of [
    ['correct', HOSTS],
    ['leader', 1],
  ]) {
    const { unmet, tested, scenario } = await run(t, mode);
    t.is(unmet, '');
    t.is(scenario.baseline.norm.reading, reading);
    t.true(tested.sampledKeys > 3 * HOSTS);
    t.regex(formatScenario(scenario), /sample: 4/);
  }
});

test('samples find a host that misses the writes of its downtime, with the witness of full reads', async (t) => {
  const { scenario } = await run(t, 'correct', { sample: '' });
  t.regex(scenario.baseline.lines.join(), /add sample: 4 to workload/);
  const rest = `baseline: ${JSON.stringify(scenario.baseline.norm)}`;
  let foundCount = 0;
  for (let seed = 1; foundCount < (IS_SOAK ? 20 : 1) && seed < 40; seed += 1) {
    const { unmet } = await run(t, 'misses', { sample: '', seed, rest });
    if (unmet.startsWith('convergence broken')) foundCount += 1;
    t.is((await run(t, 'misses', { seed, rest })).unmet, unmet);
  }
  t.is(foundCount, IS_SOAK ? 20 : 1);
});

test('a host that refuses reads after its restart fails recovery in spite of samples', async (t) => {
  t.regex((await run(t, 'refuses')).unmet, /^recovery broken: after the faults, db3 does not serve/);
});

test('a follower that denies one key and redirects all others is found', async (t) => {
  for (const index of [9, 10]) {
    const hook = `fs.keys ??= [];
      if (isRestarted && !isWrite && performance.now() > 350 && !fs.keys.includes(key)) fs.keys.push(key);
      if (me !== 'db1' && key === fs.keys[${index}]) return send(404);
      if (me !== 'db1') return send(307, '', { location: 'http://db1' + key })`;
    const { unmet, tested } = await runHooked(t, hook, {
      workload: 'once: 1, clients: 12',
      rest: `${RESTART}\nnetwork: { batches: final-reads }`,
    });
    t.regex(unmet, /^convergence broken/);
    t.is(tested.sampledKeys, undefined);
  }
});

test('rounds batch their final reads, unless the scenario has batches: never', (t) => {
  const readBatches = (network: string) => {
    const text = formatHooked({ rest: `swarm: { rounds: 1, failover: 1000 }\nnetwork: { ${network} }` });
    return loadCluster(t, text, { 'store.js': '' }).build(1).network.batches;
  };
  t.deepEqual(['', 'batches: never'].map(readBatches), ['final-reads', undefined]);
});
