import test from 'ava';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { assertRefused, BASE, fault } from './bad-file.ts';

for (const [text, advice] of [
  ['title: t\nnodes: 6', 'allowed: cluster: { nodes: … }'],
  ['title: t\ncluster.nodes: 6', 'allowed: cluster: { nodes: … }'],
  ['title: t\ncluster: { removeAfterTicks: 6 }', 'allowed: settings: { removeAfterTicks: … }'],
  ['title: t\nnetwork: { end: 600 }', 'allowed: end: … at the top level'],
  [`${BASE}network: { latency: 1..10 }`, 'write { min: 1, max: 10 }'],
  ['title: t\nduration: 600', 'allowed: end: TICK'],
  [fault('{ at: 50, write: k }'), 'operation: { put: k, value: v }'],
  [fault('{ at: 50, join: n6 }'), 'write cluster: { nodes: 6 }'],
  [fault('{ at: 50, crash: PRIMARY }'), 'write { replicas-of: k, ranks: PRIMARY }'],
])
  test(`an error shows the form that works: ${text.trim().split('\n').at(-1)}`, (t) =>
    assertRefused(t, text, advice));

test('hosts and ranks may be written as reports print them', (t) => {
  const parse = (hosts) => parseScenario(fault(`{ at: 50, crash: ${hosts} }`), 'x.yaml').faults;
  t.deepEqual(parse('[1, node 2]'), parse('[n1, n2]'));
  t.deepEqual(parse('{ replicas-of: k, ranks: TERTIARY }'), parse('{ replicas-of: k, ranks: 2 }'));
});
