import test from 'ava';
import { formatScenario } from '../../../src/runner/open/parse/format-scenario.ts';
import { buildScenario } from '../../../src/scenario/build.ts';
import { parseScenario } from '../../../src/tester/scenario/read.ts';
import { assertSame } from '../../scenario/assert-same.ts';

const TEXT = `title: a
services:
  shop: { file: shop.js, port: 80, hosts: 2 }
  redis: { use: redis, hosts: 2, start: 5 }
end: 900
`;

test('services with a file and servers without one are read back as they were written', (t) => {
  const scenario = buildScenario(parseScenario(TEXT, 'x.yaml'), 1);
  t.deepEqual(scenario.hosts[2]?.process, { service: 'redis', use: 'redis', port: 6379 });
  const written = formatScenario(scenario);
  assertSame(t, buildScenario(parseScenario(written, 'written.yaml'), 1), scenario, written);
});

test('faults are written with the names of the hosts that they speak of, and texts of clients as they are', (t) => {
  const faults = `faults:
  - { at: 10, partition: [[shop1], [redis1, shop2, redis2]], until: 20 }
  - { at: 30, crash: redis2 }
  - { at: 40, loss: 50%, from: shop2 }
  - { at: 50, operation: { put: n1, value: n2, by: shop2 } }
`;
  const scenario = buildScenario(parseScenario(TEXT + faults, 'x.yaml'), 1);
  const written = formatScenario(scenario);
  assertSame(t, buildScenario(parseScenario(written, 'written.yaml'), 1), scenario, written);
  t.regex(written, /partition: \[ \[ shop1 \], \[ redis1, shop2, redis2 \] \]/);
  t.regex(written, /crash: redis2 /);
  t.regex(written, /from: shop2 /);
  t.regex(written, /put: n1, value: n2, by: shop2 /);
});

test('faults of programs name nodes as these name each other', (t) => {
  const text = `title: a
protocol: { command: ./node, speaks: maelstrom, env: { LEVEL: debug } }
cluster: { nodes: 3 }
maelstrom: { workload: echo }
faults: [{ at: 10, crash: n0 }]
`;
  const scenario = buildScenario(parseScenario(text, 'x.yaml'), 1);
  t.like(
    scenario.acts.find(({ kind }) => kind === 'crash'),
    { hosts: { kind: 'numbers', numbers: [3] } },
  );
  t.is(scenario.protocol?.env?.['LEVEL'], 'debug');
  t.regex(formatScenario(scenario), /crash: n0 /);
});

test('a swarm draws no disk fault that a host would refuse', (t) => {
  const listKinds = (app: string, faults: string) => {
    const text = `services: { app: ${app} }\nswarm: { faults: ${faults} }\nheal: 1000\nend: 2000`;
    return buildScenario(parseScenario(text, 'x.yaml'), 1).acts.map(({ kind }) => kind);
  };
  t.true(listKinds('{ file: a.js }', '[disk, rot, older, pause]').includes('set-disk'));
  t.true(listKinds('{ file: a.js }', '[older]').includes('crash'));
  t.false(listKinds('{ use: redis }', '[older]').includes('crash'));
});

test('Redis gives a scenario no start-up phase, so its faults count from tick 0', (t) => {
  t.is(buildScenario(parseScenario(TEXT, 'x.yaml'), 1).startup, undefined);
});
