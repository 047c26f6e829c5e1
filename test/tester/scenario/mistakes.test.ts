import test from 'ava';
import { TESTER_EXTENSION } from '../../../src/tester/scenario/extension.ts';
import { parseScenario, readScenarioFile } from '../../../src/tester/scenario/read.ts';
import { assertRefused, type Row } from '../../scenario/bad-file.ts';

const MISTAKES: readonly Row[] = [
  [
    'a server that is not simulated',
    'title: a\nservices:\n  db: { use: oracle }\n',
    '3:14: use cannot be “oracle”; allowed: postgres, mysql, mongodb or redis, as installed; http or smtp, as a stand-in; any other server has a command, such as memcached -p 11211',
  ],
  [
    'a server with a file',
    'title: a\nservices:\n  db: { use: redis, file: db.js }\n',
    '3:21: unknown name file; allowed: use, password, args, hosts, after, port, aliases, start',
  ],
];

for (const [title, text, message] of MISTAKES) {
  test(`a file with ${title} is refused where it is wrong`, (t) =>
    assertRefused(t, text, message, TESTER_EXTENSION));
}

const SERVICES = 'title: t\nheal: 3000\nservices: { shop: { file: shop.js, hosts: 2 } }\n';

test('a late join of a service is refused, not ignored', (t) =>
  assertRefused(
    t,
    `${SERVICES}faults:\n  - { at: 9, join: shop2 }\n`,
    'a service has no cluster to join',
    TESTER_EXTENSION,
  ));

test('a swarm of services draws no workload, so it may have a compare-and-set', (t) => {
  const text = `${SERVICES}swarm: {}\nfaults:\n  - { at: 9, operation: { cas: a, from: b, value: c } }\n`;
  t.notThrows(() => parseScenario(text, 'shop.yaml'));
});

test('bytesPerTick is refused for services', (t) => {
  const read = (text: string) => () => readScenarioFile(`title: t\nend: 100\n${text}`, 't.yaml').build(1);
  for (const limit of [
    'network: { bandwidth: { bytesPerTick: 1 } }',
    'faults: [{ at: 1, bandwidth: { bytesPerTick: 1 } }]',
  ])
    t.throws(read(`services: { db: { use: redis } }\n${limit}`), { message: /not measured in bytes/ });
});
