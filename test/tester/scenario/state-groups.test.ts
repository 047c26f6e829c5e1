import test from 'ava';
import { groupStateHosts } from '../../../src/tester/plan/state-groups.ts';

for (const [services, expected] of [
  ['db db db', { db: [1, 2, 3] }],
  ['node1 node2 node3', { 'node1, node2 and node3': [1, 2, 3] }],
  ['a1 b1 a2 b2', { 'a1 and a2': [1, 3], 'b1 and b2': [2, 4] }],
  ['primary db db replica', { 'primary and replica': [1, 4], db: [2, 3] }],
])
  test(`the states of ${services} are compared within ${Object.keys(expected).join('; ')}`, (t) => {
    const hosts = services.split(' ').map((service) => ({ process: { service, state: 'dump' } }));
    t.deepEqual(Object.fromEntries(groupStateHosts([...hosts, { process: { service: 'node4' } }])), expected);
  });

test('services with other names and other commands are not compared', (t) => {
  const hosts = ['postgres', 'redis'].map((service) => ({ process: { service, state: `dump-${service}` } }));
  t.deepEqual(Object.fromEntries(groupStateHosts(hosts)), { postgres: [1], redis: [2] });
});
