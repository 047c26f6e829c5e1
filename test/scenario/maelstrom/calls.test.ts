import test from 'ava';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { TOPOLOGIES, WORKLOAD_NAMES } from '../../../src/scenario/maelstrom/call-workload.ts';
import { findHost, getNodeName, listNodeNames } from '../../../src/scenario/maelstrom/node-names.ts';
import { createTopology, withoutNode } from '../../../src/scenario/maelstrom/topology.ts';

const build = (maelstrom: object, seed = 1, nodes = 5) =>
  readScenarioFile(
    JSON.stringify({
      title: 'x',
      protocol: { command: './node', speaks: 'maelstrom' },
      cluster: { nodes },
      maelstrom,
    }),
    'x.json',
  ).build(seed);
const callsIn = (maelstrom: object, seed = 1) =>
  build(maelstrom, seed).acts.flatMap((act) => (act.kind === 'call' ? [act] : []));

test('each name has one host, and each host one name', (t) => {
  for (const hosts of [1, 2, 5]) {
    const names = Array.from({ length: hosts }, (_, index) => getNodeName(index + 1, hosts));
    t.deepEqual([...names].sort(), listNodeNames(hosts));
    t.deepEqual(
      names.map((name) => findHost(name, hosts)),
      names.map((_, index) => index + 1),
    );
    for (const stranger of [`n${hosts}`, 'n01', 'c1', 'lin-kv']) t.is(findHost(stranger, hosts), undefined);
  }
});

test('a grid of 25 nodes has 40 links, as in Maelstrom', (t) => {
  const grid = createTopology('grid', listNodeNames(25));
  t.deepEqual(grid['n0'], ['n1', 'n5']);
  t.deepEqual(grid['n12'], ['n7', 'n11', 'n13', 'n17']);
  t.is(Object.values(grid).flat().length, 80);
});

test('every topology connects all nodes, also after one is gone', (t) => {
  for (const name of TOPOLOGIES)
    for (const count of [1, 2, 7, 25]) {
      const topology = createTopology(name, listNodeNames(count));
      t.is(reached(topology), count, `${name} of ${count}`);
      for (let gone = 1; gone <= count && count > 1; gone += 1) {
        const body = withoutNode(JSON.stringify({ type: 'topology', topology }), gone, count);
        const left = (JSON.parse(body) as { readonly topology: typeof topology }).topology;
        t.deepEqual(Object.keys(left).sort(), [...listNodeNames(count - 1)].sort());
        t.is(reached(left), count - 1, `${name} of ${count} without host ${gone}`);
      }
    }
});

function reached(topology: Readonly<Record<string, readonly string[]>>): number {
  const found = new Set(['n0']);
  for (const node of found) for (const one of topology[node] ?? []) found.add(one);
  return found.size;
}

test('clients ask about as often as the rate says, in every workload', (t) => {
  for (const workload of WORKLOAD_NAMES) {
    const calls = callsIn({ workload, ticks: 10_000, rate: 50 }).filter(
      ({ body, isFinal }) => isFinal !== true && !body.includes('"topology"'),
    );
    t.true(Math.abs(calls.length - 500) < 60, `${workload}: ${calls.length}`);
    t.true(calls.every(({ at }) => at >= 1000 && at < 11_000));
  }
});

test('the seed draws what clients ask, and nothing else does', (t) => {
  const plan = { workload: 'txn-list-append', ticks: 5000 };
  t.deepEqual(callsIn(plan), callsIn(plan));
  t.notDeepEqual(callsIn(plan), callsIn(plan, 2));
});

test('every client reads in the end, after all had their time to converge', (t) => {
  const { acts, heal, endTick } = build({ workload: 'g-set', ticks: 5000, clients: 7 });
  const finals = acts.filter((act) => act.kind === 'call' && act.isFinal === true);
  t.is(finals.length, 7);
  t.true(finals.every(({ at }) => at === (heal?.at ?? 0) + 10_000 && at < endTick));
});

test('partitions come and go while clients ask', (t) => {
  const { acts } = build({ workload: 'echo', ticks: 60_000, partitions: 2000 });
  const begun = acts.filter(({ kind }) => kind === 'install-fault');
  t.true(begun.length > 10);
  t.is(acts.filter(({ kind }) => kind === 'remove-fault').length, begun.length);
});

test('what clients ask of programs needs programs', (t) => {
  const text = JSON.stringify({ title: 'x', maelstrom: { workload: 'echo' } });
  t.throws(() => readScenarioFile(text, 'x.json'), { message: /need a program/ });
});
